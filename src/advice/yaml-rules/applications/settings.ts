/** What the rule for applications knows of both sides. `check` takes it from files, and the doctor from what runs. */

/** By name. The value is undefined if the variable is set, but not known. */
export type Variables = ReadonlyMap<string, string | undefined>;

export interface Application {
  /** As messages name it. */
  readonly name: string;
  readonly variables: Variables;
  /** Set if it may have further variables, as from a file that is missing. */
  readonly hasUnreadVariables?: boolean | undefined;
  /** Its client library, if that is known. Libraries differ in how they treat proxies and addresses. */
  readonly library?: "python" | "node" | "java" | "go" | undefined;
  /** `host` is the host's own network, and `container` that of another container. */
  readonly placement: "networks" | "host" | "container" | "pod";
  /** Something else in its pod may listen on localhost. */
  readonly hasSidecar?: boolean | undefined;
  /** The engine's names of its Docker networks. */
  readonly networks: readonly string[];
  /** Of a pod, if it is known. */
  readonly namespace?: string | undefined;
  /** The names, in lower case, that lead it to something else than Milvus: containers, Services, `extra_hosts`. */
  readonly otherHosts: readonly string[];
  /** Whether no short name resolves, except for these and Milvus'. */
  readonly areHostsComplete: boolean;
  /** The ports of the host on which something outside the cluster listens, such as a reverse proxy. */
  readonly otherHostPorts?: readonly number[] | undefined;
}

export interface Milvus {
  /** The one to advise comes first. */
  readonly entrances: readonly Entrance[];
  /** Undefined if it is not known. */
  readonly hasTls: boolean | undefined;
  /** The host names in Milvus' certificate, if they are known. */
  readonly certificateNames?: readonly string[] | undefined;
  /** Undefined if it is not known. */
  readonly requiresLogin: boolean | undefined;
  /** The password that the settings give to root. Missing for the default, which users change after the start. */
  readonly rootPassword?: string | undefined;
  /** The host names of its stores and of Attu, in lower case. */
  readonly helperHosts?: readonly string[] | undefined;
  /** The user of the object store, such as `minioadmin`. */
  readonly storeUser?: string | undefined;
}

/** Where clients reach Milvus: a container on one of its Docker networks, or a Service of Kubernetes. */
export interface Entrance {
  /** The Compose service or the workload, as messages name it. */
  readonly server: string;
  /** Its host names there, in lower case. The name that the user gave to Milvus comes first. */
  readonly hosts: readonly string[];
  readonly network?: DockerNetwork | undefined;
  /** Of a Service, if it is known. */
  readonly namespace?: string | undefined;
  /** The ports for clients, that of gRPC first. Empty if they are not known. */
  readonly ports: readonly number[];
  /** The port for metrics and management, on which older releases also serve REST. */
  readonly metricsPort?: number | undefined;
  /** The ports of the host that lead to `ports`. A `port` is missing if it is not known. */
  readonly published?: readonly {
    readonly port?: number | undefined;
    readonly isLoopback: boolean;
  }[];
}

export interface DockerNetwork {
  /** The engine's name, or `host`. */
  readonly name: string;
  /** What the application's file must write in `networks`. */
  readonly key: string;
  /** How the application gets there, as a sentence, if it is not enough to add the key. See `joinStepOf`. */
  readonly joinStep?: string | undefined;
}

/** The name of the host machine in containers. Docker on Linux knows it only through `extra_hosts`. */
export const hostMachine = "host.docker.internal";

/**
 * Types of the catalogue: what milvusc knows about Milvus. Entries are pure data or pure functions, and name their
 * source.
 */
import type {
  Component,
  Connection,
  DataNames,
  Deployment,
  Job,
  Requirements,
  StartDependency,
  Template,
  Variable,
  Workload,
} from "../ir/schema.ts";
import type { MilvusLine, Mode, RoleName } from "./lines.ts";

/** Kinds of dependency. Every cluster has exactly one of each. */
export type DependencyKind = "metadata" | "objects" | "queue";

/** Two Secret names. `secret` holds a certificate and its key, `authority` the CA certificate to verify peers. */
export interface Certificate {
  readonly secret: string;
  /** Undefined if the program names no CA. */
  readonly authority?: string | undefined;
}

/** Properties of a cluster that catalogue entries depend on. */
export interface ClusterContext {
  readonly cluster: string;
  readonly mode: Mode;
  readonly milvusVersion: string;
  readonly line: MilvusLine;
  /** The products that store metadata, objects and messages. They are deployed, run inside Milvus, or are external. */
  readonly metadata: SelectedDependency;
  readonly objects: SelectedDependency;
  readonly queue: SelectedDependency;
  readonly authorization: boolean;
  /** Password of the user `root`, if set. */
  readonly rootPassword?: Variable["value"] | undefined;
  readonly tls: Deployment["tls"];
  /** Milvus' server certificate, and the CA for client certificates. */
  readonly certificate?: Certificate | undefined;
  /** With TLS, the alias by which tools reach Milvus, because its certificate may be valid only for that name. */
  readonly serverName?: string | undefined;
  /** The Secret with the certificate that Attu shows to Milvus. */
  readonly attuCertificate?: string | undefined;
  /** What `config` sets, keyed by `normalizeKey(name)`. */
  readonly config: ReadonlyMap<string, Template>;
  /** With `allow logged-storage-key`, Milvus keeps its own log level. */
  readonly acceptsLoggedKey?: boolean;
  /** The prefix of the channels if the cluster is a standby, and nothing else gives it one. */
  readonly standbyPrefix?: string | undefined;
  readonly workloads?: readonly Workload[] | undefined;
  readonly monitor?: Monitor | undefined;
  /** Only set while planning the backup component, which is planned last. */
  readonly backup?: BackupChoice | undefined;
}

export interface Monitor {
  /** The URL that alerts are sent to. */
  readonly alert?: Template | undefined;
  /** The components to scrape. Only set while planning the monitoring components. */
  readonly components?: readonly PlannedComponent[];
}

/** The settings of the `backup` statement, plus the Milvus settings that milvus-backup needs. */
export interface BackupChoice {
  readonly schedule: string;
  readonly keep?: number | undefined;
  readonly deadlineSeconds?: number | undefined;
  readonly store: ExternalChoice;
  readonly credentials?: Credentials | undefined;
  /** Where Milvus stores its objects. */
  readonly names: Pick<DataNames, "bucket" | "objectPrefix">;
  /** Milvus' configuration, keyed by `normalizeKey(name)`. Tells milvus-backup how to reach Milvus' object store. */
  readonly values: ReadonlyMap<string, Template>;
}

/** The selected product for a dependency, deployed or not. */
export interface SelectedDependency {
  /** For a queue that is not external, but keeps its metadata in a shared etcd. */
  readonly channelPrefix?: string | undefined;
  readonly product: Product;
  /** The number of members. 0 if the product is external or runs inside Milvus. */
  readonly count: number;
  readonly external?: ExternalChoice | undefined;
  /** The name from which the product derives its identity, if that is not the name of the cluster. */
  readonly clusterName?: string | undefined;
  readonly journalBytes?: number | undefined;
  readonly zookeeperBytes?: number | undefined;
  /** Whether it has `sync on`, as written or by default. */
  readonly syncs?: boolean | undefined;
  /** User and password, for products that have them. */
  readonly credentials?: Credentials | undefined;
}

export interface ExternalChoice {
  readonly kind: string;
  readonly endpoints: readonly {
    readonly host: string;
    readonly port: number;
    readonly scheme?: string | undefined;
  }[];
  readonly tls: boolean;
  /** The client certificate that Milvus presents, if the service requires one. */
  readonly certificate?: Certificate | undefined;
  /** The Secret with the CA of an object store or of Kafka, if that is a private one. */
  readonly authority?: string | undefined;
  /** Set by `verify off`. */
  readonly isUnverified?: boolean | undefined;
  /** The value for `kafka.saslMechanisms` in milvus.yaml. */
  readonly saslMechanism?: string | undefined;
  readonly rootPath?: string | undefined;
  readonly bucket?: string | undefined;
  readonly region?: string | undefined;
  readonly tenant?: string | undefined;
  readonly namespace?: string | undefined;
}

export interface Credentials {
  readonly user: Variable["value"];
  readonly password: Variable["value"];
}

/** The resources of one replica or member, with defaults filled in. */
export interface Sizes {
  readonly requirements: Requirements;
  readonly diskBytes?: number | undefined;
  /** True for `disk off`. */
  readonly folderBytes?: number | undefined;
  readonly isDiskOff: boolean;
  /** The image set in the program, if any: commands and health checks depend on its release. */
  readonly image?: string | undefined;
}

/** Default sizes, and the source that recommends them. */
export interface DefaultSizes {
  readonly requirements: Requirements;
  readonly diskBytes?: number;
  readonly source: string;
}

/** The resources that one process needs for a workload. `because` explains the calculation to the user. */
export interface Sized {
  readonly cpuMillicores: number;
  readonly memoryBytes: number;
  readonly diskBytes?: number;
  /** The limit of the local folder of a query node without a disk, if the usual one is too small. */
  readonly folderBytes?: number;
  readonly because: string;
}

/** A component before general settings of the program are applied (image, alias, logging, spread, …). */
export type PlannedComponent = Omit<
  Component,
  "logging" | "spread" | "aliases" | "restart" | "image"
> & {
  /** The default image, without the configured registry. */
  readonly image: string;
};

export interface Plan {
  readonly components: readonly PlannedComponent[];
  readonly jobs: readonly Job[];
  readonly connections: readonly Connection[];
  readonly startDependencies: readonly StartDependency[];
}

/** The address at which external clients reach a published endpoint. */
export interface OutsideAddress {
  readonly host: string;
  readonly port: number;
}

/** How many members each kind of dependency needs to survive the loss of one of three hosts. All helps advise these. */
export const safeMembers: Readonly<Record<DependencyKind, number>> = {
  metadata: 3,
  objects: 6,
  queue: 3,
};

/** How a cluster uses a product. */
export interface Use {
  readonly version: string;
  readonly mode: Mode;
  readonly count: number;
}

/** What an `external` statement accepts for a product. */
export interface ExternalUse {
  /** The allowed settings, in addition to `root-path` and `tls`. */
  readonly settings: readonly string[];
  /** The settings allowed in `tls on { … }`. */
  readonly tls?: readonly ("certificate" | "ca" | "verify")[];
  /** Help text on how to configure a login. Shown if `credentials` is used but the product does not support it. */
  readonly login?: string;
  /** Addresses may start with `SCHEME://`, or with `SCHEME+ssl://` for TLS. */
  readonly scheme?: string;
  /** The usual ports, if they are not 80 and 443. */
  readonly ports?: { readonly plain: number; readonly tls: number };
}

/** A product's own names for the environment variables that rules check. */
export interface KnownVariables {
  /** The size of the largest message, in bytes. */
  readonly messageLimit?: string;
  /** Variables with JVM memory options, highest precedence first. */
  readonly javaMemory?: readonly string[];
  /** Variables that move stored data to other folders. */
  readonly folders?: readonly string[];
  /** The addresses that clients are told to connect to. */
  readonly advertised?: readonly string[];
  /** `names` are the variables that set replication factors. `storedBy` is the component that holds the copies. */
  readonly copies?: { readonly names: readonly string[]; readonly storedBy: string };
}

/** The milvus.yaml keys that determine where data is stored, each with its default value. */
export type DataKeys = Readonly<Record<string, string>>;

/** What readers, the doctor and the moves must know about the server of an object store, whoever wrote its files. */
export interface ServerFacts {
  /** The default port of the S3 API. */
  readonly port: number;
  /** The environment variables that hold the credentials. Programs set the first of each list. */
  readonly login: Readonly<Record<keyof Credentials, readonly [string, ...string[]]>>;
  /** A path of the S3 port that answers without credentials. */
  readonly healthPath: string;
  /** PromQL for the bytes of its disks, if its metrics have them. */
  readonly diskMetrics?: { readonly free: string; readonly total: string };
}

/** A dependency such as etcd, or a tool such as Attu. Each is defined in components/. */
export interface Product {
  readonly name: string;
  readonly kind: DependencyKind | "console";
  readonly summary: string;
  readonly source: string;
  /**
   * Where the product stores its data when embedded in Milvus: on Milvus' disk or in the object store. Undefined if it
   * cannot be embedded. `storage woodpecker` is embedded, `storage woodpecker(3)` is not.
   */
  readonly inside?: "disk" | "objects";
  /** Whether the product works with this Milvus version, mode and member count, even if that is not recommended. */
  readonly supports: (use: Use) => boolean;
  /** Smallest and largest number of members. `supports` excludes invalid numbers between them. */
  readonly members: { readonly least: number; readonly most: number };
  /** What the rule `even-quorum` calls the voting members in its message, such as "etcd members". */
  readonly voters?: string;
  /** How many members can fail while clients keep working. Undefined if the product has at most one member. */
  readonly survives?: (members: number) => number;
  /** For so long after its probe passes, a member may not yet serve. A rolling restart must wait for that. */
  readonly joinSeconds?: number;
  readonly defaultSizes: (count: number) => DefaultSizes;
  /**
   * Sizes one process for a workload. Products with several kinds of process, such as Pulsar, return a size that fits
   * every kind. Undefined if no sizing guidance is published.
   */
  readonly sizeFor?: (footprint: Footprint, mode: Mode) => Sized;
  /** Components, jobs, and connections between them. Empty for products that run inside Milvus. */
  readonly plan: (context: ClusterContext, count: number, sizes: Sizes) => Plan;
  /** Environment variables that connect a Milvus process to the product, deployed or external. */
  readonly clientVariables: (
    context: ClusterContext,
    selected: SelectedDependency,
  ) => readonly Variable[];
  /** The component and endpoints that Milvus connects to, for products that can be deployed. */
  readonly clientEndpoints?: (count: number) => {
    readonly component: string;
    readonly endpoints: readonly string[];
  };
  /**
   * Adds a listener for clients outside the cluster. Needed by Kafka, whose brokers tell clients which address to use.
   * `expose` then publishes the new endpoint, named `outside`.
   */
  readonly advertise?: (component: PlannedComponent, outside: OutsideAddress) => PlannedComponent;
  /** The settings of `storage` that only some products have, such as `cluster-name`. */
  readonly ownSettings?: (members: number) => readonly string[];
  /** The default user and password in the documentation of the product, if it has any. */
  readonly wellKnownCredentials?: Credentials;
  /** What the product, if it is deployed, demands of the object store's password. A clause for the Secret's hint. */
  readonly passwordLimit?: string;
  /** Only for object stores that milvusc can deploy. */
  readonly server?: ServerFacts;
  /** The product whose disk format, commands, variables and tools this one has. Ask `familyOf`. */
  readonly forkOf?: string;
  /** Undefined if `external` does not accept the product. */
  readonly external?: ExternalUse;
  /** True for cloud services, which milvusc cannot deploy. */
  readonly externalOnly?: boolean;
  /** Endpoints that `expose` accepts, the default one first. */
  readonly exposable?: readonly string[];
  /** The endpoint in `exposable` that serves the admin interface. The other endpoints serve data. */
  readonly console?: string;
  /** Names of compatible images that accept the same settings, such as `pulsar-all` for `pulsar`. */
  readonly otherImages?: readonly string[];
  /** The oldest release of the product that Milvus was shipped or tested with. `byLine` has the exceptions. */
  readonly oldest?: {
    readonly release: string;
    readonly byLine?: Readonly<Record<string, string>>;
    readonly source: string;
  };
  /** Keys of milvus.yaml that are set by selecting this product. */
  readonly managedKeys: readonly string[];
  /** The key in `managedKeys` that holds the product's address. */
  readonly addressKey?: string;
  /** Keys that turn on TLS or a login for the connection. */
  readonly securityKeys?: readonly string[];
  readonly dataKeys?: DataKeys;
  readonly variables?: KnownVariables;
}

/** A kind of Milvus process. */
export interface Role {
  readonly name: RoleName;
  readonly summary: string;
  readonly kind: "standalone" | "coordinator" | "worker" | "access";
  /** The port that other roles connect to. Undefined if it depends on the Milvus version. */
  readonly port?: number;
}

/** A role in a cluster, with the sizes of one replica. */
export interface PlannedRole {
  readonly name: RoleName;
  readonly count: number;
  readonly maxCount?: number | undefined;
  readonly resourceGroup?: string | undefined;
  /** Whether the group has `default`. */
  readonly isDefaultGroup?: boolean | undefined;
  readonly sizes: Sizes;
}

/** Total memory and disk that a workload needs, before it is divided between processes. */
export interface Footprint {
  readonly rawBytes: number;
  readonly loadingBytes: number;
  readonly diskBytes: number;
  /** Such as `50M vectors of 768 dimensions with HNSW need 184.1Gi of memory`. */
  readonly because: string;
}

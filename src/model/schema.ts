/**
 * The IR (intermediate representation): what is deployed, independent of any output format. It is plain JSON without
 * source positions.
 *
 * Arrays are sorted by name, unless a comment states another order. The origins of values are stored separately
 * (origins.ts). Only tests load this file at run time, to publish the schema and to validate the IR. All other code
 * only imports the types.
 */
import * as z from "zod/mini";
import { Name, Scalar, SettingsFile, Template, TemplatePart } from "./schema-texts.ts";

export * from "./schema-texts.ts";

const Count = z.int().check(z.positive());
const Port = z.int().check(z.gte(1), z.lte(65535));
/** Can be fractional. */
const Seconds = z.number().check(z.nonnegative());
const Bytes = z.number().check(z.positive());
/** Thousandths of a core. */
const Millicores = z.number().check(z.positive());

export const Variable = z.strictObject({ name: Name, value: Template });

/** A port that a component listens on. */
export const Endpoint = z.strictObject({
  name: Name,
  port: Port,
  protocol: z.enum(["tcp", "udp"]),
  /** The application protocol, which several targets need to know. */
  appProtocol: z.enum(["grpc", "http", "other"]),
  /** Only used between members of the same component. */
  peers: z.optional(z.boolean()),
  /** The HTTP path of the Prometheus metrics, if this port serves any. */
  metrics: z.optional(Name),
});

/** A health check. `exec` and `shell` run inside the component's container. */
export const Check = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("exec"), command: z.array(z.string()).check(z.minLength(1)) }),
  /** A command line for the shell of the image. */
  z.strictObject({ kind: z.literal("shell"), line: z.string() }),
  z.strictObject({ kind: z.literal("http"), path: z.string(), port: Port }),
  z.strictObject({ kind: z.literal("tcp"), port: Port }),
]);

export const Health = z.strictObject({
  /** The readiness check. Once it passes, dependent components may start. */
  ready: Check,
  /** The readiness check for targets that run checks inside the container, such as Compose. */
  inside: Check,
  /** The liveness check. If it fails, the process is restarted. */
  alive: Check,
  intervalSeconds: Seconds,
  timeoutSeconds: Seconds,
  retries: Count,
  /** Time after the start during which failures are ignored. */
  startSeconds: Seconds,
});

export const Volume = z.strictObject({
  /** Unique within the component. A single volume is called `data`. */
  name: Name,
  /** The mount path. */
  path: Name,
  sizeBytes: Bytes,
  /** False if the content may be lost when the container is removed. */
  persistent: z.boolean(),
});

const range = <T extends z.ZodMiniType>(amount: T) =>
  z.strictObject({ request: z.optional(amount), limit: z.optional(amount) });

export const Requirements = z.strictObject({
  cpu: range(Millicores),
  memory: range(Bytes),
  gpu: z.optional(
    z.union([
      z.strictObject({ count: Count }),
      z.strictObject({ devices: z.array(z.string()).check(z.minLength(1)) }),
    ]),
  ),
});

/** What a process needs so that it can run without root and with a read-only image. */
export const Confinement = z.strictObject({
  uid: z.int().check(z.positive()),
  gid: z.int().check(z.positive()),
  /** Additional groups that give access to files in the image. */
  groups: z.array(z.int()),
  /**
   * Folders that the process writes to, apart from its volumes. A `seeded` folder starts with the image's files.
   * Undefined means that the folders are unknown, so the root file system must stay writable.
   */
  writable: z.optional(
    z.array(z.strictObject({ path: Name, sizeBytes: Bytes, seeded: z.boolean() })),
  ),
});

/** The names of the environment variables that hold a user name and a password. */
const LoginVariables = z.strictObject({ user: Name, password: Name });

/** A key of a secret, mounted as a file. */
export const SecretFile = z.strictObject({ secret: Name, key: Name, path: Name });

export const Component = z.strictObject({
  name: Name,
  /** `milvus`, or the name of a product in the catalogue. */
  product: Name,
  /** The Milvus role, or the kind of process for products that have several. */
  role: Name,
  /** The name used in `members` and `expose`: for example, `pulsar` for all of Pulsar's components. */
  group: Name,
  /** `replicas` are interchangeable. `members` each have a name, a number and separate data. */
  identity: z.enum(["replicas", "members"]),
  count: Count,
  image: Name,
  /**
   * The image's user, if known to be non-root. `followsRoot` means that earlier releases ran as root, so this user may
   * be unable to write to existing data.
   */
  user: z.optional(
    z.strictObject({ uid: z.int(), gid: z.int(), followsRoot: z.optional(z.literal(true)) }),
  ),
  confinement: Confinement,
  /**
   * The Linux capabilities to keep. All others are dropped, and privilege escalation is disabled.
   * Undefined for untested images, which keep the default capabilities.
   */
  capabilities: z.optional(z.array(Name)),
  /** A shell in the image that can open TCP connections through `/dev/tcp`, if there is one. */
  shell: z.optional(Name),
  /** Replaces the image's entry point. If undefined, the image's entry point runs `command`. */
  entrypoint: z.optional(z.array(Template)),
  command: z.optional(z.array(Template)),
  /** Environment variables, in output order. Names are unique. */
  variables: z.array(Variable),
  /** The variables that set the user name and password that this component accepts. */
  login: z.optional(LoginVariables),
  secretFiles: z.array(SecretFile),
  files: z.optional(z.array(SettingsFile)),
  /** The first endpoint is the default for statements that name only the component. */
  endpoints: z.array(Endpoint),
  health: Health,
  volumes: z.array(Volume),
  requirements: Requirements,
  spread: z.optional(z.enum(["zone", "host"])),
  aliases: z.array(Name),
  logging: z.strictObject({ maxSize: z.optional(Name), maxFile: z.optional(Count) }),
  /** Time between the stop signal and killing the process. */
  stopSeconds: Seconds,
  restart: z.enum(["always", "unless-stopped", "on-failure", "no"]),
  /** Needs an init process that reaps child processes. */
  needsInit: z.boolean(),
  /** Whether the container must run without Docker's default seccomp profile. */
  unconfined: z.boolean(),
  /**
   * The cron schedule of the backup component. Undefined for long-running components.
   * Each run makes a backup and exits. If `RESTORE=CLUSTER/BACKUP` is set, it restores that backup instead.
   * If given arguments, it passes them to milvus-backup.
   */
  schedule: z.optional(Name),
  /** Only one process may run at a time, so an update must stop the old one first. */
  exclusive: z.boolean(),
  /** Skipped on Kubernetes, which usually has this component (Prometheus, for example) already. */
  hostOnly: z.optional(z.literal(true)),
});

/** A task that runs once before other components start, with the image and the user of `component`. */
export const Job = z.strictObject({
  name: Name,
  component: Name,
  command: z.array(Template),
  variables: z.array(Variable),
  /** A command that succeeds if the task is already done. Runs in the same image with the same variables. */
  done: z.array(Template),
});

/** A service outside the deployment that components connect to. */
export const External = z.strictObject({
  /** The kind, such as `etcd`, `s3`, `pulsar` or `kafka`. */
  name: Name,
  addresses: z.array(z.strictObject({ host: Name, port: Port })).check(z.minLength(1)),
  tls: z.boolean(),
});

const DependencyKind = z.enum(["metadata", "objects", "queue"]);

/** The product that stores metadata, objects or messages, wherever it runs. */
export const Dependency = z.strictObject({
  kind: DependencyKind,
  product: Name,
  /** `inside`: runs inside the Milvus process. */
  placement: z.enum(["deployed", "inside", "external"]),
  /** 0 if it is not deployed. */
  members: z.int().check(z.nonnegative()),
  /** The variables of Milvus that contain the user and password for this dependency. */
  login: z.optional(LoginVariables),
});

/** Names that separate the data of this cluster from other clusters in the same stores. */
export const DataNames = z.strictObject({
  /** The key prefix in the metadata store. */
  metadataPrefix: Template,
  bucket: Template,
  /** The path prefix in the bucket. */
  objectPrefix: Template,
  /** The prefix of channel names in the message queue. */
  channelPrefix: Template,
  /** Other settings that affect where data is stored, such as `etcd.metaSubPath`. Omits default values. */
  others: z.optional(z.array(z.strictObject({ kind: DependencyKind, value: Template }))),
});

/** A connection that a component opens to an endpoint of another component or of an external service. */
export const Connection = z.strictObject({
  from: Name,
  /** The name of a component or an external service. */
  to: Name,
  /** Undefined for an external service. */
  endpoint: z.optional(Name),
  why: Name,
});

/** `component` does not start until `for` is ready or completed. */
export const StartDependency = z.strictObject({
  component: Name,
  for: Name,
  until: z.enum(["ready", "completed"]),
});

export const Network = z.strictObject({
  name: Name,
  /** No connections from or to the outside. */
  internal: z.boolean(),
  mtuBytes: z.optional(z.int().check(z.positive())),
  members: z.array(Name),
});

/** An endpoint that is published on the host or outside the Kubernetes cluster. */
export const Publication = z.strictObject({
  component: Name,
  endpoint: Name,
  /** The external port. */
  port: Port,
  address: z.optional(Name),
});

export const Secret = z.strictObject({
  name: Name,
  purpose: Name,
  keys: z.array(
    z.strictObject({
      key: Name,
      /** Mounted as a file instead of passed as a variable. */
      file: z.boolean(),
      hint: Name,
    }),
  ),
});

export const Configuration = z.strictObject({
  /** The path of the settings file in the container. If undefined, the settings become environment variables. */
  file: z.optional(Name),
  /** Dotted keys of milvus.yaml, sorted. */
  settings: z.array(
    z.strictObject({ key: Name, value: z.union([Scalar, z.array(Scalar), z.json()]) }),
  ),
});

/** A Prometheus alerting or recording rule. */
export const MetricRule = z.strictObject({
  alert: z.optional(Name),
  record: z.optional(Name),
  expr: Name,
  for: z.optional(Name),
  labels: z.optional(z.record(Name, z.string())),
  annotations: z.optional(z.record(Name, z.string())),
});

/**
 * Monitoring settings. In PromQL expressions, targets replace `$cluster` with the cluster's label matchers and `$name`
 * with the cluster's name.
 */
export const Monitoring = z.strictObject({
  /** The Kubernetes namespace of the Prometheus that scrapes the cluster. */
  namespace: Name,
  /** The labels by which Prometheus selects its rule and monitor resources. */
  labels: z.record(Name, z.string()),
  rules: z.array(z.strictObject({ name: Name, rules: z.array(MetricRule) })),
  /** A Grafana dashboard, as JSON. */
  board: z.record(z.string(), z.json()),
});

export const Allowance = z.strictObject({
  code: Name,
  component: z.optional(Name),
  reason: z.string(),
});

export const Workload = z.strictObject({
  vectors: z.number().check(z.positive()),
  dimensions: Count,
  index: z.strictObject({
    name: Name,
    parameters: z.record(Name, z.union([z.number(), z.boolean()])),
  }),
  scalarBytes: z.number().check(z.nonnegative()),
  queriesPerSecond: z.optional(z.number().check(z.positive())),
});

/** A setting of a `target` block, with its arguments and nested settings. A setting can occur several times. */
export const TargetSetting: z.ZodMiniType<TargetSetting> = z.lazy(() =>
  z.strictObject({
    name: Name,
    arguments: z.record(Name, z.union([z.string(), z.number(), z.array(z.string()), TemplatePart])),
    settings: z.array(TargetSetting),
  }),
);
export interface TargetSetting {
  name: string;
  arguments: Record<string, string | number | string[] | z.infer<typeof TemplatePart>>;
  settings: TargetSetting[];
}

export const Deployment = z.strictObject({
  name: Name,
  /** The name of the source file, without its folder. */
  file: Name,
  mode: z.enum(["standalone", "distributed"]),
  environment: z.enum(["development", "test", "production"]),
  milvusVersion: Name,
  /** Mirrors for default images: `registry` replaces `upstream`. An entry without `upstream` is the catch-all. */
  registries: z.array(z.strictObject({ upstream: z.optional(Name), registry: Name })),
  host: z.optional(Name),
  /** Dependencies first, then Milvus, then consoles. */
  components: z.array(Component),
  jobs: z.array(Job),
  /** Exactly one of each kind. */
  dependencies: z.array(Dependency),
  dataNames: DataNames,
  externals: z.array(External),
  connections: z.array(Connection),
  networks: z.array(Network),
  startDependencies: z.array(StartDependency),
  publications: z.array(Publication),
  secrets: z.array(Secret),
  authorization: z.boolean(),
  /** The initial password of the user `root`. Some versions of Milvus do not read it. */
  rootPassword: z.optional(Template),
  tls: z.enum(["off", "server", "mutual"]),
  configuration: Configuration,
  workload: z.optional(Workload),
  monitoring: z.optional(Monitoring),
  /** The location of the backups in the external object store named `backups`. */
  backup: z.optional(z.strictObject({ bucket: Name, folder: Name })),
  allowances: z.array(Allowance),
  /** The image for load balancers. Targets add these themselves, so they are not in `components`. */
  balancerImage: Name,
  /** The settings of each `target` block, in source order. */
  targets: z.record(Name, z.array(TargetSetting)),
});

export const Workspace = z.strictObject({
  irVersion: z.literal(1),
  deployments: z.array(Deployment),
});

export type Variable = z.infer<typeof Variable>;
export type Endpoint = z.infer<typeof Endpoint>;
export type Check = z.infer<typeof Check>;
export type Health = z.infer<typeof Health>;
export type Volume = z.infer<typeof Volume>;
export type Requirements = z.infer<typeof Requirements>;
export type Confinement = z.infer<typeof Confinement>;
export type LoginVariables = z.infer<typeof LoginVariables>;
export type Component = z.infer<typeof Component>;
export type Job = z.infer<typeof Job>;
export type Dependency = z.infer<typeof Dependency>;
export type DataNames = z.infer<typeof DataNames>;
export type External = z.infer<typeof External>;
export type Connection = z.infer<typeof Connection>;
export type StartDependency = z.infer<typeof StartDependency>;
export type Network = z.infer<typeof Network>;
export type Publication = z.infer<typeof Publication>;
export type Secret = z.infer<typeof Secret>;
export type Configuration = z.infer<typeof Configuration>;
export type MetricRule = z.infer<typeof MetricRule>;
export type Monitoring = z.infer<typeof Monitoring>;
export type Allowance = z.infer<typeof Allowance>;
export type Workload = z.infer<typeof Workload>;
export type Deployment = z.infer<typeof Deployment>;
export type Workspace = z.infer<typeof Workspace>;

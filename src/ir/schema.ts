/**
 * The IR (intermediate representation): what is deployed, independent of any output format. It is plain JSON without
 * source positions.
 *
 * Arrays are sorted by name, unless a comment states another order. The origins of values are stored separately
 * (origins.ts). Only tests load this file at run time, to publish the schema and to validate the IR. All other code
 * only imports the types.
 */
import * as z from "zod/mini";
import { Component, Count, Job, LoginVariables, Port } from "./schema-components.ts";
import { Replication } from "./schema-replication.ts";
import { Name, Scalar, Template, TemplatePart } from "./schema-texts.ts";

export * from "./schema-components.ts";
export * from "./schema-replication.ts";
export * from "./schema-texts.ts";

/** A service outside the deployment that components connect to. */
export const External = z.strictObject({
  /** The kind, such as `etcd`, `s3`, `pulsar` or `kafka`. */
  name: Name,
  addresses: z.array(z.strictObject({ host: Name, port: Port })).check(z.minLength(1)),
  tls: z.boolean(),
  /** The Secret with the private CA (`ca.crt`) of an object store or of Kafka. Clients have it in `secretFiles`. */
  authority: z.optional(Name),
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
  /** It has `sync on`, as written or by default. Its variables or the target can still keep it from syncing. */
  syncs: z.optional(z.literal(true)),
});

const OtherNames = z.array(z.strictObject({ kind: DependencyKind, value: Template }));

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
  others: z.optional(OtherNames),
  /**
   * The names in the record of the data check, if the old name of a key makes Milvus use others. Running clusters hold
   * this record, so it cannot follow.
   */
  recorded: z.optional(z.strictObject({ channelPrefix: Template, others: OtherNames })),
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
  /** From `after`. The catalog may derive the same wait, which is then listed too. */
  isWritten: z.optional(z.literal(true)),
});

export const Network = z.strictObject({
  name: Name,
  /** Closed to the outside. The host itself still reaches its members. */
  internal: z.boolean(),
  mtuBytes: z.optional(z.int().check(z.positive())),
  members: z.array(Name),
});

/** An endpoint that is published on the host or outside the Kubernetes cluster. */
export const Publication = z.strictObject({
  component: Name,
  endpoint: Name,
  /** The external port, or 0 if Docker chooses it. An endpoint can have several publications. */
  port: z.int().check(z.gte(0), z.lte(65535)),
  /** The environment variable that has the port. `port` is then its default. */
  variable: z.optional(Name),
  address: z.optional(Name),
  /**
   * Set if no `expose` names the client port. On Kubernetes, a login, `clients` or a way in from outside then opens
   * the port beyond the namespace, although `address` is a loopback address.
   */
  isDefault: z.optional(z.boolean()),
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
      /** From `generated secret`: `apply` creates a random value, unless there is one. */
      isGenerated: z.optional(z.literal(true)),
    }),
  ),
  /** From `credentials given`: a target with `passwords` takes the login from that file. */
  isGiven: z.optional(z.literal(true)),
});

/** A login that `apply` creates in Milvus, with the databases that it may use. */
export const User = z.strictObject({
  name: Name,
  password: Template,
  write: z.array(Name),
  read: z.array(Name),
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
  /** The labels of the pods that scrape the cluster, if they are not those of the Prometheus operator. */
  podLabels: z.optional(z.record(Name, z.string())),
  /** The labels by which Prometheus selects its rule and monitor resources. */
  labels: z.record(Name, z.string()),
  rules: z.array(z.strictObject({ name: Name, rules: z.array(MetricRule) })),
  /** A Grafana dashboard, as JSON. */
  board: z.record(z.string(), z.json()),
  /** The variable without which no alert arrives, because its default only tells which service gets them. */
  alertVariable: z.optional(Name),
});

export const Allowance = z.strictObject({
  code: Name,
  component: z.optional(Name),
  reason: z.string(),
});

export const VectorType = z.enum(["float32", "float16", "bfloat16", "int8", "binary"]);

export const Workload = z.strictObject({
  name: z.optional(Name),
  vectors: z.number().check(z.positive()),
  /** 0 if the rows have only sparse vectors. */
  dimensions: z.int().check(z.nonnegative()),
  /** Missing for float32. */
  type: z.optional(VectorType),
  index: z.strictObject({
    name: Name,
    parameters: z.record(Name, z.union([z.number(), z.boolean()])),
    /** The program names no index, so the sizes must also hold AUTOINDEX. */
    isDefault: z.optional(z.literal(true)),
  }),
  scalarBytes: z.number().check(z.nonnegative()),
  /** The non-zero values in the sparse vectors of a row. */
  sparse: z.optional(Count),
  bm25: z.optional(z.literal(true)),
  collections: z.optional(z.number().check(z.positive())),
  queriesPerSecond: z.optional(z.number().check(z.positive())),
});

/** The loss that `survive` names. It is only checked, and changes no output. */
export const Survival = z.strictObject({
  unit: z.enum(["process", "host", "zone"]),
  /** How many hosts or zones there are. Only if written. */
  domains: z.optional(z.int().check(z.gte(2))),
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

/** Backups that are copies of the stopped stores, in a folder of the machine that runs the cluster. */
export const FolderBackup = z.strictObject({
  /** A relative path starts in the folder of the emitted files. */
  folder: Name,
  /** A cron schedule. Undefined if the user starts each backup. */
  schedule: z.optional(Name),
  /** The number of backups to keep. Undefined keeps all. */
  keep: z.optional(Count),
  deadlineSeconds: z.int().check(z.positive()),
});

/** A volume that all Milvus roles mount for their log files. Their variables say where in it each one writes. */
export const LogFiles = z.strictObject({
  /** In the containers. */
  path: Name,
  /** A folder of the machine that runs the cluster. A relative path starts in the folder of the emitted files. */
  folder: z.optional(Name),
  sizeBytes: z.number().check(z.positive()),
  storageClass: z.optional(Name),
  /** An existing claim on Kubernetes. */
  claim: z.optional(Name),
});

/** What `values` and `set` give to one target. */
export const OwnValues = z.strictObject({
  values: z.record(z.string(), z.json()),
  /** The dotted keys in the text of user.yaml. */
  config: z.optional(z.record(z.string(), z.json())),
});

/** A size as the program spells it. Empty if it follows from another statement, and undefined for a default. */
const Amounts = z.optional(z.array(Name));

/** Which values come from a statement and not from a default. */
export const Stated = z.strictObject({
  components: z.record(
    Name,
    z.strictObject({
      cpu: Amounts,
      isCpuQuoted: z.optional(z.literal(true)),
      memory: Amounts,
      disk: Amounts,
      image: z.optional(Name),
      count: z.boolean(),
      health: z.boolean(),
      variables: z.array(Name),
    }),
  ),
  /** These two are settings of the object store. */
  region: z.boolean(),
  credentials: z.boolean(),
  tls: z.boolean(),
  /** Whether `network` or `expose client` restricts connections. */
  isolation: z.boolean(),
});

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
  users: z.optional(z.array(User)),
  tls: z.enum(["off", "server", "mutual"]),
  configuration: Configuration,
  /** Only if written. Without it, Compose and Kubernetes manifests have the data check. */
  dataCheck: z.optional(z.enum(["on", "off"])),
  /** The first workload. */
  workload: z.optional(Workload),
  /** All workloads, if there are several. */
  workloads: z.optional(z.array(Workload)),
  survival: z.optional(Survival),
  monitoring: z.optional(Monitoring),
  /** The location of the backups in the external object store named `backups`. */
  backup: z.optional(z.strictObject({ bucket: Name, folder: Name, region: z.optional(Name) })),
  folderBackup: z.optional(FolderBackup),
  logFiles: z.optional(LogFiles),
  /** Only if the cluster has a standby, or is one. */
  replication: z.optional(Replication),
  allowances: z.array(Allowance),
  /** With `backup`: the statements that children don't inherit, but that a cluster for testing a restore needs. */
  ownChoices: z.optional(z.array(Name)),
  /** The image for load balancers. Targets add these themselves, so they are not in `components`. */
  balancerImage: Name,
  /** The settings of each `target` block, in source order. */
  targets: z.record(Name, z.array(TargetSetting)),
  /** By target. This and `stated` exist only if a target has own values, `defaults chart`, `omit` or `passwords`. */
  ownValues: z.optional(z.record(Name, OwnValues)),
  stated: z.optional(Stated),
});

export const Workspace = z.strictObject({
  irVersion: z.literal(1),
  deployments: z.array(Deployment),
});

export type Dependency = z.infer<typeof Dependency>;
export type DataNames = z.infer<typeof DataNames>;
export type External = z.infer<typeof External>;
export type Connection = z.infer<typeof Connection>;
export type StartDependency = z.infer<typeof StartDependency>;
export type Network = z.infer<typeof Network>;
export type Publication = z.infer<typeof Publication>;
export type User = z.infer<typeof User>;
export type Secret = z.infer<typeof Secret>;
export type Configuration = z.infer<typeof Configuration>;
export type MetricRule = z.infer<typeof MetricRule>;
export type Monitoring = z.infer<typeof Monitoring>;
export type Allowance = z.infer<typeof Allowance>;
export type VectorType = z.infer<typeof VectorType>;
export type Workload = z.infer<typeof Workload>;
export type Survival = z.infer<typeof Survival>;
export type FolderBackup = z.infer<typeof FolderBackup>;
export type OwnValues = z.infer<typeof OwnValues>;
export type Stated = z.infer<typeof Stated>;
export type Deployment = z.infer<typeof Deployment>;
export type Workspace = z.infer<typeof Workspace>;

/** IR types (see schema.ts) for the processes of a deployment. */
import * as z from "zod/mini";
import { Name, SettingsFile, Template } from "./schema-texts.ts";

export const Count = z.int().check(z.positive());
export const Port = z.int().check(z.gte(1), z.lte(65535));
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
  /** The metrics come without a Content-Type, so Prometheus 3 must be told their format. */
  untypedMetrics: z.optional(z.literal(true)),
  /** The largest request that the port accepts. A proxy in front of it must not have a lower limit. */
  maxRequestBytes: z.optional(Bytes),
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
  /** The readiness check for targets that also run `alive`, if `ready` is the same check, or does too little. */
  otherReady: z.optional(Check),
  intervalSeconds: Seconds,
  timeoutSeconds: Seconds,
  retries: Count,
  /** Time after the start during which failures are ignored. */
  startSeconds: Seconds,
  /** The program sets the timeout, so a target uses it for each check, and does not shorten it. */
  isTimeoutSet: z.optional(z.literal(true)),
  /** The same for the number of retries. */
  areRetriesSet: z.optional(z.literal(true)),
  /** The program sets the interval, so `quick-start` keeps it. */
  isIntervalSet: z.optional(z.literal(true)),
  /** The interval and the retries are those of `tuning small` on Kubernetes. Compose has its own. */
  isTuned: z.optional(z.literal(true)),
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
    z.array(
      z.strictObject({
        path: Name,
        sizeBytes: Bytes,
        seeded: z.boolean(),
        /** A target that enforces the size passes it in this variable, in GiB, unless the component sets it. */
        sizeVariable: z.optional(Name),
      }),
    ),
  ),
});

/** The names of the environment variables that hold a user name and a password. */
export const LoginVariables = z.strictObject({ user: Name, password: Name });

/** A key of a secret, mounted as a file. */
export const SecretFile = z.strictObject({ secret: Name, key: Name, path: Name });

/** A file or folder of the user, mounted read-only. */
export const Mount = z.strictObject({
  path: Name,
  /** The path on a single machine. */
  from: z.optional(Name),
  /** A ConfigMap or Secret as a folder, or with `key` one entry of it as a file. */
  object: z.optional(
    z.strictObject({ kind: z.enum(["configmap", "secret"]), name: Name, key: z.optional(Name) }),
  ),
});

export const Component = z.strictObject({
  name: Name,
  /** `milvus`, or the name of a product in the catalogue. */
  product: Name,
  /** The Milvus role, or the kind of process for products that have several. */
  role: Name,
  /** The name used in `members` and `expose`: for example, `pulsar` for all of Pulsar's components. */
  group: Name,
  /** The Milvus resource group that a query node or streaming node joins. Its name is then `ROLE-GROUP`. */
  resourceGroup: z.optional(Name),
  /** `replicas` are interchangeable. `members` each have a name, a number and separate data. */
  identity: z.enum(["replicas", "members"]),
  /** With `maxCount`, the smallest number of replicas. */
  count: Count,
  /** The largest number of replicas, if the platform scales the component by its load. */
  maxCount: z.optional(Count),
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
  /** The image's own entry point. Only set if the image has `sh`, so that a target can put a script before it. */
  imageEntrypoint: z.optional(z.array(Name)),
  command: z.optional(z.array(Template)),
  /** Environment variables, in output order. Names are unique. */
  variables: z.array(Variable),
  /** The variables that set the user name and password that this component accepts. */
  login: z.optional(LoginVariables),
  /** Logs in to an object store with the cloud identity of its pod or machine, because it has no credentials. */
  cloudIdentity: z.optional(
    z.array(z.enum(["aws", "gcp", "azure", "aliyun", "tencent", "huawei"])),
  ),
  secretFiles: z.array(SecretFile),
  files: z.optional(z.array(SettingsFile)),
  /** Sorted by path. */
  mounts: z.optional(z.array(Mount)),
  /** The first endpoint is the default for statements that name only the component. */
  endpoints: z.array(Endpoint),
  health: Health,
  volumes: z.array(Volume),
  requirements: Requirements,
  spread: z.optional(z.enum(["zone", "host"])),
  /** Each member heals the objects that its disk lacks. `entrypoint` starts the script, which is in `variables`. */
  heals: z.optional(z.literal(true)),
  aliases: z.array(Name),
  logging: z.strictObject({ maxSize: z.optional(Name), maxFile: z.optional(Count) }),
  /** Time between the stop signal and killing the process. */
  stopSeconds: Seconds,
  /** The program asks for this time, so a target must not use a shorter one. */
  isStopSet: z.optional(z.literal(true)),
  restart: z.enum(["always", "unless-stopped", "on-failure", "no"]),
  /** Needs an init process that reaps child processes. */
  needsInit: z.boolean(),
  /** Whether the container must run without Docker's default seccomp profile. */
  unconfined: z.boolean(),
  /**
   * The cron schedule of the backup component, or `manual` if it has none. Undefined for long-running components.
   * Each run makes a backup and exits. If `RESTORE=CLUSTER/BACKUP` is set, it restores that backup instead, or
   * only its `COLLECTION`. With `DELETE=BACKUP,BACKUP`, it deletes those.
   * If given arguments, it passes them to milvus-backup.
   */
  schedule: z.optional(Name),
  /** A scheduled run that takes longer has failed. It does not limit a restore. */
  deadlineSeconds: z.optional(Seconds),
  /** Only one process may run at a time, so an update must stop the old one first. */
  exclusive: z.boolean(),
  /** What the user must know before the first start, unless the component has one of the variables in `unless`. */
  notice: z.optional(z.strictObject({ text: Name, unless: z.array(Name) })),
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

export type Variable = z.infer<typeof Variable>;
export type Endpoint = z.infer<typeof Endpoint>;
export type Check = z.infer<typeof Check>;
export type Health = z.infer<typeof Health>;
export type Volume = z.infer<typeof Volume>;
export type Requirements = z.infer<typeof Requirements>;
export type Confinement = z.infer<typeof Confinement>;
export type LoginVariables = z.infer<typeof LoginVariables>;
export type Mount = z.infer<typeof Mount>;
export type Component = z.infer<typeof Component>;
export type Job = z.infer<typeof Job>;

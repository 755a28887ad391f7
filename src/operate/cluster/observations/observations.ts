/**
 * What `milvusc doctor` saw, and the format of `--save`. Times are seconds since 1970, and sizes are bytes.
 * A later release may add optional fields. Any other change needs a new `observationsVersion` and a migration.
 */

import * as z from "zod/mini";
import { ApplicationFacts } from "./applications.ts";
import { ClientRequest } from "./client-request.ts";
import { EngineHost } from "./host.ts";
import { Isolation } from "./isolation.ts";
import { Deletion, Goal, PodFacts, UnreadyNode, VolumeReach } from "./placement.ts";
import { Reads } from "./reads.ts";
import { Release } from "./release.ts";
import { SavedFiles } from "./saved-files.ts";
import { SkippedCheck } from "./skipped-checks.ts";
import { Write } from "./tried-write.ts";

const text = z.string();
const number = z.number();
const flag = z.optional(z.boolean());
const texts = z.array(text);
const maybe = z.optional;

/** Log lines that differ only in their numbers. */
const LogEntry = z.object({
  level: z.enum(["warning", "error", "fatal"]),
  text,
  count: number,
  first: number,
  last: number,
  /** Of a crash: the lines without a level that came just before it. */
  before: maybe(texts),
});

/** What a program said when it was asked for its health. `isSilent`: it said nothing in time. */
const Answer = z.object({ isGood: z.boolean(), text, isSilent: flag });

/** What the metrics of a Milvus say about its write-ahead log. Before 2.6, they have no channels. */
const Channels = z.object({
  /** Such as `2.6`. */
  version: maybe(text),
  queue: maybe(text),
  /** By channel, from a coordinator. `assigned` means that a node has opened the channel's log. */
  states: z.record(text, text),
  /** By channel, from the node that writes it: how old its last confirmed time is, in seconds. */
  lags: z.record(text, number),
  /** By the ID of a collection, from a coordinator: how old its oldest checkpoint is, in seconds. */
  checkpoints: maybe(z.record(text, number)),
  /** From a node that flushes: how far it is behind in reading a channel, at most. */
  unreadSeconds: maybe(number),
});

const Space = z.object({ size: number, free: number, freeInodes: maybe(number) });

/** A Service of Kubernetes for the clients of Milvus. */
const Route = z.object({
  service: text,
  address: text,
  isHeadless: flag,
  /** It has the label of its release. */
  isLabelled: flag,
  /** How many proxies or standalones it selects, and which other pods of the cluster. */
  pods: number,
  strangers: texts,
  /** The port in these pods. */
  target: maybe(number),
});

/** The Service of Kubernetes that the address of a store names. */
const StoreService = z.object({
  name: text,
  /** The pods that it selects. Missing if there is no such Service. */
  pods: maybe(texts),
  /** `target` is the port in these pods. */
  ports: z.array(z.object({ port: number, target: maybe(number) })),
  isHeadless: flag,
  /** The changes of its selector after which it would select the store's pods. `null` removes a label. */
  correction: maybe(z.record(text, z.nullable(text))),
});

/** What came of a request from a container of Milvus to the address that it has for a store. */
const StoreProbe = z.object({
  kind: z.enum(["metadata", "objects", "queue"]),
  /** Missing if it is not known. */
  address: maybe(text),
  /** `foreign`: a server of another kind answers. `failing`: the answer is an error of the server. */
  outcome: z.enum(["answers", "unresolved", "closed", "silent", "foreign", "failing", "unasked"]),
  /** Only if the store did not answer. */
  service: maybe(StoreService),
});

const Mount = z.object({
  path: text,
  kind: z.enum(["volume", "folder", "claim", "none"]),
  source: text,
  space: maybe(Space),
  /** A tmpfs. */
  isInMemory: flag,
  isReadOnly: flag,
});

const Etcd = z.object({
  alarms: maybe(texts),
  size: maybe(number),
  quota: maybe(number),
  revision: maybe(number),
  /** The member's ID, in decimal digits. */
  member: maybe(text),
  hasLeader: flag,
  /** How often etcd has flushed its log to the disk, and how many of these took longer than 128 ms. */
  syncs: maybe(number),
  slowSyncs: maybe(number),
  /** These two are set for an embedded etcd. */
  port: maybe(number),
  answer: maybe(Answer),
  /** The machines whose roles of Milvus are registered. */
  sessions: maybe(z.array(z.object({ address: text, host: text }))),
  /** The lowest ID of a collection that has a segment, and of one that has a file. Empty if there is none. */
  oldest: maybe(z.object({ segment: text, file: text })),
  /** When Milvus first started with this etcd, and the last time that it saved there. */
  createdAt: maybe(number),
  usedAt: maybe(number),
  /** The newest collection and the newest segment in the object store, if etcd has no such segment. */
  unknownCollection: maybe(text),
  unknownSegment: maybe(z.object({ path: text, changedAt: number })),
  /** The time ran out before etcd was compared with the object store. */
  isUnfinished: flag,
});

const Container = z.object({
  /** On Kubernetes, the pod. */
  name: text,
  /** The Compose service, or the Deployment or StatefulSet. */
  service: text,
  /** Only on Kubernetes. */
  pod: maybe(PodFacts),
  project: maybe(text),
  /** The folder from which Compose started it. */
  folder: maybe(text),
  /** That folder was renamed. `mounts` has the new paths, and the container itself the former ones. */
  hasMoved: flag,
  image: text,
  /** The processor that the image is built for, such as `arm64`. */
  architecture: maybe(text),
  /** Without the entry point of the image. */
  command: texts,
  /** Of a pod: how many of these words are its `command`, and not its `args`. */
  entryWords: maybe(number),
  isImageCommand: flag,
  user: maybe(text),
  workingFolder: maybe(text),
  variables: z.record(text, text),
  /** The names of the variables that the image or the engine sets. Missing if the image was not looked at. */
  inherited: maybe(texts),
  /** Only the checksums of configuration files. */
  labels: maybe(z.record(text, text)),
  mounts: z.array(Mount),
  ports: z.array(z.object({ target: number, published: maybe(number), address: maybe(text) })),
  /** The ports that the engine has really published. Only on the engine's machine is it known whether one answers. */
  boundPorts: maybe(
    z.array(z.object({ target: number, published: number, address: maybe(text), answers: flag })),
  ),
  networks: z.array(z.object({ name: text, aliases: texts, address: maybe(text) })),
  memoryLimit: maybe(number),
  /** Kubernetes evicts the pod if the folder of Milvus grows beyond this. */
  folderLimit: maybe(number),
  cpuLimit: maybe(number),
  restartPolicy: maybe(text),
  hasUnlimitedLog: flag,
  /** It was started with `--rm`. */
  isRemovedAtStop: flag,

  state: z.enum(["created", "running", "paused", "restarting", "exited"]),
  health: maybe(z.enum(["starting", "healthy", "unhealthy"])),
  healthOutput: maybe(text),
  /** Kubernetes' word for the state, such as `ImagePullBackOff`. */
  reason: maybe(text),
  /** Why the engine or Kubernetes did not start it. */
  error: maybe(text),
  restarts: number,
  createdAt: number,
  startedAt: maybe(number),
  readyAt: maybe(number),
  /** These three are about its last end, also if it runs again. */
  endedAt: maybe(number),
  exitCode: maybe(number),
  wasOutOfMemory: flag,
  /** Only Podman tells. */
  wasStoppedByUser: flag,

  /** The part of its memory limit that it uses, from 0 to 1. */
  memoryShare: maybe(number),
  /** Of a node with loaded data: what the kernel cannot reclaim, its swap, what the host has, and what it has left. */
  memory: maybe(z.object({ used: number, swap: maybe(number), host: number, available: number })),
  /** Of Milvus' local folder. `isLimit`: the size is a limit of the container, and not what its disk allows. */
  localDisk: maybe(z.object({ used: number, size: number, isLimit: z.boolean() })),
  logSize: maybe(number),
  log: maybe(z.array(LogEntry)),
  /** After a restart: the time of the oldest line that was read. */
  logStart: maybe(number),
  /** Kept only for a container that is not well. */
  lastLines: maybe(texts),
  /** Of Milvus, this is what `/healthz` says. */
  answer: maybe(Answer),
  request: maybe(ClientRequest),
  /** The port on which it was seen to listen for clients. */
  clientPort: maybe(number),
  /** The certificate that it serves there. */
  certificate: maybe(z.object({ validFrom: number, validTo: number, name: maybe(text) })),
  /** Of a store: the port on which it has answered. */
  storePort: maybe(number),
  /** Of one replica of each role. Releases before 0.7 saved none. */
  probes: maybe(z.array(StoreProbe)),
  /** Of a coordinator: how many collections all databases have. */
  collectionCount: maybe(number),
  /** Of a coordinator: how many query nodes and streaming nodes it takes for alive. */
  nodeCount: maybe(number),
  /** Of a node that is well over half full: the size of its loaded segments. */
  loadedBytes: maybe(number),
  /** Of such a standalone. */
  isBuildingIndex: flag,
  /** Of such a node: it is compacting or loading segments. */
  isBusy: flag,
  reads: maybe(Reads),
  channels: maybe(Channels),
  /** Of a coordinator: why it denies writes, such as `DiskQuotaExhausted`. */
  quotaStates: maybe(texts),
  /** Of an object store: the IDs of the collections that have files in it. */
  collections: maybe(texts),
  hasBuckets: flag,
  /** Its PATH leads to the start script, but no process of the data check runs. */
  lacksDataCheck: flag,
  /** The folders that it gives to `chattr +S`, and whose writes the kernel does not sync all the same. */
  unsyncedFolders: maybe(texts),
  /** Of a member of MinIO: how many objects were compared, and of how many it has no part. */
  parts: maybe(z.object({ compared: number, lacking: number })),
  /** What the script of `heal on` said last. The first word is `waiting`, `healing`, `done` or `failed`. */
  healStatus: maybe(text),
  etcd: maybe(Etcd),
  application: maybe(ApplicationFacts),
});

/** The machine that runs the containers. Only `memory`, `volumes` and `absentImages` are known of a remote one. */
const MachineFacts = z.object({
  memory: maybe(number),
  architecture: maybe(text),
  /** Those of SSE4.2, AVX and AVX2 that the processor has. */
  instructions: maybe(texts),
  pageSize: maybe(number),
  /** The disk of the engine's volumes and logs. */
  space: maybe(Space),
  /** Only the ports that the files publish. */
  listeners: maybe(z.array(z.object({ address: text, port: number }))),
  /** Of the named volumes in which the files keep the stores: whether each exists. */
  volumes: maybe(z.record(text, z.boolean())),
  /** The images that the engine lacks, of services without a container. */
  absentImages: maybe(texts),
  /** The data folders of the files. A folder that does not exist has no `owner`. */
  folders: maybe(
    z.array(
      z.object({
        path: text,
        owner: maybe(z.object({ user: number, group: number, mode: number })),
        hasFiles: flag,
        /** When it was created. Missing if it is empty. */
        filledSince: maybe(number),
        space: maybe(Space),
      }),
    ),
  ),
});

const Objects = z.object({
  /** Deployments and StatefulSets. */
  workloads: z.array(
    z.object({
      kind: text,
      name: text,
      milvusRole: maybe(text),
      wanted: number,
      ready: number,
      createdAt: number,
    }),
  ),
  claims: z.array(
    z.object({
      name: text,
      phase: text,
      storageClass: maybe(text),
      volume: maybe(text),
      /** The node for which the volume was made. */
      node: maybe(text),
      /** Read only for a pod that waits, or is spread. */
      reach: maybe(VolumeReach),
      createdAt: number,
    }),
  ),
  /** The names of the Services that Kubernetes turns into variables of a pod. */
  services: maybe(texts),
  /** Of the Service through which clients reach Milvus. */
  address: maybe(text),
  routes: maybe(z.array(Route)),
  /** The releases to which the pods of Milvus belong. */
  releases: maybe(texts),
  isOfHelm: flag,
  /** The cluster has no pods and wants none, but its PVCs still exist. */
  isStopped: flag,
  /** Of such a cluster: the PVCs of its stores that don't exist, without the numbers of their pods. */
  missingClaims: maybe(texts),
  unreadyNodes: maybe(z.array(UnreadyNode)),
  /** The pods of Milvus that are being deleted, and still run. They are not among `containers`. */
  stopping: maybe(texts),
  driftedPolicies: maybe(z.array(z.object({ name: text, isMissing: flag, differences: texts }))),
  /** `object` is such as `Pod/etcd-0`. */
  events: z.array(z.object({ object: text, reason: text, message: text, last: number })),
});

/** A move, upgrade, restore or other job of milvusc's scripts, as its lock describes it. */
const Procedure = z.object({
  job: text,
  step: maybe(text),
  holder: maybe(text),
  since: maybe(text),
  /** A command that starts with `sh`, or else a clause. */
  finish: maybe(text),
  /** A run holds the lock. It may have been killed. */
  hasRun: flag,
  /** It has begun to change the cluster. */
  isUnfinished: flag,
  /** What shows a job that has no lock, because a script of milvusc 0.7 began it. */
  trace: maybe(text),
});

export const Observations = z.object({
  observationsVersion: z.literal(2),
  at: number,
  platform: z.object({
    tool: z.enum(["docker", "podman", "kubectl"]),
    context: maybe(text),
    /** Whether `--context` named it, so that printed commands must name it too. */
    isContextNamed: flag,
    version: maybe(text),
    /** `none` if Compose is not installed. */
    composeVersion: maybe(text),
    isRootless: flag,
    isSnap: flag,
  }),
  /** The Compose project or the namespace. */
  place: maybe(text),
  /** Whether the project has another name than its files give it. */
  isPlaceNamed: flag,
  files: maybe(SavedFiles),
  /** Missing if they could not be listed. */
  containers: maybe(z.array(Container)),
  /** Containers of other projects that share a name, a host port or a network with these, and applications. */
  outsiders: maybe(z.array(Container)),
  machine: maybe(MachineFacts),
  host: maybe(EngineHost),
  objects: maybe(Objects),
  isolation: maybe(Isolation),
  procedure: maybe(Procedure),
  release: maybe(Release),
  goal: maybe(Goal),
  /** Only with `--write`. */
  write: maybe(Write),
  /** A command was cut off, or never started, for lack of time. */
  ranOutOfTime: flag,
  deletion: maybe(Deletion),
  notLookedAt: z.array(SkippedCheck),
});

export type Observations = z.infer<typeof Observations>;
export type Container = z.infer<typeof Container>;
export type LogEntry = z.infer<typeof LogEntry>;
export type Etcd = z.infer<typeof Etcd>;
export type Channels = z.infer<typeof Channels>;
export type Space = z.infer<typeof Space>;
export type MachineFacts = z.infer<typeof MachineFacts>;
export type Objects = z.infer<typeof Objects>;
export type Files = z.infer<typeof SavedFiles>;
export type Procedure = z.infer<typeof Procedure>;
export type Route = z.infer<typeof Route>;
export type StoreProbe = z.infer<typeof StoreProbe>;
export type { Copies, Reads } from "./reads.ts";
export type { Write, WriteStep } from "./tried-write.ts";

export function printObservations(observations: Observations): string {
  const omitNames = (key: string, value: unknown): unknown =>
    key === "loadedNames" ? undefined : value;
  return `${JSON.stringify(observations, omitNames, 1)}\n`;
}

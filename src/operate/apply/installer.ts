/** Defines `Installer`: how `apply` reads and changes the cluster of one target. */

import type { Notice } from "../../base/diagnostics/notice.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Change } from "../../review/changes/kind.ts";
import { about } from "../../review/changes/sentences.ts";
import type { Grace } from "../../review/changes/stop-times.ts";
import type { YamlFile } from "../../view/node.ts";
import type { Fault } from "../cluster/condition.ts";
import type { Tools } from "../cluster/tools.ts";
import type { Refusal } from "./codes/index.ts";
import type { FieldChange } from "./fields.ts";
import type { Evidence } from "./record/history.ts";
import type { Records } from "./record/records.ts";
import type { SecretStore } from "./secrets/store.ts";
import type { Step } from "./steps/step.ts";

export interface Installer {
  /** The namespace or the project, and the context, as a phrase. */
  readonly subject: string;
  /** Where the steps run, if not in the output folder. */
  readonly folder?: string;
  readonly lock: Lock;
  readonly records: Records;
  readonly secrets: SecretStore;
  /** With the `k8s` target: the objects as the user's overlay has patched them. Empty if there is no overlay. */
  readonly overlaid?: readonly unknown[];
  /** The tools that run the steps. */
  readonly tools: Tools;
  read(): Promise<Installed>;
  /** Looks for what would stop the steps of the last `read`, such as a taken port. It pulls and creates nothing. */
  check(): Promise<Findings>;
  /**
   * Makes the checks that pull or create something, such as a trial of each new image. It runs under the lock, before
   * the files are written and before the first step.
   */
  tryOut(): Promise<Findings>;
  progress(): Promise<Progress>;
  /** Drops what `progress` has cached. It is called before each step. */
  forgetProgress?(): void;
  /** Reads what the command would remove. `recorded` also has the data that the cluster has left behind. */
  readDestruction(recorded?: OwnData, command?: StopCommand): Promise<Destruction>;
}

/** Both remove the workloads. Only `destroy` also deletes Helm's history, and says how to delete the data. */
export type StopCommand = "stop" | "destroy";

export interface Findings {
  readonly refusals: readonly Refusal[];
  /** What may go wrong. A warning does not stop the run. */
  readonly warnings: readonly Notice[];
  /** The checks that were skipped, each with its reason. */
  readonly unchecked: readonly Notice[];
}

export interface Destruction extends Findings {
  /** What the steps remove, such as `Deployment proxy`. */
  readonly removed: readonly string[];
  /** The containers that the steps stop and keep. */
  readonly stopped?: readonly string[];
  /** What stays, and why, such as `PersistentVolumeClaim data-etcd-0: holds data`. */
  readonly kept: readonly string[];
  /** After the last step, nothing runs. */
  readonly steps: readonly Step[];
  readonly data: OwnData;
  /** The steps with which the user can delete the data. They are only printed. */
  readonly dataDeletions: readonly Step[];
}

/** The data that is proven to be of this cluster. */
export interface OwnData {
  readonly claims?: readonly { readonly name: string; readonly uid?: string | undefined }[];
  readonly volumes?: readonly string[];
  /** Absolute paths on the engine's host. */
  readonly folders?: readonly string[];
}

export interface Lock {
  /** Whether an earlier run was cut off, so that a pending Helm release is its own, and nobody else's. */
  followsKilledRun?: boolean;
  /** Set if another job has the lock. */
  refusal(): Promise<Refusal | undefined>;
  /** Throws a `Failure` if somebody else was faster. */
  take(): Promise<void>;
  /** Throws a `Failure` if this run has lost the lock. */
  check(): Promise<void>;
  /** Does nothing unless this run holds the lock. */
  release(): Promise<void>;
}

export interface Installed {
  /** What is installed, as the files that it would have come from. Undefined if nothing is. */
  readonly before: readonly YamlFile[] | undefined;
  /** The workloads in `before` whose containers have never started. */
  readonly unstarted?: readonly string[];
  /** The workloads in `before` that do not exist. The record and the real disks speak for them. */
  readonly missing?: readonly string[];
  /** The pods of one of them still run, and `before` has their template. */
  readonly hasOrphanedPods?: boolean;
  /** `readInstalled` adds this to what the installer has read. */
  readonly evidence?: Evidence;
  /** What is applied, if that is more than the emitted files. */
  readonly after?: readonly YamlFile[];
  /** The changes that a comparison of these files does not find. */
  readonly changes: readonly Change[];
  /** A line for each field that changes. */
  readonly fields: readonly FieldChange[];
  readonly notes: readonly string[];
  readonly refusals: readonly Refusal[];
  /** What has left the program, and is removed by the steps, such as `Ingress milvus`. */
  readonly removed?: readonly string[];
  /** What has left the program and stays, and why, such as `Ingress milvus: you passed --no-prune`. */
  readonly kept?: readonly string[];
  /** The lines of `kept` that name a field that a person has added. That is drift, although no step removes it. */
  readonly addedFields?: readonly string[];
  readonly unchecked?: Findings["unchecked"];
  readonly warnings?: Findings["warnings"];
  /** Empty if the cluster is what the files say. */
  readonly steps: readonly Step[];
  /** Further texts with secrets that a tool or a message may quote. */
  readonly sources?: readonly SourceFile[];
  /** The time that the installed roles get to stop, where `before` does not show it. */
  readonly grace?: Grace;
  /** Whether the objection to a change no longer holds, because the user has done what its help says. */
  isSettled?(change: Change): boolean;
}

export const nothingInstalled: Installed = {
  before: undefined,
  changes: [],
  fields: [],
  notes: [],
  refusals: [],
  steps: [],
};

export type { Refusal };

export interface Progress {
  readonly ready: readonly string[];
  readonly waiting: readonly string[];
  /** What each of `waiting` is, as far as it exists or the files say. */
  readonly unready?: readonly Unready[];
  /** Why components wait, as far as the platform knows. */
  readonly causes?: readonly Cause[];
  /** Set once all that remains waits for a machine. A clause, such as `the node node2 is not ready`. */
  readonly obstacle?: string | undefined;
  /** What the rollout needs to go on. */
  readonly steps: readonly Step[];
}

export interface Unready {
  readonly name: string;
  /** `other` is a console, a balancer or the like. */
  readonly role: "store" | "coordinator" | "milvus" | "task" | "other";
  /** How many of its replicas are updated and ready, in any form. Each new value is progress. */
  readonly stage?: string;
  /** It has no ready replica at all. */
  readonly isDown: boolean;
}

export interface Cause {
  /** One of `Progress.waiting`. */
  readonly component: string;
  /** One line. It has no counter and no time, because each new text is printed. */
  readonly reason: string;
  /** Set if the reason is the fault of one replica. */
  readonly fault?: Fault;
  /** Identifies that replica. Missing if it is about to be replaced, or if something is already curing its fault. */
  readonly replica?: string | undefined;
  /** When that replica was created. Set after a crash. */
  readonly createdAt?: number;
  /** The container has crashed, and has no restart policy. */
  readonly staysDown?: boolean;
  /** Set after a crash. Returns the last lines of the log. The caller hides the secrets that it knows. */
  readLog?(): Promise<readonly string[]>;
  /** The container starts again. Many exit once, as MinIO does before DNS has its name, so the log is not shown yet. */
  readonly isFirstCrash?: boolean;
  /** Something is under way that can take long and shows no steps, such as the pull of an image. */
  readonly isUnderWay?: boolean;
  /** Waiting cannot heal it, so the run ends. */
  readonly isPermanent?: boolean;
}

/** A change that only the installed state shows. It has the code of the kind that `diff` would give it. */
export function objectChange(
  object: string,
  predicate: string,
  rank: "restart" | "outage" = "restart",
): Change {
  const why = "Requests may fail until the new containers are ready.";
  const code = rank === "outage" ? "replaced-together" : "updated-in-place";
  return { code, rank, ...about(object, predicate), why, source: "", causes: [] };
}

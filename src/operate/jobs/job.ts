/** Defines `Task`, `Job` and `Stage`: what is asked for, how a platform does it, and one step of that. */

import type { Comparison } from "../../review/changes/pair.ts";
import type { UpgradeContext } from "../../review/changes/platform.ts";
import type { Session } from "../apply/flow/session.ts";
import type { Copy } from "../apply/procedures/state.ts";

export type Task = UpgradeTask | RollingTask | MoveTask | DeletionTask;

interface Versions extends UpgradeContext {
  /** The version from which the whole upgrade begins. It names the rollback copy. */
  readonly from: string;
}

/**
 * An upgrade that stops Milvus. `running` is the cluster before the verbs, and `later` has each newer version. For
 * `upgrade`, the cluster file is `later[0]`. For `cancel` and `rollback` it's `running`, and `later[0]` is installed.
 */
export interface UpgradeTask extends Versions {
  readonly kind: "upgrade";
  readonly verbs: readonly ("check" | "copy" | "upgrade" | "cancel" | "rollback")[];
  /** The copy that `rollback` restores, if `apply` has found it. */
  readonly copy?: Copy | undefined;
}

/** An upgrade that replaces the roles one by one. `running` and `later` are as in `UpgradeTask`. */
export interface RollingTask extends Versions {
  readonly kind: "rolling upgrade";
  readonly verbs: readonly ("backup" | "upgrade" | "cancel" | "restore" | "clean")[];
}

export interface MoveTask {
  readonly kind: "move";
  readonly verb: "check" | "move" | "back";
  /** `after` is the cluster file. Without the earlier generated files, `before` is the cluster file too. */
  readonly comparison: Comparison;
}

export interface DeletionTask extends UpgradeContext {
  readonly kind: "delete-copy";
  readonly copies: readonly Copy[];
}

/** One run of a task on one platform. The runner calls `open`, then runs the stages, and always calls `close`. */
export interface Job {
  /** Takes the lock, reads the saved progress, and returns the stages. */
  open(): Promise<readonly Stage[]>;
  /** Throws a `Failure` if this run has lost the lock. The runner calls it before each stage. */
  checkLock(): Promise<void>;
  /** Removes this run's helpers and trials, and releases the lock. It's also called after `open` has thrown. */
  close(hasFailed: boolean): Promise<void>;
  /** After a failure: false if the job has gone too far to be abandoned, so that nobody is advised to. */
  canGoBack?(): boolean;
}

export interface Stage {
  /** Such as "stop Milvus". */
  readonly name: string;
  /** Whether the saved progress shows that this stage isn't needed. It's asked when the stage's turn comes. */
  isDone?(): boolean | Promise<boolean>;
  /** `step` is the name with its number, such as "2 of 5: stop Milvus", for the lock. */
  run(step: string): Promise<void>;
}

/** What a job gets from `apply`. A stage fails by throwing a `Failure`. */
export interface JobRun {
  /** It has the cluster, the cluster file's output (`built`), the installer and the environment variables (`host`). */
  readonly session: Session;
  /** The command of the script that has started this run, such as `sh upgrade.sh`. Undefined for a plain `apply`. */
  readonly script: string | undefined;
  /** The command that repeats this run. The lock shows it to other people. */
  readonly command: string;

  print(line: string): void;
  /** Shows the current stage again, with an amount such as "20 of 300 MiB". */
  showAmount(amount: string): void;
  /** Waits between two polls. It shows a sign of life, and throws an `Interruption` after Ctrl-C. */
  pause(seconds?: number): Promise<void>;
  /** Waits until the user has done a task, such as "Copy the Milvus data in S3". */
  ask(task: string): Promise<void>;

  /** Call it right after taking the lock. It makes sure that the plan still holds, and runs the trials of `apply`. */
  confirmPlan(): Promise<void>;
  /** Call it after the checks and the estimate. It asks whether Milvus may stop, and counts the rows. */
  confirmStop(): Promise<void>;
  /** Call it before a rollback deletes data. Under a script, nobody can then apply the old generated files. */
  invalidateFiles(): void;
  /** Writes the generated files, and notes in the saved state that they're being applied. */
  writeFiles(): Promise<void>;
  /** Runs a platform's own commands for starting Milvus, which keep their own time limit. It shows what waits. */
  watchStart(start: () => Promise<void>): Promise<void>;
  /** Writes the files, applies them as a plain `apply` would, and waits until Milvus is ready. */
  install(): Promise<void>;
}

/** What the commands of the model act on: one cluster, and the checkout in which the user stands. */

export const versions = ["2.6.25", "2.6.26", "2.6.27", "3.0.5", "3.0.6"];

/** The parts of a program that the commands edit. */
export interface Program {
  readonly version: string;
  /** The number of a location: volumes or a folder on Compose, and a storage class on Kubernetes. */
  readonly place: number;
  /** A value whose change only restarts Milvus. */
  readonly setting: number;
  /** The name of Milvus' service on Compose. `db` also names its container. */
  readonly service?: string;
  readonly hasLogin?: boolean;
  /** The reason of `allow data-left-behind`. */
  readonly allow?: string;
}

export interface Result {
  readonly outcome: "done" | "refused" | "failed" | "killed";
  readonly codes: readonly string[];
  readonly said: string;
}

export interface Store {
  readonly rows: readonly string[];
  /** The version of each Milvus that has started on it, in order. */
  readonly starts: readonly string[];
}

/** `down` removes the containers, `wipe` also the data, and `undo` starts an older commit as `helm rollback` does. */
export type PlainCommand = "up" | "stop" | "down" | "wipe" | "undo";

export interface RunOptions {
  /** The number of the printed step at which the run is killed. */
  readonly killAt?: number;
  readonly takeOver?: string;
  readonly isLastRelease?: boolean;
}

/** `scripts` are upgrades with a copy, rollbacks and moves. `names` is `service`. The others are in `Site`. */
export type Ability = "scripts" | "folders" | "eviction" | "names";

export interface Site {
  readonly abilities: readonly Ability[];
  readonly target: "compose" | "k8s" | "helm";
  readonly hasLastRelease: boolean;
  now(): number;
  log(line: string): void;

  edit(program: Program): void;
  /** Returns the ID of a commit that has the program and its output. */
  commit(): number;
  checkOut(commit: number): void;
  clone(hasOutput: boolean): void;

  /** `line` is a command such as `apply --move`. */
  milvusc(line: string, options?: RunOptions): Promise<Result>;
  /** Returns the result of a dry run of this program, in a clone without output or with that of `commit`. */
  plan(program: Program, commit?: number): Promise<Result>;
  plain(command: PlainCommand, commit: number): Promise<void>;
  backUp(): Promise<void>;
  restore(): Promise<void>;
  /** Returns what the running stores hold, with that of Milvus first, and then adds a row to each. */
  readAndWrite(row: string): Promise<readonly Store[]>;

  /** Renames the folder of the checkout. */
  rename?(name: string): void;
  /** Writes an application's Compose file that includes the output, with this `name:`. */
  include?(name: string | undefined): void;
  /** Runs a command for a second program with the same names, in this repository or in another. */
  runNamesake?(line: string, program: Program, where: "beside" | "unrelated"): Promise<Result>;
  /** Evicts Milvus, whose next pod finds no node until the drain ends. */
  drain?(isDrained: boolean): void;
}

/** Returns the result of a run. One that was killed has no exit code. */
export function toResult(exit: number | null, said: string): Result {
  const codes = said.match(/(?<=^ {2}code: |^error\[)[\w-]+/gm) ?? [];
  const failure = codes.length > 0 ? "refused" : "failed";
  return { outcome: exit === 0 ? "done" : exit === null ? "killed" : failure, codes, said };
}

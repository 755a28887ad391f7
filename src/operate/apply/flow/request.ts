/** What `apply` and `destroy` get from the command line: the user's choices, and the means to print and to write. */

import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import type { Notice } from "../../../base/diagnostics/notice.ts";
import type { PrettyStyle } from "../../../base/diagnostics/render/style.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import type { Limit } from "../../../review/changes/kind.ts";
import type { Selection } from "../../cluster/advice.ts";
import type { Failure } from "../../cluster/tools.ts";
import type { Diagnosis, LogChoice } from "../../doctor/diagnosis.ts";
import type { Launch } from "../../scripts/launch.ts";
import type { Progress, Refusal } from "../installer.ts";
import type { ReviewedPlan } from "../teamwork/reviewed-plan.ts";

/** A procedure has the name of the option that asks for it. */
export type ProcedureOption =
  `--upgrade ${"copy" | "rolling" | "in-place"}` | "--rollback" | "--move" | "--delete-copy";

export interface Request {
  readonly procedure: ProcedureOption | undefined;
  /** Set if upgrade.sh or move.sh has started this run. */
  readonly launch?: Launch | undefined;
  readonly isDryRun: boolean;
  /** Set by `--yes` and `--plan`. */
  readonly isApproved: boolean;
  /** The plan of `--plan`. */
  readonly reviewed?: ReviewedPlan | undefined;
  /** The mildest rank of a change that is refused. */
  readonly failOn: readonly Limit[];
  /** The codes of the refusals that `--allow` overrides. */
  readonly allowed: readonly string[];
  /** The number of `--revision`. */
  readonly revision: number | undefined;
  /** False with `--no-revert`. */
  readonly reverts: boolean;
  readonly setsRootPassword: boolean;
  readonly hasOwnTimeout: boolean;
  /** The login of `--token-env`. */
  readonly token: string | undefined;
  readonly selection: Selection;
}

/** All that a run prints. It hides secrets, and adds the selection to the commands that it advises. */
export interface Printer {
  readonly style: PrettyStyle;
  hideSecretsOf(sources: readonly SourceFile[]): void;
  /** Returns the text as it would be printed. */
  prepare(text: string): string;
  print(text: string): void;
  error(text: string): void;
  refusals(refusals: readonly Refusal[]): void;
  failure(failure: Failure): void;
  /** `seconds` is how long the wait has lasted. */
  progress(progress: Progress, seconds: number): Promise<void>;
  /** Shows a line until the next one comes, on a terminal only. */
  activity(line: string, seconds?: number): void;
  clearProgress(): void;
}

/** The work that a run shares with `milvusc build`. */
export interface Builder {
  writeFiles(): void;
  printWarnings(
    inFull: readonly Diagnostic[],
    brief: readonly Diagnostic[],
    warnings: readonly Notice[],
  ): Promise<void>;
}

/** The work that a run shares with `milvusc doctor`. */
export interface Doctor {
  /** Returns what the doctor finds in the cluster after a change. It asks every loaded collection. */
  diagnose(logs: LogChoice, seconds?: number): Promise<Diagnosis>;
  /** The same before a change, with the login that is valid then. It asks a sample, unless `asksAll` is set. */
  diagnoseBefore(options?: { readonly asksAll: boolean }): Promise<Diagnosis>;
}

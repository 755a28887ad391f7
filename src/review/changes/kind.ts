/**
 * The types that describe changes of a running cluster. A `ChangeKind`, such as `moved-volume`, has a function that
 * finds such changes, an explanation and an example. A `Change` is one occurrence of a kind. Its rank says how bad it
 * is, from `nothing` to `data` (data is at risk).
 */

import type { Notice } from "../../base/diagnostics/notice.ts";
import type { Span } from "../../base/text/source.ts";
import type { IrPath } from "../../ir/origins.ts";
import type { Comparison } from "./pair.ts";
import type { Platform } from "./platform.ts";
import { type Rank, ranks } from "./reported.ts";
import { type HasSubjects, titlesOf } from "./subject.ts";

export { type Rank, ranks };

/** A program or YAML before and after a change. The leading `cluster NAME` is optional. */
export interface ChangeExample {
  readonly target: string;
  readonly before: string;
  readonly after: string;
}

export interface ChangeKind {
  readonly code: string;
  /** The effect. A change that makes requests of clients fail is at least an `outage`. */
  readonly rank: Rank;
  /** The change is safe only if the user checks something. `build` gives it a warning of its own. */
  readonly needsManualStep?: true;
  /** The change may put data at risk, but no comparison shows that it does. See unchecked.ts. */
  readonly isUnproven?: true;
  readonly summary: string;
  /** What would happen to the running cluster. */
  readonly why: string;
  readonly help?: string;
  /** Says when an `allow` is right, as in "If you don't need the data,". The `allow` to add completes the sentence. */
  readonly acceptance?: string | undefined;
  /** Where this was measured or documented. */
  readonly source: string;
  readonly example: ChangeExample;
  readonly find: (comparison: Comparison, platform: Platform) => readonly FoundChange[];
}

/** What `find` returns for one changed object. With the fields of its kind, it makes a `Change`. */
export interface FoundChange extends HasSubjects {
  /** The workloads that the change replaces or patches, or the objects that it leaves behind. */
  readonly objects?: readonly string[] | undefined;
  /** The component whose containers are replaced. Its name is the same in every format. */
  readonly component?: string;
  /** A sentence that says what will happen, and to what: see sentences.ts. Plans print only this, not `subjects`. */
  readonly message: string;
  /** Takes the place of `message` in the plan of `apply`, which lists the changed values itself. */
  readonly consequence?: string | undefined;
  /** Takes the place of `message` if Argo CD or Flux takes the manual step itself. */
  readonly ifSynced?: string;
  /** The values that `message` shows, such as `memory 8Gi -> 4Gi`. */
  readonly shownValues?: readonly string[];
  /** What differs in the replaced containers, as in `ComponentChange.what`. */
  readonly changedLabels?: readonly string[] | undefined;
  /** Values such as `memory 8Gi -> 4Gi`. If the line of the restart shows them, this change needs no line. */
  readonly restates?: readonly string[];
  /** Overrides `ChangeKind.rank`, if that depends on how the component's containers are replaced. */
  readonly rank?: Rank;
  /** As in `ChangeKind`, for a kind whose other changes are proven. */
  readonly isUnproven?: true;
  /** More people can use Milvus or reach a part of the cluster afterwards. This is independent of the rank. */
  readonly opensAccess?: boolean;
  /** Running containers are replaced. Without such a change, the rank `restart` is not called "rolling restart". */
  readonly replacesContainers?: boolean;
  /** Each is printed as a warning. One that names a condition under which clients fail needs a gap too. */
  readonly caveats?: readonly Notice[] | undefined;
  /** What the rank depends on, and the files do not show: "whether …". The last line names each. */
  readonly gaps?: readonly Notice[] | undefined;
  /** The nodes that stop may serve on for as long as Milvus itself would wait for a handover. */
  readonly hasTimeToHandOver?: boolean;
  /** Overrides `ChangeKind.why` with a more specific reason. */
  readonly why?: string;
  /** What the user can do about the change, in words that also fit hand-written YAML. */
  readonly help?: string;
  /** A version of `help` that quotes statements of a program. It replaces `help` if the new side is a program. */
  readonly helpForProgram?: string;
  /** The position of the cause in the new YAML files. For a program, the position is looked up from `causes`. */
  readonly at?: Span | undefined;
  /**
   * The paths in the compiled program (the IR) that may have caused the change, most likely first. A path whose last
   * part is empty or ends in `.` or `:` is a prefix: `["configuration", "etcd."]` matches the first `etcd.*` key that
   * the program sets.
   */
  readonly causes: readonly IrPath[];
  /** Set if only these fields of PVCs change. `apply` compares them with the real PVCs. */
  readonly claimFields?: readonly ("size" | "class")[] | undefined;
  /** The product whose data is at risk, as written in `allow … for`. */
  readonly store?: string;
}

export interface Change extends Omit<ChangeKind, "find" | "example" | "summary">, FoundChange {
  readonly rank: Rank;
  readonly why: string;
  /** The reason in the `allow` that accepts the change. */
  readonly allowed?: string | undefined;
  /** Set if `help` says which `allow` to add, so that the report needn't repeat it. */
  readonly helpNamesAllow?: true;
  /** Set if an `allow` would accept the change, but is used up. It has the help without the sentence that says so. */
  readonly usedUpAllow?: { readonly help: string | undefined };
  /** Set if the change comes from a hand-written input of the deployment, such as an overlay. */
  readonly isOfInput?: true;
  /** Set if a guard stops `build` until an `allow` accepts the change, although its own rank is not `data`. */
  readonly stopsBuild?: true;
}

export const hintAtApply = "`milvusc apply` can run that command for you.";

/** Returns the names of the workloads or objects that the change touches. */
export function listTouched(change: FoundChange): readonly string[] {
  return change.objects ?? titlesOf(change);
}

export function defineChange(kind: ChangeKind): ChangeKind {
  return kind;
}

export function isAtLeastRank(rank: Rank, least: Rank): boolean {
  return ranks.indexOf(rank) >= ranks.indexOf(least);
}

/** A value of `--fail-on`: the mildest rank that fails, a change that opens access, or `data` and unchecked ones. */
export type Limit = Rank | "access" | "unchecked";

/**
 * Returns whether `--fail-on` stops this change. It never stops one that an `allow` accepts. What stops `build` fails
 * every rank, because the hook and the Action default to `data`, and may be the only check before a sync.
 */
export function reaches({ rank, opensAccess, allowed, stopsBuild }: Change, limit: Limit): boolean {
  if (allowed !== undefined) return false;
  if (limit === "access") return opensAccess === true;
  return stopsBuild ?? isAtLeastRank(rank, limit === "unchecked" ? "data" : limit);
}

export function isProvenLoss({ rank, isUnproven }: Change): boolean {
  return rank === "data" && !isUnproven;
}

/** Whether milvusc doesn't know what the change does. Its rank is then the worst that can happen. */
export function hasUnknownEffect({ code }: Change): boolean {
  return code === "changed-chart" || code === "unknown-effect";
}

/** Whether data is at risk and no `allow` accepts that. */
export function isUnaccepted({ rank, allowed }: Change): boolean {
  return rank === "data" && allowed === undefined;
}

export function isRefusedDowngrade(change: Change): boolean {
  return change.code === "older-milvus" && isUnaccepted(change);
}

/**
 * The public types of `diff`, which predicts what new files do to a running cluster. The API and `diff --format json`
 * report in this form, so later versions may only add fields.
 */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { rangeOf } from "../../base/text/lines.ts";
import type { Load } from "../../base/text/source.ts";

/**
 * The effect of a change on a running cluster, the mildest first:
 * - `nothing`: the cluster stays as it is.
 * - `restart`: containers or other objects change, but Milvus keeps serving.
 * - `outage`: clients cannot use Milvus for a while.
 * - `refused`: Kubernetes, Compose or a server would not apply a part of the change, or `apply` would refuse it.
 * - `data`: data may be lost, damaged or left behind.
 */
export const ranks = ["nothing", "restart", "outage", "refused", "data"] as const;
export type Rank = (typeof ranks)[number];

export interface DiffOptions {
  /** The files that the sources refer to: imports, `.env`, override files. */
  readonly files?: Readonly<Record<string, string>> | Load;
  /** Replaces `files` for the old side. */
  readonly oldFiles?: Readonly<Record<string, string>> | Load;
  /** The targets to compare. The default is those of the old files, else each `target` block, else Compose. */
  readonly targets?: readonly string[];
  readonly cluster?: string | undefined;
  /** The Compose project. Like the next four options, it supplies what hand-written files do not say. */
  readonly project?: string | undefined;
  /** The name of the Helm release. */
  readonly release?: string | undefined;
  /** The Kubernetes namespace. */
  readonly namespace?: string | undefined;
  /** The version of Milvus, if its image shows none. */
  readonly milvus?: string | undefined;
  /** The version of the Helm chart. */
  readonly chart?: string | undefined;
}

export interface Diffed {
  readonly differences: readonly ReportedDifference[];
  /** Errors of either side. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface ReportedDifference {
  readonly cluster: string;
  readonly target: string;
  readonly rank: Rank;
  /** Why nothing was compared, for example because the cluster is new. */
  readonly note?: string | undefined;
  /** The worst change comes first. */
  readonly changes: readonly ReportedChange[];
  /** The changes to hand-written files that couldn't be checked. They don't count for `rank`. */
  readonly unchecked?: readonly ReportedChange[] | undefined;
  /**
   * How to make the change without losing data. `accept` is a command that confirms the new location of the data; if it
   * is set, Milvus does not start until it has been run.
   */
  readonly procedure?:
    | { readonly title: string; readonly commands: readonly string[]; readonly accept?: string }
    | undefined;
  /** How to remove a cluster that the new files no longer have. */
  readonly removal?: ReportedRemoval | undefined;
  readonly warnings: readonly string[];
  /** Set if the cores, the memory, the disks or the GPUs of the whole cluster change. */
  readonly size?: ReportedSize | undefined;
  /** Set if another `workload` changes the number or the size of nodes. */
  readonly keptNodes?: KeptNodes | undefined;
}

/** Two lines such as `17 containers, 53 cores, 212Gi of memory, 30Gi of disk`. */
export interface ReportedSize {
  readonly before: string;
  readonly after: string;
}

export interface KeptNodes {
  /** The statements that keep the nodes, such as `querynode x7 { cpu 4; memory 16Gi }`. */
  readonly statements: readonly string[];
  /** The roles whose nodes cannot hold the data. Their statement adds nodes of the same size. */
  readonly outgrown: readonly string[];
}

/**
 * What `diff` knows about a changed file, the mildest first. A file takes the worst class of its edits.
 * - `unrelated`: the edit does not affect a deployment of Milvus.
 * - `compared`: the file was read, and its effects are among the reported changes.
 * - `not-followed`: the effect was not traced, as for a link, a submodule or a chart that failed to render.
 * - `perhaps-input`: the file mentions a deployment, and its change was not checked.
 * - `not-understood`: a deployment uses the file, and its change was not checked.
 */
export const fileClasses = [
  "unrelated",
  "compared",
  "not-followed",
  "perhaps-input",
  "not-understood",
] as const;
export type FileClass = (typeof fileClasses)[number];

export interface ReportedFile {
  readonly path: string;
  readonly class: FileClass;
  /** Missing for a plain file. */
  readonly kind?: "link" | "submodule" | undefined;
}

export interface ReportedRemoval {
  readonly cluster: string;
  /** Commands that remove the cluster's containers, and keep its data. */
  readonly stop: readonly string[];
  /** Commands that delete the cluster's data for good. */
  readonly erase: readonly string[];
  /** The stores that these commands leave alone, because they are external. */
  readonly external: readonly string[];
}

export interface ReportedChange {
  readonly code: string;
  readonly rank: Rank;
  /** Set if more people can use Milvus or reach a part of the cluster afterwards. */
  readonly opensAccess?: boolean | undefined;
  readonly object: string;
  readonly message: string;
  readonly why: string;
  readonly help?: string | undefined;
  /** The reason that the user gave in an `allow`, if one accepts this change. */
  readonly allowed?: string | undefined;
  /** What the rank depends on, and the files do not show, such as "whether the loaded data still fits". */
  readonly gaps?: readonly string[] | undefined;
  readonly file?: string;
  readonly range?: ReturnType<typeof rangeOf>;
}

/** The `Target` interface, and helpers that all targets use. */

import type { CodeTable } from "../base/diagnostics/define.ts";
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import type { GitOpsTool } from "../ir/gitops.ts";
import type { Resolved } from "../ir/origins.ts";
import type { Split } from "../ir/own-values.ts";
import type { MergedProject, ReachTable } from "../ir/reach.ts";
import type { OwnValues, StartDependency, TemplatePart } from "../ir/schema.ts";
import type { KeyPath } from "../ir/value-keys.ts";
import type { Artifact, Yaml } from "./artifact.ts";

/** `stream` is for standard output, `files` for `--out`. */
export type Form = "stream" | "files";

/** Description of a target, available without loading it. */
export interface TargetSummary {
  /** The name in `--target NAME` and `target NAME { … }`. Also names the output subfolder. */
  readonly name: string;
  readonly summary: string;
  /** Diagnostics that `supports` may report. */
  readonly codes: CodeTable;
  /** Set if the target does not start the components in their order: what it does instead. */
  readonly startsInstead?: string;
}

/** Where `build --out` has written the files of one cluster for one target. */
export interface Written {
  /** The folder of the main file, as the user would type it. */
  readonly folder: string;
  /** Such as `milvusc apply --cluster prod`. Missing if there is nothing to apply, or if that command would refuse. */
  readonly applyCommand?: string | undefined;
  /** The tool that installs the folder, by the setting `gitops` or by an object near the program. */
  readonly installedBy?: GitOpsTool | undefined;
  /** Whether a change must not be installed before the user has taken the step in its warning. */
  readonly needsStep?: boolean;
  /** Whether the main file did not exist before. */
  readonly isFirst: boolean;
  /** Whether the steps that all clusters of this target share were printed for another cluster. */
  readonly isSetUpKnown: boolean;
  /** Whether a running cluster changes, and needs no more than the usual command for that. */
  readonly isRoutineChange: boolean;
  /** Whether this build changes where or how clients connect. */
  readonly hasNewAddress?: boolean;
  /** The text of the main file and of its steps before this build. */
  readonly earlierText: string | undefined;
  /** The names of the files that are new or changed. */
  readonly changedFiles: readonly string[];
  /** The file of an application that includes the main file, and so starts the cluster. */
  readonly includedBy?: string | undefined;
  readonly project?: MergedProject | undefined;
  /** Takes a path from that folder. */
  exists(path: string): boolean;
  /** On Compose, whether a `.env` gives the variable a value. */
  isSet(variable: string): boolean;
  /** Whether Git tracks the file at this path from the current folder. */
  isTracked(path: string): boolean;
}

export interface Target extends TargetSummary {
  /** Reports settings of the deployment that the target does not support. */
  supports(input: Resolved): readonly Diagnostic[];
  /** Returns what waits for what in the output, if that is more than the deployment asks for. */
  startDependencies?(input: Resolved): StartDependency[];
  /**
   * Generates the output, main artifact first. `form` defaults to "files"; with "stream", the main artifact is followed
   * only by the files that the cluster needs and it can't contain. Must not throw once the deployment has passed the
   * rules and `supports`.
   */
  emit(input: Resolved, form?: Form): readonly Artifact[];
  /** The form in which to read output that is not on the disk. By default, "files". */
  formToRead?(input: Resolved): Form;
  /** Who reaches what with the generated files, after own values and the application's files. */
  reach(input: Resolved, project?: MergedProject): ReachTable;
  /** The header's line on containers and memory, if the sum of the components is not true of this target. */
  size?(input: Resolved): string | undefined;
  /** The lines that end the steps of the main file, on what a ResourceQuota must allow. */
  quota?(input: Resolved): readonly string[];
  /** The own values and the `omit` settings with which a program under `defaults chart` gives the values `old`. */
  split?(input: Resolved, old: OwnValues): Split;
  /** The keys and variables of Milvus in the own values. */
  ownSettings?(input: Resolved): readonly { readonly name: string; readonly path: KeyPath }[];
  /** What the user does after `build --out`, one line for each step. Empty if there is nothing to say. */
  nextSteps?(input: Resolved, written: Written): readonly string[];
  /** What must exist before the file on standard output is started, in at most two lines. */
  prerequisites?(input: Resolved): readonly string[];
  /** Default images of charts, which the emitted files do not mention, as `{ repository, tag }`. */
  chartImages?(input: Resolved): readonly Yaml[];
}

/** Returns the first free name among `name`, `name-2`, `name-3`, … and adds it to `taken`. */
export function takeName(name: string, taken: Set<string>, glue = "-"): string {
  let free = name;
  for (let next = 2; taken.has(free); next += 1) free = `${name}${glue}${next}`;
  taken.add(free);
  return free;
}

/** Renders an `each` part once per member and joins the results: `etcd-0:2379,etcd-1:2379`. */
export function repeatedText(
  { text, separator }: Extract<TemplatePart, { kind: "each" }>,
  members: readonly { readonly name: string; readonly host: string }[],
): string {
  const texts = members.map((member, index) =>
    text.map((piece) => {
      if (typeof piece === "string") return piece;
      return piece.what === "number" ? String(index + piece.offset) : member[piece.what];
    }),
  );
  return texts.map((pieces) => pieces.join("")).join(separator);
}

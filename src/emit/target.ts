/** The interface of targets, and functions for names that all targets need. */
import type { CodeTable } from "../diagnostics/define.ts";
import type { Diagnostic } from "../diagnostics/diagnostic.ts";
import type { Resolved } from "../model/origins.ts";
import type { TemplatePart } from "../model/schema.ts";
import type { Artifact, Yaml } from "./artifact.ts";

/** Output as one stream or as files. */
export type Form = "stream" | "files";

/** Description of a target, available without loading it. */
export interface TargetSummary {
  /** Used for `--target`, `target NAME { … }` and the folder. */
  readonly name: string;
  readonly summary: string;
  /** Diagnostics that `supports` may report. */
  readonly codes: CodeTable;
  /**
   * `reachable`: the target allows connections between all components on a common network. Undefined: it allows only
   * those that components need.
   */
  readonly opens?: "reachable";
}

/** An entry of the registry, which loads the target only when it is needed. */
export interface TargetEntry extends TargetSummary {
  load(): Promise<Target>;
}

export interface Target extends TargetSummary {
  /** Reports settings of the deployment that the target does not support. */
  supports(input: Resolved): readonly Diagnostic[];
  /**
   * Returns the main artifact first. For a stream, only this one is written. Must not fail for a deployment without
   * errors from rules and `supports`. Default form: files.
   */
  emit(input: Resolved, form?: Form): readonly Artifact[];
  /** Images that a chart selects and that are in no emitted file: `{ repository, tag }`. */
  chartImages?(input: Resolved): readonly Yaml[];
}

/** The first name of `name`, `name-2`, `name-3`, … that is not in `taken`. Adds it there. */
export function takeName(name: string, taken: Set<string>, glue = "-"): string {
  let free = name;
  for (let next = 2; taken.has(free); next += 1) free = `${name}${glue}${next}`;
  taken.add(free);
  return free;
}

/** The text of an `each` part, repeated for all members. */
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

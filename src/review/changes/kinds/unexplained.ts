/**
 * Defines the change for an "unexplained" edit: one in a file that a deployment is made from, whose effect milvusc
 * cannot work out. Such an edit counts as a risk to data until the user accepts it.
 */
import type { Span } from "../../../base/text/source.ts";
import { unexplainedCode } from "../diagnostics.ts";
import { type Change, defineChange } from "../kind.ts";
import { partsNamed } from "../subject.ts";

/** `find` is empty, because this kind is for the edits that no comparison accounts for: see `unexplainedChange`. */
export const unexplained = defineChange({
  code: unexplainedCode,
  rank: "data",
  summary: "a file that a deployment is built from changes, and milvusc can't work out the effect",
  why: "The Milvus deployment is built from this file, so the change may move or delete data.",
  help:
    "If you're sure that the data stays where it is, add the comment `# milvusc: " +
    `allow ${unexplainedCode} "REASON"\`, or allow the change in .milvusc.yaml.`,
  source: "milvusc explain changes",
  example: {
    target: "helm",
    before: "# The kustomization of an overlay:\n{ resources: [../milvus], namespace: search }",
    after: "{ resources: [../milvus], namespace: vectors }",
  },
  find: () => [],
});

export interface UnexplainedEdit {
  /**
   * The edited key, such as `spec.postRenderers`. Its value is left out, because reports are posted on pull requests.
   */
  readonly key: string;
  readonly at: Span;
  /** A sentence that says what would give an exact answer. */
  readonly hint?: string | undefined;
}

export function unexplainedChange({ key, at, hint }: UnexplainedEdit): Change {
  const { code, rank, why, help, source } = unexplained;
  return {
    code,
    rank,
    why,
    source,
    help: [hint, help].filter(Boolean).join(" "),
    subjects: partsNamed(key),
    message: `milvusc can't work out the effect of changing \`${key}\` in ${at.source.name}`,
    at,
    causes: [],
  };
}

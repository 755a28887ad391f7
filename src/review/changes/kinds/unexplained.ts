/**
 * Defines the change for an "unexplained" edit: one in a file that a deployment is made from, whose effect milvusc
 * cannot work out. Such an edit counts as a risk to data until the user accepts it.
 */
import type { Span } from "../../../base/text/source.ts";
import { unexplainedCode } from "../diagnostics.ts";
import { type Change, defineChange } from "../kind.ts";

/** `find` is empty, because this kind is for the edits that no comparison accounts for: see `unexplainedChange`. */
export const unexplained = defineChange({
  code: unexplainedCode,
  rank: "data",
  summary: "an input of a deployment is edited, and the effect is unknown",
  why: "This is an input of the deployment, so the edit may move or delete data.",
  help:
    `If the data stays, add the comment \`# milvusc: allow ${unexplainedCode} "REASON"\`, ` +
    "or allow it in .milvusc.yaml.",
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
    object: key,
    message: `edited in ${at.source.name}, with an unknown effect`,
    at,
    causes: [],
  };
}

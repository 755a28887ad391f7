/**
 * Defines the change for an "unexplained" edit: one in a file that a deployment is made from, whose effect milvusc
 * cannot work out. `diff` reports such an edit as not checked.
 */
import type { Span } from "../../../base/text/source.ts";
import { unexplainedCode } from "../diagnostics.ts";
import { type Change, defineChange } from "../kind.ts";
import { allData, partsNamed } from "../subject.ts";

/** `find` is empty, because this kind is for the edits that no comparison accounts for: see `unexplainedChange`. */
export const unexplained = defineChange({
  code: unexplainedCode,
  rank: "data",
  isUnproven: true,
  summary: "a file that a deployment is built from changes, and milvusc can't work out the effect",
  why: "The Milvus deployment is built from this file, so the change may move or delete data.",
  help:
    "If you're sure that the data stays where it is, add the comment `# milvusc: " +
    `allow ${unexplainedCode} "REASON"\`, or allow the change in .milvusc.yaml.`,
  source: "milvusc explain changes",
  example: {
    target: "helm",
    before: "# The kustomization of an overlay:\n{ resources: [../milvus] }",
    after: "{ resources: [../milvus], namePrefix: eu- }",
  },
  find: () => [],
});

export interface UnexplainedEdit {
  /**
   * The edited key, such as `spec.postRenderers`. Its value is left out, because reports are posted on pull requests.
   */
  readonly key: string;
  readonly at: Span;
}

export function unexplainedChange({ key, at }: UnexplainedEdit): Change {
  const message = `milvusc can't work out the effect of changing \`${key}\` in ${at.source.name}`;
  return { ...uncheckedChange(message, at), subjects: partsNamed(key) };
}

export function uncheckedChange(message: string, at: Span | undefined): Change {
  const { find, example, summary, ...kind } = unexplained;
  return { ...kind, subjects: allData, message, at, causes: [] };
}

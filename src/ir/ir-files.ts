/** What can be wrong with an IR file. */
import { defineCodes, message } from "../base/diagnostics/define.ts";
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../base/text/source.ts";

export const irCodes = defineCodes({
  "invalid-ir": {
    severity: "error",
    summary: "an IR file doesn't match its schema, or contradicts itself",
    source: "milvusc explain compatibility",
    background: "The rules can only check a complete deployment.",
    help: "Compare the file with the output of `milvusc build FILE --emit ir`.",
    messages: {
      json: message`invalid JSON: ${"problem"}`,
      value: message`${"path"}: ${"problem"}`,
    },
    examples: { wrong: '{ "irVersion": 1 }', right: '{ "irVersion": 1, "deployments": [] }' },
  },
});

/** Whether a file is meant as an IR. Manifests can be JSON too, and so can a program in the wrong style. */
export function isIr({ text }: SourceFile): boolean {
  return /^\s*\{/.test(text) && /"irVersion"|^\s*\{\s*"deployments"/.test(text);
}

/** Fixes edit programs, not JSON. And an `allow` in an IR may be for a default, which the IR does not mark. */
export function adaptedToIr(diagnostic: Diagnostic): Diagnostic | [] {
  if (!isIr(diagnostic.primary.source)) return diagnostic;
  return ["unused-allow", "former-code"].includes(diagnostic.code)
    ? []
    : { ...diagnostic, fixes: [] };
}

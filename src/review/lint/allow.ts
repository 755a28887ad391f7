/** `# milvusc: allow CODE [for COMPONENT] "reason"` accepts a warning in the whole deployment, as `allow` does. */

import { createReport } from "../../base/diagnostics/define.ts";
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { coversCode, isFormerCode } from "../../base/diagnostics/migrations/former-codes.ts";
import { ruleCodes } from "../../compiler/passes/run.ts";
import { type Allow, allowsOf, disposalCode, isFor } from "../../view/allow.ts";
import type { View } from "../../view/view.ts";
import { acceptsChange, shortHandoverCode } from "../changes/diagnostics.ts";
import { fileCodes } from "./diagnostics.ts";

export function applyAllows(
  diagnostics: readonly Diagnostic[],
  view: View,
  knownCodes: readonly string[],
): readonly Diagnostic[] {
  const comments = allowsOf(view);
  const accepts = (comment: Allow, diagnostic: Diagnostic): boolean =>
    !isError(diagnostic) &&
    coversCode(comment.code ?? "", diagnostic.code) &&
    isFor(comment, diagnostic.component, view);
  // No rule reports the data of other services, but `--fix-yaml` asks for this comment.
  const disposesOfNeighbour = ({ code, name }: Allow): boolean =>
    code === disposalCode && view.neighbours.some((neighbour) => neighbour.name === name);
  // The finding may only have been withheld.
  const isComplete = !diagnostics.some(({ code }) => code === "partly-checked");
  const kept = diagnostics.filter((one) => !comments.some((comment) => accepts(comment, one)));
  const report = createReport({ ...fileCodes, ...ruleCodes }, (one) => kept.push(one));
  for (const comment of comments) {
    const { code, at } = comment;
    if (code === undefined) report("invalid-allow", "form", { at });
    else if (!knownCodes.includes(code) && !isFormerCode(code))
      report("invalid-allow", "unknown", {
        at,
        params: { code },
        help: "Use the code that is shown in square brackets in the finding.",
      });
    else if (
      isComplete &&
      !acceptsChange(code) &&
      code !== shortHandoverCode &&
      !disposesOfNeighbour(comment) &&
      !diagnostics.some((one) => accepts(comment, one))
    )
      report("unused-allow", "unused", { at, params: { code } });
  }
  return kept;
}

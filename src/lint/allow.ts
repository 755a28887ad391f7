/** `# milvusc: allow CODE [for COMPONENT] "reason"` accepts a warning in the whole deployment, as `allow` does. */

import { createReport } from "../diagnostics/define.ts";
import { type Diagnostic, isError } from "../diagnostics/diagnostic.ts";
import { coversCode, isFormerCode } from "../diagnostics/former-codes.ts";
import type { View } from "../read/view.ts";
import { ruleCodes } from "../rules/run.ts";
import { uniqueBy } from "../text/lists.ts";
import { type SourceFile, type Span, spanOf } from "../text/source.ts";
import { fileCodes } from "./diagnostics.ts";

interface Comment {
  /** Missing if the comment has another form. */
  readonly code: string | undefined;
  readonly name: string | undefined;
  readonly at: Span;
}

function commentsIn(source: SourceFile): readonly Comment[] {
  return [...source.text.matchAll(/(?<=^|\s)# ?milvusc: ?allow\b(.*)/gm)].map(
    ({ 0: whole, 1: rest = "", index }) => {
      const [, code, name] =
        /^([\w-]+)(?: +for +(\S+))? +".*\S.*"$/.exec(rest.trim().slice(0, 1000)) ?? [];
      return { code, name, at: spanOf(source, index, index + whole.length) };
    },
  );
}

/** `for` takes the name in the file or the component. */
export function applyAllows(
  diagnostics: readonly Diagnostic[],
  view: View,
  knownCodes: readonly string[],
): readonly Diagnostic[] {
  // A workload can come from an included file.
  const sources = [
    ...view.files.map(({ source }) => source),
    ...view.workloads.map(({ at }) => at.source),
  ];
  const comments = uniqueBy(sources, ({ name }) => name).flatMap(commentsIn);
  const accepts = ({ code = "", name }: Comment, diagnostic: Diagnostic): boolean => {
    const component = view.workloads.find((one) => one.name === name)?.component ?? name;
    return (
      !isError(diagnostic) &&
      coversCode(code, diagnostic.code) &&
      (name === undefined || component === diagnostic.component)
    );
  };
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
        help: "Use the code in the brackets of the finding.",
      });
    else if (
      isComplete &&
      code !== "data-left-behind" &&
      !diagnostics.some((one) => accepts(comment, one))
    )
      report("unused-allow", "unused", { at, params: { code } });
  }
  return kept;
}

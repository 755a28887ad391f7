/** Changes that an editor offers: the fixes of diagnostics, and formatting. */
import type { Diagnostic, Edit, Fix } from "../base/diagnostics/diagnostic.ts";
import { spanOf } from "../base/text/source.ts";
import { format } from "../index.ts";
import type { Analysis } from "./program.ts";

export interface Action extends Fix {
  readonly diagnostic: Diagnostic;
}

/** The fixes of all diagnostics that touch a range. */
export function actionsAt({ file, diagnostics }: Analysis, start: number, end: number): Action[] {
  return diagnostics
    .filter(
      ({ primary }) => primary.source === file && primary.start <= end && start <= primary.end,
    )
    .flatMap((diagnostic) => diagnostic.fixes.map((fix) => ({ ...fix, diagnostic })));
}

/** Formats the program by replacing only the part that changes, so that the cursor stays in place. */
export function formatting({ file }: Analysis): Edit[] {
  const { text } = format(file);
  if (text === undefined || text === file.text) return [];
  const shorter = Math.min(text.length, file.text.length);
  let start = 0;
  while (start < shorter && text[start] === file.text[start]) start += 1;
  let same = 0;
  while (same < shorter - start && text.at(-1 - same) === file.text.at(-1 - same)) same += 1;
  const span = spanOf(file, start, file.text.length - same);
  return [{ span, text: text.slice(start, text.length - same) }];
}

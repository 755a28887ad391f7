/** The same program with other white space, comments and final semicolons. */
import * as fc from "fast-check";
import { joinLines } from "../support/lines.ts";
import { type Program, tokensOf } from "./tree.ts";

const blank = fc.constantFrom(" ", "\n", "  ", "\t", "\n\n\n", "\r\n");
const comment = fc.constantFrom("/* c */", "/* a\n b < > { */", "// e; }\n", "//\n", "/**/");
const gap = fc.oneof(
  { weight: 4, arbitrary: blank },
  fc.tuple(blank, comment, blank).map((parts) => parts.join("")),
);

/** The gaps between tokens are repeated in this order, so a few are enough for a whole program. */
export interface Layout {
  readonly gaps: readonly string[];
  readonly lastSemicolon: boolean;
  readonly byteOrderMark: boolean;
}

export const layout: fc.Arbitrary<Layout> = fc.record({
  gaps: fc.array(gap, { minLength: 1, maxLength: 7 }),
  lastSemicolon: fc.boolean(),
  byteOrderMark: fc.boolean(),
});

export function layOut(program: Program, chosen: Layout): string {
  const tokens = tokensOf(program).flatMap((token, index, all) => {
    const closes = token === ">" || token === "}";
    const isEmpty = ["<", "{"].includes(all[index - 1] ?? "");
    return closes && !isEmpty && chosen.lastSemicolon ? [";", token] : [token];
  });
  return (chosen.byteOrderMark ? "\uFEFF" : "") + joinLines(tokens, chosen.gaps);
}

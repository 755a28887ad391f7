/** The lines below the excerpt of a diagnostic. */

import { oneLine } from "../../text/lines.ts";
import { printable } from "./cells.ts";
import { type PrettyStyle, paint } from "./style.ts";
import { wrapLine } from "./wrap.ts";

/** A line such as `= why: …`, wrapped with a hanging indent. */
export function remark(
  name: string,
  text: string | undefined,
  style: PrettyStyle,
  gutter: number,
): string[] {
  if (text === undefined) return [];
  const title = `${paint(style, "quiet", "=")} ${paint(style, "strong", `${name}:`)} `;
  const head = `${" ".repeat(gutter)} ${title}`;
  const indent = gutter + name.length + 5;
  // A line break in a code span comes from a value.
  const lines = text.replace(/`[^`]*`/g, oneLine).split("\n");
  return lines.map((line, index) => {
    const start = index === 0 ? head : " ".repeat(indent);
    return wrapLine(start + printable(line, style.ascii), style, indent);
  });
}

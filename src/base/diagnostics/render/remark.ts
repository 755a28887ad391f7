/** The lines below the excerpt of a diagnostic. */
import { oneLine } from "../../text/lines.ts";
import { printable } from "./cells.ts";
import { type PrettyStyle, paint, wrap } from "./style.ts";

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
  const words = lines.flatMap((line) => {
    const plain = printable(line, style.ascii);
    return style.columns === undefined
      ? [plain]
      : wrap(plain, Math.max(30, style.columns - indent));
  });
  return words.map((line, index) => (index === 0 ? head : " ".repeat(indent)) + line);
}

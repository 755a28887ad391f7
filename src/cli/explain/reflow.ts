/** The manual has lines of 120 columns. Wrapping each on its own would leave every second line short. */
import type { PrettyStyle } from "../../base/diagnostics/render/style.ts";
import { wrapLine } from "../../base/diagnostics/render/wrap.ts";

/** A fenced block, or else a paragraph or list item with its further lines. Indented blocks are examples. */
const fenceOrParagraph = new RegExp(
  /^ *```[\s\S]*?^ *```|^(?: *(?:[*>]|\d+\.) |(?![\s|#]|milvusc \w+ -))[^\n]+/.source +
    /(?:(?<!:)\n(?! *(?:[*|#\n]|\d+\. |```|$)| {4})[^\n]+)*/.source,
  "gm",
);

/** Returns the text with each paragraph that is too wide filled anew. Code and tables stay as they are. */
export function reflow(text: string, style: Pick<PrettyStyle, "columns">): string {
  const { columns } = style;
  if (columns === undefined) return text;

  return text.replace(fenceOrParagraph, (block) => {
    const isCode = block.trimStart().startsWith("```") || /[\u2502\u250c]/.test(block);
    const fits = block.split("\n").every((line) => line.length <= columns);
    return isCode || fits ? block : wrapLine(block.replace(/\n *(?:> )?/g, " "), style);
  });
}

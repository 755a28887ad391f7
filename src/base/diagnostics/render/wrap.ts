/** Fits what milvusc prints to the terminal's width. Commands stay on one line, so that people can copy them. */
import { widthOf } from "./cells.ts";
import { type PrettyStyle, withoutColour, wrap } from "./style.ts";

type Width = Pick<PrettyStyle, "columns">;

/** Below this, a line would have only a word or two. */
const leastRoom = 30;

/** Stands for a space at which a line must not break. No printed text has it, because it's a control character. */
const glue = "\u0000";

const commandSpan = /^`(?:\w+=\S* )*(?:milvusc|docker|podman|kubectl|helm|git|sh|mc|curl|rm) /;

/** A list marker, or a column of status words. The following lines begin where the text does. */
const marker = /^ *(?:[-+~*#] |\d+\. |[a-z]+ {2,})?/;

/** No command begins with a capitalised word or a label such as `error[code]:`, or ends as a sentence does. */
const sentenceStart =
  /^(?:[A-Z][a-z']*,? |(?:also )?(?:error|warning|note|refused|milvusc)(?:\[[\w-]+\])?: )/;
const sentenceEnd = /[\w`")][.?]$/;

/** Wraps the sentences of a text, and leaves its other lines as they are. */
export function wrapText(text: string, style: Width): string {
  if (style.columns === undefined) return text;
  return text.replace(/^.+$/gm, (line) => (isSentence(line) ? wrapLine(line, style) : line));
}

/** Wraps a line that is known to be no command. The lines after the first begin at column `indent`. */
export function wrapLine(line: string, { columns }: Width, indent?: number): string {
  const plain = withoutColour(line);
  if (columns === undefined || widthOf(plain) <= columns) return line;

  const head = marker.exec(plain)?.[0] ?? "";
  // A comment among commands must remain one.
  const start = head.endsWith("# ") ? head : " ".repeat(indent ?? hangOf(head, plain));
  const room = Math.max(leastRoom, columns - start.length);
  const glued = line
    .replace(/^ +| {2,}(?=\S)/g, (spaces, at) => (at > head.length + 12 ? spaces : glueOf(spaces)))
    .replace(/`[^`]*`/g, (span) =>
      commandSpan.test(span) || widthOf(span) < (room * 2) / 3 ? glueOf(span) : span,
    );

  const [first = ""] = wrap(glued, room + start.length);
  const rest = glued.slice(first.length).trimStart();
  const lines = rest === "" ? [] : wrap(rest, room).map((words) => start + words.trimEnd());
  return [first.trimEnd(), ...lines].join("\n").replaceAll(glue, " ");
}

function glueOf(text: string): string {
  return text.replaceAll(" ", glue);
}

/** A headline's further lines are indented, so that its label stands out. */
function hangOf(head: string, line: string): number {
  return head === "" && /^(?:also )?[a-z]+(?:\[[\w-]+\])?: /.test(line) ? 2 : head.length;
}

function isSentence(line: string): boolean {
  const text = withoutColour(line).replace(marker, "");
  // A quoted log line begins with a bar.
  return !text.startsWith("|") && (sentenceStart.test(text) || sentenceEnd.test(text));
}

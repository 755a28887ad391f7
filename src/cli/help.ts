/** Generates help texts from the command objects. Also has layout helpers for other terminal output. */

import { wrap } from "../base/diagnostics/render/style.ts";
import { wrapLine } from "../base/diagnostics/render/wrap.ts";
import { targetEntries } from "../review/targets.ts";
import { type Command, shortOptions } from "./command.ts";

/** Wider text is hard to read. */
const pageWidth = 80;

export function commandHelp(
  { name, summary, usage, about, options, examples }: Command,
  columns?: number,
): string {
  const width = Math.min(columns ?? pageWidth, pageWidth);
  const rows = [...options, { name: "help", summary: "show this help" }].map((option) => {
    const value = "value" in option ? ` ${option.value}` : "";
    const short = option.name in shortOptions ? ` (short: -${shortOptions[option.name]})` : "";
    return [`--${option.name}${value}${"many" in option ? " …" : ""}`, option.summary + short];
  });
  return page([
    wrapLine(`milvusc ${name}: ${summary}`, { columns }),
    block(
      "Usage",
      usage.map((form) => `milvusc ${name} ${form}`.trimEnd()),
    ),
    ...about.map((paragraph) => wrap(paragraph, width).join("\n")),
    block("Options", table(rows, width)),
    block(
      "Examples",
      Object.entries(examples).flatMap(([does, line]) => [
        ...wrap(does, width - 4).map((words) => `# ${words}`),
        line,
      ]),
    ),
  ]);
}

export function overview(
  commands: readonly Command[],
  groups: Readonly<Record<string, readonly string[]>>,
  columns = pageWidth,
): string {
  const width = Math.min(columns, pageWidth);
  const paragraph = (text: string): string => wrap(text, width).join("\n");
  const nameWidth = Math.max(...commands.map(({ name }) => name.length));
  const sections = Object.entries(groups).map(([title, names]) => {
    const members = names.flatMap((name) => commands.filter((command) => command.name === name));
    const rows = members.map(({ name, summary }) => [name.padEnd(nameWidth), summary]);
    return block(title, table(rows, width));
  });

  return page([
    paragraph("milvusc generates and runs Milvus deployments from a cluster file (FILE.mvs)."),
    block("Usage", ["milvusc COMMAND …", "milvusc COMMAND --help", "milvusc --version"]),
    ...sections,
    block("First steps", ["milvusc init", "milvusc apply", "milvusc doctor"]),
    paragraph(
      "If you omit FILE, commands use cluster.mvs, or else every cluster file in the current folder. Use `-` to " +
        "read standard input.",
    ),
    paragraph(
      "Exit codes: 0 success, 1 errors in a file, 2 invalid command line, 70 bug in milvusc.",
    ),
  ]);
}

/** Joins the non-empty sections with blank lines. */
export function page(sections: readonly string[]): string {
  return `${sections.filter((section) => section !== "").join("\n\n")}\n`;
}

/** Indents the lines under a title. Returns "" if there are no lines. */
export function block(title: string, lines: readonly string[]): string {
  if (lines.length === 0) return "";
  return `${title}:\n${lines.map((line) => (line === "" ? "" : `  ${line}`)).join("\n")}`;
}

/** Aligns the columns, and wraps the last one. It leaves room for the indent of a `block`. */
export function table(rows: readonly (readonly string[])[], width = pageWidth): string[] {
  const widths = (rows[0] ?? []).map((_, at) =>
    Math.max(...rows.map((row) => row[at]?.length ?? 0)),
  );
  return rows.flatMap((row) => {
    const start = row
      .slice(0, -1)
      .map((cell, at) => `${cell.padEnd(widths[at] as number)}  `)
      .join("");
    return wrap(row.at(-1) ?? "", Math.max(20, width - 2 - start.length)).map((line, index) =>
      ((index === 0 ? start : " ".repeat(start.length)) + line).trimEnd(),
    );
  });
}

export function targetList(): string {
  return table(targetEntries.map(({ name, summary }) => [`  ${name}`, summary])).join("\n");
}

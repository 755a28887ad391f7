/** What keeps a YAML file from being read. */

import { defineCodes, diagnosticOf, message } from "../base/diagnostics/define.ts";
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import { positionAt } from "../base/text/lines.ts";
import { type SourceFile, type Span, spanOf } from "../base/text/source.ts";

const right = "services:\n  standalone:\n    image: milvusdb/milvus:v2.6.27\n";

export const readCodes = defineCodes({
  "invalid-yaml": {
    severity: "error",
    summary: "a file is not valid YAML, or a field has the wrong type",
    source: "milvusc explain checking-yaml",
    background: "Docker Compose, Helm and kubectl would also reject the file.",
    messages: {
      syntax: message`invalid YAML: ${"problem"}`,
      shape: message`${"path"} must be ${"expected"}`,
      script: message`this is a shell script that starts Milvus, but milvusc only reads YAML`,
    },
    examples: { wrong: `${right}   restart: always\n`, right },
  },
  "unfilled-template": {
    severity: "error",
    summary: "a YAML file is a template that hasn't been rendered",
    source: "milvusc explain checking-yaml",
    background: "milvusc can't tell what the file deploys until its placeholders are filled in.",
    help:
      "Render the template first, for example with `helm template` or " +
      "`envsubst`, and pipe the result into milvusc.",
    messages: { found: message`this file is a template, and \`${"mark"}\` hasn't been filled in` },
    examples: { wrong: "services:\n  standalone:\n    image: milvusdb/milvus:{{ tag }}\n", right },
  },
  "oversized-yaml": {
    severity: "error",
    summary: "a YAML file is too large or too deeply nested",
    source: "milvusc explain checking-yaml",
    background: "These limits stop a broken file from using too much time and memory.",
    help: "Pass only the documents that deploy Milvus.",
    messages: { found: message`the file is beyond milvusc's limits: it has ${"problem"}` },
    examples: { wrong: `${right}x-list: &list [*list]\n`, right },
  },
});

/** Reports a script with `docker run`, such as Milvus' own standalone_embed.sh, or its sibling for Windows. */
export function startScriptIn(source: SourceFile): Diagnostic | undefined {
  const isScript = /\.(?:sh|bat)$/.test(source.name) || /^#!.*\b(?:ba)?sh\b/.test(source.text);
  if (!isScript || !source.text.includes("milvus run standalone")) return undefined;
  const start = source.text.indexOf("docker run");
  if (start === -1) return undefined;
  return diagnosticOf("invalid-yaml", readCodes["invalid-yaml"], "script", {
    at: spanOf(source, start, start + "docker run".length),
    params: {},
    help: "For a cluster file that uses the data from Milvus's standalone_embed.sh, see `milvusc explain adopting`.",
  });
}

const pasted: readonly (readonly [RegExp, (line: string) => string])[] = [
  [/^\s*```/, () => "Remove the lines with ```, which are Markdown and not YAML."],
  [
    /[\u00a0\u3000]/,
    (line) => `${line} has a no-break or full-width space. Replace it with a plain space.`,
  ],
  [/\uff1a/, (line) => `${line} has a full-width colon. Replace it with \`: \`.`],
];

/** The parser often notices such a cause only some lines later, or earlier. */
const reach = 400;

/** Names a cause that is hard to see, if there is one in the line of a problem or in a key near it. */
export function pasteHelp({ source, start }: Span): string | undefined {
  const from = Math.max(0, start - reach);
  const first = positionAt(source, from).line;
  const { line } = positionAt(source, start);
  const found = source.text
    .slice(from, start + reach)
    .split(/\r\n?|\n/)
    .flatMap((text, index) => {
      const number = first + index;
      const [code = ""] = text.split(/(?:^| )#/, 1);
      const [key = ""] = /^[\s-]*[^\s:]*:?.?/.exec(code) ?? [];
      const cause = pasted.find(([pattern]) => pattern.test(number === line ? code : key));
      return cause ? [{ number, help: cause[1] }] : [];
    });
  const [nearest] = found.sort((a, b) => Math.abs(a.number - line) - Math.abs(b.number - line));
  return nearest?.help(nearest.number === line ? "This line" : `Line ${nearest.number}`);
}

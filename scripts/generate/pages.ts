/** Generates the manual's pages on commands and rules. `npm run generate` writes them. */

import { groupBy, uniqueBy } from "../../src/base/text/lists.ts";
import type { Command } from "../../src/cli/command.ts";
import { commands as registry } from "../../src/cli/commands/index.ts";
import { allChanges } from "../../src/operate/codes.ts";
import { allCodes, type Code } from "../../src/review/codes.ts";

const commands: readonly Command[] = await Promise.all(
  Object.values(registry).map((load) => load()),
);

type Option = Command["options"][number];

function optionRow({ name, value, many, summary }: Option): [usage: string, summary: string] {
  return [`\`--${name}${value ? ` ${value}` : ""}${many ? " …" : ""}\``, summary];
}

const optionKey = (option: Option): string => optionRow(option).join();

/** The options that mean the same in several commands. No two have the same name, so a name is enough to find one. */
const sharedOptions: readonly Option[] = uniqueBy(
  commands
    .flatMap(({ options }) => options)
    .filter((option, index, all) => all.map(optionKey).indexOf(optionKey(option)) < index),
  ({ name }) => name,
);

const isShared = (option: Option): boolean =>
  sharedOptions.map(optionKey).includes(optionKey(option));

export function commandsPage(): string {
  return page([
    "# Commands",
    "`milvusc COMMAND --help` shows the same in the terminal, with more examples. `-` as a file is standard input.",
    table(
      ["command", "use it to"],
      commands.map(({ name, summary }) => [`[\`${name}\`](#${name})`, summary]),
    ),
    "## Exit codes",
    table(
      ["code", "meaning"],
      [
        ["0", "success"],
        ["1", "errors in a file, or what `--strict`, `--check` or `--fail-on` rejects"],
        ["2", "an invalid command line, or a file that cannot be read"],
        ["70", "a bug in milvusc"],
      ],
    ),
    "## Shared options",
    "Each command lists those that it takes.",
    table(["option", "meaning"], sharedOptions.map(optionRow)),
    ...commands.flatMap(commandSection),
  ]);
}

function commandSection({ name, usage, about, options, examples }: Command): string[] {
  const rows = options.filter((option) => !isShared(option)).map(optionRow);
  const shared = options.filter(isShared).map((option) => `\`--${option.name}\``);
  // An example without a pipe or a redirection repeats the usage, an option or a guide.
  const pipelines = Object.entries(examples)
    .filter(([, line]) => /[|<>]/.test(line))
    .flatMap(([does, line]) => [`# ${does}`, line]);

  return [
    `## ${name}`,
    fenced(
      "text",
      usage.map((form) => `milvusc ${name} ${form}`.trimEnd()),
    ),
    ...about.map(escaped),
    ...(rows.length === 0 ? [] : [table(["option", "meaning"], rows)]),
    ...(shared.length === 0 ? [] : [`[Shared options](#shared-options): ${shared.join(", ")}.`]),
    ...(pipelines.length === 0 ? [] : [fenced("sh", pipelines)]),
  ];
}

const rulesIntroduction = `# Rules

Each diagnostic has a code. \`milvusc explain CODE\` shows its reason, its source, a wrong and a right example, and
whether it applies to YAML files. On the site, each code links to a page with the same.

## Severities

| severity | meaning | exit code of \`check\` |
|---|---|---|
| error | the cluster cannot start or work, loses data, or exposes something that must stay closed | 1 |
| warning | it works, but this is bad practice, or a setting has no effect | 0, or 1 with \`--strict\` |
| note | nothing is wrong. If it asks for nothing, only \`check --verbose\` prints it | 0 |

A severity can depend on the cluster's \`environment\`: \`development\`, \`test\` or \`production\`. For example, "warning; error in
production" below means an error with \`environment production\`, and a warning otherwise. A rule may report a harmless case
with a lower severity, such as a web UI with a secret password.

## Accept a finding

\`\`\`mvs
cluster trial standalone <
  milvus 2.6.27
  storage woodpecker, etcd(2)
  allow even-quorum for etcd "only two hosts"
>
\`\`\`

\`allow\` silences warnings and notes, never errors. The exceptions are decisions about a running cluster, such as
[\`data-left-behind\`](../existing/changes.md), \`manual-step\`, and \`shared-data-folder\` for different stores of one cluster.
In [YAML files](../existing/checking-yaml.md), write \`# milvusc: allow CODE "reason"\`.

\`check --fix\` applies a fix only if there is exactly one correct form. All other fixes are suggestions.

## What is not checked

A file does not say which processor or which storage classes a host has. [The doctor](../troubleshoot/doctor.md) checks the host.`;

export function rulesPage(): string {
  return page([
    rulesIntroduction,
    "## All codes",
    ...[...groupBy(allCodes(), ({ group }) => group)].flatMap(([group, codes]) => [
      `### ${group}`,
      table(["code", "severity", "what is wrong"], codes.map(codeRow)),
    ]),
    "## Kinds of change",
    "[`milvusc diff`](../existing/changes.md) reports these.",
    table(
      ["code", "rank", "what changes"],
      allChanges.map(({ code, rank, summary }) => [`\`${code}\``, rank, summary]),
    ),
  ]);
}

function codeRow({ code, severity, severities, summary }: Code): string[] {
  return [`\`${code}\``, severities ? describeSeverities(severities) : severity, summary];
}

/** Returns a text such as "warning; error in production". */
function describeSeverities({
  development,
  test,
  production,
}: NonNullable<Code["severities"]>): string {
  if (development === "off" && test === "off") return `${production}, only in production`;

  const exceptions = groupBy(
    Object.entries({ test, production }).filter(([, severity]) => severity !== development),
    ([, severity]) => severity,
  );
  const clauses = [...exceptions].map(
    ([severity, entries]) => `${severity} in ${entries.map(([name]) => name).join(" and ")}`,
  );
  return [...(development === "off" ? [] : [development]), ...clauses].join("; ");
}

export function page(blocks: readonly string[]): string {
  return `<!-- Generated by \`npm run generate\`. -->\n\n${blocks.join("\n\n")}\n`;
}

export function fenced(language: string, lines: readonly string[]): string {
  return [`\`\`\`${language}`, ...lines, "```"].join("\n");
}

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => escaped(cell).replaceAll("|", "\\|").replaceAll("\n", " ")).join(" | ")} |`;
  return [line(head), `|${"---|".repeat(head.length)}`, ...rows.map(line)].join("\n");
}

/** Escapes what Markdown would take as HTML or emphasis, outside of code. */
export function escaped(text: string): string {
  return text.replace(/`[^`]*`|[<*]/g, (found) => (found.length === 1 ? `\\${found}` : found));
}

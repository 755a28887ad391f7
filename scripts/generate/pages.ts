/** Generates the manual's pages on commands and rules. `npm run generate` writes them. */

import { uniqueBy } from "../../src/base/text/lists.ts";
import type { Command } from "../../src/cli/command.ts";
import { commands as registry } from "../../src/cli/commands/index.ts";
import { refusalKinds } from "../../src/operate/apply/codes/index.ts";
import { allChanges } from "../../src/operate/codes.ts";
import { allCodes, type Code } from "../../src/review/codes.ts";
import { commandDetails } from "./command-details.ts";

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
    "For help in your terminal, with more examples, run `milvusc COMMAND --help`. To read standard input, pass `-` as the file.",
    table(
      ["Command", "Use it to"],
      commands.map(({ name, summary }) => [`[\`${name}\`](#${name})`, summary]),
    ),
    "## Exit codes",
    table(
      ["Code", "Meaning"],
      [
        ["0", "success"],
        [
          "1",
          "a file has errors, `check` found data at risk, or `--strict`, `--check` or `--fail-on` found a problem",
        ],
        ["2", "the command line is invalid, or a file can't be read"],
        ["70", "a bug in milvusc"],
      ],
    ),
    "## Shared options",
    "Several commands accept these options. Each command's section lists the ones that apply to it.",
    table(["Option", "Meaning"], sharedOptions.map(optionRow)),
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
    ...(rows.length === 0 ? [] : [table(["Option", "Meaning"], rows)]),
    ...(shared.length === 0 ? [] : [`[Shared options](#shared-options): ${shared.join(", ")}.`]),
    ...Object.entries(commandDetails[name] ?? {}).flatMap(([topic, details]) => [
      `${topic}:`,
      details.map((detail) => `* ${detail}`).join("\n"),
    ]),
    ...(pipelines.length === 0 ? [] : [fenced("sh", pipelines)]),
  ];
}

const rulesIntroduction = `# Rules

Every error, warning, note, kind of change and refusal has a code. Run \`milvusc explain CODE\` to see why it
matters and what to do about it. On the website, each code links to that explanation.

## Severities

| Severity | Meaning | Exit code of \`check\` |
|---|---|---|
| error | The cluster won't start or work, will lose data, or exposes something that must stay private. | 1 |
| warning | The cluster works, but it goes against good practice, or a setting has no effect. | 0, or 1 if it can lose data or with \`--strict\` |
| note | Nothing is wrong. Notes that need no action only appear with \`check --verbose\`. | 0 |

Some severities depend on whether the cluster's \`environment\` is \`development\`, \`test\` or \`production\`. For example,
"warning; error in production" means an error with \`environment production\`, and a warning otherwise. A rule may also
lower its severity in a harmless case, such as an exposed web UI that has a secret password.

## Accept a finding

To silence a warning or a note, add \`allow\` with its code and your reason:

\`\`\`mvs
cluster trial standalone <
  milvus 2.6.27
  storage woodpecker, etcd(2)
  allow even-quorum for etcd "only two hosts"
>
\`\`\`

In [your existing YAML](../existing/checking-yaml.md), add the comment \`# milvusc: allow CODE "reason"\` instead.

You can't silence errors, except those that ask you to decide about a running cluster. Examples are
[\`data-left-behind\`](../existing/changes.md), \`manual-step\`, and \`shared-data-folder\` when two data stores of the same
cluster share a folder.

\`check --fix\` only applies a fix if there's exactly one way to correct the problem. Other fixes are only suggested.

## What is not checked

These rules only read files, so they can't tell which processor your host has, or which storage classes exist. To check
those, run [\`milvusc doctor\`](../troubleshoot/doctor.md).`;

const refusalsIntroduction = `## Refusals

\`milvusc apply\` and \`milvusc destroy\` refuse to run if they would harm the cluster or couldn't finish, even with
\`--yes\`. They print what to do next, and one of these codes. If a change needs a manual step, the refusal has
[that change's code](#kinds-of-change) instead, such as \`first-start-setting\`.`;

export function rulesPage(): string {
  return page([
    rulesIntroduction,
    "## All codes",
    ...[...Map.groupBy(allCodes(), ({ group }) => group)].flatMap(([group, codes]) => [
      `### ${capitalize(group)}`,
      table(["Code", "Severity", "Problem"], codes.map(codeRow)),
    ]),
    "## Kinds of change",
    "[`milvusc diff`](../existing/changes.md) reports these changes, each with its [impact](impact.md).",
    table(
      ["Code", "Impact", "What changes"],
      allChanges.map(({ code, rank, summary }) => [`\`${code}\``, rank, summary]),
    ),
    refusalsIntroduction,
    ...[...Map.groupBy(refusalKinds, ({ group }) => group)].flatMap(([group, kinds]) => [
      `### ${capitalize(group)}`,
      table(
        ["Code", "Problem"],
        kinds.map(({ code, summary }) => [`\`${code}\``, summary]),
      ),
    ]),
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

  const exceptions = Map.groupBy(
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

export function capitalize(text: string): string {
  return text.replace(/^(?!etcd|milvusc)./, (first) => first.toUpperCase());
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

/** Pastes the statements of a help into a program, from the text of the help alone. */

import { textOfSpan } from "../../src/base/text/source.ts";
import { bodyEntries } from "../../src/compiler/bind/bind.ts";
import { addToBlock } from "../../src/compiler/syntax/edit.ts";
import { clusterAt, locate } from "../../src/compiler/syntax/find.ts";
import { documentOf } from "../../src/compiler/syntax/parse.ts";

const placeholders = {
  PORT: "30999",
  CIDR: "192.0.2.0/24",
  ENDPOINT: '"dumps.example.com:443"',
  FOLDER: '"./dumps"',
  VERSION: "2.6.27",
  URL: "https://example.com/hook",
};

/** Returns the statements that a help asks for, with values for its placeholders. Later ones are alternatives. */
export function statementsOf(help = "") {
  return (
    [
      ...help
        .replace(/(?<= \w+)` and `/g, "; ")
        .matchAll(
          /\b(?:write|add|use|set) `([^`]+[ (][^`]+)`(?!(?: or `[^`]+`)? in(?:to)? (?!`|the (?!cluster)|\S+\.mvs))/gi,
        ),
    ]
      .map(([, statement]) => statement)
      // These only name a statement or a value, or are commands.
      .filter(
        (statement) =>
          !/…|^(?:milvusc|cluster |--|env |secret |\w+\()|^(?:external \w+|config file)$/.test(
            statement,
          ),
      )
      .map((statement) =>
        statement.replace(
          /\b(?:PORT|ENDPOINT|FOLDER|VERSION|URL|CIDR|NAMESPACE|NAME|HOST|BUCKET|KEY|SECRET)\b/g,
          (word) => placeholders[word] ?? "mine",
        ),
      )
  );
}

const insertAt = ({ source }, start, text) => ({ span: { source, start, end: start }, text });

/** Returns the edit that adds a statement to the end of the diagnostic's cluster, and a setting in one more block. */
export function paste(statement, { primary, help }) {
  if (help.includes(`\`${statement}\` inside the braces of`))
    return addToBlock(primary, statement)[0];

  const [name] = statement.split(/[ ;]/);
  const [, block] = /the block of `([\w-]+)/.exec(help) ?? [];
  const isNamed = (entry) => entry.name.text === block;
  const cluster =
    documentOf(primary.source).clusters.find(({ entries }) => entries.some(isNamed)) ??
    clusterAt(primary);
  const append = (text) => insertAt(primary, cluster.span.end - 1, `\n${text}\n`);
  if (name in bodyEntries && !statement.startsWith("tls on")) return append(statement);

  const takesIt = ({ name: { text }, items }) => {
    const { settings, settingsBy } = bodyEntries[text];
    return name in (settings ?? settingsBy?.[items[0].values[0].text.text].settings ?? {});
  };
  const isAround = ({ span }) => span.start <= primary.start && primary.end <= span.end;
  const owners = cluster.entries.filter(takesIt);
  const owner = owners.find(isNamed) ?? owners.find(isAround) ?? owners[0];
  // The finding is at a nested block that the help names, such as `to` in `backup`.
  const isInNamedBlock = help.includes(`the \`${locate(primary)?.entry.name.text}\` block`);
  if (owner === undefined && isInNamedBlock) return addToBlock(primary, statement)[0];
  if (owner === undefined) return append(`target k8s { ${statement} }`);

  const { values = [] } = owner.items.find(isAround) ?? owner.items[0] ?? {};
  const head = [owner.name, ...values].map(({ span }) => textOfSpan(span)).join(" ");
  return append(`${head} { ${statement} }`);
}

/** Generates docs/troubleshoot/troubleshooting.md from the doctor's rules and signatures. `npm run generate` writes it. */

import { groupBy } from "../../src/base/text/lists.ts";
import { type Signature, signatures } from "../../src/compiler/catalog/signatures.ts";
import type { SystemRule } from "../../src/operate/doctor/rule.ts";
import { systemRules } from "../../src/operate/doctor/rules/index.ts";
import { escaped, page, table } from "./pages.ts";

const introduction = `# Troubleshooting

Run \`milvusc doctor\` in the folder of your deployment first. [The doctor](doctor.md) looks for every fault on this page,
and prints the remedy with the names of your containers.

To look a fault up yourself, search this page for the exit code or the symptom, or run \`milvusc explain 'LOG LINE'\`.
\`docker compose ps --all\` shows exit codes, and \`docker compose logs SERVICE\` shows a log.

The parentheses after a log message say how we know it. "Reproduced in our tests" means that it appeared when the tests
caused that fault in a real cluster. Any other message comes only from the public thread or the source file named there.
\`milvusc explain CODE\` names the sources of a cause and its remedy.`;

const printers: Readonly<Record<Signature["from"], string>> = {
  milvus: "In Milvus' log",
  etcd: "In etcd's log",
  server: "In the log of Milvus or a store",
  engine: "From Docker or Podman",
};

export function troubleshootingPage(): string {
  const link = ({ code, summary }: SystemRule): string => `[${summary}](#${code})`;
  const exits = systemRules.flatMap((rule) =>
    rule.symptoms.filter(isExitCode).map((one) => [one, link(rule)]),
  );
  return page([
    introduction,
    "## By exit code",
    table(
      ["you see", "likely cause"],
      exits.sort(([one = ""], [other = ""]) => exitCodeIn(one) - exitCodeIn(other)),
    ),
    "## Causes and remedies",
    ...systemRules.flatMap(section),
  ]);
}

function isExitCode(symptom: string): boolean {
  return symptom.startsWith("exit code");
}

function exitCodeIn(symptom: string): number {
  return Number(/\d+/.exec(symptom)?.[0]);
}

function section({ code, summary, symptoms, why, help }: SystemRule): readonly string[] {
  const messages = signatures.filter((signature) => signature.code === code);
  // The table at the top has the exit codes.
  const signs = symptoms.filter((symptom) => !isExitCode(symptom));

  const sentence = summary.startsWith("etcd")
    ? summary
    : summary.replace(/^./, (first) => first.toUpperCase());

  return [
    `### ${code}`,
    `${escaped(sentence)}.${signs.length > 0 ? ` You may see: ${escaped(signs.join("; "))}.` : ""}`,
    ...[...groupBy(messages, ({ from }) => printers[from])].flatMap(([printer, printed]) => [
      `${printer}:`,
      messageList(printed),
    ]),
    `**Cause.** ${escaped(why)}`,
    `**Remedy.** ${escaped(help)}`,
  ];
}

/** Messages with the same evidence share an item. */
function messageList(messages: readonly Signature[]): string {
  const items = [...groupBy(messages, evidenceOf)].map(([evidence, alike]) => {
    const texts = alike.map(({ text }) => `\`${text.replace(/^: /, "").trim()}\``);
    return `* ${texts.join(", ")} (${evidence})`;
  });
  return items.join("\n");
}

function evidenceOf({ lines, source, wasSeen }: Signature): string {
  const origin = wasSeen ? "reproduced in our tests" : escaped(source);
  return lines ? `${origin}, with Milvus ${lines}` : origin;
}

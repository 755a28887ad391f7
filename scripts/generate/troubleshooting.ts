/** Generates docs/troubleshoot/troubleshooting.md from the doctor's rules and signatures. `npm run generate` writes it. */

import { type Signature, signatures } from "../../src/compiler/catalog/signatures.ts";
import type { SystemRule } from "../../src/operate/doctor/rule.ts";
import { systemRules } from "../../src/operate/doctor/rules/index.ts";
import { explanationOf } from "../../src/review/codes.ts";
import { capitalize, escaped, page, table } from "./pages.ts";

const introduction = `# Troubleshooting

Start by running [\`milvusc doctor\`](doctor.md) in your deployment's folder. It checks for every problem on this page,
and prints a fix that uses your own container names.

To look up a problem yourself, search this page for the exit code or the symptom, or run \`milvusc explain 'LOG LINE'\`.
On Compose, \`docker compose ps --all\` shows the exit codes, and \`docker compose logs SERVICE\` shows a service's log.

Each log message is followed by its source. "Reproduced in our tests" means that the message appeared when the tests
caused the problem in a real cluster. The other messages are only known from the public thread or source file that's
listed. For the sources behind a cause and its fix, run \`milvusc explain CODE\`.`;

const printers: Readonly<Record<Signature["from"], string>> = {
  milvus: "In the Milvus log",
  etcd: "In the etcd log",
  server: "In the log of Milvus or a data store",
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
      ["What you see", "Likely cause"],
      exits.sort(([one = ""], [other = ""]) => exitCodeIn(one) - exitCodeIn(other)),
    ),
    "## Causes and fixes",
    ...systemRules.flatMap(section),
  ]);
}

function isExitCode(symptom: string): boolean {
  return symptom.startsWith("exit code");
}

function exitCodeIn(symptom: string): number {
  return Number(/\d+/.exec(symptom)?.[0]);
}

function section(rule: SystemRule): readonly string[] {
  const { code, summary, symptoms, help } = rule;
  const messages = signatures.filter((signature) => signature.code === code);
  // The table at the top has the exit codes.
  const signs = symptoms.filter((symptom) => !isExitCode(symptom));

  return [
    `### ${code}`,
    `${escaped(capitalize(summary))}.${signs.length > 0 ? ` You may see: ${escaped(signs.join("; "))}.` : ""}`,
    ...[...Map.groupBy(messages, ({ from }) => printers[from])].flatMap(([printer, printed]) => [
      `${printer}:`,
      messageList(printed),
    ]),
    `**Cause.** ${escaped(explanationOf(rule) ?? "")}`,
    `**Fix.** ${escaped(help)}`,
  ];
}

/** Messages with the same evidence share an item. */
function messageList(messages: readonly Signature[]): string {
  const items = [...Map.groupBy(messages, evidenceOf)].map(([evidence, alike]) => {
    const texts = alike.map(({ text }) => `\`${text.replace(/^: /, "").trim()}\``);
    return `* ${texts.join(", ")} (${evidence})`;
  });
  return items.join("\n");
}

function evidenceOf({ lines, source, wasSeen }: Signature): string {
  const origin = wasSeen ? "reproduced in our tests" : escaped(source);
  return lines ? `${origin}, with Milvus ${lines}` : origin;
}

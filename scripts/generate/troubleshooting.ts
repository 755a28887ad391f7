/** Generates docs/troubleshoot/troubleshooting.md from the doctor's rules and signatures. `npm run generate` writes it. */

import { type Signature, signatures } from "../../src/catalog/signatures.ts";
import type { SystemRule } from "../../src/operate/doctor/rule.ts";
import { systemRules } from "../../src/operate/doctor/rules/index.ts";
import { explanationOf } from "../../src/review/codes.ts";
import { capitalize, escaped, page, table } from "./pages.ts";

const introduction = `# Troubleshooting

Start by running [\`milvusc doctor\`](doctor.md) in your deployment's folder. It checks for every problem on this page,
and prints a fix that uses your own container names.

To look up a problem yourself, search this page for the exit code or the symptom, or run \`milvusc explain 'LOG LINE'\`.
On Compose, \`docker compose ps --all\` shows the exit codes, and \`docker compose logs SERVICE\` shows a service's log.

The tests only reproduce some of these log messages. The others are known from public threads and source code, which
\`src/catalog/signatures.ts\` in the repository lists.`;

const healing = "../operate/drain.md#heal-minio";
const reboot = "../deploy/linux-server.md#start-milvus-after-a-reboot";

/** The problems whose cause and fix a guide already explains. */
const guides: Readonly<Record<string, string>> = {
  "blocked-drain": "../operate/drain.md#if-a-drain-doesnt-finish",
  "expired-certificate": "../configure/tls.md#renew-a-certificate",
  "healing-member": healing,
  "incomplete-objects": healing,
  "missing-autostart": reboot,
  "missing-linger": reboot,
  "public-root-password": "../operate/passwords.md#change-the-root-password",
  "unenforced-policies": "../deploy/network-policies.md#enforce-the-network-policies",
  "unfinished-procedure": "../operate/teams.md#unlock-a-cluster",
  "unsafe-woodpecker-store": "../operate/drain.md#woodpecker-on-several-replicas",
};

/** Only a report can tell these apart, and it has their cause and fix. */
const onlyInReports = [
  "crowded-pods",
  "drifted-pod",
  "drifted-policy",
  "drifted-release",
  "failed-write",
  "failing-client",
  "foreign-policy",
  "rejected-login",
  "repeated-error",
  "unapplied-change",
  "unexplained-restart",
  "unserved-request",
  "unusable-root-password",
];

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
  const isOnlyInReports = ({ code }: SystemRule): boolean => onlyInReports.includes(code);
  return page([
    introduction,
    "## By exit code",
    table(
      ["What you see", "Likely cause"],
      exits.sort(([one = ""], [other = ""]) => exitCodeIn(one) - exitCodeIn(other)),
    ),
    "## Causes and fixes",
    ...systemRules
      .filter((rule) => !isOnlyInReports(rule))
      .flatMap((rule) => [...describeProblem(rule), ...describeFix(rule)]),
    "## Other findings of `milvusc doctor`",
    "The report explains these, and so does `milvusc explain CODE`.",
    ...systemRules.filter(isOnlyInReports).flatMap(describeProblem),
  ]);
}

function isExitCode(symptom: string): boolean {
  return symptom.startsWith("exit code");
}

function exitCodeIn(symptom: string): number {
  return Number(/\d+/.exec(symptom)?.[0]);
}

function describeProblem({ code, summary, symptoms }: SystemRule): readonly string[] {
  const messages = signatures.filter((signature) => signature.code === code);
  // The table at the top has the exit codes.
  const signs = symptoms.filter((symptom) => !isExitCode(symptom));

  return [
    `### ${code}`,
    `${escaped(capitalize(summary))}.${signs.length > 0 ? ` You may see: ${escaped(signs.join("; "))}.` : ""}`,
    ...[...Map.groupBy(messages, ({ from }) => printers[from])].map(
      ([printer, printed]) => `${printer}: ${printed.map(quoteMessage).join("; ")}.`,
    ),
  ];
}

function describeFix(rule: SystemRule): readonly string[] {
  const guide = guides[rule.code];
  if (guide !== undefined) return [`See [the cause and the fix](${guide}).`];
  return [`**Cause.** ${escaped(explanationOf(rule) ?? "")}`, `**Fix.** ${escaped(rule.help)}`];
}

function quoteMessage({ text }: Signature): string {
  return `\`${text.replace(/^: /, "").trim()}\``;
}

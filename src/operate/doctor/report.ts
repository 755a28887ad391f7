/** Prints a diagnosis, for people and as JSON. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { printable } from "../../base/diagnostics/render/cells.ts";
import { renderJson } from "../../base/diagnostics/render/json.ts";
import { renderDiagnostic } from "../../base/diagnostics/render/pretty.ts";
import { type PrettyStyle, paint, type Tone } from "../../base/diagnostics/render/style.ts";
import { wrapLine } from "../../base/diagnostics/render/wrap.ts";
import { counted, listed } from "../../base/text/lists.ts";
import { formatAmount } from "../../ir/quantity.ts";
import type { Check, Diagnosis } from "./diagnosis.ts";
import { describeFill } from "./evidence/room.ts";
import { isAboutCluster } from "./impacts.ts";
import { describeVerdict } from "./verdict.ts";

const tones: Readonly<Record<Diagnosis["containers"][number]["condition"], Tone>> = {
  ready: "fix",
  starting: "note",
  waiting: "note",
  failing: "error",
  down: "error",
};

export function headline(subject: string, style: PrettyStyle): string {
  return `Inspecting ${printable(subject, style.ascii)}\n`;
}

/** Everything after the headline. A `caveat` takes the place of "No problems found". */
export function renderReport(diagnosis: Diagnosis, style: PrettyStyle, caveat?: string): string {
  const { containers, stopping = [], diagnostics, notLookedAt } = diagnosis;
  const plain = (text: string): string => printable(text, style.ascii);
  const rows = containers.map(({ name, condition, restarts }) => {
    const more = restarts === 0 ? "" : ` (${counted(restarts, "restart")})`;
    const room = describeRoom(name, diagnosis);
    return renderRow(
      paint(style, tones[condition], condition.padEnd(8)),
      name + more + room,
      style,
    );
  });
  const gaps = [...Map.groupBy(notLookedAt, ({ why }) => why)].map(([why, all]) => {
    const subjects = all.map(({ what }) => what);
    return `${wrapLine(`  ${plain(describeGaps(why, subjects))}`, style, 4)}\n`;
  });
  const parts = [
    rows.join("") +
      stopping.map((name) => `  ${paint(style, "note", "stopping")}  ${plain(name)}\n`).join(""),
    checksText(diagnosis, style),
    applicationsText(diagnosis, style),
    ...diagnostics.map((finding) =>
      isBrief(finding, diagnosis)
        ? `${renderLine(finding, style)}\n`
        : renderDiagnostic(finding, style),
    ),
    gaps.length === 0 ? "" : `Skipped checks:\n${gaps.join("")}`,
    `${writeHint(diagnosis)}${paint(style, "strong", plain(describeVerdict(diagnosis, caveat)))}\n`,
  ];
  return parts.map((part) => part && `\n${part}`).join("");
}

function renderRow(mark: string, text: string, style: PrettyStyle): string {
  return `${wrapLine(`  ${mark}  ${printable(text, style.ascii)}`, style)}\n`;
}

function describeRoom(name: string, { room }: Diagnosis): string {
  const { memory, disk } = room?.find((node) => node.name === name) ?? {};
  const parts = [
    memory && `memory ${describeFill({ used: memory.used, size: memory.limit ?? memory.host })}`,
    memory?.swap && `including ${formatAmount(memory.swap)} in swap`,
    disk && `disk ${describeFill(disk)}`,
  ].filter(Boolean);
  return parts.length === 0 ? "" : `: ${parts.join(", ")}`;
}

/** Many clusters for development enforce no policies, and their users would read the same advice after each `apply`. */
function isBrief({ code }: Diagnostic, { environment = "production" }: Diagnosis): boolean {
  return environment !== "production" && ["unenforced-policies", "foreign-policy"].includes(code);
}

function renderLine({ severity, code, message }: Diagnostic, style: PrettyStyle): string {
  const label = paint(style, severity, `${severity}[${code}]`);
  return `${label}: ${printable(message, style.ascii)}. For details, run \`milvusc explain ${code}\`.`;
}

const mostGaps = 3;

/** One slow tool can leave dozens of questions open, and a list of them would bury that cause. */
function describeGaps(why: string, subjects: readonly string[]): string {
  if (subjects.length <= mostGaps) return `${listed(subjects)}: ${why}`;
  return `${subjects.length} checks, including ${subjects[0]}: ${why}`;
}

/** Whoever has changed a Secret expects a new password, and must learn at once how to set it. */
const passwordCodes = ["unusable-root-password", "public-root-password"];

/** Returns the address as clients write it. Without `https://`, they connect unencrypted, and Milvus hangs up. */
function clientAddress({ address, hasTls }: Diagnosis): string | undefined {
  return address && hasTls ? `https://${address}` : address;
}

/** Returns the verdict on a cluster without errors, with a line for each finding and one for what is unknown. */
export function renderSummary(diagnosis: Diagnosis, style: PrettyStyle, caveat?: string): string {
  const { diagnostics, checks, notLookedAt } = diagnosis;
  const address = clientAddress(diagnosis);
  const plain = (text: string): string => printable(text, style.ascii);
  const unknown = checks.find(({ outcome }) => outcome === "unknown");
  const unseenLoads = notLookedAt.filter(({ code }) => code === "loaded-collections");
  const where = address ? `Clients connect to ${plain(address)}. ` : "";

  const lines = [
    ...diagnostics.flatMap((finding) => [
      isAboutCluster(finding) ? renderLine(finding, style) : renderDiagnostic(finding, style),
      ...(finding.help && passwordCodes.includes(finding.code) ? [`  ${plain(finding.help)}`] : []),
    ]),
    ...(unknown ? [`Not confirmed: ${plain(unknown.text)}`] : []),
    ...unseenLoads.map(({ what }) => `Not checked: ${what}`),
    ...(diagnosis.access ?? []),
    `${where}Run \`milvusc doctor\` to see every check and scan all the logs.`,
    paint(style, "strong", plain(describeVerdict(diagnosis, caveat))),
  ];
  return `\n${lines.join("\n")}\n`;
}

const marks: Readonly<Record<Check["outcome"], readonly [text: string, tone: Tone]>> = {
  passed: ["yes", "fix"],
  failed: ["no", "error"],
  unknown: ["unknown", "note"],
};

function checksText(diagnosis: Diagnosis, style: PrettyStyle): string {
  const { checks, access = [] } = diagnosis;
  if (checks.length === 0) return "";
  const rows = checks.map(({ outcome, text }) => {
    const [mark, tone] = marks[outcome];
    return renderRow(paint(style, tone, mark.padEnd(8)), text, style);
  });
  const address = clientAddress(diagnosis);
  const isReached = !checks.some(({ name, outcome }) => name === "address" && outcome === "failed");
  const where =
    address && isReached ? `  Clients connect to ${printable(address, style.ascii)}.\n` : "";
  const who = access.map((sentence) => `  ${sentence}\n`).join("");
  return `Does Milvus work?\n${rows.join("")}${where}${who}`;
}

function applicationsText({ applications = [] }: Diagnosis, style: PrettyStyle): string {
  const rows = applications.map(({ outcome, text }) => {
    // The doctor has not seen an application work.
    const [mark, tone] = outcome === "passed" ? (["likely", "fix"] as const) : marks[outcome];
    return renderRow(paint(style, tone, mark.padEnd(8)), text, style);
  });
  return rows.length === 0 ? "" : `Can your applications use Milvus?\n${rows.join("")}`;
}

function writeHint({ checks }: Diagnosis): string {
  if (checks.length === 0 || checks.some(({ name }) => name === "write")) return "";
  return "Writes weren't tested. To test them in a temporary collection, run `milvusc doctor --write`.\n";
}

/** The JSON of `check` with further keys, and with causes first where `check` sorts by line. */
export function renderReportJson(diagnosis: Diagnosis, advise = (text: string) => text): string {
  const diagnostics = diagnosis.diagnostics.flatMap(
    (one) => JSON.parse(renderJson([one])).diagnostics,
  );
  const withAdvice = (_: string, value: unknown): unknown =>
    typeof value === "string" ? advise(value) : value;
  return `${JSON.stringify({ version: 1, ...diagnosis, diagnostics }, withAdvice, 2)}\n`;
}

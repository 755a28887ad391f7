/** Derives the verdict and the last line of `milvusc doctor` from its findings and its skipped checks. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import {
  defineNotices,
  message,
  type Notice,
  type NoticeKind,
} from "../../base/diagnostics/notice.ts";
import { summaryText } from "../../base/diagnostics/render/limit.ts";
import { type Verdict, verdictFrom } from "../../base/diagnostics/verdict.ts";
import { listed } from "../../base/text/lists.ts";
import type { Diagnosis } from "./diagnosis.ts";
import { findIrreplaceableNode } from "./evidence/room.ts";
import { type Impact, impactOf, isAboutCluster } from "./impacts.ts";

const notice = defineNotices({
  errors: { effect: "blocks", text: message`\`milvusc doctor\` found errors` },
  "unlisted-containers": { effect: "blocks", text: message`milvusc couldn't list the containers` },
  "untried-write": { effect: "blocks", text: message`milvusc couldn't run the write test` },
  gap: { effect: "blocks", text: message`${"what"}`, why: message`${"why"}` },
});

export const gates = ["strict", "before-drain"] as const;
export type Gate = (typeof gates)[number];

const openings: Readonly<Record<Diagnosis["status"], string>> = {
  failing: "",
  ready: "Milvus is ready.",
  running: "Milvus is running, but milvusc couldn't confirm that it works.",
  starting: "The cluster is still starting.",
  stopped: "The cluster is stopped.",
  absent: "The cluster hasn't been started.",
  unseen: "milvusc couldn't list the containers, so the cluster's state is unknown.",
};

/** Why a gate fails although `milvusc doctor` alone would pass. Each text completes "--strict fails, because". */
const objections = {
  failing: { effect: "blocks", text: message`the cluster has a problem` },
  running: { effect: "blocks", text: message`milvusc couldn't confirm that Milvus works` },
  starting: { effect: "blocks", text: message`the cluster is still starting` },
  stopped: { effect: "blocks", text: message`the cluster is stopped` },
  absent: { effect: "blocks", text: message`the cluster hasn't been started` },
  unseen: { effect: "blocks", text: message`milvusc couldn't list the containers` },
  unconfirmed: {
    effect: "blocks",
    text: message`milvusc couldn't confirm that Milvus works`,
    why: message`${"why"}`,
  },
  "out-of-time": { effect: "blocks", text: message`the checks ran out of time` },
  "incomplete-replicas": { effect: "blocks", text: message`${"result"}` },
  "stopping-pods": { effect: "blocks", text: message`${"pods"} ${"verb"} still stopping` },
  warnings: { effect: "blocks", text: message`the report has warnings: ${"codes"}` },
  "skipped-check": { effect: "blocks", text: message`milvusc couldn't check ${"what"}` },
  "no-spare-memory": {
    effect: "blocks",
    text: message`the other query nodes don't have enough free memory to take over the data on ${"node"}`,
  },
  "missing-pods": { effect: "blocks", text: message`${"count"}` },
} as const satisfies Record<string, NoticeKind>;

const objection = defineNotices(objections);

const lateText =
  "The checks ran out of time and may have missed a problem. To allow more time, run `milvusc doctor --timeout 5m`.";

const mostGaps = 3;

/** Returns the diagnosis of the cluster alone, by which `apply` and `--before-drain` decide. */
export function withoutApplications(diagnosis: Diagnosis): Diagnosis {
  const { status, clusterStatus = status, diagnostics } = diagnosis;
  return { ...diagnosis, status: clusterStatus, diagnostics: diagnostics.filter(isAboutCluster) };
}

/** Returns the last line of a report. A `caveat` takes the place of "No problems found". */
export function describeVerdict(diagnosis: Diagnosis, caveat?: string): string {
  const { status } = withoutApplications(diagnosis);
  if (status === "unseen") return openings.unseen;

  const doubt = describeUnknownApplications(diagnosis);
  const [count, ...remarks] = [
    countFindings(diagnosis, caveat !== undefined || doubt !== undefined),
    status !== "failing" && pointTo("requests", "Requests may fail", diagnosis),
    status !== "failing" && pointTo("application", "An application has a problem", diagnosis),
    status !== "failing" && doubt,
    status !== "failing" && caveat,
    describeGaps(diagnosis),
    diagnosis.ranOutOfTime && lateText,
  ];
  const isCountAlone = status === "failing" && !remarks.some(Boolean);
  if (isCountAlone) return count;

  const isSampled =
    status === "running" &&
    diagnosis.checks.every(({ outcome, gap }) => outcome === "passed" || gap);
  const hasOnlyData = status === "stopped" && diagnosis.containers.length === 0;
  const state = hasOnlyData ? describeStopped(diagnosis) : openings[status];
  const opening = isSampled
    ? "Milvus works, but only a sample of the collections was tested."
    : state;
  return [opening, count && `${count}.`, ...remarks].filter(Boolean).join(" ");
}

function describeStopped({ stopping, missingDisks }: Diagnosis): string {
  if (stopping) return `The cluster is still stopping: waiting for ${listed(stopping)}.`;
  return missingDisks
    ? `The cluster is stopped, and these volumes or folders are missing: ${listed(missingDisks)}.`
    : "The cluster is stopped, and its data has been kept.";
}

function countFindings(diagnosis: Diagnosis, hasCaveat: boolean): string {
  const { status, diagnostics, notLookedAt, ranOutOfTime } = diagnosis;
  if (status === "failing") return summaryText(diagnostics);

  const isPartial = notLookedAt.length > 0 || status === "running";
  const scope = status === "starting" ? " so far" : isPartial ? " in the checks that ran" : "";
  if (diagnostics.length > 0) return `${summaryText(diagnostics)}, no errors${scope}`;
  return hasCaveat || ranOutOfTime ? "" : `No problems found${scope}`;
}

function pointTo(impact: Impact, fact: string, { diagnostics }: Diagnosis): string | undefined {
  const findings = diagnostics.filter(
    (finding) => finding.severity !== "note" && impactOf(finding) === impact,
  );
  return findings.length > 0 ? `${fact} (see ${listCodes(findings)} above).` : undefined;
}

function describeUnknownApplications({ applications = [] }: Diagnosis): string | undefined {
  const names = applications.filter(({ outcome }) => outcome === "unknown").map(({ name }) => name);
  if (names.length === 0) return undefined;

  const subject = names.length > mostGaps ? `${names.length} applications` : listed(names);
  return `milvusc couldn't tell whether ${subject} can use Milvus.`;
}

function describeGaps({ gaps = [] }: Diagnosis): string | undefined {
  if (gaps.length === 0) return undefined;

  const subjects = gaps.map(({ what }) => what);
  const rest = subjects.length - mostGaps;
  const shown = rest > 1 ? [...subjects.slice(0, mostGaps), `${rest} more`] : subjects;
  return `Not checked: ${shown.join("; ")}.`;
}

function listCodes(findings: readonly Diagnostic[]): string {
  return listed([...new Set(findings.map(({ code }) => code))]);
}

export function verdictOf(diagnosis: Diagnosis, gate?: Gate): Verdict {
  const { status, checks } = gate === "before-drain" ? withoutApplications(diagnosis) : diagnosis;
  const gaps = (diagnosis.gaps ?? []).map(({ code, what, why }) => ({
    ...notice("gap", { what, why }),
    code,
  }));
  if (status === "failing") return verdictFrom([notice("errors")], gaps);
  if (status === "unseen")
    return { outcome: "undecided", reasons: [notice("unlisted-containers")], gaps };

  // A write shows that a client can work only together with the way that the client takes.
  const proofs = checks.filter(({ name }) => name === "write" || name === "address");
  const isUntried =
    proofs.some(({ name }) => name === "write") &&
    proofs.some(({ outcome }) => outcome !== "passed");
  if (isUntried) return { outcome: "undecided", reasons: [notice("untried-write")], gaps };

  const reason = gate && findObjection(diagnosis, gate);
  return verdictFrom(reason ? [reason] : [], gaps);
}

/** Returns whether only a gate fails for this reason. The report itself explains the other reasons. */
export function isObjection({ code }: Notice): boolean {
  return Object.hasOwn(objections, code);
}

/** Returns why the cluster does not pass the gate, or undefined if it passes. */
export function findObjection(whole: Diagnosis, gate: Gate): Notice | undefined {
  const diagnosis = gate === "before-drain" ? withoutApplications(whole) : whole;
  const { status, diagnostics, checks, stopping, missingPods, ranOutOfTime } = diagnosis;
  if (ranOutOfTime) return objection("out-of-time");

  const copies = checks.find(({ name }) => name === "copies");
  const isAboutCopies = copies?.outcome === (status === "running" ? "unknown" : "failed");
  if (isAboutCopies && status !== "failing")
    return objection("incomplete-replicas", { result: copies.text });
  const [gap] = diagnosis.gaps ?? [];
  if (status === "running" && gap) return objection("unconfirmed", { why: gap.why });
  if (status !== "ready") return objection(status);
  if (stopping)
    return objection("stopping-pods", {
      pods: listed(stopping),
      verb: stopping.length === 1 ? "is" : "are",
    });

  const isIgnored = (finding: Diagnostic): boolean =>
    gate === "before-drain" && impactOf(finding) === "upkeep";
  const warnings = diagnostics.filter(
    (finding) => finding.severity === "warning" && !isIgnored(finding),
  );
  if (warnings.length > 0) return objection("warnings", { codes: listCodes(warnings) });

  if (gap) return objection("skipped-check", { what: gap.what });

  const node = findNodeWithoutSpare(diagnosis);
  if (node) return objection("no-spare-memory", { node });
  return missingPods === undefined ? undefined : objection("missing-pods", { count: missingPods });
}

/** Returns a query node whose data would not fit on the others, if memory is already short. */
function findNodeWithoutSpare({ diagnostics, room = [] }: Diagnosis): string | undefined {
  const isShort = diagnostics.some(({ code }) => ["low-room", "swapped-memory"].includes(code));
  return isShort ? findIrreplaceableNode(room) : undefined;
}

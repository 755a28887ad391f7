/** Prints the result of `milvusc status`, for a terminal or as JSON. */

import { type PrettyStyle, paint, type Tone } from "../../../base/diagnostics/render/style.ts";
import { oneLine } from "../../../base/text/lines.ts";
import { counted, listed } from "../../../base/text/lists.ts";
import { adviseCommand, type Selection } from "../../cluster/advice.ts";
import type { Component, Problem } from "../../cluster/components.ts";
import { describeFault, isCrash, shorten } from "../../cluster/condition.ts";
import { adviseOnUnfinished, nameProcedure } from "../../cluster/unfinished.ts";
import type { SavedRevision } from "../record/format.ts";
import { describeRevision } from "../record/revision.ts";
import type { State, Status } from "./status.ts";

const headlines: Readonly<Record<State, readonly [text: string, tone: Tone]>> = {
  running: ["is running", "fix"],
  starting: ["is starting", "warning"],
  unhealthy: ["is unhealthy", "error"],
  stopped: ["is stopped", "strong"],
  "not-installed": ["is not installed", "strong"],
};

type Advise = (command: "apply" | "doctor" | "logs", ...words: readonly string[]) => string;

/** Returns the status as text. */
export function renderStatus(status: Status, selection: Selection, style: PrettyStyle): string {
  const [text, tone] = headlines[status.state];
  const command: Advise = (name, ...words) => `\`${adviseCommand(selection, name, ...words)}\``;

  const paragraphs = [
    [`Cluster "${status.cluster}" ${paint(style, tone, text + describeData(status))}.`],
    alignColumns(listComponentRows(status)),
    listProblemLines(status).map(oneLine),
    alignColumns(listFacts(status)),
    status.procedure
      ? adviseOnUnfinished(status.procedure, command("apply", "--rollback")).map(oneLine)
      : [...advise(status, command), ...adviseOnRevert(status, command)],
  ];
  return `${paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n")}\n`;
}

function describeData({ data, procedure }: Status): string {
  if (procedure) return `, and its ${oneLine(nameProcedure(procedure))} is unfinished`;
  if (data?.state === "kept") return ", and its data is kept";
  return data?.state === "incomplete" ? ", and some or all of its data is missing" : "";
}

const mostProblems = 8;

function listProblemLines(status: Status): readonly string[] {
  const { data } = status;
  if (data?.state === "incomplete")
    return [`These volumes or folders don't exist: ${listed(data.missing)}.`];

  const lines = status.components
    .flatMap((part) => selectProblems(part, status))
    .map(describeProblem);
  return lines.length > mostProblems + 1
    ? [
        ...lines.slice(0, mostProblems),
        `${lines.length - mostProblems} more replicas have problems.`,
      ]
    : lines;
}

/** Every container of a stopped cluster is stopped, and each rollout has pods that are on their way out. */
function selectProblems({ problems, replicas }: Component, { state }: Status): readonly Problem[] {
  if (state === "stopped") return [];
  return problems.filter(({ kind }) => kind !== "leaving" || replicas === 0);
}

function describeProblem(problem: Problem): string {
  const { name } = problem;
  switch (problem.kind) {
    case "fault":
      return `${name} ${describeFault(problem.fault)}`.replace(/\.?$/, ".");
    case "recovered":
      return `${name} ${describeFault(problem.fault)}, and was restarted.`;
    case "orphan":
      return `${name} has lost its StatefulSet or Deployment, so nothing would replace it.`;
    case "leaving":
      return `${name} is still stopping.`;
    case "missing": {
      const reason = problem.detail === undefined ? "" : `: ${shorten(problem.detail)}`;
      return `${name} is missing ${counted(problem.count, "replica")}${reason}.`;
    }
  }
}

function listComponentRows({ components, missing }: Status): readonly (readonly string[])[] {
  const rows = [
    ...components.map(({ name, ready, replicas, state, versions, restarts }) => [
      name,
      `${ready}/${replicas}`,
      state,
      versions.join(", ") || "-",
      String(restarts),
    ]),
    ...missing.map((name) => [name, "-", "missing", "-", "-"]),
  ];
  return rows.length > 0 ? [["COMPONENT", "READY", "STATE", "VERSION", "RESTARTS"], ...rows] : [];
}

function listFacts(status: Status): readonly (readonly string[])[] {
  const { state, subject, address, otherFolder, lastApply } = status;
  const history = lastApply
    ? describeRevision(lastApply) + (lastApply.isFinished ? "" : " (not finished)")
    : "unknown";

  return [
    ["Location:", subject],
    ...(otherFolder ? [["Started from:", otherFolder]] : []),
    ...(address ? [["Address:", address]] : []),
    ...(state === "not-installed" ? [] : [["Last applied:", history]]),
    ...(status.revision ? [["Revision:", describeLastRevision(status.revision)]] : []),
  ];
}

function describeLastRevision(revision: SavedRevision): string {
  return `${revision.number}, ${revision.summary}${describeOutcome(revision)}`;
}

export function describeOutcome({ outcome }: SavedRevision): string {
  return { succeeded: "", failed: " (failed)", unfinished: " (not finished)" }[outcome];
}

/** Returns how to get back to a revision that worked, if a run has ended before it did that. */
function adviseOnRevert({ revision, state }: Status, command: Advise): readonly string[] {
  if (revision?.fallback === undefined || revision.outcome === "succeeded") return [];

  const back = command("apply", "--revision", String(revision.fallback));
  if (revision.action === "revert")
    return [`If no \`milvusc apply\` is still running, finish the revert with ${back}.`];
  return state === "unhealthy" ? [`To go back to the last revision that worked, run ${back}.`] : [];
}

function advise({ state, components, data }: Status, command: Advise): readonly string[] {
  const problems = components.flatMap((component) => component.problems);
  const failing = components.find((component) => component.problems.some(hasLog));
  switch (state) {
    case "running":
      return problems.some(({ kind }) => kind === "orphan")
        ? [`To create the missing workloads, which will adopt the pods, run ${command("apply")}.`]
        : [];
    case "starting":
      return [`If it stays like this, run ${command("doctor")} to find out why.`];
    case "unhealthy":
      return [
        `To find the cause, run ${command("doctor")}.`,
        ...(failing ? [`To read the log, run ${command("logs", failing.name)}.`] : []),
      ];
    case "stopped":
      return data?.state === "incomplete"
        ? ["Restore the missing data before you start it again. See `milvusc explain backups`."]
        : [`To start it again, run ${command("apply")}.`];
    case "not-installed":
      return [`To install it, run ${command("apply")}.`];
  }
}

function hasLog(problem: Problem): boolean {
  return problem.kind === "fault" && (isCrash(problem.fault) || problem.fault.kind === "unready");
}

/** Returns the rows as lines, with two spaces between the columns. */
export function alignColumns(table: readonly (readonly string[])[]): readonly string[] {
  const rows = table.map((row) => row.map(oneLine));
  const widthOf = (column: number): number =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widthOf(column)))
      .join("  ")
      .trimEnd(),
  );
}

export type StatusJson = ReturnType<typeof toStatusJson>;

/** Returns the document of `--format json`. Later releases only add fields to it. */
export function renderJsonStatus(status: Status): string {
  return `${JSON.stringify(toStatusJson(status), null, 2)}\n`;
}

export function toStatusJson(status: Status) {
  const { cluster, target, subject, state, missing, address, otherFolder, lastApply } = status;
  const { procedure } = status;
  const components = status.components.map((component) => {
    const { name, state, ready, replicas, versions, restarts } = component;
    const problems = selectProblems(component, status).map((problem) => ({
      code: "fault" in problem ? problem.fault.kind : problem.kind,
      message: describeProblem(problem),
    }));
    return { name, state, ready, replicas, versions, restarts, problems };
  });
  return {
    cluster,
    target,
    subject,
    state,
    components,
    missing,
    data: status.data ?? null,
    operation: procedure
      ? {
          name: nameProcedure(procedure),
          step: procedure.step ?? null,
          finish: procedure.finish ?? null,
        }
      : null,
    address: address ?? null,
    startedFrom: otherFolder,
    lastApply: lastApply
      ? {
          time: lastApply.time,
          commit: lastApply.commit ?? null,
          hasUncommittedChanges: lastApply.hasUncommittedChanges === true,
          isFinished: lastApply.isFinished,
        }
      : null,
    revision: status.revision
      ? {
          number: status.revision.number,
          action: status.revision.action,
          outcome: status.revision.outcome,
        }
      : null,
  };
}

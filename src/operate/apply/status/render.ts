/** Prints the result of `milvusc status`, for a terminal or as JSON. */

import { type PrettyStyle, paint, type Tone } from "../../../base/diagnostics/render/style.ts";
import { oneLine } from "../../../base/text/lines.ts";
import { adviseCommand, type Selection } from "../../cluster/advice.ts";
import { describeRevision } from "../record/revision.ts";
import type { State, Status } from "./status.ts";

const headlines: Readonly<Record<State, readonly [text: string, tone: Tone]>> = {
  running: ["is running", "fix"],
  starting: ["is starting", "warning"],
  unhealthy: ["is unhealthy", "error"],
  stopped: ["is stopped, and its data is kept", "strong"],
  "not-installed": ["is not installed", "strong"],
};

type Advise = (command: "apply" | "doctor" | "logs", ...words: readonly string[]) => string;

/** Returns the status as text. */
export function renderStatus(status: Status, selection: Selection, style: PrettyStyle): string {
  const [text, tone] = headlines[status.state];
  const command: Advise = (name, ...words) => `\`${adviseCommand(selection, name, ...words)}\``;

  const paragraphs = [
    [`Cluster "${status.cluster}" ${paint(style, tone, text)}.`],
    alignColumns(listComponentRows(status)),
    alignColumns(listFacts(status)),
    advise(status, command),
  ];
  return `${paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n")}\n`;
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
  ];
}

function advise({ state, components }: Status, command: Advise): readonly string[] {
  const failing = components.find((component) => component.state === "failing");
  switch (state) {
    case "running":
      return [];
    case "starting":
      return [`If it stays like this, run ${command("doctor")} to find out why.`];
    case "unhealthy":
      return [
        `To find the cause, run ${command("doctor")}.`,
        ...(failing ? [`To read the log, run ${command("logs", failing.name)}.`] : []),
      ];
    case "stopped":
      return [`To start it again, run ${command("apply")}.`];
    case "not-installed":
      return [`To install it, run ${command("apply")}.`];
  }
}

function alignColumns(table: readonly (readonly string[])[]): readonly string[] {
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

function toStatusJson(status: Status) {
  const { cluster, target, subject, state, missing, address, otherFolder, lastApply } = status;
  const components = status.components.map(
    ({ name, state, ready, replicas, versions, restarts }) => ({
      name,
      state,
      ready,
      replicas,
      versions,
      restarts,
    }),
  );
  return {
    cluster,
    target,
    subject,
    state,
    components,
    missing,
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
  };
}

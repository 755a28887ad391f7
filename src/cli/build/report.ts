/** Prints the guard's plan for `build`: the findings, the changes, what they were compared with, and a refusal. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { renderNotice, uniqueNotices } from "../../base/diagnostics/notice.ts";
import type { Host } from "../../base/host/host.ts";
import { listed } from "../../base/text/lists.ts";
import { linesOfStep } from "../../review/changes/step.ts";
import { warnIfAssumedNew } from "../../review/guard/compare.ts";
import { isFromNewerRelease } from "../../review/guard/file-states.ts";
import type { FolderPlan } from "../../review/guard/folder-plan.ts";
import type { RemovedCluster } from "../../review/guard/out/removal.ts";
import type { BuildPlan } from "../../review/guard/plan.ts";
import type { FolderVerdict } from "../../review/guard/verdict.ts";
import { folderText } from "../../review/repository/files/folders.ts";
import { type Call, exitCodes, isInHook } from "../command.ts";
import { report } from "../compiler.ts";
import { reportRefused } from "./files.ts";

export function printLines(host: Host, lines: readonly string[]): void {
  host.writeError(lines.map((line) => `${line}\n`).join(""));
}

export function printErrors(host: Host, errors: readonly string[]): number {
  printLines(host, [...errors.map((error) => `milvusc: ${error}`), "No files were written."]);
  return exitCodes.errors;
}

export async function printPlan(
  call: Call,
  plan: BuildPlan,
  ofProgram: readonly Diagnostic[],
): Promise<void> {
  const { host } = call;
  // The user must first settle which folder a cluster has.
  const folders = plan.errors.length > 0 ? [] : plan.folders;
  await report(host, [...ofProgram, ...findingsOf(folders)]);
  printLines(
    host,
    plan.warnings.map((warning) => `warning: ${renderNotice(warning)}`),
  );
  for (const { verdict, comparison } of folders) {
    if (verdict === undefined) continue;
    printLines(host, [
      ...(await changeLines(call, verdict, folders.length > 1)),
      ...(comparison?.baselines ?? []).map((baseline) => `Compared with ${baseline}.`),
    ]);
  }
  if (plan.isRefused) return;
  const added = folders.flatMap(({ comparison }) => comparison?.newClusters ?? []);
  const names = [...new Set(added.flatMap(({ name, doubt }) => (doubt ? [] : name)))];
  printLines(host, [
    ...(names.length > 0 ? [`first build of ${listed(names)}`] : []),
    ...uniqueNotices(added.flatMap(warnIfAssumedNew)).map(renderNotice),
  ]);
}

/** An edit of a parent gives each child the same finding. It is shown once, with the folders that it concerns. */
function findingsOf(folders: readonly FolderPlan[]): readonly Diagnostic[] {
  const all = folders.flatMap(({ folder, diagnostics }) =>
    diagnostics.map((finding) => ({ folder, finding })),
  );
  if (folders.length === 1) return all.map(({ finding }) => finding);
  const alike = Map.groupBy(all, ({ finding: { primary, message, help } }) =>
    [primary.source.name, primary.start, message, help].join("\n"),
  );
  return [...alike.values()].map((group) => ({
    ...(group[0]?.finding as Diagnostic),
    primaryLabel: `for ${listed(group.map(({ folder }) => folderText(folder)))}`,
  }));
}

async function changeLines(
  call: Call,
  { differences, moves, outcome }: FolderVerdict,
  hasOtherFolders: boolean,
): Promise<readonly string[]> {
  const { summarize } = await import("../../review/changes/summary.ts");
  const { gapsOf } = await import("../../review/changes/verdict.ts");
  const { describeKeptNodes } = await import("../../review/changes/kept-nodes.ts");
  const { nameCluster } = await import("../../review/changes/headings.ts");
  const { describeTotals } = await import("../../review/changes/totals.ts");
  const { withShownMove } = await import("../script.ts");
  return differences.flatMap((difference) => {
    const { changes, warnings, consents = [] } = difference;
    const lines: string[] = [];
    for (const { rank, message, allowed } of changes)
      if (allowed !== undefined)
        lines.push(
          `accepted${rank === "data" ? " data at risk" : ""}: ${message} (allowed: ${allowed})`,
        );
    const { procedure } = withShownMove(call, difference);
    // A hook prints no script. The same build by hand does.
    if (procedure && moves.includes(difference) && !isInHook(call.host))
      lines.push(procedure.title, "", ...linesOfStep(procedure), "");
    lines.push(...warnings.map((warning) => `warning: ${renderNotice(warning)}`));
    if (outcome === "passed") {
      const restarts = changes.filter(
        ({ rank, needsManualStep, caveats }) => rank === "restart" && !needsManualStep && !caveats,
      );
      // With too little room, the restart is what interrupts Milvus.
      if (restarts.length > 0 && changes.every(({ code }) => code !== "too-little-room"))
        lines.push(`These changes won't interrupt Milvus: ${summarize(restarts)}`);
      lines.push(...gapsOf(changes).map((gap) => `not checked: ${renderNotice(gap)}`));
      lines.push(...describeKeptNodes(difference.keptNodes), ...describeTotals(difference.size));
      for (const { title, commands } of consents) lines.push(title, "", ...commands, "");
    }
    const needsHeading = lines.length > 0 && (differences.length > 1 || hasOtherFolders);
    return needsHeading ? [`${nameCluster(difference)}:`, ...lines] : lines;
  });
}

export async function printRefusal(call: Call, { folders }: BuildPlan): Promise<void> {
  const { host } = call;
  for (const { folder, states } of folders) reportRefused(host, folder, states);
  if (folders.some(({ states }) => states.some(isFromNewerRelease))) {
    printLines(host, [
      "No files were written. Update milvusc, or use --force to replace the files with this older release's output.",
    ]);
    return;
  }
  if (folders.every(({ refusal }) => refusal === undefined || refusal === "files-in-the-way")) {
    printLines(host, ["No files were written. Use --force to overwrite existing files."]);
    return;
  }
  const unsafe = folders.flatMap(({ verdict }) => (verdict?.outcome === "failed" ? verdict : []));
  printLines(host, [
    `No ${call.has("script") ? "deployment files" : "files"} were written.`,
    ...new Set(unsafe.flatMap(({ advice }) => advice.join("\n") || [])),
  ]);
}

export function removalLines({ folder, stamp, steps }: RemovedCluster): readonly string[] {
  return [
    `warning: ${folderText(folder)} still contains the generated files for cluster "${stamp.cluster}", which ` +
      "is no longer in the cluster file. To remove the cluster, see `milvusc explain removing`. If you moved it " +
      "to another cluster file, build that file with --force.",
    ...steps.flatMap((step) => ["", step.title, "", ...linesOfStep(step)]),
  ];
}

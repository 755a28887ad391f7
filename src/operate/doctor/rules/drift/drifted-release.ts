import { get } from "../../../../compiler/read/node.ts";
import { currentText } from "../../../../compiler/read/value.ts";
import { findRollbackTarget } from "../../../running/helm/history.ts";
import { describeDifference } from "../../release.ts";
import { helmStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import type { System } from "../../system.ts";

const mostLines = 20;

function chartLines({ file, release }: System): readonly string[] {
  if (release?.chart === undefined || !file?.chart || file.isChartAssumed || file.hasParent)
    return [];
  const written = `milvus-${currentText(file.chart)}`;
  return release.chart === written
    ? []
    : [`the chart is ${release.chart} in the release, and ${written} in the files`];
}

export const driftedRelease = defineSystemRule({
  code: "drifted-release",
  severity: "warning",
  effect: "none",
  summary: "the values of the Helm release differ from the files",
  symptoms: ["a hotfix is gone after the next `helm upgrade`"],
  why:
    "The files changed after the last upgrade, or somebody passed other values. " +
    "An upgrade from the files takes such a hotfix back.",
  help: "Write each value that must stay into the program or your values, before anybody installs the files.",
  source: "helm.sh/docs/helm/helm_upgrade",
  messages: { differs: message`the values of the release ${"name"} differ from the files` },
  check(system, report) {
    const { release, file } = system;
    const differences = release?.differences ?? [];
    const lines = [...chartLines(system), ...differences.map(describeDifference)];
    if (release === undefined || lines.length === 0) return;

    const rest = lines.length > mostLines ? [`and ${lines.length - mostLines} more`] : [];
    const revision = findRollbackTarget(release.latest);
    const rollback = revision && `the release was rolled back to revision ${revision}`;
    report("differs", {
      at: differences.map(({ path }) => get(file?.root, ...path)?.keyAt).find(Boolean),
      help:
        rollback &&
        "Find out why the release was rolled back before anybody installs the files, which would undo the rollback.",
      seen: [...(rollback ? [rollback] : []), ...lines.slice(0, mostLines), ...rest],
      commands: [helmStep(system, "history", release.name)],
      params: { name: release.name },
    });
  },
});

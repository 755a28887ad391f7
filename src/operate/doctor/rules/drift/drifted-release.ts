import { get } from "../../../../view/node.ts";
import { currentText } from "../../../../view/value.ts";
import { findRollbackTarget } from "../../../cluster/helm/history.ts";
import { describeDifference } from "../../../cluster/observations/release.ts";
import type { System } from "../../../cluster/system.ts";
import { helmStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

const mostLines = 20;

function chartLines({ file, release }: System): readonly string[] {
  if (release?.chart === undefined || !file?.chart || file.isChartAssumed || file.hasParent)
    return [];
  const written = `milvus-${currentText(file.chart)}`;
  return release.chart === written
    ? []
    : [`the release uses chart ${release.chart}, but your files specify ${written}`];
}

export const driftedRelease = defineSystemRule({
  code: "drifted-release",
  severity: "warning",
  effect: "none",
  summary: "the Helm release's values don't match your files",
  symptoms: ["a hotfix is gone after the next `helm upgrade`"],
  why:
    "Either your files changed after the last upgrade, or someone passed different values to Helm. Upgrading " +
    "from your files will undo those values.",
  help:
    "Before anyone applies the files, copy each value that you want to keep into your cluster file or your " +
    "values file.",
  source: "helm.sh/docs/helm/helm_upgrade",
  messages: { differs: message`the values of Helm release "${"name"}" don't match your files` },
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
        "Applying your files would undo the rollback, so first find out why the release was rolled back.",
      seen: [...(rollback ? [rollback] : []), ...lines.slice(0, mostLines), ...rest],
      commands: [helmStep(system, "history", release.name)],
      params: { name: release.name },
    });
  },
});

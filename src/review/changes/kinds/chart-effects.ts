/** Finds the edits of Helm values that replace no pod, and those whose effect is unknown. */
import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import type { ChartEdit } from "../chart/edits.ts";
import { podOf, splitIntoParts } from "../chart/pods.ts";
import { releaseOf } from "../chart/release.ts";
import { type Change, defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { topic } from "../subject.ts";

const notice = defineNotices({
  "unrecorded-chart": {
    effect: "none",
    text: message`whether version ${"version"} of the Helm chart restarts other pods for this change than version
      ${"known"}, the nearest one that milvusc knows`,
  },
});

/** Adds a skipped check to changes whose impact was worked out from another version of the chart. */
export function withUnrecordedChart(
  changes: readonly Change[],
  { after, chartEdits }: Comparison,
): readonly Change[] {
  // A change of the chart itself is reported as unknown already.
  const release = chartEdits.some(({ isStep }) => !isStep) ? releaseOf(after) : undefined;
  if (!release?.isNamed || release.chart.version === release.chart.keysOf) return changes;

  const { chart } = release;
  const gap = notice("unrecorded-chart", { version: chart.version, known: chart.keysOf });
  return changes.map((change) => ({ ...change, gaps: [...(change.gaps ?? []), gap] }));
}

const mostKeys = 3;

function listKeys(edits: readonly ChartEdit[]): string {
  const keys = edits.map(({ path }) => path.join("."));
  const more = keys.length - mostKeys;
  return more > 0 ? `${keys.slice(0, mostKeys).join(", ")} and ${more} more` : keys.join(", ");
}

export const unknownEffect = defineChange({
  code: "unknown-effect",
  rank: "outage",
  summary: "a Helm value changes, and milvusc doesn't know what the chart does with it",
  why: "milvusc doesn't know how your version of the Helm chart uses this value, so it assumes the worst.",
  help: "To see what changes, compare the output of `helm template` for the old and the new values.",
  source: "zilliztech/milvus-helm charts/milvus/templates",
  example: {
    target: "helm",
    before:
      "# milvusc:place chart=5.0.99\n{ image: { all: { tag: v3.0.8 } }, queryNode: { newFeature: false } }",
    after:
      "# milvusc:place chart=5.0.99\n{ image: { all: { tag: v3.0.8 } }, queryNode: { newFeature: true } }",
  },
  find({ chartEdits }) {
    const unknown = chartEdits.filter(({ targets }) => targets === undefined);
    // An unknown chart is reported by itself, and nothing is known about any of its keys.
    if (unknown.length === 0 || unknown.some(({ isStep }) => isStep)) return [];

    const keys = listKeys(unknown);
    return [
      {
        subjects: topic(keys),
        message: `changing ${keys} may restart any pod`,
        causes: [],
        at: unknown[0]?.at,
      },
    ];
  },
});

/** Returns a change for each set of objects that Helm updates without touching a workload of the cluster. */
export function findUpdatedObjects({
  after,
  chartEdits,
  components,
}: Comparison): readonly FoundChange[] {
  // The operator's whole resource is reported as updated.
  if (after.chart === undefined) return [];

  const pods = after.workloads.flatMap(splitIntoParts).map((workload) => podOf(workload, after));
  // claims.ts reports the size and the class of a workload's own PVC.
  const isOfClaim = ({ path }: ChartEdit): boolean =>
    pods.includes(path[0]) &&
    /\.persistence\.(?:\w+\.)?(?:size|storageClass)$/.test(path.join("."));
  const updates = chartEdits
    .filter(
      ({ targets = [] }) => !targets.some((target) => pods.includes(target.split(":")[1] ?? "")),
    )
    .filter((edit) => !isOfClaim(edit))
    .map((edit) => ({
      edit,
      kinds: [...new Set(edit.targets?.filter((target) => !target.includes(":")))].sort(),
    }))
    // The Service and the budget of a component change with it. A setting that only waits for a restart is news.
    .filter(({ kinds }) =>
      components.length > 0 ? kinds.join() === "ConfigMap" : kinds.length > 0,
    );

  return [...Map.groupBy(updates, ({ kinds }) => listed(kinds))].map(([kinds, group]) => ({
    subjects: topic(listKeys(group.map(({ edit }) => edit))),
    message: `changing ${listKeys(group.map(({ edit }) => edit))} will make Helm update the ${kinds}`,
    why:
      kinds === "ConfigMap"
        ? "No pods will restart, so the new setting will only take effect the next time they do."
        : "No pods will restart.",
    causes: [],
    at: group[0]?.edit.at,
  }));
}

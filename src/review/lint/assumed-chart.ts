/** Tells which findings in Helm values rest on the version of the chart that milvusc has assumed. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { listFittingCharts } from "../../catalog/charts/assumed.ts";
import { readFiles } from "../../view/read.ts";
import type { Reader, View } from "../../view/view.ts";
import { type ClusterPlan, checkClusters } from "./clusters.ts";

/** These name their assumptions themselves. */
const selfExplaining = ["partly-checked", "unavailable-image", "chart-version-mismatch"];

/** Returns the findings, with a hint at each one that the oldest or the newest fitting chart does not have. */
export function markChartAssumptions(
  findings: readonly Diagnostic[],
  view: View,
  reader: Reader,
  plan: ClusterPlan,
): readonly Diagnostic[] {
  const needsTrial = ({ code }: Diagnostic): boolean => !selfExplaining.includes(code);
  if (!view.isChartAssumed || !findings.some(needsTrial)) return findings;

  const fitting = listFittingCharts(view.milvus.text);
  const wantedCodes = findings.map(({ code }) => code);
  const alternatives = [...fitting.slice(0, 1), ...fitting.slice(-1)].map((version) => {
    const chartLimit = { version, isArchived: false };
    const other = readFiles(reader, view.files, { ...plan, chartLimit }).value;
    return other?.mode ? checkClusters(other, reader, { ...plan, wantedCodes }) : [];
  });

  const holdsForAll = ({ code, primary }: Diagnostic): boolean =>
    alternatives.every((others) =>
      others.some((other) => other.code === code && other.primary.start === primary.start),
    );
  const hint = `(This assumes Helm chart ${view.chart?.text}. To check another, add \`--chart VERSION\`.)`;
  return findings.map((finding) =>
    !needsTrial(finding) || holdsForAll(finding)
      ? finding
      : { ...finding, help: [finding.help, hint].join(" ").trim() },
  );
}

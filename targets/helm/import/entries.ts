/** Takes Helm values apart into entries. Both sides have the same chart, so a value that neither writes is the same. */

import { chartNamed } from "../../../src/catalog/charts/index.ts";
import { longDefaultOf, storeVariables } from "../../../src/catalog/charts/long-defaults.ts";
import { type Path, treeEntries } from "../../../src/import/entries.ts";
import {
  defaultVariables,
  inherited,
  installerEntries,
} from "../../../src/import/installer-entries.ts";
import type { Entry } from "../../../src/import/ledger.ts";
import { flagAt } from "../../../src/read/node.ts";
import { resolvedOf } from "../../../src/read/value.ts";
import type { View, Workload } from "../../../src/read/view.ts";
import { surelyIgnores } from "../read/reader.ts";
import { workloadSections } from "../read/workloads.ts";

const sharedFields = ["nodeSelector", "tolerations"];

/** Values that end up only in Milvus' configuration or in variables. */
const configuring = [
  /^extraConfigFiles\.user\.yaml$|^external\w+\.|^log\.(?:level|format|file)/,
  /^minio\.(?:bucketName|rootPath|region|environment)|^\w+\.extraEnv(?:Vars)?\./,
];

const takesShared = ({ product }: Workload): boolean => product === "milvus" || product === "attu";

export function entriesOf(view: View, workload?: Workload): Entry[] {
  const { root, workloads } = view;
  if (workload !== undefined)
    return takesShared(workload)
      ? sharedFields.flatMap((field) => treeEntries(inherited(workload.node, root, field), [field]))
      : defaultVariables(workload, storeVariables);
  const chart = chartNamed(resolvedOf(view.chart) ?? "");
  const isOff = (path: Path): boolean =>
    path.length === 1 && workloadSections.includes(path[0] ?? "")
      ? ![...workloads, ...view.neighbours].some(({ name }) => name === path[0])
      : (flagAt(root, ...path, "enabled") ?? chart.defaultOf(...path, "enabled")) === false;
  const offSection = (path: Path): Path | undefined =>
    path
      .map((_, index) => path.slice(0, index))
      .find((one) => one.length > 0 && hasSwitch(one) && isOff(one));
  const sections = ["", ...workloads.filter(takesShared).map(({ name }) => `${name}.`)];
  const isShared = ({ name }: Entry): boolean =>
    sections.some((section) =>
      sharedFields.some((field) => `${name}.`.startsWith(`${section}${field}.`)),
    );
  return installerEntries(view, {
    defaultOf: (path) => chart.defaultOf(...path) ?? longDefaultOf(...path),
    isChart: () => true,
    idle: (path) => {
      if (surelyIgnores(chart, path)) return `values that chart ${chart.version} does not read`;
      const off = offSection(path);
      return off && `values of ${off.join(".")}, which is off`;
    },
    onlyConfigures: (path) => configuring.some((pattern) => pattern.test(path.join("."))),
  }).filter((one) => !isShared(one) && !(view.hasParent && one.name === "enabled"));
}

/** `streaming.enabled` and `metrics.enabled` turn off only a part of their sections. */
function hasSwitch([section, below]: Path): boolean {
  return below !== undefined || !["streaming", "metrics", "cluster"].includes(section ?? "");
}

/** The commands with which moves and upgrades install the chart: as a Helm release, or rendered, as Argo CD does. */

import { shellWord } from "../../../base/text/shell.ts";
import { chartName } from "../../../compiler/catalog/charts/index.ts";
import type { View } from "../../../compiler/read/view.ts";
import { passwordsFlag } from "../../../review/changes/procedures/passwords.ts";
import { type Commands, indented } from "../../../review/changes/shell.ts";
import type { Installer } from "../../scripts/kubernetes/installer.ts";
import {
  applyOthers,
  deleteGone,
  releaseOf,
  wakeAutoscaled,
} from "../../scripts/kubernetes/workloads.ts";

export const installer = {
  programs: ["helm"],
  prepare: findChartAndRelease,
  render: renderObjects,
  start: (before, after) => [
    ...applyOthers(after),
    ...installChart(after, wakeAutoscaled(after)),
    ...deleteGone(before, after),
  ],
} satisfies Installer;

/** Installs a cluster without a script. A machine without internet has the chart beside the values. */
export function startRelease(before: View, after: View): Commands {
  const waking = wakeAutoscaled(after);
  const archive = `./milvus-${after.chart?.text}.tgz`;
  const findChart = `chart=${archive}; [ -e $chart ] || { helm repo update; chart=${chartName}; }`;
  return [
    ...applyOthers(after),
    ...(after.hasParent
      ? [byOwner(after), ...waking]
      : [findChart, ...upgradeAndWait(after, waking)]),
    ...deleteGone(before, after),
  ];
}

/** Sets `$chart` and `$release`, which the other commands read. */
function findChartAndRelease(view: View): Commands {
  if (view.hasParent) return [];
  return [`chart=$(fetch_chart ${view.chart?.text})`, `release=$(find_release)`];
}

/** With a release, this is the real command as a dry run, so that Helm refuses now whatever it would refuse later. */
function renderObjects(view: View, folder: string): Commands {
  if (view.hasParent) return [];
  const dryRun = upgradeRelease(view, " --dry-run", `${folder}/values.yaml`);
  return withOrWithoutRelease(`objects=$(${dryRun.join("\n")})`.split("\n"), [
    `objects=$(render_chart ${view.chart?.text} ${folder})`,
  ]);
}

/** Applies the values, and waits for Milvus. `waking` scales up the roles whose replicas the values do not set. */
export function installChart(view: View, waking: Commands = [], options = ""): Commands {
  if (view.hasParent) return [byOwner(view), ...waking];
  return withOrWithoutRelease(upgradeAndWait(view, waking, options), [
    `apply_chart ${view.chart?.text}`,
    ...waking,
    "await_milvus",
  ]);
}

function withOrWithoutRelease(withRelease: Commands, without: Commands): Commands {
  return [
    'if [ "$release" != none ]; then',
    ...indented(withRelease),
    "else",
    ...indented(without),
    "fi",
  ];
}

/** Only the owner knows where the parent chart is, and which other values it needs. */
export function byOwner(view: View): string {
  const given = view.passwords ? ` and${passwordsFlag(view)}` : "";
  const request =
    `In another terminal, upgrade release ${releaseOf(view)} with its own chart${given}, ` +
    "then press Enter here";
  return `echo ${shellWord(request)}; read -r _ </dev/tty`;
}

function upgradeAndWait(view: View, waking: Commands, options = ""): Commands {
  return [
    ...(waking.length === 0 ? [] : [...upgradeRelease(view, ""), ...waking]),
    ...upgradeRelease(view, ` --wait --timeout 1h${options}`),
  ];
}

function upgradeRelease(view: View, options: string, values = "values.yaml"): Commands {
  const namespace = `--namespace ${view.place.namespace?.text}`;
  return [
    `helm upgrade --install ${releaseOf(view)} "$chart" --version ${view.chart?.text} ${namespace} \\`,
    `  --reset-values -f ${values}${passwordsFlag(view)}${options} \\`,
    // With server-side apply, Helm 4 needs this option for the fields that a script has set. It refuses the option
    // for a release that Helm 3 has installed, and Helm 3 does not know it.
    `  $(helm get metadata ${releaseOf(view)} ${namespace} 2>/dev/null |`,
    `    sed -n 's/^APPLY_METHOD: server.*/--force-conflicts/p')`,
  ];
}

/** What a job on Kubernetes tells the shell functions about its cluster. ../globals.sh describes each variable. */

import { printLabels } from "../../../../compiler/emit/scripts/library.ts";
import { textAt } from "../../../../compiler/read/node.ts";
import type { View } from "../../../../compiler/read/view.ts";
import { readOwnLabels } from "../../../cluster/kubernetes/labels.ts";
import { ownWorkloads } from "../own-workloads.ts";
import { isMilvus } from "../workloads.ts";

/**
 * Sets the variables that the shell functions read. The spare PVC that holds a copy is named `PVC-suffix`. The script
 * may stop and delete the workloads of `view`, and those of `otherVersions` of its files.
 */
export function clusterVariables(
  view: View,
  suffix: string,
  otherVersions: readonly View[],
): Readonly<Record<string, string>> {
  const own = ownWorkloads(view, ...otherVersions);
  const milvus = view.workloads.find(isMilvus);
  const label = (name: string) =>
    textAt(milvus?.node, "metadata", "labels", `app.kubernetes.io/${name}`);
  const release = view.place.release?.text;
  return {
    namespace: view.place.namespace?.text ?? "default",
    instance: release ?? label("instance") ?? "",
    app: textAt(view.root, "nameOverride") || "milvus",
    operator: textAt(view.root, "kind") === "Milvus" ? (release ?? "") : "",
    image: milvus?.image?.text ?? "",
    suffix,
    installer: installerOf(view),
    own_milvus: own.milvus.join(" "),
    own_stores: own.stores.join(" "),
    chart_version: view.chart?.text ?? "",
    passwords: view.passwords ?? "",
    own_labels: printLabels(readOwnLabels(view, "ConfigMap")),
    own_pod_labels: printLabels(readOwnLabels(view, "Pod")),
    own_backups: cronJobsOf(view).join(" "),
  };
}

function installerOf({ values, root, hasParent }: View): string {
  if (values === undefined) return "manifests";
  if (textAt(root, "kind") === "Milvus") return "operator";
  return hasParent ? "parent" : "helm";
}

function cronJobsOf({ workloads, others }: View): readonly string[] {
  const names = [...workloads.map(({ name }) => name), ...Object.keys(others)];
  return names.flatMap((name) => /^CronJob (\S+)$/.exec(name)?.[1] ?? []);
}

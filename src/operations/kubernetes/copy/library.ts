/**
 * The shell functions that copy PVCs, for the scripts of moves and upgrades. They are POSIX, under `set -e`.
 *
 * - A function that has variables of its own is a subshell, because POSIX has no `local`.
 * - A failed request must never look like an empty answer. So each answer is assigned to a variable first, and no
 *   function that asks Kubernetes is a condition or a part of a pipeline, where `set -e` does not hold.
 * - Each change of an existing object goes through `change_object`, which a run that has lost its lock cannot use.
 */
import { podFields } from "../../../../grammar/pod-fields.ts";
import type { Commands } from "../../../changes/shell.ts";
import { textAt } from "../../../read/node.ts";
import type { View } from "../../../read/view.ts";
import { fileTasksLibrary, linesOf, supervisionLibrary } from "../../shell/library.ts";
import lock from "../lock.sh?raw";
import { ownWorkloads } from "../own-workloads.ts";
import { isMilvus } from "../workloads.ts";
import admission from "./admission.sh?raw";
import changes from "./changes.sh?raw";
import checks from "./checks.sh?raw";
import drift from "./drift.sh?raw";
import ownership from "./ownership.sh?raw";
import pods from "./pods.sh?raw";
import release from "./release.sh?raw";
import spares from "./spares.sh?raw";
import trials from "./trials.sh?raw";
import workloads from "./workloads.sh?raw";

/** Returns the lines of each `.sh` file. Callers must not indent them, because they contain here-documents. */
export function copyLibraries(): readonly Commands[] {
  const sources = [
    spares,
    trials,
    admission,
    checks,
    drift,
    release,
    ownership,
    workloads,
    pods,
    changes,
    lock,
  ];
  return [inheritedPodFields(), ...sources.map(linesOf), supervisionLibrary(), fileTasksLibrary()];
}

function inheritedPodFields(): Commands {
  const names = podFields.filter(({ isInherited }) => isInherited).map(({ field }) => field);
  return [
    "# The pod that copies takes these fields from the pods of a workload.",
    `inherited_pod_fields() { echo ${names.join(" ")}; }`,
  ];
}

/**
 * Sets the variables that the shell functions read. The spare PVC that holds a copy is named `PVC-suffix`. The script
 * may stop and delete the workloads of `view`, and those of `otherVersions` of its files.
 */
export function workloadVariables(
  view: View,
  suffix: string,
  otherVersions: readonly View[] = [],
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
  };
}

/** The same, with the variables for the checks of a cluster that is installed already. */
export function clusterVariables(
  view: View,
  suffix: string,
  otherVersions: readonly View[],
): Readonly<Record<string, string>> {
  return {
    ...workloadVariables(view, suffix, otherVersions),
    chart_version: view.chart?.text ?? "",
    passwords: view.passwords ?? "",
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

/** Changes for which applying the files is not enough, or does harm without another command. */

import { findUnsafeLogStore } from "../../../catalog/stores/woodpecker-log.ts";
import type { Workload } from "../../../view/view.ts";
import { namesOf } from "../components.ts";
import { isSynced } from "../installers.ts";
import { defineChange } from "../kind.ts";
import { about, quoteObject } from "../sentences.ts";
import { topic } from "../subject.ts";
import { redeclaredVolume } from "./compose-volumes.ts";
import { describeReplacement, isInterrupted } from "./outage.ts";

const droppedReplicas = defineChange({
  code: "dropped-replicas",
  rank: "outage",
  needsManualStep: true,
  summary: "a role goes from a fixed number of replicas to a range",
  why:
    "The Deployment will no longer set `replicas`, so Kubernetes will stop all but one pod until the " +
    "autoscaler scales it up again.",
  source:
    "kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale, migrating Deployments",
  example: {
    target: "helm",
    before: "distributed < milvus 2.6.27; querynode x4 { cpu 4; memory 16Gi } >",
    after: "distributed < milvus 2.6.27; querynode x4..8 { cpu 4; memory 16Gi } >",
  },
  find: ({ before, after, isOtherInstallation }, platform) =>
    (isOtherInstallation ? [] : (platform.droppedCounts?.(before, after) ?? []))
      .filter(({ workload }) => workload.count > 1)
      .map(({ workload: { name, component, count }, help }) => ({
        ...about(name, `will briefly drop from ${count} replicas to 1`),
        help,
        causes: [["components", component, "count"]],
      })),
});

const changedPatch = defineChange({
  code: "changed-patch",
  rank: "restart",
  needsManualStep: true,
  summary: "a `kubectl patch` that the Helm values need changes",
  why: "The Helm chart has no value for the patched field, so `helm upgrade` alone won't change it.",
  source: "milvusc explain helm",
  example: {
    target: "helm",
    before: "distributed < milvus 2.6.27; mixcoord x2; querynode x2 { memory 8Gi } >",
    after: "distributed < milvus 2.6.27; mixcoord x2; querynode x2 { memory 32Gi } >",
  },
  find({ before, after, isOtherInstallation }, platform) {
    const patches = isOtherInstallation ? undefined : platform.patches?.(before, after);
    const { commands = [], workloads = [] } = patches ?? {};
    if (commands.length === 0) return [];

    const listed = commands.map((command) => `\`${command}\``).join(" and ");
    const help = `After \`helm upgrade\`, run ${listed}. If you keep the patches in Git, change them there.`;
    const stopped = workloads.filter(
      ({ isRolling, component }) => !isRolling && component !== "cdc",
    );
    const isOutage = stopped.length > 0;
    return [
      {
        subjects: topic("kubectl patch"),
        objects: workloads.map(({ name }) => name),
        message: `you'll need to run \`kubectl patch\` again${describeStop(stopped)}`,
        ifSynced: `a patch to the Helm chart's output will change${describeStop(stopped)}`,
        rank: isOutage ? "outage" : "restart",
        replacesContainers: workloads.length > 0,
        help,
        causes: [],
      },
    ];
  },
});

function describeStop(stopped: readonly Workload[]): string {
  return stopped.length === 0
    ? ""
    : `, which will stop ${quoteObject(namesOf(stopped))} for a while`;
}

const unsafeStoreRestart = defineChange({
  code: "unsafe-store-restart",
  rank: "outage",
  needsManualStep: true,
  summary: "the object store that contains Woodpecker's write-ahead log restarts while Milvus runs",
  why:
    "During the restart, the object store can report existing objects as missing, " +
    "and Woodpecker then drops rows that it has already acknowledged.",
  help: "Stop Milvus before you apply this change. See `milvusc explain drain`.",
  source: "milvusc explain unsafe-woodpecker-store",
  example: {
    target: "k8s",
    before: "distributed < milvus 2.6.27; storage woodpecker, minio(4) { sync off; heal off } >",
    after: "distributed < milvus 2.6.27; storage woodpecker, minio(4) { sync on; heal on } >",
  },
  find(comparison) {
    const store = findUnsafeLogStore(comparison.before.stores);
    // Another number of members is a move, which stops Milvus.
    const keepsMembers = store?.members === findUnsafeLogStore(comparison.after.stores)?.members;
    if (store === undefined || !keepsMembers) return [];

    const step = comparison.chartEdits.find(({ isStep }) => isStep);
    const helpForProgram =
      (isSynced(comparison.after)
        ? "Before you merge this change, suspend syncing and "
        : "Before you apply this change, ") +
      "run `milvusc stop`, which stops the cluster and keeps its data. See `milvusc explain drain`." +
      (step
        ? ` To keep your Helm chart instead, add \`chart ${step.before}\` to \`target helm\`.`
        : "");

    const restarts = comparison.components
      .filter(({ replaced }) => replaced.some(({ name }) => store.workloads.includes(name)))
      .filter((change) => change.after.length > 0)
      .map((change) => ({
        ...describeReplacement(change),
        ...about(
          namesOf(change.replaced),
          // Compose stops all replicas at once, but it doesn't wait for Milvus to stop first.
          `will restart ${isInterrupted(change, comparison) ? "" : "one replica at a time "}` +
            "while Woodpecker writes its log there",
        ),
        helpForProgram,
        shownValues: [],
        consequence: undefined,
      }));

    const unknown = comparison.chartEdits.find(
      ({ targets, isStep, path }) => !targets && (isStep || path[0] === store.product),
    );
    if (restarts.length > 0 || unknown === undefined) return restarts;
    const causes = [["targets", "helm"], ["milvusVersion"]] as const;
    const risk = "may restart while Woodpecker writes its log there";
    return [{ ...about(store.product, risk), helpForProgram, causes, at: unknown.at }];
  },
});

export const manualSteps = [redeclaredVolume, droppedReplicas, changedPatch, unsafeStoreRestart];

/** Changes for which applying the files is not enough, or does harm without another command. */
import { findUnsafeLogStore } from "../../../compiler/catalog/stores/woodpecker-log.ts";
import { namesOf } from "../components.ts";
import { defineChange } from "../kind.ts";
import { redeclaredVolume } from "./compose-volumes.ts";
import { describeReplacement, isInterrupted } from "./outage.ts";

const droppedReplicas = defineChange({
  code: "dropped-replicas",
  rank: "outage",
  needsManualStep: true,
  summary: "a role goes from a fixed number of replicas to a range",
  why: "Its Deployment loses `replicas`, so Kubernetes stops all pods but one until the autoscaler acts.",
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
        object: name,
        message: `first drops from ${count} replicas to one replica`,
        help,
        causes: [["components", component, "count"]],
      })),
});

const changedPatch = defineChange({
  code: "changed-patch",
  rank: "restart",
  needsManualStep: true,
  summary: "a `kubectl patch` in the header of the Helm values changes",
  why: "The chart has no value for this field, so `helm upgrade` does not change it.",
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
        object: "kubectl patch",
        objects: workloads.map(({ name }) => name),
        message: isOutage ? `must run again, and stops ${namesOf(stopped)}` : "must run again",
        rank: isOutage ? "outage" : "restart",
        replacesContainers: workloads.length > 0,
        help,
        causes: [],
      },
    ];
  },
});

const unsafeStoreRestart = defineChange({
  code: "unsafe-store-restart",
  rank: "outage",
  needsManualStep: true,
  summary: "the members of the object store with Woodpecker's log restart in turn",
  why: "Meanwhile the store can deny objects that it has, and Woodpecker then drops acknowledged rows.",
  help: "Stop the cluster first, as `milvusc destroy` does: see `milvusc explain drain`.",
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

    return comparison.components
      .filter(({ replaced }) => replaced.some(({ name }) => store.workloads.includes(name)))
      .filter((change) => change.after.length > 0 && !isInterrupted(change, comparison))
      .map((change) => ({
        ...describeReplacement(change),
        message: "its members restart in turn under Woodpecker's log",
        shownValues: [],
        consequence: "restarted in turn under Woodpecker's log",
      }));
  },
});

export const manualSteps = [redeclaredVolume, droppedReplicas, changedPatch, unsafeStoreRestart];

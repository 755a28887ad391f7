/** Changes for which applying the files is not enough, or does harm without another command. */
import { namesOf } from "../components.ts";
import { defineChange } from "../kind.ts";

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
        message: isOutage ? `must run again, and stops ${namesOf(stopped)}` : "must run again",
        rank: isOutage ? "outage" : "restart",
        replacesContainers: workloads.length > 0,
        help,
        causes: [],
      },
    ];
  },
});

export const manualSteps = [droppedReplicas, changedPatch];

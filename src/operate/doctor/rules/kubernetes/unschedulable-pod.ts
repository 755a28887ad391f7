import { namesOf } from "../../evidence/evidence.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { findStranded } from "../nodes/stranded-volume.ts";
import { eventOf, withReason } from "./queries.ts";

function adviseOnShortage(resource: string): { readonly why: string; readonly help: string } {
  return {
    why: `No suitable node has enough unreserved ${resource} for what the pod requests.`,
    help: `Lower the pod's ${resource} request, or add a node that has enough ${resource}.`,
  };
}

export const unschedulablePod = defineSystemRule({
  code: "unschedulable-pod",
  severity: "error",
  effect: "replaces",
  summary: "a pod can't be scheduled on any node",
  symptoms: [
    "a pod stays `Pending`",
    "`Insufficient memory`",
    "`Insufficient cpu`",
    "`FailedScheduling`",
  ],
  why:
    "Either no node has the resources that the pod requests, or the pod's selectors, tolerations and " +
    "affinities rule out every node.",
  help: "Lower the pod's resource requests, relax its scheduling constraints, or add a node.",
  source: "kubernetes.io/docs/tasks/debug/debug-application/debug-pods",
  messages: { unplaced: message`Kubernetes can't schedule ${"who"} on any node` },
  check(system, report) {
    const stranded = findStranded(system).map(({ member }) => member.name);
    const members = system.members.filter(({ name }) => !stranded.includes(name));
    for (const all of withReason(
      { ...system, members },
      /^Unschedulable$/,
      ({ error = "" }) => error,
    )) {
      const [{ error = "", workload, name, createdAt }] = all;
      if (/unbound .*PersistentVolumeClaims/.test(error)) continue;
      const isScalingUp =
        eventOf(system, `Pod/${name}`, /TriggeredScaleUp|Nominated/) && system.at - createdAt < 600;
      const resource = /Insufficient (memory|cpu)/.exec(error)?.[1] as "memory" | "cpu" | undefined;
      report("unplaced", {
        at:
          (resource && (workload?.requests[resource] ?? workload?.limits[resource])?.at) ??
          workload?.at,
        seen: [error],
        ...(resource && adviseOnShortage(resource === "cpu" ? "CPU" : resource)),
        severity: isScalingUp ? "note" : "error",
        commands: [toolStep(system, "describe nodes")],
        params: { who: namesOf(all.filter(({ pod }) => !pod?.isInit)) },
      });
    }
  },
});

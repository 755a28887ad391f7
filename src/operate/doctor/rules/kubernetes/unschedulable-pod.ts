import { namesOf } from "../../evidence/evidence.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { findStranded } from "../nodes/stranded-volume.ts";
import { eventOf, withReason } from "./queries.ts";

export const unschedulablePod = defineSystemRule({
  code: "unschedulable-pod",
  severity: "error",
  effect: "replaces",
  summary: "a pod fits no node",
  symptoms: [
    "a pod stays `Pending`",
    "`Insufficient memory`",
    "`Insufficient cpu`",
    "`FailedScheduling`",
  ],
  why: "No node has what the pod requests, or its selectors, tolerations and affinities allow none.",
  help: "Lower the pod's requests, relax its placement, or add a node.",
  source: "kubernetes.io/docs/tasks/debug/debug-application/debug-pods",
  messages: { unplaced: message`no node has room for ${"who"}` },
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
        severity: isScalingUp ? "note" : "error",
        commands: [toolStep(system, "describe nodes")],
        params: { who: namesOf(all.filter(({ pod }) => !pod?.isInit)) },
      });
    }
  },
});

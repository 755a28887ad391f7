import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { patienceSeconds } from "../../../cluster/condition.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { eventOf } from "./queries.ts";

/** Returns the advice for the most common events. Other events get the rule's general advice. */
function adviseOn(event: string): { readonly why: string; readonly help: string } | undefined {
  if (event.includes("violates PodSecurity"))
    return {
      why: "The namespace enforces a Pod Security level that this pod doesn't meet.",
      help:
        "Change the pod's settings as the event above describes, or ask your Kubernetes administrator to " +
        "relax the namespace's `pod-security.kubernetes.io/enforce` label.",
    };
  if (event.includes("exceeded quota"))
    return {
      why: "The pod would exceed a ResourceQuota in this namespace.",
      help: "Raise the quota that the event above names, or request less. Kubernetes will retry automatically.",
    };
  return undefined;
}

export const refusedPod = defineSystemRule({
  code: "refused-pod",
  severity: "error",
  effect: "replaces",
  summary: "Kubernetes refuses to create a pod, or can't set up its volumes or network",
  symptoms: [
    "`FailedCreate`",
    "`exceeded quota`",
    "`violates PodSecurity`",
    "a pod stays `ContainerCreating`",
    "`Multi-Attach error`",
  ],
  why: "A quota, a policy, or a storage or network driver in the Kubernetes cluster is blocking the pod.",
  help: "Fix the problem that the event above describes. Kubernetes will retry automatically.",
  source: "kubernetes.io/docs/tasks/debug/debug-application/debug-pods",
  mayBeEffect: true,
  messages: { refused: message`Kubernetes can't start ${"who"}` },
  check(system, report) {
    const { workloads = [], events = [] } = system.objects ?? {};
    const uncreated = workloads.flatMap(({ kind, name, wanted }) => {
      const pods = new Set(
        system.members.filter((one) => one.service === name).map((one) => one.name),
      );
      // A Deployment creates its pods through a ReplicaSet.
      const isOwn = (object: string): boolean =>
        object === `${kind}/${name}` || object.replace(/-\w+$/, "") === `ReplicaSet/${name}`;
      const event = events.findLast(
        ({ object, reason }) => reason === "FailedCreate" && isOwn(object),
      );
      return event && pods.size < wanted ? { who: `${kind} "${name}"`, event } : [];
    });
    const unprepared = system.members.flatMap(({ name, condition, createdAt }) => {
      const event = eventOf(
        system,
        `Pod/${name}`,
        /^Failed(?:Mount|AttachVolume|CreatePodSandBox)/,
      );
      return event &&
        condition === "waiting" &&
        system.at - Math.max(createdAt, event.last - 300) > patienceSeconds &&
        system.at - event.last < 300
        ? { who: name, event }
        : [];
    });
    const all = [...uncreated, ...unprepared];
    const event = all[0]?.event;
    if (event === undefined) return;
    const commands = [toolStep(system, `describe ${shellWord(event.object)}`)];
    report("refused", {
      at: undefined,
      seen: [event.message],
      ...adviseOn(event.message),
      commands,
      params: { who: listed([...new Set(all.map(({ who }) => who))]) },
    });
  },
});

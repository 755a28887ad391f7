import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { eventOf, patienceSeconds } from "./queries.ts";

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
      commands,
      params: { who: listed([...new Set(all.map(({ who }) => who))]) },
    });
  },
});

import { ago, namesOf } from "../../evidence/evidence.ts";
import { onEach } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { eventOf } from "./queries.ts";

export const evictedPod = defineSystemRule({
  code: "evicted-pod",
  severity: "error",
  effect: "replaces",
  summary: "a node has evicted a pod",
  symptoms: [
    "`Evicted`",
    "`The node was low on resource`",
    "`ephemeral local storage usage exceeds`",
  ],
  why:
    "A node evicts a pod that exceeds its local storage limit. It can also evict any pod when the node itself " +
    "runs out of memory or disk space.",
  help:
    "Raise the pod's request and limit for the resource in the eviction message, or free up that resource on " +
    "the node.",
  source: "kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction",
  messages: { evicted: message`Kubernetes evicted ${"who"}` },
  check(system, report) {
    // A StatefulSet replaces an evicted pod under the same name, so only the event tells.
    const evicted = system.members.flatMap((member) => {
      const event = eventOf(system, `Pod/${member.name}`, /^Evicted$/);
      const text = member.reason === "Evicted" ? member.error : event?.message;
      return text === undefined || member.pod?.isInit
        ? []
        : { member, text, last: event?.last ?? member.endedAt };
    });
    for (const [service, all] of Map.groupBy(evicted, ({ member }) => member.service)) {
      const { member, text, last } = all.at(-1) as (typeof all)[number];
      const owner = system.objects?.workloads.find(({ name }) => name === service);
      const hasOtherFault = system.members.some(
        (one) => one.service === service && one.error !== undefined && one.reason !== "Evicted",
      );
      report("evicted", {
        at: serviceSpanOf(member),
        seen: [`${ago(last, system)}: ${text}`],
        severity: (owner && owner.ready >= owner.wanted) || hasOtherFault ? "warning" : "error",
        commands: onEach(
          system,
          "delete pod",
          all.flatMap((one) => (one.member.reason === "Evicted" ? one.member : [])),
        ),
        params: { who: namesOf(all.map((one) => one.member)) },
      });
    }
  },
});

import { counted, listed } from "../../../../base/text/lists.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const stuckRollout = defineSystemRule({
  code: "stuck-rollout",
  severity: "warning",
  effect: "replaces",
  summary: "an operator rollout is stuck, with replicas in both of a role's Deployments",
  symptoms: ["the Milvus resource is never `Updated`", "`last deploy not scale to 0`"],
  why:
    "During a rollout, the Milvus Operator moves query nodes from one Deployment to another. In operator " +
    "versions before 1.3.6, an autoscaler keeps the old Deployment from scaling down.",
  help:
    "Upgrade the operator to 1.3.7 or later. Until then, delete the old Deployment's autoscaler, and gradually " +
    "scale that Deployment to 0.",
  source: "zilliztech/milvus-operator#416",
  messages: {
    both: message`the operator's rollout is stuck: Deployments ${"names"} both still have replicas`,
  },
  check(system, report) {
    const pairs = (system.objects?.workloads ?? []).filter(
      ({ name, wanted }) => wanted > 0 && /-milvus-\w+-[01]$/.test(name),
    );
    for (const pair of Map.groupBy(pairs, ({ name }) => name.slice(0, -2)).values()) {
      const pods = system.members.filter(({ service }) =>
        pair.some(({ name }) => name === service),
      );
      // A rollout that makes progress has a young pod.
      if (pair.length < 2 || pods.some(({ createdAt }) => system.at - createdAt < 1800)) continue;
      report("both", {
        at: serviceSpanOf(pods[0]),
        seen: pair.map(({ name, wanted }) => `"${name}" is set to ${counted(wanted, "replica")}`),
        commands: [toolStep(system, "get hpa")],
        params: { names: listed(pair.map(({ name }) => name)) },
      });
    }
  },
});

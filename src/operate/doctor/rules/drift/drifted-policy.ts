import { listed } from "../../../../base/text/lists.ts";
import { applyProgram } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const driftedPolicy = defineSystemRule({
  code: "drifted-policy",
  severity: "warning",
  effect: "replaces",
  summary:
    "a NetworkPolicy from your files is missing from the cluster or has different rules there",
  symptoms: ["any pod can reach etcd or the object store"],
  why:
    "Pods that your files are meant to block may be able to reach Milvus and its data stores, and connections " +
    "that your files allow may fail.",
  help:
    "To keep the changed rule, add it to your cluster file or your YAML. Otherwise, restore the policy with " +
    "`milvusc apply` or `kubectl replace`. Don't use `kubectl apply` for this, because it keeps rules that " +
    "someone added.",
  source: "kubernetes.io/docs/concepts/services-networking/network-policies",
  messages: {
    missing: message`these NetworkPolicies are in your files, but missing from the namespace: ${"names"}`,
    differs: message`NetworkPolicy "${"name"}" in the cluster doesn't match your files`,
  },
  check(system, report) {
    const policies = system.objects?.driftedPolicies ?? [];
    const step = applyProgram(system);
    const remedy = { at: undefined, commands: step && [step] };

    const missing = policies.filter(({ isMissing }) => isMissing).map(({ name }) => name);
    if (missing.length > 0)
      report("missing", {
        ...remedy,
        seen: [],
        help: "Apply your files again, including the NetworkPolicies.",
        params: { names: listed(missing) },
      });

    for (const { name, differences } of policies.filter((policy) => policy.differences.length > 0))
      report("differs", {
        ...remedy,
        seen: differences.map((text) => `"${name}" ${text}`),
        params: { name },
      });
  },
});

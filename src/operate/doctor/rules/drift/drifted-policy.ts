import { listed } from "../../../../base/text/lists.ts";
import { applyProgram } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const driftedPolicy = defineSystemRule({
  code: "drifted-policy",
  severity: "warning",
  effect: "replaces",
  summary: "a network policy of the files is missing, or has other rules in the cluster",
  symptoms: ["any pod can reach etcd or the object store"],
  why: "Pods that the files keep out may reach Milvus and its stores, and a connection that the files allow may fail.",
  help:
    "If the rule must stay, write it into the program or the files. Otherwise restore the policy with " +
    "`milvusc apply` or `kubectl replace`: `kubectl apply` keeps a rule that somebody has added.",
  source: "kubernetes.io/docs/concepts/services-networking/network-policies",
  messages: {
    missing: message`the namespace lacks network policies of the files: ${"names"}`,
    differs: message`the network policy ${"name"} differs from the files`,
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
        help: "Apply the files with the policies.",
        params: { names: listed(missing) },
      });

    for (const { name, differences } of policies.filter((policy) => policy.differences.length > 0))
      report("differs", {
        ...remedy,
        seen: differences.map((text) => `${name} ${text}`),
        params: { name },
      });
  },
});

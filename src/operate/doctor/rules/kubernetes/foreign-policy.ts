import { listed } from "../../../../base/text/lists.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const foreignPolicy = defineSystemRule({
  code: "foreign-policy",
  severity: "warning",
  effect: "none",
  summary: "a NetworkPolicy that isn't in your files lets other pods reach a data store",
  symptoms: ["other pods in the namespace can reach etcd"],
  why:
    "NetworkPolicies are additive, so the Milvus cluster's own policies can't block these pods. etcd and the " +
    "message queue have no authentication.",
  help:
    "Narrow that policy's `podSelector` so that it doesn't match the data stores. If those pods do need a data " +
    "store, allow them with `expose` and `clients` in your cluster file instead.",
  source: "kubernetes.io/docs/concepts/services-networking/network-policies",
  messages: {
    admits: message`other workloads are allowed to reach ${"stores"} because of network ${"policies"}`,
  },
  check({ isolation }, report) {
    const admissions = isolation?.admissions ?? [];
    if (admissions.length === 0) return;

    const stores = [...new Set(admissions.map(({ store }) => store))];
    const policies = [...new Set(admissions.map(({ policy }) => policy))];
    report("admits", {
      at: undefined,
      seen: admissions.map(
        ({ policy, who, store }) => `"${policy}" allows ${who} to connect to ${store}`,
      ),
      params: {
        stores: listed(stores),
        policies: `${policies.length === 1 ? "policy" : "policies"} ${listed(policies)}`,
      },
    });
  },
});

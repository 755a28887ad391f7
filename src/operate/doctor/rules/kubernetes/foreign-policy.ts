import { listed } from "../../../../base/text/lists.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const foreignPolicy = defineSystemRule({
  code: "foreign-policy",
  severity: "warning",
  effect: "none",
  summary: "a network policy that is not in the files admits others to a store",
  symptoms: ["other pods of the namespace can reach etcd"],
  why: "Policies add up, so those of the cluster cannot keep these pods out. etcd and the queue have no login.",
  help:
    "Narrow the `podSelector` of that policy, so that it leaves out the stores. " +
    "If those pods need a store, admit them with `expose` and `clients` instead.",
  source: "kubernetes.io/docs/concepts/services-networking/network-policies",
  messages: { admits: message`others may reach ${"stores"}, because of the network ${"policies"}` },
  check({ isolation }, report) {
    const admissions = isolation?.admissions ?? [];
    if (admissions.length === 0) return;

    const stores = [...new Set(admissions.map(({ store }) => store))];
    const policies = [...new Set(admissions.map(({ policy }) => policy))];
    report("admits", {
      at: undefined,
      seen: admissions.map(({ policy, who, store }) => `${policy} admits ${who} to ${store}`),
      params: {
        stores: listed(stores),
        policies: `${policies.length === 1 ? "policy" : "policies"} ${listed(policies)}`,
      },
    });
  },
});

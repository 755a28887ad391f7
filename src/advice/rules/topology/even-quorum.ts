import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { productOf } from "../../../catalog/products.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { firstComponent } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const evenQuorum = defineRule({
  code: "even-quorum",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "etcd, Pulsar or Kafka has an even number of voting members",
  why: "A majority of the members must be running for the cluster to work.",
  help: "Use an odd number. Three members survive one failure, and five survive two.",
  dataWarning: dataWarnings.otherMembers,
  source: "etcd.io/docs faq, why an odd number of cluster members",
  messages: {
    two: message`2 ${"voters"} are less reliable than 1, because both stop working if either one fails`,
    even: message`${"count"} ${"voters"} are no safer than ${"less"}, because either way only ${"survived"} can fail`,
  },
  examples: {
    wrong: "distributed < storage etcd(4) >",
    right: "distributed < storage etcd(3) >",
  },
  check({ deployment, report }) {
    for (const dependency of deployment.dependencies) {
      const { kind, product, members } = dependency;
      const voters = productOf(product)?.voters;
      if (voters === undefined || members === 0 || members % 2 === 1) continue;
      const place = {
        at: ["dependencies", kind] as const,
        component: firstComponent(deployment, dependency),
        fixes: [members + 1, members - 1].map((count) => write(`${product}(${count})`)),
      };
      if (members === 2) report("two", { ...place, params: { voters } });
      else
        report("even", {
          ...place,
          params: { count: members, voters, survived: members / 2 - 1, less: members - 1 },
        });
    }
  },
  yaml: { via: "yaml-rules" },
});

import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { productOf } from "../../../catalog/products.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { values } from "../yaml-examples.ts";

export const tooManyMembers = defineRule({
  code: "too-many-members",
  severity: "warning",
  summary: "a data store has more replicas than recommended",
  why: "More replicas need more coordination, which can slow writes down.",
  help: "Use fewer replicas.",
  dataWarning: dataWarnings.otherMembers,
  source: "etcd.io/docs faq, maximum cluster size: seven",
  messages: {
    many: message`${"product"} has ${"count"} replicas, but at most ${"most"} are recommended`,
  },
  examples: {
    wrong: "distributed < storage etcd(9) >",
    right: "distributed < storage etcd(7) >",
  },
  check({ deployment, report }) {
    for (const { kind, product, members } of deployment.dependencies) {
      const most = productOf(product)?.members.most ?? members;
      // `invalid-erasure-set` reports an object store that can only have one.
      if (members <= most || most === 1) continue;
      report("many", {
        at: ["dependencies", kind],
        component: product,
        params: { count: members, product, most },
        fixes: [write(`${product}(${most})`)],
      });
    }
  },
  yaml: {
    via: "program",
    examples: {
      wrong: values("etcd: { replicaCount: 9 }"),
      right: values("etcd: { replicaCount: 5 }"),
    },
  },
});

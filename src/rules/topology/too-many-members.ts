import { productOf } from "../../catalog/products.ts";
import { write } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";

export const tooManyMembers = defineRule({
  code: "too-many-members",
  severity: "warning",
  summary: "a dependency has more members than are useful",
  why: "Every member takes part in every write, so more members make writes slower, not safer.",
  help: "Use fewer members.",
  source: "etcd.io/docs faq, maximum cluster size: seven",
  messages: {
    many: message`${"product"} has ${"count"} members, but more than ${"most"} are not useful`,
  },
  examples: {
    wrong: "distributed < storage etcd(9) >",
    right: "distributed < storage etcd(7) >",
  },
  check({ deployment, report }) {
    for (const { kind, product, members } of deployment.dependencies) {
      const most = productOf(product)?.members.most ?? members;
      if (members <= most) continue;
      report("many", {
        at: ["dependencies", kind],
        component: product,
        params: { count: members, product, most },
        fixes: [write(`${product}(${most})`)],
      });
    }
  },
});

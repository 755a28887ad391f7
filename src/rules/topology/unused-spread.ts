import { remove } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";

export const unusedSpread = defineRule({
  code: "unused-spread",
  severity: "warning",
  summary: "`spread` is set for a single process",
  why: "Spreading needs at least two processes.",
  help: "Use more replicas or members, or remove `spread`.",
  source: "kubernetes.io/docs concepts/scheduling-eviction/topology-spread-constraints",
  messages: { single: message`"spread ${"what"}" has no effect: there is only one ${"component"}` },
  examples: {
    wrong: "distributed < querynode { spread zone } >",
    right: "distributed < querynode x2 { spread zone } >",
  },
  check({ deployment, report }) {
    for (const { name, group, count, spread } of deployment.components) {
      if (spread === undefined || count > 1) continue;
      report("single", {
        at: ["components", name, "spread"],
        params: { component: group, what: spread },
        fixes: [remove("the setting")],
      });
    }
  },
  yaml: { via: "never", reason: "It is about the statement `spread`." },
});

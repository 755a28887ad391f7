import { remove } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const unusedSpread = defineRule({
  code: "unused-spread",
  severity: "warning",
  summary: "`spread` is set on a component with only one replica",
  why: "Spreading needs at least two replicas.",
  help: "Add replicas, or remove `spread`.",
  source: "kubernetes.io/docs concepts/scheduling-eviction/topology-spread-constraints",
  messages: {
    single: message`\`spread ${"what"}\` has no effect, because ${"component"} has only one replica`,
  },
  examples: {
    wrong: "distributed < querynode { spread zone }; target k8s { } >",
    right: "distributed < querynode x2 { spread zone }; target k8s { } >",
  },
  check({ deployment: { components }, place, report }) {
    const settingOf = (name: string) => place(["components", name, "spread"]);
    // One setting can be for several components, as in `roles { spread zone }`. It is used if one of them uses it.
    const used = components
      .filter(({ spread, count, maxCount = count }) => spread !== undefined && maxCount > 1)
      .map(({ name }) => settingOf(name));
    for (const { name, group, spread } of components) {
      if (spread === undefined || used.includes(settingOf(name))) continue;
      report("single", {
        at: ["components", name, "spread"],
        params: { component: group, what: spread },
        fixes: [remove("the setting")],
      });
    }
  },
  yaml: {
    via: "never",
    reason: "It checks the `spread` statement, which only cluster files have.",
  },
});

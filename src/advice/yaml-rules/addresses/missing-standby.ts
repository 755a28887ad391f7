import { hasFeature } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { flagAt } from "../../../view/node.ts";
import { values } from "../../rules/yaml-examples.ts";
import { defineFileRule } from "../rule.ts";

export const missingStandby = defineFileRule({
  code: "missing-standby",
  severity: "warning",
  harm: "start",
  summary: "a coordinator has several replicas, but active-standby mode is off",
  why: "The second replica won't be able to register in etcd, so it will keep restarting.",
  help: "Run one replica, or turn on `enableActiveStandby` for all coordinators.",
  source: "milvus-io/milvus#28063, #33421; zilliztech/milvus-helm#14",
  messages: {
    off: message`"${"name"}" has ${"count"} replicas, but active-standby mode is off`,
  },
  examples: {
    wrong: values("image: { all: { tag: v2.5.27 } }", "mixCoordinator: { replicas: 2 }"),
    right: values(
      "image: { all: { tag: v2.5.27 } }",
      "mixCoordinator: { replicas: 2, activeStandby: { enabled: true } }",
    ),
  },
  check({ view, roles, version, hasSettings, report }) {
    // The operator turns standby on by itself.
    if (
      view.target === "operator" ||
      !hasSettings ||
      (version !== undefined && hasFeature(version, "alwaysStandby"))
    )
      return;
    const isOn = [...view.settings].some(
      ([key, { value }]) => key.endsWith("enableactivestandby") && value.text !== "false",
    );
    for (const { name, component, count, countAt, at, node, isInstalled } of isOn ? [] : roles)
      if (component.endsWith("coord") && count > 1 && !flagAt(node, "activeStandby", "enabled"))
        report("off", {
          at: countAt ?? at,
          component,
          params: { name, count },
          help: isInstalled ? `Set \`${name}.activeStandby.enabled: true\`.` : undefined,
        });
  },
});

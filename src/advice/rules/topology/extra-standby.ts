import { roleNamed } from "../../../catalog/milvus/roles.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { isRole, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { values } from "../yaml-examples.ts";

export const extraStandby = defineRule({
  code: "extra-standby",
  severity: "warning",
  summary: "a coordinator has more than one standby replica",
  why: "Only one replica is active at a time, and failover only needs one standby.",
  help: "Reduce the number of replicas to `x2`.",
  source: "milvus-io/milvus configs/milvus.yaml, enableActiveStandby; milvus-io/milvus#28063",
  messages: {
    idle: message`${"role"} has ${"count"} replicas, but 2 are enough`,
  },
  examples: {
    wrong: "distributed < mixcoord x3 >",
    right: "distributed < mixcoord x2 >",
  },
  check({ deployment, nameOf, report }) {
    for (const { name, role, count } of milvusComponents(deployment)) {
      if (count < 3 || !isRole(role) || roleNamed(role).kind !== "coordinator") continue;
      report("idle", {
        at: ["components", name, "count"],
        params: { count, role: nameOf(role) },
        fixes: [write(`${role} x2`)],
      });
    }
  },
  yaml: {
    via: "program",
    help: ({ field }) => `Set ${field("count")} to 2.`,
    examples: {
      wrong: values("mixCoordinator: { replicas: 3, activeStandby: { enabled: true } }"),
      right: values("mixCoordinator: { replicas: 2, activeStandby: { enabled: true } }"),
    },
  },
});

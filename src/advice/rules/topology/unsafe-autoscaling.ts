import { autoscalingRoles } from "../../../catalog/milvus/roles.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { get, textAt } from "../../../view/node.ts";
import { nameOf, objectsAround } from "../../yaml-rules/pods.ts";
import { manifests } from "../yaml-examples.ts";

export const unsafeAutoscaling = defineRule({
  code: "unsafe-autoscaling",
  severity: "error",
  summary: "a role that can't be autoscaled has a range of replicas",
  why:
    "Only one coordinator or standalone instance is active at a time, and writes " +
    "pause whenever a streaming node is added or removed.",
  help: `Use a fixed number of replicas. Only these roles accept a range: ${autoscalingRoles.join(", ")}.`,
  source: "milvus-io/milvus configs/milvus.yaml (enableActiveStandby, streaming.walBalancer)",
  messages: { role: message`"${"role"}" can't be autoscaled` },
  examples: {
    wrong: "distributed < streamingnode x2..4; target k8s { } >",
    right: "distributed < querynode x2..8; target k8s { } >",
  },
  check({ deployment, report }) {
    for (const { name, role, count, maxCount } of milvusComponents(deployment))
      if (maxCount !== undefined && !autoscalingRoles.includes(role))
        report("role", {
          at: ["components", name, "count"],
          params: { role },
          fixes: [write(`${role} x${count}`)],
        });
  },
  yaml: {
    via: "view",
    help: "Remove the autoscaler. Only proxies, query nodes, data nodes and index nodes can be autoscaled.",
    examples: {
      wrong: manifests("", "", autoscaler(4)),
      right: manifests("", "", autoscaler(1)),
    },
    check(context) {
      const { servers, report } = context;
      for (const scaler of ofKind(objectsAround(context), "HorizontalPodAutoscaler")) {
        const [target = "", most] = [
          textAt(scaler, "spec", "scaleTargetRef", "name"),
          get(scaler, "spec", "maxReplicas"),
        ];
        const server = servers.find(({ node, component, isInstalled }) =>
          isInstalled ? target.endsWith(`-milvus-${component}`) : nameOf(node) === target,
        );
        if (
          !server ||
          !most ||
          !(Number(most.value) > 1) ||
          server.product === "attu" ||
          autoscalingRoles.includes(server.component)
        )
          continue;
        report("role", {
          at: most.at,
          component: server.component,
          params: { role: server.name },
          severity: server.component === "standalone" ? "error" : "warning",
        });
      }
    },
  },
});

function autoscaler(most: number): string {
  const spec = `{ scaleTargetRef: { kind: Deployment, name: milvus }, maxReplicas: ${most} }`;
  return `apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: { name: milvus }\nspec: ${spec}\n`;
}

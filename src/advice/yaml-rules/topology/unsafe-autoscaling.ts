import { autoscalingRoles } from "../../../catalog/milvus/roles.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { get, textAt } from "../../../view/node.ts";
import { unsafeAutoscaling } from "../../rules/topology/unsafe-autoscaling.ts";
import { manifests } from "../../rules/yaml-examples.ts";
import { nameOf, objectsAround } from "../pods.ts";
import { defineYamlCheck } from "../rule.ts";

export const unsafeAutoscalingInYaml = defineYamlCheck(unsafeAutoscaling, {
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
});

function autoscaler(most: number): string {
  const spec = `{ scaleTargetRef: { kind: Deployment, name: milvus }, maxReplicas: ${most} }`;
  return `apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: { name: milvus }\nspec: ${spec}\n`;
}

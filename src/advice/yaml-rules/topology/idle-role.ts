import { idleRole } from "../../rules/topology/idle-role.ts";
import { resource } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";

export const idleRoleInYaml = defineYamlCheck(idleRole, {
  via: "program",
  needs: ["version"],
  help: "Remove the role.",
  // The installers add this role by themselves: old charts always, the operator with any other coordinator.
  unless: (_, { chart, workloads }) =>
    workloads.some(
      ({ component, node, isInstalled }) =>
        component === "indexcoord" && isInstalled && (chart || !node),
    ),
  examples: {
    wrong: resource(
      "mode: cluster",
      "components: { image: milvusdb/milvus:v2.5.27, indexCoord: { replicas: 1 } }",
    ),
    right: resource("mode: cluster", "components: { image: milvusdb/milvus:v2.5.27 }"),
  },
});

import { isolatedComponent } from "../../../compiler/passes/networks/isolated-component.ts";
import { get } from "../../../view/node.ts";
import { defineYamlCheck } from "../rule.ts";

export const isolatedComponentInYaml = defineYamlCheck(isolatedComponent, {
  via: "view",
  help: "Remove `network_mode`.",
  examples: {
    wrong: { etcd: "network_mode: none" },
    right: {},
  },
  check({ servers, report }) {
    for (const { name, component, node } of servers) {
      const mode = get(node, "network_mode");
      if (mode?.value === "none")
        report("nowhere", { at: mode.at, component, params: { component: name } });
    }
  },
});

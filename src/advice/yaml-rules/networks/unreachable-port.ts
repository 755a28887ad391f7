import { unreachablePort } from "../../../compiler/passes/networks/unreachable-port.ts";
import { yamlOf } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";
import { judgedServices } from "../view-queries.ts";

export const unreachablePortInYaml = defineYamlCheck(unreachablePort, {
  via: "view",
  help:
    "Add the service to a network that isn't internal, or remove `ports`. On such a network, other hosts " +
    "can reach a port unless it starts with `127.0.0.1:`.",
  examples: {
    wrong: withNetwork(true),
    right: withNetwork(false),
  },
  check(context) {
    for (const { name, component, networks, unreachablePorts } of judgedServices(context)) {
      const port = unreachablePorts?.[0];
      if (port === undefined) continue;

      const params = { component: name, networks: networks.map(({ key }) => key).join(", ") };
      // Only a warning, because the containers start and reach each other.
      context.report(networks.length > 1 ? "several" : "one", {
        at: port.at,
        component,
        params,
        severity: "warning",
      });
    }
  },
});

function withNetwork(isInternal: boolean): string {
  const services = yamlOf({ standalone: "ports: [127.0.0.1:19530:19530]" });
  return `${services}networks:\n  default: { internal: ${isInternal} }\n`;
}

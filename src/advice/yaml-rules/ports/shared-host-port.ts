import { sharedHostPort } from "../../../compiler/passes/ports/shared-host-port.ts";
import { currentText } from "../../../view/value.ts";
import { defineYamlCheck } from "../rule.ts";
import { hostPorts } from "../view-queries.ts";

export const sharedHostPortInYaml = defineYamlCheck(sharedHostPort, {
  via: "view",
  harm: "start",
  help: "Put a load balancer in front of the replicas, and publish its port instead.",
  examples: {
    wrong: {
      attu: [
        "image: zilliz/attu:v2.6.3",
        "MILVUS_URL: standalone:19530",
        "ports: [127.0.0.1:8000:3000]",
        "deploy: { replicas: 2 }",
      ],
    },
    right: {
      attu: [
        "image: zilliz/attu:v2.6.3",
        "MILVUS_URL: standalone:19530",
        "ports: [127.0.0.1:8000:3000]",
      ],
    },
  },
  check(context) {
    for (const { workload, port, rival } of hostPorts(context)) {
      const { name, count } = workload;
      if (rival !== undefined || count < 2) continue;
      // Only a warning, because Swarm balances such a port.
      context.report("inFile", {
        at: port.at,
        params: { count, name, port: currentText(port.published) },
        severity: "warning",
      });
    }
  },
});

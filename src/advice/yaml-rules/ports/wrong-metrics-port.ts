import { metricsPort } from "../../../catalog/milvus/roles.ts";
import { wrongMetricsPort } from "../../../compiler/passes/ports/wrong-metrics-port.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { resolvedOf } from "../../../view/value.ts";
import { probesOf } from "../containers/probes.ts";
import { defineYamlCheck } from "../rule.ts";

export const wrongMetricsPortInYaml = defineYamlCheck(wrongMetricsPort, {
  via: "view",
  help: "Remove the variable, or change the health checks to use the same port.",
  examples: {
    wrong: { standalone: "METRICS_PORT: 9095" },
    right: { standalone: "METRICS_PORT: 9091" },
  },
  check({ roles, report }) {
    for (const role of roles) {
      const value = variable(role, "METRICS_PORT");
      const written = resolvedOf(value) ?? "";
      // An installer's probes use the usual port.
      const ports = role.isInstalled ? [metricsPort] : probesOf(role).map(({ port }) => port);
      if (
        !value?.at ||
        !/^\d+$/.test(written) ||
        Number(written) === metricsPort ||
        !ports.includes(metricsPort)
      )
        continue;
      report("moved", {
        at: value.at,
        component: role.component,
        params: { component: role.name, written, port: metricsPort },
        severity: "warning",
      });
    }
  },
});

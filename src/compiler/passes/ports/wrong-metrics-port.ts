import { probesOf } from "../../../advice/yaml-rules/containers/probes.ts";
import { metricsPort } from "../../../catalog/milvus/roles.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { resolvedOf } from "../../../view/value.ts";
import { remove } from "../fixes.ts";
import { literalOf, milvusComponents, variableOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const wrongMetricsPort = defineRule({
  code: "wrong-metrics-port",
  severity: "error",
  summary: "METRICS_PORT differs from the port that the health checks use",
  why: "The health checks will fail, so Milvus will never become ready.",
  help: "Remove the variable.",
  source: "milvus-io/milvus internal/http/server.go @2.4.0 (METRICS_PORT)",
  messages: {
    moved: message`METRICS_PORT is "${"written"}" for "${"component"}", but its health checks use port ${"port"}`,
  },
  examples: {
    wrong: 'standalone { variables { METRICS_PORT "9095" } }',
    right: 'standalone { variables { METRICS_PORT "9091" } }',
  },
  check({ deployment, report }) {
    for (const component of milvusComponents(deployment)) {
      const value = literalOf(variableOf(component, "METRICS_PORT"));
      const port = component.endpoints.find(({ name }) => name === "metrics")?.port;
      if (value === undefined || port === undefined || value === String(port)) continue;
      report("moved", {
        at: ["components", component.name, "variables", "METRICS_PORT"],
        params: { component: component.name, written: value, port },
        fixes: [remove("the variable")],
      });
    }
  },
  yaml: {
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
  },
});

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
  yaml: { via: "yaml-rules" },
});

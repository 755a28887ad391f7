import { clientPort, metricsPort } from "../../../catalog/milvus/roles.ts";
import { exposedMetrics } from "../../../compiler/passes/ports/exposed-metrics.ts";
import type { Port, Workload } from "../../../view/view.ts";
import { routesOf } from "../routes.ts";
import { defineYamlCheck } from "../rule.ts";
import { openingsOf, randomPortsOf } from "../view-queries.ts";

export const exposedMetricsInYaml = defineYamlCheck(exposedMetrics, {
  via: "program",
  withoutLabels: true,
  help:
    "Put `127.0.0.1:` before the host port (or set `host_ip` in the long " +
    "syntax), or remove the entry from `ports`.",
  examples: {
    wrong: { standalone: "ports: [9091:9091]" },
    right: { standalone: "ports: [127.0.0.1:9091:9091]" },
  },
  check(context) {
    const isMeant = ({ product }: Workload, { target }: Port) =>
      product === "milvus" && target === metricsPort;
    for (const opening of openingsOf(context, isMeant))
      context.report("service", {
        ...opening,
        help: `Set \`${opening.params.field}\` to ClusterIP, and add a second Service that only exposes port 19530.`,
      });
    for (const opening of randomPortsOf(context, isMeant)) context.report("service", opening);
    for (const { title, role, port, path = "/", isGuarded, at } of routesOf(context)) {
      // These paths only show the state of Milvus.
      if (port !== metricsPort || isGuarded || /^\/(?:healthz|livez|metrics)/.test(path)) continue;
      context.report("routed", {
        at,
        component: role.component,
        params: { route: title, name: role.name },
        help:
          `Route clients to port ${clientPort} instead. If you need the web ` +
          "UI, require authentication in the reverse proxy.",
      });
    }
  },
});

import { clientPort, metricsPort } from "../../catalog/milvus/roles.ts";
import { publicationPath } from "../../model/origins.ts";
import type { Port, Workload } from "../../read/view.ts";
import { onLoopback } from "../fixes.ts";
import { isOpen, publishedComponent } from "../queries.ts";
import { routesOf } from "../routes.ts";
import { defineRule, message } from "../rule.ts";
import { clientPortLabels } from "../security/open-client-port.ts";
import { openingsOf, randomPortsOf } from "../view-queries.ts";

export const exposedMetrics = defineRule({
  code: "exposed-metrics",
  severity: { development: "warning", test: "error", production: "error" },
  summary: "the metrics port of Milvus is open to other hosts",
  why:
    "This port also accepts unauthenticated management requests, for example to change the log level or to " +
    "stop Milvus.",
  help: "Publish it on 127.0.0.1 only, or put Prometheus on the same network.",
  source: "GHSA-7ppg-37fh-vcr6 (CVE-2026-26190), milvus-io/milvus#50763",
  messages: {
    open: message`the metrics port of ${"component"} is open to other hosts`,
    service: message`a ${"service"} opens the metrics port of ${"name"} to other hosts`,
    routed: message`${"route"} opens the metrics port of ${"name"} to other hosts`,
  },
  examples: {
    wrong: "expose standalone.metrics 9091",
    right: "expose standalone.metrics 127.0.0.1:9091",
  },
  check({ deployment, written, nameOf, report }) {
    for (const publication of deployment.publications) {
      const component = publishedComponent(deployment, publication);
      if (component.product !== "milvus" || publication.endpoint !== "metrics") continue;
      if (!isOpen(publication)) continue;
      report("open", {
        at: publicationPath(publication),
        see: clientPortLabels({ deployment, written }, publication),
        params: { component: nameOf(component.name) },
        fixes: [onLoopback(publication)],
      });
    }
  },
  yaml: {
    via: "program",
    withoutLabels: true,
    help: "Put `127.0.0.1:` before the host port (`host_ip` in the long form), or remove the entry from `ports`.",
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
          help: `Set \`${opening.params.field}\` to ClusterIP, and open only port 19530 with a second Service.`,
        });
      for (const opening of randomPortsOf(context, isMeant)) context.report("service", opening);
      for (const { title, role, port, path = "/", isGuarded, at } of routesOf(context)) {
        // These paths only show the state of Milvus.
        if (port !== metricsPort || isGuarded || /^\/(?:healthz|livez|metrics)/.test(path))
          continue;
        context.report("routed", {
          at,
          component: role.component,
          params: { route: title, name: role.name },
          help: `Send clients to port ${clientPort}. For the WebUI, let the proxy require authentication.`,
        });
      }
    },
  },
});

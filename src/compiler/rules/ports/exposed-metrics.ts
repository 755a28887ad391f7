import { clientPort, metricsPort } from "../../catalog/milvus/roles.ts";
import { publicationPath } from "../../model/origins.ts";
import type { Protection } from "../../model/reach.ts";
import type { Port, Workload } from "../../read/view.ts";
import { routesOf } from "../routes.ts";
import { defineRule, message, type RulePlace } from "../rule.ts";
import { clientPortLabels } from "../security/open-client-port.ts";
import { openingsOf, randomPortsOf } from "../view-queries.ts";
import { findPublished } from "./published.ts";

const lesserRisks: Partial<Record<Protection, Pick<RulePlace, "severity" | "why">>> = {
  "metrics-only": {
    why: "The port serves only metrics, which show the names of databases and collections.",
    severity: "note",
  },
  login: {
    why: "Anyone who reaches the port can read the metrics, and try passwords of root.",
    severity: "warning",
  },
};

export const exposedMetrics = defineRule({
  code: "exposed-metrics",
  severity: { development: "warning", test: "error", production: "error" },
  summary: "the metrics port of Milvus is open to other hosts",
  why:
    "This port also accepts unauthenticated management requests, for example to change the log level or to " +
    "stop Milvus.",
  help: "Publish it on 127.0.0.1 only, or put Prometheus on the same network.",
  source: "GHSA-7ppg-37fh-vcr6 (CVE-2026-26190), CVE-2026-69111, milvus-io/milvus#50763",
  messages: {
    open: message`the metrics port of ${"component"} is open to ${"who"}`,
    service: message`a ${"service"} opens the metrics port of ${"name"} to other hosts`,
    routed: message`${"route"} opens the metrics port of ${"name"} to other hosts`,
  },
  examples: {
    wrong: "expose standalone.metrics 9091",
    right: "expose standalone.metrics 127.0.0.1:9091",
  },
  check(context) {
    for (const port of findPublished(context, "management")) {
      const { publication, listener, who, isNarrowed, advice } = port;
      const lesserRisk = lesserRisks[listener.protection];
      if (lesserRisk && isNarrowed) continue;

      context.report("open", {
        at: publicationPath(publication),
        openPort: listener.port,
        see: clientPortLabels(context, publication),
        params: { component: context.nameOf(publication.component), who },
        ...lesserRisk,
        ...advice,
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

import { publicationPath } from "../../../ir/origins.ts";
import type { Protection } from "../../../ir/reach.ts";
import { defineRule, message, type RulePlace } from "../rule.ts";
import { clientPortLabels, findPublished } from "./published.ts";

const lesserRisks: Partial<Record<Protection, Pick<RulePlace, "severity" | "why">>> = {
  "metrics-only": {
    why: "The port only serves metrics, but those reveal the names of your databases and collections.",
    severity: "note",
  },
  login: {
    why: "Anyone who can reach the port can read the metrics and try to guess the root password.",
    severity: "warning",
  },
};

export const exposedMetrics = defineRule({
  code: "exposed-metrics",
  severity: { development: "warning", test: "error", production: "error" },
  summary: "Milvus's metrics port is open to other hosts",
  why:
    "This port also accepts management requests without authentication, for " +
    "example to change the log level or stop Milvus.",
  help:
    "Publish the port on 127.0.0.1 only, or put Prometheus on the same " +
    "network so that you don't need to publish it.",
  source: "GHSA-7ppg-37fh-vcr6 (CVE-2026-26190), CVE-2026-69111, milvus-io/milvus#50763",
  messages: {
    open: message`the metrics port of "${"component"}" is open to ${"who"}`,
    service: message`the metrics port of "${"name"}" is open to other hosts through a ${"service"}`,
    routed: message`the metrics port of "${"name"}" is open to other hosts through ${"route"}`,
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
  yaml: { via: "yaml-rules" },
});

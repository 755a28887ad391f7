import { get } from "../../read/node.ts";
import { podOf } from "../pods.ts";
import { defineFileRule, message } from "../rule.ts";
import { lackOf } from "../view-queries.ts";

export const missingHealthCheck = defineFileRule({
  code: "missing-health-check",
  severity: "warning",
  summary: "nothing checks whether Milvus is ready",
  why: "Milvus counts as ready as soon as its container runs, long before it accepts requests.",
  help: "Check http://localhost:9091/healthz, and allow 90 seconds for the start.",
  source: "milvus-io/milvus deployments/docker/standalone/docker-compose.yml",
  messages: {
    missing: message`${"subject"} no health check`,
    unready: message`${"subject"} no readiness probe`,
  },
  examples: {
    wrong: { standalone: "healthcheck:" },
    right: {},
  },
  check({ roles, spell, report }) {
    // A Dockerfile can have its own.
    const lack = lackOf(
      roles.filter(({ hasHealthCheck, node }) => !hasHealthCheck && !get(node, "build")),
    );
    if (lack === undefined) return;
    const field = spell("health", lack.first);
    const help = `Set \`${field}\` to check /healthz on port 9091. Allow 90 seconds for the start.`;
    report(podOf(lack.first) ? "unready" : "missing", { ...lack, help });
  },
});

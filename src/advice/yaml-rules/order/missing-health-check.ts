import { message } from "../../../compiler/passes/rule.ts";
import { get } from "../../../view/node.ts";
import { podOf } from "../pods.ts";
import { defineFileRule } from "../rule.ts";
import { lackOf } from "../view-queries.ts";

export const missingHealthCheck = defineFileRule({
  code: "missing-health-check",
  severity: "warning",
  summary: "Milvus has no health check or readiness probe",
  why: "Milvus will be treated as ready as soon as its container is running, long before it can accept requests.",
  help: "Add a check of http://localhost:9091/healthz, and allow 90 seconds for startup.",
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
    const check = podOf(lack.first)
      ? "{ httpGet: { path: /healthz, port: 9091 } }"
      : '{ test: [CMD, curl, -f, "http://localhost:9091/healthz"], start_period: 90s }';
    const help = `Add \`${field}: ${check}\` to ${lack.owners}.`;
    report(podOf(lack.first) ? "unready" : "missing", { ...lack, help });
  },
});

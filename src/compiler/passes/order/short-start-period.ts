import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { using } from "../../../base/diagnostics/define.ts";
import { edit, withSetting } from "../fixes.ts";
import { milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

/** The start period in the official Compose files and Helm chart. */
export const startSeconds = 90;

export const shortStartPeriod = defineRule({
  code: "short-start-period",
  severity: "warning",
  summary: "Milvus can be marked unhealthy before it has had 90 seconds to start",
  why: "Compose won't start containers that depend on an unhealthy container.",
  ...advising`Set ${toWrite("start 90s")} in \`healthcheck\`.`,
  source: "milvus-io/milvus deployments/docker/standalone/docker-compose.yml (start_period: 90s)",
  messages: {
    early: message`"${"component"}" will be marked unhealthy after ${"time"}s, but may need 90s to start`,
    inFile: message`"${"name"}" will be marked unhealthy after ${"seconds"}s, but may need 90s to start`,
  },
  examples: {
    wrong: "healthcheck { interval 5s; start 10s; retries 3 }",
    right: "healthcheck { interval 30s; start 1m }",
  },
  check({ deployment, written, report }) {
    const seen = new Set<number | undefined>();
    for (const { name, health } of milvusComponents(deployment)) {
      const { startSeconds: start, intervalSeconds, retries } = health;
      const total = start + intervalSeconds * retries;
      if (total >= startSeconds) continue;
      // The cluster's `healthcheck` applies to all roles: report it once.
      const at = ["components", name, "health"] as const;
      const offset = written(at)?.start;
      if (seen.has(offset)) continue;
      seen.add(offset);
      const params = { component: name, time: total };
      report("early", {
        at,
        params,
        fixes: [edit(using("start 90s"), (words) => withSetting(words, "start 90s"))],
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

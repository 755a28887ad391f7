import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { using } from "../../../base/diagnostics/define.ts";
import type { Span } from "../../../base/text/source.ts";
import type { View } from "../../../view/view.ts";
import { edit, withSetting } from "../fixes.ts";
import { milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

/** The start period in the official Compose files and Helm chart. */
const startSeconds = 90;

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
  yaml: {
    via: "view",
    examples: {
      wrong: { standalone: "healthcheck: { test: curl -f localhost:9091/healthz, interval: 5s }" },
      right: {},
    },
    check({ view, roles, report }) {
      for (const { name, component } of roles) {
        const probe = probeOfInstaller(view, name);
        if (!probe || !(probe.seconds < startSeconds)) continue;
        report("inFile", {
          at: probe.at,
          component,
          params: { name, seconds: probe.seconds },
          help: "Set `initialDelaySeconds: 90`.",
        });
        // The roles usually share one probe.
        break;
      }
      const role = roles.find(({ startSeconds }) => Number(startSeconds?.text) < 90);
      if (role?.startSeconds?.at === undefined) return;
      const { text: seconds, at } = role.startSeconds;
      report("inFile", {
        at,
        component: role.component,
        params: { name: role.name, seconds },
        help: `Set \`${role.waitsFor ? "start_period: 90s" : "initialDelaySeconds: 90"}\`.`,
      });
    },
  },
});

/** The probe that restarts a Milvus which is still starting. The chart has no startup probe. */
function probeOfInstaller(
  { values, chart }: View,
  role: string,
): { readonly seconds: number; readonly at: Span } | undefined {
  const sections = chart
    ? [["livenessProbe"]]
    : [
        ["components", role, "probes", "startupProbe"],
        ["components", "probes", "startupProbe"],
      ];
  const probe = sections.map((path) => values?.part(...path)).find((section) => section?.node);
  if (probe === undefined || (chart && !probe.isOn("enabled"))) return undefined;
  // The operator's defaults are not known, and give NaN.
  const numberOf = (key: string): number => Number(probe.value(key)?.text);
  const retrying = numberOf("periodSeconds") * numberOf("failureThreshold");
  return { seconds: (numberOf("initialDelaySeconds") || 0) + retrying, at: probe.at };
}

import type { Span } from "../../../base/text/source.ts";
import {
  shortStartPeriod,
  startSeconds,
} from "../../../compiler/passes/order/short-start-period.ts";
import type { View } from "../../../view/view.ts";
import { defineYamlCheck } from "../rule.ts";

export const shortStartPeriodInYaml = defineYamlCheck(shortStartPeriod, {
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

import { isForCompose, isKubernetes } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { exposure } from "./unexposed-attu.ts";
import { sendsAlerts } from "./unsent-alerts.ts";

export const unreadMonitor = defineRule({
  code: "unread-monitor",
  severity: "warning",
  summary: "`monitor` is on, but nobody can see its metrics or receive its alerts",
  why: "You can't open the dashboard, and nobody will be notified of a failure.",
  help: "Add `expose grafana 127.0.0.1:PORT`, or add an `alert` with a webhook URL to `monitor`.",
  source:
    "`milvusc explain monitor`; prometheus-community/helm-charts " +
    "charts/kube-prometheus-stack/values.yaml, podMonitorSelectorNilUsesHelmValues",
  messages: {
    hidden: message`failures will go unnoticed, because Grafana isn't exposed and \`monitor\` has no \`alert\` setting`,
    unlabelled: message`kube-prometheus-stack will ignore this monitor, because it has no "release" label`,
  },
  examples: {
    wrong: "monitor",
    right: 'monitor { alert "https://alerts.example.com/hook" }',
  },
  check({ deployment, targets, origins, written, report }) {
    const { monitoring, publications } = deployment;
    if (monitoring === undefined) return;
    const at = ["monitoring"] as const;
    if (targets.some(isKubernetes) && Object.keys(monitoring.labels).length === 0) {
      report("unlabelled", {
        at,
        why: "Prometheus won't collect this cluster's metrics or send alerts for it.",
        help: 'Add `label "release" "NAME"` to `monitor`, where NAME is your Helm release of kube-prometheus-stack.',
      });
    }
    // `written(["publications"])` marks an invalid `expose`. It is already reported, and may be meant for Grafana.
    if (!isForCompose(targets) || written(["publications"]) !== undefined) return;
    const isShown = publications.some(({ component }) => component === "grafana");
    if (!isShown && !sendsAlerts(deployment))
      report("hidden", { at, ...exposure("grafana", { deployment, origins }) });
  },
  yaml: {
    via: "never",
    reason:
      "It checks what `monitor` deploys. A Prometheus in your own YAML has its own configuration.",
  },
});

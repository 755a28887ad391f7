import { isForCompose, isKubernetes } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { exposure } from "./unexposed-attu.ts";
import { sendsAlerts } from "./unsent-alerts.ts";

export const unreadMonitor = defineRule({
  code: "unread-monitor",
  severity: "warning",
  summary: "nobody sees the metrics or gets the alerts of `monitor`",
  why: "Nobody can open the dashboard, and nobody is notified.",
  help: 'Add `expose grafana 127.0.0.1:PORT`, or `alert "URL"` in `monitor`.',
  source:
    "`milvusc explain monitor`; prometheus-community/helm-charts " +
    "charts/kube-prometheus-stack/values.yaml, podMonitorSelectorNilUsesHelmValues",
  messages: {
    hidden: message`failures go unnoticed: Grafana is not exposed, and "monitor" has no "alert" setting`,
    unlabelled: message`kube-prometheus-stack ignores this monitor: it has no label "release"`,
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
        why: "Prometheus then collects no metrics of this cluster, and sends no alerts.",
        help:
          'Add `label "release" "NAME"` to `monitor`. NAME is the Helm release of ' +
          "kube-prometheus-stack.",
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
      "It is about what `monitor` deploys. A Prometheus in a YAML file has its own configuration.",
  },
});

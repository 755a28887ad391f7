import type { Deployment } from "../../../ir/schema.ts";
import { isForCompose } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const unsentAlerts = defineRule({
  code: "unsent-alerts",
  severity: "note",
  summary: "`monitor` has no `alert` URL, so nobody is notified",
  why: "A failure will go unnoticed until someone opens Grafana.",
  help: 'Add `alert "URL"` to `monitor`, with a webhook URL.',
  source: "`milvusc explain monitor`",
  messages: {
    shown: message`alerts will only be shown in Grafana, and nobody will be notified`,
  },
  examples: {
    wrong: "monitor; expose grafana 127.0.0.1:3000",
    right: 'monitor { alert "https://alerts.example.com/hook" }; expose grafana 127.0.0.1:3000',
  },
  check({ deployment, targets, report }) {
    const { monitoring, publications } = deployment;
    // If Grafana is not exposed either, `unread-monitor` reports the missing `alert`.
    const isShown = publications.some(({ component }) => component === "grafana");
    if (monitoring !== undefined && isForCompose(targets) && isShown && !sendsAlerts(deployment))
      report("shown", { at: ["monitoring"] });
  },
  yaml: {
    via: "never",
    reason:
      "It checks what `monitor` deploys. A Prometheus in your own YAML has its own configuration.",
  },
});

export function sendsAlerts({ components }: Deployment): boolean {
  return components.some(({ name }) => name === "alertmanager");
}

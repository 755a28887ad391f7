/** Objects for an existing Prometheus and Grafana: which pods have metrics, the alerts, and the dashboard. */

import type { Yaml } from "../../../src/compiler/artifact.ts";
import { componentLabel, fallbackProtocol, metricLabels } from "../../../src/ir/monitoring.ts";
import { longestPause, manual } from "../../../src/ir/schedule.ts";
import type { Component, Endpoint, MetricRule } from "../../../src/ir/schema.ts";
import { dashboardJson, ruleGroups } from "../settings-file.ts";
import type { Labels, Layout } from "./layout.ts";
import { type KubernetesObject, object, truncateName } from "./objects.ts";
import { portName } from "./services.ts";

export interface MonitoredPods {
  /** Name of the PodMonitor. */
  readonly name: string;
  readonly component: Component;
  readonly labels: Labels;
  /**
   * A stand-in for a metrics port that the pods might not declare. A PodMonitor can select only declared ports, so it
   * selects this one, and a relabeling swaps in the metrics port.
   */
  readonly otherPort?: string | undefined;
}

/** Creates the PodMonitors, the alert rules `NAME-alerts` and the dashboard `NAME-board`. */
export function monitoringObjects(
  layout: Layout,
  name: string,
  pods: readonly MonitoredPods[],
): readonly KubernetesObject[] {
  const { monitoring } = layout.deployment;
  if (monitoring === undefined) return [];
  const cluster = { namespace: layout.namespace, name };
  const known = new Set(pods.map(({ component }) => component.name));
  const labels = { ...layout.labels, ...monitoring.labels };
  const schedules = { name: "schedules", rules: scheduleRules(layout) };
  const rules = [...monitoring.rules, ...(schedules.rules.length === 0 ? [] : [schedules])];
  return [
    ...pods.flatMap((one) => podMonitor(one, layout, labels, cluster)),
    object("PrometheusRule", truncateName(name, "-alerts"), layout, {
      labels,
      spec: { groups: ruleGroups({ ...monitoring, rules }, cluster, known) },
    }),
    object("ConfigMap", truncateName(name, "-board"), layout, {
      // Grafana's dashboard sidecar needs this label and a unique file name.
      labels: { ...layout.labels, grafana_dashboard: "1" },
      data: { [`${layout.namespace}-${name}.json`]: dashboardJson(monitoring, cluster) },
    }),
  ];
}

/**
 * Alerts about CronJobs that have not succeeded for too long, from the metrics of kube-state-metrics. Before the first
 * success, the time counts from the creation of the CronJob.
 */
function scheduleRules({ deployment, namespace }: Layout): MetricRule[] {
  return deployment.components.flatMap(({ name, schedule }) => {
    if (schedule === undefined || schedule === manual) return [];
    const job = `{namespace="${namespace}", cronjob="${name}"}`;
    const last = `kube_cronjob_status_last_successful_time${job} or kube_cronjob_created${job}`;
    return [
      {
        alert: "MilvusJobOverdue",
        // Allow 25 % slack, because run times vary.
        expr: `time() - max(${last}) > 1.25 * ${longestPause(schedule)}`,
        labels: { severity: "critical" },
        annotations: {
          summary: `no successful ${name} for {{ $value | humanizeDuration }}`,
          description: `Look at the logs of the newest Job of the CronJob ${name}.`,
        },
      },
    ];
  });
}

function podMonitor(
  { name, component, labels: matchLabels, otherPort }: MonitoredPods,
  layout: Layout,
  labels: Labels,
  cluster: { readonly namespace: string; readonly name: string },
): readonly KubernetesObject[] {
  const { namespace, ...fixed } = metricLabels(cluster.namespace, cluster.name);
  const added = Object.entries({ ...fixed, [componentLabel]: component.name });
  const endpoints = metricsOf(component).map((endpoint) => ({
    port: otherPort ?? portName(endpoint.name),
    path: endpoint.metrics,
    relabelings: [
      ...(otherPort === undefined ? [] : [withPort(endpoint)]),
      ...added.map(([targetLabel, replacement]) => ({ targetLabel, replacement })),
    ],
  }));
  if (endpoints.length === 0) return [];
  const isUntyped = component.endpoints.some(({ untypedMetrics }) => untypedMetrics);
  const spec = {
    selector: { matchLabels },
    // Only where it is needed, because the Prometheus operator has this field from 0.79.1 on.
    fallbackScrapeProtocol: isUntyped ? fallbackProtocol : undefined,
    podMetricsEndpoints: endpoints,
  };
  return [object("PodMonitor", name, layout, { labels, spec })];
}

function withPort({ port }: Endpoint): Yaml {
  const address = "__address__";
  const replacement = `$1:${port}`;
  return { sourceLabels: [address], regex: "(.+):\\d+", targetLabel: address, replacement };
}

function metricsOf({ endpoints }: Component): readonly Endpoint[] {
  return endpoints.filter(({ metrics }) => metrics !== undefined);
}

/**
 * A port that each product's chart always declares on its pods. Prometheus finds pods only by a declared port, and
 * these charts do not always declare the metrics port.
 */
const declaredPorts: Readonly<Record<string, string>> = { etcd: "client", minio: "http" };

/** Like `monitoringObjects`, for pods that charts create. The names of the PodMonitors start with `prefix`. */
export function chartMonitoring(layout: Layout, prefix: string, pods: readonly MonitoredPods[]) {
  const named = pods.map((one) => ({
    ...one,
    name: truncateName(`${prefix}-${one.name}`),
    otherPort: declaredPorts[one.component.product],
  }));
  return monitoringObjects(layout, prefix, named);
}

/** Prometheus, Grafana and Alertmanager, for platforms that have none of their own. */

import { wgetCheck } from "../../ir/hosts.ts";
import { componentLabel, fallbackProtocol, metricLabels } from "../../ir/monitoring.ts";
import { partsOf } from "../../ir/queries.ts";
import type { Connection, Data, SettingsFile, Template } from "../../ir/schema.ts";
import type { ClusterContext, PlannedComponent, Product } from "../catalog.ts";
import { type ImageName, imageOf, isReleaseAtLeast, releaseOf } from "../images.ts";
import { receiverName, urlOf } from "../monitoring.ts";
import {
  atMost,
  consoleDefaults,
  gibibyte,
  health,
  mebibyte,
  plannedProcess,
  planOf,
  tcpEndpoint,
  volume,
} from "../processes.ts";
import { host, text, variable } from "../variables.ts";

const ports = { prometheus: 9090, grafana: 3000, alertmanager: 9093 } as const;

interface Server {
  readonly name: keyof typeof ports & ImageName;
  readonly summary: string;
  readonly source: string;
  readonly memoryBytes: number;
  readonly diskBytes?: number;
  readonly ready: string;
  /** As in the Dockerfile of the image. */
  readonly entrypoint: string;
  readonly user: NonNullable<PlannedComponent["user"]>;
  readonly process: (
    context: ClusterContext,
    image: string,
  ) => Pick<PlannedComponent, "command" | "variables" | "files">;
  readonly connections: (context: ClusterContext) => readonly Connection[];
}

function server({ name, memoryBytes, diskBytes, ready, user, ...own }: Server): Product {
  const port = ports[name];
  const defaultSizes = () => ({
    requirements: atMost(memoryBytes),
    ...(diskBytes === undefined ? {} : { diskBytes }),
    source: own.source,
  });
  const check = { kind: "http", path: ready, port } as const;
  // The images have wget, but no curl.
  const command = wgetCheck(port, ready);
  return {
    ...consoleDefaults,
    name,
    summary: own.summary,
    source: own.source,
    defaultSizes,
    plan: (context, count, sizes) => {
      const image = sizes.image ?? imageOf(name, context.line.name);
      const component = plannedProcess({
        name,
        count,
        image,
        user,
        capabilities: [],
        imageEntrypoint: [own.entrypoint],
        endpoints: [tcpEndpoint("web", port, "http")],
        health: health(
          { ready: check, inside: { kind: "exec", command }, alive: { kind: "tcp", port } },
          30,
        ),
        volumes: diskBytes === undefined ? [] : [volume(`/${name}`, sizes, defaultSizes())],
        requirements: sizes.requirements,
        stopSeconds: 30,
        hostOnly: true,
        ...own.process(context, image),
      });
      return { ...planOf(component), connections: own.connections(context) };
    },
    exposable: ["web"],
    console: "web",
  };
}

const nobody = { uid: 65534, gid: 65534 };

export const prometheus = server({
  name: "prometheus",
  summary: "Prometheus, which reads metrics and evaluates alerts",
  source: "prometheus.io/docs/prometheus/latest: storage, configuration",
  memoryBytes: 2 * gibibyte,
  diskBytes: 10 * gibibyte,
  entrypoint: "/bin/prometheus",
  ready: "/-/ready",
  user: nobody,
  process: (context, image) => ({
    command: [
      "--config.file=/etc/prometheus/prometheus.yml",
      "--storage.tsdb.path=/prometheus",
      // Prometheus deletes the oldest data above this size. The rest of the disk holds not yet compressed data.
      "--storage.tsdb.retention.size=8GB",
    ],
    variables: [],
    files: [
      { path: "/etc/prometheus/prometheus.yml", content: scraping(context, image) },
      { path: "/etc/prometheus/alerts.yml", content: "rules" },
    ],
  }),
  connections: ({ monitor }) => [
    ...monitored(monitor).map(({ name, endpoint }) => ({
      from: "prometheus",
      to: name,
      endpoint: endpoint.name,
      why: "reads metrics",
    })),
    ...(monitor?.alert === undefined
      ? []
      : [{ from: "prometheus", to: "alertmanager", endpoint: "web", why: "reports alerts" }]),
  ],
});

function monitored(monitor: ClusterContext["monitor"]) {
  return (monitor?.components ?? []).flatMap(({ name, endpoints }) =>
    endpoints.flatMap((endpoint) => {
      const { metrics: path } = endpoint;
      return path === undefined ? [] : [{ name, endpoint, path }];
    }),
  );
}

type Settings = Exclude<SettingsFile["content"], string>;

/** The Prometheus configuration. Uses DNS discovery, so that added and removed replicas are picked up. */
function scraping({ cluster, monitor }: ClusterContext, image: string): Settings {
  const all = monitored(monitor);
  // Prometheus 2 refuses the key.
  const needsFallback =
    all.some(({ endpoint }) => endpoint.untypedMetrics) && isReleaseAtLeast(releaseOf(image), "3");
  const byName = { source_labels: ["__meta_dns_name"] };
  return {
    global: {
      scrape_interval: "15s",
      evaluation_interval: "15s",
      external_labels: { cluster },
    },
    rule_files: ["alerts.yml"],
    ...(monitor?.alert === undefined
      ? {}
      : {
          alerting: {
            alertmanagers: [{ static_configs: [{ targets: [address("alertmanager")] }] }],
          },
        }),
    scrape_configs: [
      {
        job_name: cluster,
        ...(needsFallback && { fallback_scrape_protocol: fallbackProtocol }),
        dns_sd_configs: all.map(({ name, endpoint: { port } }) => ({
          names: [{ template: [host(name)] }],
          type: "A",
          port,
        })),
        relabel_configs: [
          ...Object.entries(metricLabels(cluster, cluster)).map(([target_label, replacement]) => ({
            target_label,
            replacement,
          })),
          { ...byName, target_label: componentLabel },
          ...all
            .filter(({ path }) => path !== "/metrics")
            .map(({ name, path }) => ({
              ...byName,
              regex: { template: [host(name)] },
              target_label: "__metrics_path__",
              replacement: path,
            })),
        ],
      },
    ],
  };
}

function address(name: keyof typeof ports): Data {
  return { template: text(host(name), `:${ports[name]}`) };
}

const provisioning = "/etc/grafana/provisioning";
const boardFile = `${provisioning}/dashboards/board.json`;

export const grafana = server({
  name: "grafana",
  summary: "Grafana, which shows metrics and alerts",
  source:
    "grafana.com/docs/grafana/latest: administration/provisioning, setup-grafana/configure-grafana",
  memoryBytes: 512 * mebibyte,
  entrypoint: "/run.sh",
  ready: "/api/health",
  // The user's group is root, which may write to the folders of the image.
  user: { uid: 472, gid: 0 },
  process: () => ({
    // No password: anyone who can reach the port gets read-only access to the dashboards.
    variables: [
      variable("GF_AUTH_ANONYMOUS_ENABLED", "true"),
      variable("GF_AUTH_DISABLE_LOGIN_FORM", "true"),
      variable("GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION", "true"),
      variable("GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH", boardFile),
      // Disables downloads. Offline, Grafana would wait for them and lose the plugins bundled in its image.
      variable("GF_PLUGINS_PREINSTALL_DISABLED", "true"),
      variable("GF_ANALYTICS_CHECK_FOR_UPDATES", "false"),
      variable("GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES", "false"),
      variable("GF_ANALYTICS_REPORTING_ENABLED", "false"),
    ],
    files: [
      {
        path: `${provisioning}/datasources/datasources.yaml`,
        content: {
          apiVersion: 1,
          datasources: [
            {
              name: "Prometheus",
              type: "prometheus",
              uid: "prometheus",
              access: "proxy",
              url: { template: text("http://", host("prometheus"), `:${ports.prometheus}`) },
              isDefault: true,
            },
          ],
        },
      },
      {
        path: `${provisioning}/dashboards/dashboards.yaml`,
        content: {
          apiVersion: 1,
          providers: [
            { name: "milvus", type: "file", options: { path: `${provisioning}/dashboards` } },
          ],
        },
      },
      { path: boardFile, content: "board" },
    ],
  }),
  connections: () => [{ from: "grafana", to: "prometheus", endpoint: "web", why: "shows metrics" }],
});

/**
 * Chat services, recognized by host name. They do not accept Alertmanager's generic webhook format, so each needs its
 * own receiver type (prometheus.io/docs/alerting/latest).
 */
const chats = [
  { host: /^hooks\.slack\.com$/, kind: "slack_configs", key: "api_url" },
  { host: /^discord(?:app)?\.com$/, kind: "discord_configs", key: "webhook_url" },
  {
    host: /\.(?:logic\.azure|powerplatform|webhook\.office)\.com$/,
    kind: "msteamsv2_configs",
    key: "webhook_url",
  },
] as const;

export const alertmanager = server({
  name: "alertmanager",
  summary: "Alertmanager, which sends alerts",
  source: "prometheus.io/docs/alerting/latest/configuration",
  memoryBytes: 128 * mebibyte,
  entrypoint: "/bin/alertmanager",
  ready: "/-/ready",
  user: nobody,
  process: ({ monitor }) => ({
    command: [
      "--config.file=/etc/alertmanager/alertmanager.yml",
      "--storage.path=/alertmanager",
      // An empty address disables clustering, which a single Alertmanager does not need.
      "--cluster.listen-address=",
    ],
    variables: [],
    files: [{ path: "/etc/alertmanager/alertmanager.yml", content: sending(monitor?.alert ?? "") }],
  }),
  connections: () => [{ from: "alertmanager", to: receiverName, why: "sends alerts" }],
});

/** The variable of `alert env NAME "default"`, if the default is only the start of the address of a chat's webhook. */
export function alertVariableOf(alert: Template | undefined): string | undefined {
  const [part] = partsOf(alert ?? "");
  const url = urlOf(alert ?? "");
  if (part?.kind !== "environment" || url === undefined) return undefined;
  const isStart =
    url.search === "" && /\/(?:services|api|webhooks|webhookb2|workflows)?$/.test(url.pathname);
  return isStart && chats.some(({ host }) => host.test(url.hostname)) ? part.variable : undefined;
}

/** Unlike the other receivers, Slack's has no text by default, and does not say when an alert is over. */
const slack = {
  text: "{{ range .Alerts }}{{ .Annotations.summary }}. {{ .Annotations.description }} {{ end }}",
  send_resolved: true,
};

function sending(alert: Template): Settings {
  const { hostname = "" } = urlOf(alert) ?? {};
  const { kind, key } = chats.find((one) => one.host.test(hostname)) ?? {
    kind: "webhook_configs",
    key: "url",
  };
  return {
    route: { receiver: "receiver", group_by: ["alertname"] },
    receivers: [
      {
        name: "receiver",
        [kind]: [{ [key]: { template: alert }, ...(kind === "slack_configs" && slack) }],
      },
    ],
  };
}

/** The content of settings files: the configuration of Milvus, alert rules and the dashboard. */

import { contentHash } from "../../src/base/text/hash.ts";
import type { Yaml } from "../../src/compiler/artifact.ts";
import { componentLabel, metricLabels } from "../../src/ir/monitoring.ts";
import type {
  Configuration,
  Data,
  Monitoring,
  SettingsFile,
  Template,
} from "../../src/ir/schema.ts";
import { printYaml } from "./yaml.ts";

interface Context {
  /** Renders a template in the target's syntax. */
  readonly render: (text: Template) => string;
  readonly monitoring: Monitoring | undefined;
  readonly cluster: MonitoredCluster;
}

export function settingsText(
  { content }: SettingsFile,
  { render, monitoring, cluster }: Context,
): string {
  if (typeof content === "object") return printYaml([fill(content, render)]);
  if (monitoring === undefined) return "";
  return content === "board"
    ? render(`${dashboardJson(monitoring, cluster)}\n`)
    : render(printYaml([{ groups: ruleGroups(monitoring, cluster) }]));
}

function fill(data: Data, render: Context["render"]): Yaml {
  if (typeof data === "string") return render(data);
  if (typeof data !== "object") return data;
  if (Array.isArray(data)) return data.map((one) => fill(one, render));
  if (isTemplate(data)) return render(data.template);
  return Object.fromEntries(Object.entries(data).map(([key, one]) => [key, fill(one, render)]));
}

function isTemplate(data: Data): data is { template: Template } {
  return typeof data === "object" && "template" in data;
}

type Tree = Map<string, Tree | Yaml>;

/**
 * Turns dotted keys into nested maps, keeping their order. Sections that differ only in case are merged, because Milvus
 * 2.4 ignores `querynode` if `queryNode` is also present.
 */
export function nestSettings(settings: Configuration["settings"]): Yaml {
  const root: Tree = new Map();
  for (const { key, value } of settings) {
    const words = key.split(".");
    const last = words.pop() as string;
    let at = root;
    for (const word of words) {
      const section = [...at.keys()].find((name) => isSameWord(name, word)) ?? word;
      const next = at.get(section);
      const inner: Tree = next instanceof Map ? next : new Map();
      at.set(section, inner);
      at = inner;
    }
    at.set(last, value as Yaml);
  }
  return root as Yaml;
}

function isSameWord(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}

export interface MonitoredCluster {
  readonly name: string;
  /** Only set if one Prometheus reads the metrics of several clusters. */
  readonly namespace?: string;
}

/** Prometheus rule groups. If `known` is given, drops the rules for components that are not in it. */
export function ruleGroups(
  { rules: groups }: Monitoring,
  cluster: MonitoredCluster,
  known?: ReadonlySet<string>,
): Yaml {
  return groups.map(({ name, rules }) => ({
    name,
    rules: rules
      .filter(({ labels }) => {
        const about = labels?.[componentLabel];
        return about === undefined || known === undefined || known.has(about);
      })
      .map((rule) => {
        const labels = { ...rule.labels, ...labelsOf(cluster) };
        return { ...rule, expr: substitute(rule.expr, cluster), labels };
      }),
  }));
}

/** The dashboard as single-line JSON, since only Grafana reads it. */
export function dashboardJson({ board }: Monitoring, cluster: MonitoredCluster): string {
  return JSON.stringify(board, (_key, value) =>
    typeof value === "string" ? substitute(value, cluster) : value,
  );
}

function labelsOf({ name, namespace }: MonitoredCluster): Readonly<Record<string, string>> {
  return namespace === undefined ? {} : metricLabels(namespace, name);
}

function substitute(text: string, cluster: MonitoredCluster): string {
  const { name, namespace = "" } = cluster;
  const labels = Object.entries(labelsOf(cluster)).map(([key, value]) => `${key}="${value}"`);
  return text
    .replaceAll("$cluster", labels.join(", "))
    .replaceAll("$name", name)
    .replaceAll("$id", contentHash(`${namespace}/${name}`));
}

/** What is monitored: the metrics of all components, alerts about them, and a dashboard. */
import { componentLabel } from "../model/monitoring.ts";
import type { Component, External, MetricRule, Monitoring, Template } from "../model/schema.ts";
import alerts from "./alerts.json" with { type: "json" };
import board from "./board.json" with { type: "json" };

export function monitoringOf(
  components: readonly Component[],
  { namespace, labels }: Pick<Monitoring, "namespace" | "labels">,
): Monitoring {
  const products = new Set(components.map(({ product }) => product));
  const used = alerts.filter((group) => group.products.some((name) => products.has(name)));
  return {
    namespace,
    labels,
    rules: [
      { name: "processes", rules: processCounts(components) },
      ...used.map(({ products: [name = ""], rules }) => ({ name, rules })),
    ],
    board,
  };
}

/** A process that does not run has no metrics, so the rules must know how many there should be. */
function processCounts(components: readonly Component[]): MetricRule[] {
  const expected = components.filter(hasMetrics).map(({ name, count }) => ({
    record: "cluster:processes:expected",
    expr: `vector(${count})`,
    labels: { [componentLabel]: name },
  }));
  const expr = `count by (${componentLabel}) (up{$cluster} == 1)`;
  return [...expected, { record: "cluster:processes:running", expr }];
}

function hasMetrics({ endpoints }: Pick<Component, "endpoints">): boolean {
  return endpoints.some(({ metrics }) => metrics !== undefined);
}

/** The service that gets the alerts, as far as its URL is known. */
export function alertReceiver(alert: Template | undefined): External | undefined {
  if (alert === undefined) return undefined;
  const url = urlOf(alert);
  const [host, isPlain] = [url?.hostname ?? "*", url?.protocol === "http:"];
  const port = Number(url?.port) || (isPlain ? 80 : 443);
  return { name: receiverName, addresses: [{ host, port }], tls: !isPlain };
}

export const receiverName = "alerts";

/** The URL in a text. Undefined for an environment variable without a default. */
export function urlOf(text: Template): URL | undefined {
  const [part] = typeof text === "string" ? [text] : text;
  const known = typeof part === "object" && part.kind === "environment" ? part.default : part;
  return typeof known === "string" && URL.canParse(known) ? new URL(known) : undefined;
}

/** Reports annotations that ask for scraping on a port that the network policies close. */
import { createReport } from "../../../src/base/diagnostics/define.ts";
import { createCollector, type Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { listed } from "../../../src/base/text/lists.ts";
import type { Span } from "../../../src/base/text/source.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { placeOfKey } from "../../../src/ir/own-values.ts";
import { isMilvus } from "../../../src/ir/queries.ts";
import { entrancesTo, type ReachTable } from "../../../src/ir/reach.ts";
import type { Component } from "../../../src/ir/schema.ts";
import { valueAt, valueEntries } from "../../../src/ir/value-keys.ts";
import type { Layout } from "../kubernetes/layout.ts";
import { anyKind, statementOf } from "../kubernetes/metadata.ts";
import { metadataOf } from "../kubernetes/settings.ts";
import { reachCodes } from "./codes.ts";

const scrapeKey = "prometheus.io/scrape";
const portKey = "prometheus.io/port";

interface Scrape {
  readonly at: Span;
  readonly components: readonly Component[];
  annotatedPort(component: Component): unknown;
}

/** Returns a warning for each such annotation. It opens no port itself, because nothing says where the agent runs. */
export function checkScraping(
  input: Resolved,
  layout: Layout,
  table: ReachTable,
): readonly Diagnostic[] {
  if (!layout.options.hasPolicies) return [];

  const log = createCollector();
  const report = createReport(reachCodes, log.add);
  for (const scrape of [...statedScrapes(input, layout), ...ownScrapes(input, layout)]) {
    const closed = scrape.components.flatMap((component) => {
      const { name, endpoints } = component;
      const usual = endpoints.find(({ metrics }) => metrics !== undefined) ?? endpoints[0];
      const port = Number(scrape.annotatedPort(component)) || usual?.port;
      return port === undefined || isOpen(name, port, table) ? [] : [{ name, port }];
    });
    if (closed.length === 0) continue;

    report("blocked-traffic", "scrape", {
      at: scrape.at,
      params: {
        ports: listed([...new Set(closed.map(({ port }) => String(port)))]),
        names: listed(closed.map(({ name }) => name)),
      },
      help:
        "If you use the Prometheus Operator, add `monitor { from NAMESPACE }`. For other agents, see `milvusc " +
        "explain monitoring`.",
    });
  }
  return log.diagnostics;
}

function isOpen(component: string, port: number, table: ReachTable): boolean {
  const chartNames = [...(table.componentOf ?? [])].flatMap(([pods, name]) =>
    name === component ? pods : [],
  );
  return [component, ...chartNames].some((pods) => entrancesTo(table, pods, port).length > 0);
}

function statedScrapes({ origins }: Resolved, { options, deployment }: Layout): readonly Scrape[] {
  return options.metadata
    .filter(
      ({ field, key, value }) => field === "annotations" && key === scrapeKey && value === "true",
    )
    .filter(({ kind }) => ["pod", "service", anyKind].includes(kind))
    .map((added) => ({
      at: origins.placeOf(statementOf(added, (path) => origins.spanOf(path) !== undefined).at),
      components: deployment.components.filter(({ name }) => added.components.includes(name)),
      annotatedPort: (component) =>
        metadataOf(component, options, added.kind, "annotations")?.get(portKey),
    }));
}

function ownScrapes({ ownPlaces }: Resolved, { deployment, target }: Layout): readonly Scrape[] {
  const places = ownPlaces?.get(target);
  const values = deployment.ownValues?.[target]?.values;
  if (places === undefined) return [];

  return valueEntries(values)
    .filter(([path, value]) => path.at(-1) === scrapeKey && String(value) === "true")
    .map(([path]) => {
      // A section such as `queryNode` or `mixCoordinator` starts with the name of its component.
      const [section = ""] = path[0] === "spec" ? path.slice(2) : path;
      const isOfAllRoles = /^(?:annotations|podAnnotations|service)$/.test(section);
      return {
        at: placeOfKey(places, path),
        components: deployment.components.filter((component) =>
          isOfAllRoles ? isMilvus(component) : section.toLowerCase().startsWith(component.group),
        ),
        annotatedPort: () => valueAt(values, [...path.slice(0, -1), portKey]),
      };
    });
}

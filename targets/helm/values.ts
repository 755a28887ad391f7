/** Assembles values.yaml in reading order: `enabled` flags, then Milvus, then dependencies. */
import { invariant } from "../../src/diagnostics/diagnostic.ts";
import { Noted, noted, type Yaml } from "../../src/emit/artifact.ts";
import { dependencyOf } from "../../src/model/queries.ts";
import { once } from "../../src/text/once.ts";
import { access } from "./access.ts";
import { externals } from "./external.ts";
import type { Layout } from "./layout.ts";
import { milvus } from "./milvus.ts";
import {
  extraSections,
  logStorage,
  objectSection,
  standaloneSection,
  streamingSection,
  woodpeckerSection,
} from "./names.ts";
import { pulsar, stores } from "./stores.ts";

/** One key of the values. `null` removes the chart's default. */
export interface Entry {
  readonly path: readonly string[];
  readonly value: Yaml;
}

/** All values for the program, including keys that this chart version does not read. */
export const desired = once((layout: Layout): readonly Entry[] =>
  [
    ...switches(layout),
    ...externals(layout),
    access(layout),
    ...milvus(layout),
    ...stores(layout),
    ...pulsar(layout),
  ].flatMap((values) => entriesOf(values)),
);

/** Flattens nested objects into path/value entries. Arrays, Maps and `Noted` values count as leaves. */
function entriesOf(value: Yaml, path: readonly string[] = []): readonly Entry[] {
  const isWhole = value instanceof Noted || value instanceof Map || Array.isArray(value);
  if (isWhole || typeof value !== "object" || value === null)
    return value === undefined ? [] : [{ path, value }];
  return Object.entries(value).flatMap(([key, inner]) => entriesOf(inner, [...path, key]));
}

type Tree = Map<string, Yaml | Tree>;

export function values(layout: Layout): Yaml {
  const root: Tree = new Map();
  for (const { path, value } of desired(layout)) {
    if (!layout.chart.reads(...path)) continue;
    let at = root;
    for (const key of path.slice(0, -1)) {
      const next = at.get(key);
      const inner: Tree = next instanceof Map ? (next as Tree) : new Map();
      at.set(key, inner);
      at = inner;
    }
    const last = path.at(-1) as string;
    invariant(!at.has(last), `${path.join(".")} is written twice`);
    at.set(last, value);
  }
  const sections = [...root].map(([key, value]) => {
    return [key, value instanceof Map ? noted(value as Yaml, { gap: true }) : value] as const;
  });
  return new Map(sections);
}

/** Sets every on/off flag explicitly, even to its default, because `helm upgrade` may reuse earlier values. */
export function switches(layout: Layout): readonly Yaml[] {
  const { deployment, chart, slots } = layout;
  const isCluster = deployment.mode === "distributed";
  const queue = dependencyOf(deployment, "queue");
  const isLocal = dependencyOf(deployment, "objects").placement === "inside";
  const used = new Set(
    slots.map(({ slot }) => (slot.kind === "messages" ? layout.pulsar : slot.section)),
  );
  const isLogDeployed = used.has(woodpeckerSection);
  // Distributed mode needs `woodpecker.enabled` even for the Woodpecker inside Milvus. Standalone mode uses
  // `standalone.messageQueue` instead. Setting both would duplicate the `mq` section in Milvus' configuration.
  if (isCluster && queue.placement === "inside" && queue.product === woodpeckerSection)
    used.add(woodpeckerSection);
  return [
    {
      cluster: { enabled: isCluster },
      streaming: {
        // Needed for streaming nodes. A standalone keeps the chart's default.
        enabled:
          used.has(streamingSection) ||
          (used.has(standaloneSection) && chart.defaultOf("streaming", "enabled") === true),
        [woodpeckerSection]: {
          embedded: !isLogDeployed,
          storage: { type: isLocal ? logStorage.disk : logStorage.objects },
        },
      },
      ...Object.fromEntries(extraSections.map((name) => [name, { enabled: used.has(name) }])),
    },
    {
      // The template reads this key even if MinIO is off (templates/config.tpl).
      [objectSection]: { tls: { enabled: false } },
      // Name the queue explicitly. The default differs between chart versions, so an upgrade could lose messages.
      [standaloneSection]: { messageQueue: isCluster ? undefined : queue.product },
      customConfigMap: chart.defaultOf("customConfigMap") === undefined ? undefined : "",
      log: { persistence: { enabled: false } },
      serviceAccount: { create: false },
      metrics: { serviceMonitor: { enabled: false } },
    },
  ];
}

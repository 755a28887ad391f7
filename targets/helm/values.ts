/** Assembles values.yaml in reading order: `enabled` flags, then Milvus, then dependencies. */

import { once } from "../../src/base/text/once.ts";
import { Noted, noted, type Yaml } from "../../src/compiler/artifact.ts";
import { hasOwnSettings } from "../../src/ir/own-values.ts";
import { dependencyOf } from "../../src/ir/queries.ts";
import { isValueMap } from "../../src/ir/value-keys.ts";
import { type Entry, entriesOf, valuesOf } from "../shared/charts/entries.ts";
import type { Installation } from "../shared/charts/installation.ts";
import { accountMetadata, metadataEntries, storePaths } from "../shared/charts/metadata.ts";
import { logClaim } from "../shared/kubernetes/log-files.ts";
import { type KubernetesObject, keptAnnotations } from "../shared/kubernetes/objects.ts";
import { mergedValues } from "../shared/own-values/merge.ts";
import { access } from "./access.ts";
import { withObjects } from "./carried.ts";
import { externals } from "./external.ts";
import { milvus, rolePaths } from "./milvus.ts";
import {
  extraSections,
  logStorage,
  objectSection,
  standaloneSection,
  streamingSection,
  woodpeckerSection,
} from "./names.ts";
import { releaseValues } from "./own-values.ts";
import { withoutRepeatedKeys } from "./repeated-keys.ts";
import { stores } from "./stores.ts";

/** All values for the program, including keys that this chart version does not read. */
export const desired = once((layout: Installation): readonly Entry[] => [
  ...[
    ...switches(layout),
    ...externals(layout),
    access(layout),
    ...milvus(layout),
    ...stores(layout),
  ].flatMap((one) => entriesOf(one)),
  ...metadataEntries(layout, storePaths),
  ...metadataEntries(layout, rolePaths),
]);

function chartValues(layout: Installation): ReturnType<typeof valuesOf> {
  return valuesOf(withoutRepeatedKeys(desired(layout), layout), layout.chart);
}

export const programValues = once((layout: Installation) =>
  releaseValues(chartValues(layout), layout),
);

/** `carried` are the objects that the release installs in addition to the chart's. */
export function values(layout: Installation, carried: readonly KubernetesObject[] = []): Yaml {
  const own = hasOwnSettings(layout.deployment, layout.target)
    ? new Map(Object.entries(mergedValues(programValues(layout)) as Record<string, Yaml>))
    : chartValues(layout);
  const root = carried.length === 0 ? own : withObjects(own, carried, layout);
  const sections = [...root].map(([key, value]) => {
    const isSection = isValueMap(value) && !(value instanceof Noted);
    return [key, isSection ? noted(value as Yaml, { gap: true }) : value] as const;
  });
  if (layout.options.lastArgumentOf("parent") === undefined) return new Map(sections);
  // Most parents name `milvus.enabled` as the condition of the dependency.
  return { milvus: new Map<string, Yaml>([["enabled", true], ...sections]) };
}

/** Sets every on/off flag explicitly, even to its default, because `helm upgrade` may reuse earlier values. */
export function switches(layout: Installation): readonly Yaml[] {
  const { deployment, chart, slots, options } = layout;
  const account = accountMetadata(layout);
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
      nameOverride: options.lastArgumentOf("name-override"),
      fullnameOverride: options.lastArgumentOf("fullname-override"),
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
      log: { persistence: logPersistence(layout) },
      serviceAccount: account
        ? { create: true, name: layout.fullName, ...account }
        : { create: false },
      metrics: { serviceMonitor: { enabled: false } },
    },
  ];
}

/** The chart creates the claim, and keeps it when the release is deleted. */
function logPersistence(layout: Installation): Yaml {
  const { logFiles } = layout.deployment;
  if (logFiles === undefined) return { enabled: false };
  const { accessMode: accessModes, storageClass, size } = logClaim(layout) ?? {};
  const persistentVolumeClaim = { existingClaim: logFiles.claim, accessModes, storageClass, size };
  const annotations = logFiles.claim === undefined ? keptAnnotations(layout) : undefined;
  return { enabled: true, mountPath: logFiles.path, annotations, persistentVolumeClaim };
}

/** Values for the Pulsar charts, which always run ZooKeeper, bookies, brokers and a proxy as separate pods. */

import { zookeeperOptions } from "../../../src/catalog/charts/long-defaults.ts";
import {
  chartExtendsRetention,
  pulsarBrokerExtension,
} from "../../../src/catalog/stores/long-stop.ts";
import { nonEmpty, type Yaml } from "../../../src/compiler/artifact.ts";
import { gitOpsOf } from "../../../src/ir/gitops.ts";
import { formatBytes } from "../../../src/ir/quantity.ts";
import { dependencyOf, totalBytes } from "../../../src/ir/queries.ts";
import type { Component } from "../../../src/ir/schema.ts";
import { topologyKeys } from "../../../src/ir/target-settings.ts";
import { placement, storageClassOf } from "../kubernetes/settings.ts";
import { knownText } from "../kubernetes/text.ts";
import { imageValues } from "./images.ts";
import { type Installation, type Placed, slotsOf } from "./installation.ts";
import {
  type PulsarPart,
  type PulsarProcess,
  pulsarSections,
  type Slot,
  withHelpers,
} from "./slots.ts";
import { passedVariables } from "./variables.ts";
import { resources, writtenProbes } from "./workload.ts";

type Pulsar = Placed<Extract<Slot, { kind: "messages" }>>;

export function pulsarValues(layout: Installation): Yaml {
  const slots = slotsOf(layout, "messages");
  const [first] = slots;
  if (first === undefined) return undefined;
  const processes = slots.flatMap((placed) =>
    withHelpers(placed.slot.parts).map((name) => [name, process(name, placed, layout)] as const),
  );
  const image = imageValues(first.component);
  const values = {
    images: {
      ...Object.fromEntries(imageKeys.map((name) => [name, image])),
      imagePullSecrets: nonEmpty(layout.options.pullSecrets),
    },
    // For the two Jobs of the first installation.
    pulsar_metadata: { image, ...jobPlacement(layout).values },
    affinity: { anti_affinity: slots.some(({ component }) => component.spread !== undefined) },
    // Keep the chart's auxiliary processes to a minimum.
    components: { autorecovery: true, functions: false, toolset: false, pulsar_manager: false },
    ...Object.fromEntries(processes),
  };
  return { [layout.pulsar]: values };
}

/**
 * Returns where the two Jobs may run: the fields for the values, and those that a patch of `gitops` adds. Pulsar 3's
 * chart writes `nodeSelector` twice, which Kustomize rejects.
 */
export function jobPlacement(
  layout: Installation,
): Record<"values" | "patched", Readonly<Record<string, Yaml>>> {
  const { deployment, target, options } = layout;
  const [first] = slotsOf(layout, "messages");
  if (first === undefined) return { values: {}, patched: {} };

  const { nodeSelector, tolerations } = placement(first.component, options);
  const canPatch = target === "helm" && gitOpsOf(deployment, target) !== undefined;
  return canPatch
    ? { values: { tolerations }, patched: { nodeSelector } }
    : { values: { nodeSelector, tolerations }, patched: {} };
}

export function processCount(
  name: PulsarProcess,
  { count }: Component,
  { claims }: Installation,
): number {
  if (name === "autorecovery") return 1;
  if (name === "proxy") return Math.min(2, count);
  return name === "zookeeper" ? (claims.zookeepers ?? count) : count;
}

function process(name: PulsarProcess, placed: Pulsar, layout: Installation): Yaml {
  const { component } = placed;
  const { spread } = component;
  const { nodeSelector, tolerations } = placement(component, layout.options);
  const replicaCount = processCount(name, component, layout);
  const common = { replicaCount, nodeSelector, tolerations, podMonitor: { enabled: false } };
  const limit = helperLimit(name, layout);
  const limited =
    limit === undefined ? {} : { resources: { limits: { memory: formatBytes(limit) } } };
  if (name === "autorecovery") return { ...common, ...limited };
  const replicated = {
    ...common,
    affinity: {
      anti_affinity: spread !== undefined,
      type: spread && "requiredDuringSchedulingIgnoredDuringExecution",
      // The older chart lacks this key, and always spreads over hosts.
      anti_affinity_topology_key: spread === "zone" ? topologyKeys.zone : undefined,
    },
    pdb: { usePolicy: hasOwnBudgets(layout) && replicaCount > 1 },
  };
  // Pulsar's own default is a public load balancer.
  if (name === "proxy") return { ...replicated, ...limited, service: { type: "ClusterIP" } };
  return {
    ...replicated,
    resources: resources(component, [layout.pulsar, name], layout),
    probe: writtenProbes(component, layout),
    gracePeriod: Math.round(component.stopSeconds),
    // Helm warns about `false`, but obeys. `null` leaves `fsGroup: 0` with Helm 3.14 and with the operator.
    securityContext: layout.options.assignedIds ? false : undefined,
    volumes: pulsarVolumes(name, placed, layout),
    restartPodsOnConfigMapChange: true,
    additionalCommand: extendsRetention(name, placed, layout)
      ? `eval "$${retentionVariable}";`
      : undefined,
    configData: pulsarSettings(name, placed, layout),
  };
}

/** The script is in a variable, because the chart can only add a single line to the broker's command. */
const retentionVariable = "RETENTION_SCRIPT";

function extendsRetention(part: PulsarPart, { component }: Pulsar, layout: Installation): boolean {
  return (
    part === "broker" &&
    layout.pulsar === pulsarSections[1] &&
    chartExtendsRetention(component, layout.deployment, layout.target)
  );
}

/**
 * Returns the memory limit that `pulsar-limits on` gives a process. The proxy's heap and direct memory are 2.5Gi in the
 * newer chart, and 4Gi in the older one (zilliztech/milvus-helm values.yaml).
 */
export function helperLimit(
  process: string | undefined,
  { options, pulsar }: Installation,
): number | undefined {
  if (options.choiceOf("pulsar-limits") !== "on") return undefined;
  if (process === "proxy") return (pulsar === pulsarSections[0] ? 5 : 3) * gibibyte;
  return process === "autorecovery" ? gibibyte : undefined;
}

/** Whether the chart's PodDisruptionBudgets work. The older chart uses an API version that Kubernetes 1.25 removed. */
export function hasOwnBudgets({ pulsar }: Installation): boolean {
  return pulsar === pulsarSections[1];
}

/** Keys under `images` in the chart's values, one per process. */
const imageKeys = ["zookeeper", "bookie", "autorecovery", "broker", "proxy"] as const;

const gibibyte = 2 ** 30;

export type PulsarClaim = "journal" | "ledgers" | "zookeeper";

/** Returns the bytes of each PVC, for a component that has that process. A bookie's disk is split into two. */
export function claimSizes(
  { component, slot }: Pulsar,
  { claims, target }: Installation,
): Record<PulsarClaim, number> {
  const disk = Math.floor(
    totalBytes(component.volumes.filter(({ persistent }) => persistent)) / gibibyte,
  );
  const inBytes = (gibibytes: number): number => Math.max(1, Math.floor(gibibytes)) * gibibyte;

  // The smallest sizes differ, and must stay so: Kubernetes refuses to change a claim template.
  const [ofBookie, ofKeeper] = [Math.max(2, disk), Math.max(target === "operator" ? 2 : 1, disk)];
  // The journal gets only a fifth, because its entries are deleted once they are written to the ledgers.
  const journal = inBytes(ofBookie / 5);
  return {
    journal: claims.journal ?? journal,
    ledgers: claims.ledgers ?? inBytes(ofBookie) - journal,
    // ZooKeeper stores only metadata, so it gets a quarter of a standalone Pulsar's disk size.
    zookeeper: claims.zookeeper ?? inBytes(slot.parts.length > 1 ? ofKeeper / 4 : ofKeeper),
  };
}

function pulsarVolumes(part: PulsarPart, placed: Pulsar, layout: Installation): Yaml {
  if (part === "broker") return undefined;

  const { component } = placed;
  const persistence = totalBytes(component.volumes.filter(({ persistent }) => persistent)) > 0;
  const volume = (claim: PulsarClaim): Yaml => ({
    size: formatBytes(claimSizes(placed, layout)[claim]),
    storageClassName: storageClassOf(component, layout.options),
  });
  return part === "bookkeeper"
    ? { persistence, journal: volume("journal"), ledgers: volume("ledgers") }
    : { persistence, data: volume("zookeeper") };
}

const quorums = [
  "managedLedgerDefaultEnsembleSize",
  "managedLedgerDefaultWriteQuorum",
  "managedLedgerDefaultAckQuorum",
];

/** Settings for Pulsar's configuration files, without addresses, which the chart sets. */
function pulsarSettings(part: PulsarPart, placed: Pulsar, layout: Installation): Yaml {
  const { component, slot } = placed;
  const isWhole = slot.parts.length > 1;
  const own = new Map<string, Yaml>();

  const isOlderZookeeper = part === "zookeeper" && layout.pulsar === pulsarSections[0];
  if (isOlderZookeeper && dependencyOf(layout.deployment, "queue").syncs)
    own.set("PULSAR_GC", [...zookeeperOptions, "-Dzookeeper.forceSync=yes"].join(" "));

  for (const { name, value } of passedVariables(placed)) {
    const key = isWhole ? name.replace(/^PULSAR_PREFIX_/, "") : name;
    // The chart's bookies sync by themselves, and keep no old journals.
    if (isWhole && key === "journalMaxBackups" && value === "0") continue;
    if (isWhole && key === "journalSyncData" && value === "true") continue;
    if (!isWhole || concerns(part, key)) own.set(key, knownText(value));
  }
  if (part === "broker")
    for (const key of quorums)
      if (!own.has(key)) own.set(key, String(Math.min(2, component.count)));
  if (extendsRetention(part, placed, layout)) own.set(retentionVariable, pulsarBrokerExtension);
  return nonEmpty(own);
}

/** Whether a setting of standalone Pulsar applies to this process of the chart. */
function concerns(part: PulsarPart, key: string): boolean {
  const isOfBookie = /^(?:netty|journalSyncData$|diskUsage|gcWaitTime$|minorCompaction)/.test(key);
  if (key === "PULSAR_MEM") return true;
  return part === "bookkeeper" ? isOfBookie : part === "broker" && !isOfBookie;
}

/** What the model of failures knows of a cluster: its processes, where they may run, and which of them clients need. */
import { inChartOrder } from "../../catalog/charts/groups.ts";
import { valuesByKey } from "../../catalog/data-names.ts";
import { keyValues } from "../../catalog/keys/values.ts";
import { groupKeys } from "../../catalog/milvus/groups.ts";
import { productOf } from "../../catalog/products.ts";
import { deploymentLoadOf, nodesFor, searchersOf } from "../../catalog/sizing/copies.ts";
import { hasLogInObjects } from "../../catalog/stores/woodpecker-log.ts";
import { lineOf } from "../../catalog/version.ts";
import { clientPublications, isMilvus } from "../../ir/queries.ts";
import type { Component, Deployment } from "../../ir/schema.ts";
import { settingsNamed, topologyKeys, wordsOf } from "../../ir/target-settings.ts";

export type Service = "writes" | "searches";

export interface Part
  extends Pick<
    Component,
    "name" | "product" | "role" | "group" | "resourceGroup" | "count" | "maxCount" | "spread"
  > {
  /** The host and the zone that `place` ties all its pods to. */
  readonly host?: string | undefined;
  readonly zone?: string | undefined;
}

/** Parts that stand in for each other. A store needs its quorum, and a role one process. */
export interface Need {
  readonly parts: readonly string[];
  readonly services: readonly Service[];
}

/** Query nodes that Milvus divides among some copies. */
export interface Pool {
  readonly part: string;
  readonly copies: number;
  /** The fewest nodes that hold one copy of the `workload`. Undefined if the size of the data is unknown. */
  readonly nodesForData: number | undefined;
  /** The streaming nodes, of which each copy needs its own to lead its searches. Empty before 2.6. */
  readonly leaders: readonly string[];
}

export interface Topology {
  /** Only those that writes or searches depend on. */
  readonly parts: readonly Part[];
  readonly needs: readonly Need[];
  readonly pools: readonly Pool[];
  readonly isOnOneHost: boolean;
  /** Whether clients reach the proxies through a single process. */
  readonly hasOneBalancer: boolean;
}

const both: readonly Service[] = ["writes", "searches"];

/** The name of the part for the setting `zookeepers` of a chart. */
export const chartZookeepers = "zookeepers";

export function topologyOf(deployment: Deployment, target: string): Topology {
  const placed = deployment.components.map((component): Part => {
    const labels = nodeLabelsOf(deployment, target, component);
    return {
      ...component,
      host: labels.get(topologyKeys.host),
      zone: labels.get(topologyKeys.zone),
    };
  });
  const parts = [...placed, ...zookeepersOf(deployment, target, placed)];

  const pools = poolsOf(deployment);
  const needs = parts
    .filter(({ name }) => !pools.some(({ part }) => part === name))
    .map((part): Need => ({ parts: [part.name], services: servicesOf(deployment, part) }))
    .concat({ parts: logWritersOf(deployment, target), services: both })
    .filter((need) => need.parts.length > 0 && need.services.length > 0);
  const needed = new Set([
    ...needs.flatMap((need) => need.parts),
    ...pools.flatMap(({ part, leaders }) => [part, ...leaders]),
  ]);

  const isOnOneHost = target === "compose";
  const isBalanced =
    parts.some(({ name, count }) => name === "proxy" && count > 1) &&
    clientPublications(deployment).length > 0;
  return {
    parts: parts.filter(({ name }) => needed.has(name)),
    needs,
    pools,
    isOnOneHost,
    hasOneBalancer: isOnOneHost && isBalanced,
  };
}

/** Returns the labels that `place` demands of a component's nodes. */
export function nodeLabelsOf(
  deployment: Deployment,
  target: string,
  { name, group }: Part,
): ReadonlyMap<string, string> {
  const labels = (target === "compose" ? [] : ["k8s", target])
    .flatMap((block) => settingsNamed(deployment, block, "place"))
    .filter((place) => wordsOf(place, "component").some((word) => word === name || word === group))
    .flatMap(({ settings }) => settings.filter((setting) => setting.name === "node-label"));
  return new Map(labels.map(({ arguments: { key, value } }) => [String(key), String(value)]));
}

/** Returns what stops without this part. Streaming nodes and loaded query nodes are judged together, further down. */
function servicesOf(deployment: Deployment, { product, role }: Part): readonly Service[] {
  if (product !== "milvus") {
    const kind = productOf(product)?.kind;
    // A search waits for the time ticks in the log, and Woodpecker keeps its log in the object store.
    if (kind === "objects" && !hasLogInObjects(deployment.dependencies)) return ["writes"];
    return kind === "console" ? [] : both;
  }

  switch (role) {
    case "standalone":
    case "proxy":
    case "mixcoord":
    case "rootcoord":
      return both;
    case "datacoord":
      return ["writes"];
    case "querycoord":
    case "querynode":
      return ["searches"];
    // From 2.6 on, a data node only compacts and builds indexes. That work can wait, as can that of the other roles.
    case "datanode":
      return hasStreaming(deployment) ? [] : ["writes"];
    default:
      return [];
  }
}

function hasStreaming({ milvusVersion }: Deployment): boolean {
  return lineOf(milvusVersion).roles.distributed.includes("streamingnode");
}

function streamingNodesOf(deployment: Deployment): readonly Component[] {
  const components = hasStreaming(deployment) ? deployment.components : [];
  return components.filter(
    (component) => isMilvus(component) && component.role === "streamingnode",
  );
}

/** Returns the streaming nodes of the primary group, or else those outside of groups, or else all. */
function logWritersOf(deployment: Deployment, target: string): readonly string[] {
  const nodes = streamingNodesOf(deployment);
  const groups = nodes.flatMap(({ resourceGroup }) => resourceGroup ?? []);

  const values = keyValues(deployment.milvusVersion, valuesByKey(deployment));
  const ofChart = target === "helm" ? inChartOrder(groups, deployment)[0] : undefined;
  const primary = (values.has(groupKeys.log) && values.get(groupKeys.log)) || ofChart;

  const preferred = nodes.filter(({ resourceGroup }) => resourceGroup === primary);
  return (preferred.length > 0 ? preferred : nodes).map(({ name }) => name);
}

function poolsOf(deployment: Deployment): readonly Pool[] {
  if (deployment.mode === "standalone") return [];
  const loaded = searchersOf(deployment).filter(({ copies }) => copies > 0);
  const load = deploymentLoadOf(deployment);

  const streaming = streamingNodesOf(deployment);
  const inGroupOf = ({ resourceGroup }: Component) =>
    streaming.filter((node) => node.resourceGroup === resourceGroup);
  const isIsolated = loaded.every(({ component }) => inGroupOf(component).length > 0);

  return loaded.map(({ component, copies }) => ({
    part: component.name,
    copies,
    nodesForData: load && nodesFor(load, component),
    leaders: (isIsolated ? inGroupOf(component) : streaming).map(({ name }) => name),
  }));
}

/** A chart gives Pulsar and Kafka as many ZooKeepers as they have members, unless the program sets the number. */
function zookeepersOf(
  deployment: Deployment,
  target: string,
  parts: readonly Part[],
): readonly Part[] {
  const count = settingsNamed(deployment, target, chartZookeepers).at(-1)?.arguments.count;
  const queue = parts.find(({ product }) => product === "pulsar" || product === "kafka");
  if (typeof count !== "number" || queue === undefined) return [];
  // ZooKeeper needs a majority, as etcd does.
  return [{ ...queue, name: chartZookeepers, product: "etcd", count }];
}

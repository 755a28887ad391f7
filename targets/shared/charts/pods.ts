/** The chart's pods with their labels and components, and the connections between them. */

import { once } from "../../../src/base/text/once.ts";
import type { Component } from "../../../src/ir/schema.ts";
import { scheduledLabels } from "../kubernetes/scheduled.ts";
import { type Installation, podLabels, slotsOf, subchartName } from "./installation.ts";
import { processCount } from "./pulsar.ts";
import {
  kafkaCalls,
  pulsarCalls,
  pulsarJobs,
  pulsarLabels,
  pulsarProxyPorts,
  withHelpers,
} from "./slots.ts";
import { zookeeperCount } from "./stores.ts";

export interface Pods {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Undefined for pods that the chart adds on its own, such as Pulsar's proxy. */
  readonly component?: Component;
  /** The component whose settings these pods follow. */
  readonly owner: Component;
  /** The number of pods, if it is not that of `owner`. */
  readonly count?: number;
  /** For pods that the chart adds: their section in the values, which has their default size. */
  readonly section?: readonly string[];
}

export interface Call {
  readonly from: string;
  readonly to: string;
  readonly ports: readonly { readonly port: number; readonly protocol: "tcp" | "udp" }[];
  /** Undefined between the pods of one subchart. */
  readonly why?: string;
}

export interface PodPlan {
  readonly pods: readonly Pods[];
  readonly calls: readonly Call[];
}

/** Lists all pods and their connections. Cached, because every NetworkPolicy needs the result. */
export const planPods = once((layout: Installation): PodPlan => {
  const kinds = ["role", "metadata", "objects", "log", "console"] as const;
  const own = kinds.flatMap((kind) =>
    slotsOf(layout, kind).map(({ component, slot }): Pods => {
      const name = slot.kind === "role" ? component.name : slot.section;
      return { name, labels: podLabels(slot, layout), component, owner: component };
    }),
  );
  const scheduled = layout.deployment.components
    .filter(({ schedule }) => schedule !== undefined)
    .map((component): Pods => {
      return {
        name: component.name,
        labels: scheduledLabels(component, layout.name),
        component,
        owner: component,
      };
    });
  const [kafka, pulsar] = [kafkaPods(layout), pulsarPods(layout)];
  const pods = [...own, ...scheduled, ...kafka.pods, ...pulsar.pods];
  return { pods, calls: [...neededCalls(layout, pods), ...kafka.calls, ...pulsar.calls] };
});

/** Kafka brokers, and the ZooKeeper that the chart adds. */
function kafkaPods(layout: Installation): PodPlan {
  const found = slotsOf(layout, "brokers");
  const [first] = found;
  if (first === undefined) return { pods: [], calls: [] };
  const {
    component: owner,
    slot: { section },
  } = first;
  const { release } = layout.subchart(section);
  const labels = (name: string) => ({
    "app.kubernetes.io/name": name,
    "app.kubernetes.io/instance": release,
    "app.kubernetes.io/component": name,
  });
  const keeper = "kafka-keeper";
  const brokers = { name: section, labels: labels(section), component: owner, owner };
  return {
    pods: [
      brokers,
      {
        name: keeper,
        labels: labels(kafkaCalls.keeper),
        owner,
        count: zookeeperCount(owner, layout),
        section: [section, kafkaCalls.keeper],
      },
    ],
    calls: [
      { from: section, to: keeper, ports: tcp(kafkaCalls.client) },
      // A single broker needs no rule, because policies do not apply to connections of a pod to itself.
      ...(owner.count > 1
        ? [{ from: section, to: section, ports: tcp(...kafkaCalls.brokers) }]
        : []),
      { from: keeper, to: keeper, ports: tcp(...kafkaCalls.keepers) },
    ],
  };
}

function pulsarPods(layout: Installation): PodPlan {
  const slots = slotsOf(layout, "messages");
  const [first] = slots;
  if (first === undefined) return { pods: [], calls: [] };
  const section = layout.pulsar;
  const { app, release } = layout.subchart(section);
  const processes = slots.flatMap(({ component, slot }) =>
    withHelpers(slot.parts).map(
      (name): Pods => ({
        name: `${section}-${pulsarLabels[name]}`,
        labels: { app, release, component: pulsarLabels[name] },
        owner: component,
        count: processCount(name, component, layout),
        ...(slot.parts.some((part) => part === name)
          ? { component }
          : { section: [section, name] }),
      }),
    ),
  );
  const jobs = pulsarJobs.map(
    (name): Pods => ({
      name: `${section}-${name}`,
      labels: { "job-name": `${subchartName(section, layout)}-${name}` },
      owner: first.component,
      count: 1,
    }),
  );
  const calls = pulsarCalls.map(([from, to, ...ports]) => ({
    from: `${section}-${from}`,
    to: `${section}-${to}`,
    ports: tcp(...ports),
  }));
  return { pods: [...processes, ...jobs], calls };
}

/** Pods that accept connections for a component. For Pulsar brokers, that is the proxy. */
export function entryPods(component: Component, layout: Installation): Pods | undefined {
  const { pods } = planPods(layout);
  const isBroker = slotsOf(layout, "messages").some(
    (one) => one.component === component && one.slot.parts.includes("broker"),
  );
  return isBroker
    ? pods.find(({ name }) => name === frontName(layout))
    : pods.find((one) => one.component === component);
}

function frontName({ pulsar }: Installation): string {
  return `${pulsar}-proxy`;
}

/** Connections between components of the program. `pulsarCalls` lists those inside Pulsar. */
function neededCalls(layout: Installation, pods: readonly Pods[]): readonly Call[] {
  const podsOf = (component: string) => pods.filter((one) => one.component?.name === component);
  const front = pods.find(({ name }) => name === frontName(layout));
  const isPulsar = new Set(slotsOf(layout, "messages").map(({ component }) => component.name));
  return layout.connections.flatMap((connection): Call[] => {
    const target = layout.componentByName.get(connection.to);
    if (target === undefined || isPulsar.has(connection.from)) return [];
    const [from] = podsOf(connection.from);
    const to = isPulsar.has(connection.to) ? front : podsOf(connection.to)[0];
    if (from === undefined || to === undefined) return [];
    const ports = isPulsar.has(connection.to)
      ? tcp(...pulsarProxyPorts)
      : target.endpoints.filter(({ name }) => name === connection.endpoint);
    return [{ from: from.name, to: to.name, ports, why: connection.why }];
  });
}

function tcp(...ports: readonly number[]): Call["ports"] {
  return ports.map((port) => ({ port, protocol: "tcp" }));
}

/** The chart's pods with their labels and components, and the connections between them. */
import { scheduledLabels } from "../../src/emit/kubernetes/scheduled.ts";
import type { Component } from "../../src/model/schema.ts";
import { once } from "../../src/text/once.ts";
import { type Layout, podLabels, slotsOf } from "./layout.ts";
import {
  kafkaCalls,
  kafkaSection,
  partName,
  pulsarCalls,
  pulsarLabels,
  pulsarProxyPorts,
} from "./names.ts";

export interface Pods {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Undefined for pods that the chart adds on its own, such as Pulsar's proxy. */
  readonly component?: Component;
}

export interface Call {
  readonly from: string;
  readonly to: string;
  readonly ports: readonly { readonly port: number; readonly protocol: "tcp" | "udp" }[];
}

export interface PodPlan {
  readonly pods: readonly Pods[];
  readonly calls: readonly Call[];
}

/** Lists all pods and their connections. Cached, because every NetworkPolicy needs the result. */
export const planPods = once((layout: Layout): PodPlan => {
  const kinds = ["role", "metadata", "objects", "log", "console"] as const;
  const own = kinds.flatMap((kind) =>
    slotsOf(layout, kind).map(({ component, slot }): Pods => {
      const name = slot.kind === "role" ? slot.label : slot.section;
      return { name, labels: podLabels(slot, layout), component };
    }),
  );
  const scheduled = layout.deployment.components
    .filter(({ schedule }) => schedule !== undefined)
    .map((component): Pods => {
      return {
        name: component.name,
        labels: scheduledLabels(component, layout.release),
        component,
      };
    });
  const [kafka, pulsar] = [kafkaPods(layout), pulsarPods(layout)];
  const pods = [...own, ...scheduled, ...kafka.pods, ...pulsar.pods];
  return { pods, calls: [...neededCalls(layout, pods), ...kafka.calls, ...pulsar.calls] };
});

/** Kafka brokers, and the ZooKeeper that the chart adds. */
function kafkaPods(layout: Layout): PodPlan {
  const { release } = layout;
  const found = slotsOf(layout, "brokers");
  const [first] = found;
  if (first === undefined) return { pods: [], calls: [] };
  const labels = (name: string) => ({
    "app.kubernetes.io/name": name,
    "app.kubernetes.io/instance": release,
    "app.kubernetes.io/component": name,
  });
  const keeper = "kafka-keeper";
  const brokers = { name: kafkaSection, labels: labels(kafkaSection), component: first.component };
  return {
    pods: [brokers, { name: keeper, labels: labels(kafkaCalls.keeper) }],
    calls: [
      { from: kafkaSection, to: keeper, ports: tcp(kafkaCalls.client) },
      // A single broker needs no rule, because policies do not apply to connections of a pod to itself.
      ...(first.component.count > 1
        ? [{ from: kafkaSection, to: kafkaSection, ports: tcp(...kafkaCalls.brokers) }]
        : []),
      { from: keeper, to: keeper, ports: tcp(...kafkaCalls.keepers) },
    ],
  };
}

function pulsarPods(layout: Layout): PodPlan {
  const slots = slotsOf(layout, "messages");
  if (slots.length === 0) return { pods: [], calls: [] };
  const section = layout.pulsar;
  const fullName = partName(layout.release, section);
  const pods = pulsarLabels.map(({ label, part, isTask }): Pods => {
    const component = slots.find(({ slot }) => slot.parts.some((one) => one === part))?.component;
    return {
      name: `${section}-${label}`,
      labels: isTask
        ? { "job-name": `${fullName}-${label}` }
        : { app: section, release: layout.release, component: label },
      ...(component === undefined ? {} : { component }),
    };
  });
  const calls = pulsarCalls.map(([from, to, ...ports]) => ({
    from: `${section}-${from}`,
    to: `${section}-${to}`,
    ports: tcp(...ports),
  }));
  return { pods, calls };
}

/** Pods that accept connections for a component. For Pulsar brokers, that is the proxy. */
export function entryPods(component: Component, layout: Layout): Pods | undefined {
  const { pods } = planPods(layout);
  const isBroker = slotsOf(layout, "messages").some(
    (one) => one.component === component && one.slot.parts.includes("broker"),
  );
  return isBroker
    ? pods.find(({ name }) => name === frontName(layout))
    : pods.find((one) => one.component === component);
}

function frontName({ pulsar }: Layout): string {
  return `${pulsar}-proxy`;
}

/** Connections between components of the program. `pulsarCalls` lists those inside Pulsar. */
function neededCalls(layout: Layout, pods: readonly Pods[]): readonly Call[] {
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
    return [{ from: from.name, to: to.name, ports }];
  });
}

function tcp(...ports: readonly number[]): Call["ports"] {
  return ports.map((port) => ({ port, protocol: "tcp" }));
}

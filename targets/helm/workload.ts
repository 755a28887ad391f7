/** Values common to all workloads: resources, placement and environment variables. */
import { noted, type Yaml } from "../../src/emit/artifact.ts";
import type { Labels } from "../../src/emit/kubernetes/layout.ts";
import {
  podAntiAffinity,
  quantities,
  spread as spreadOver,
} from "../../src/emit/kubernetes/pod.ts";
import { type PartRenderer, renderTexts } from "../../src/emit/kubernetes/text.ts";
import { scratchBytes } from "../../src/emit/kubernetes/volumes.ts";
import { repeatedText } from "../../src/emit/target.ts";
import { formatBytes } from "../../src/model/quantity.ts";
import type { Component, Variable } from "../../src/model/schema.ts";
import type { Layout, Placed } from "./layout.ts";
import { partName } from "./names.ts";

/** Requests and limits. Unset amounts become `null` where that is needed to remove a chart default. */
export function resources(component: Component, path: readonly string[], { chart }: Layout) {
  const { requests, limits, devices } = quantities(component);
  const disk = scratchBytes(component);
  const temporary = disk === 0 ? undefined : formatBytes(disk);
  const valuesOf = (kind: string, all: Readonly<Record<string, Yaml>>) =>
    Object.fromEntries(
      Object.entries(all).map(([what, value]) => {
        const usual = chart.defaultOf(...path, "resources", kind, what);
        return [what, value ?? (usual === undefined ? undefined : null)];
      }),
    );
  return {
    requests: valuesOf("requests", requests),
    limits: valuesOf("limits", {
      ...limits,
      "ephemeral-storage": temporary,
      "nvidia.com/gpu": devices,
    }),
  };
}

/** Uses topology spread constraints if the chart supports them, else anti-affinity. */
export function spread(
  component: Component,
  section: string,
  labels: Labels,
  { chart }: Layout,
): Readonly<Record<string, Yaml>> {
  if (component.spread === undefined) return {};
  const path = [section, "topologySpreadConstraints"];
  if (chart.reads(...path) && !chart.isMap(...path))
    return { topologySpreadConstraints: spreadOver(component, labels) };
  return { affinity: { podAntiAffinity: noted(podAntiAffinity(component.spread, labels), {}) } };
}

/** Renders variables for a list such as `extraEnv`. */
export function environment(variables: readonly Variable[], layout: Layout): readonly Yaml[] {
  return renderTexts(variables, partRenderer(layout)).environment;
}

export function partRenderer(layout: Layout): PartRenderer {
  return (part) => {
    switch (part.kind) {
      case "host":
      case "ellipsis":
        return hostOf(part.component, layout);
      case "each":
        return repeatedText(
          part,
          memberHosts(part.component, layout).map((host) => ({ name: host, host })),
        );
      case "environment":
        return part.default ?? "";
      case "self":
        return "";
    }
  };
}

/** The name of the chart's Service for a component. */
function hostOf(component: string, layout: Layout): string {
  const slot = placedAs(component, layout)?.slot;
  if (slot === undefined) return component;
  switch (slot.kind) {
    case "role":
      return layout.fullName;
    case "messages":
      // Clients connect to brokers through Pulsar's proxy.
      return `${partName(layout.release, layout.pulsar)}-proxy`;
    case "log":
    case "console":
      return `${layout.fullName}-${slot.section}`;
    default:
      return partName(layout.release, slot.section);
  }
}

/** Per-pod host names for etcd and Woodpecker. For other components, just the Service name. */
function memberHosts(component: string, layout: Layout): readonly string[] {
  const placed = placedAs(component, layout);
  const host = hostOf(component, layout);
  if (placed?.slot.kind !== "log" && placed?.slot.kind !== "metadata") return [host];
  return Array.from(
    { length: placed.component.count },
    (_, index) => `${host}-${index}.${host}-headless`,
  );
}

/** Undefined if the chart cannot deploy the component. `supports` reports that. */
function placedAs(name: string, { slots }: Layout): Placed | undefined {
  return slots.find(({ component }) => component.name === name);
}

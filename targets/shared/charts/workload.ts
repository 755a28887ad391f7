/** Values common to all workloads: resources, placement and environment variables. */

import { noted, type Yaml } from "../../../src/compiler/artifact.ts";
import { repeatedText } from "../../../src/compiler/target.ts";
import { formatBytes } from "../../../src/ir/quantity.ts";
import type { Component, Variable } from "../../../src/ir/schema.ts";
import type { Labels } from "../kubernetes/layout.ts";
import { neverPruned } from "../kubernetes/objects.ts";
import { podAntiAffinity, probes, quantities, spread } from "../kubernetes/pod.ts";
import { storageClassOf } from "../kubernetes/settings.ts";
import { type PartRenderer, podName, renderTexts } from "../kubernetes/text.ts";
import { scratchBytes } from "../kubernetes/volumes.ts";
import type { Path } from "./entries.ts";
import { type Installation, type Placed, subchartName } from "./installation.ts";

type Amounts = Readonly<Record<string, Yaml>>;

/**
 * Requests and limits. A limit is also the request unless there is one, as in Kubernetes. Left out or `null`, the
 * request would come from a subchart's defaults, and may exceed the limit. `null` removes the remaining defaults.
 */
export function resources(
  component: Component,
  path: Path,
  { chart }: Installation,
): { readonly requests: Amounts; readonly limits: Amounts } {
  const { requests, limits, devices } = quantities(component);
  const disk = scratchBytes(component);
  const amounts = (kind: string, all: Amounts): Amounts =>
    Object.fromEntries(
      Object.entries(all).map(([what, value]) => {
        const usual = chart.defaultOf(...path, "resources", kind, what);
        return [what, value ?? (usual === undefined ? undefined : null)];
      }),
    );
  return {
    requests: amounts("requests", {
      cpu: requests.cpu ?? limits.cpu,
      memory: requests.memory ?? limits.memory,
    }),
    limits: amounts("limits", {
      ...limits,
      "ephemeral-storage": disk === 0 ? undefined : formatBytes(disk),
      "nvidia.com/gpu": devices,
    }),
  };
}

/** A chart's `persistence` values, taken from the component's first persistent volume. */
export function persistence(component: Component, { options, claims }: Installation): Amounts {
  const kept = component.volumes.find((volume) => volume.persistent);
  return {
    enabled: kept !== undefined,
    size: kept && formatBytes(Math.round(kept.sizeBytes)),
    storageClass: kept && storageClassOf(component, options),
    existingClaim: claims.existing.get(component.name),
  };
}

/**
 * For a claim that the chart renders as an object. Argo CD prunes it despite the chart's `helm.sh/resource-policy`.
 * Not for the claim templates of a StatefulSet, which cannot change, and whose claims nobody prunes.
 */
export function ownClaimAnnotations(component: Component, layout: Installation): Yaml {
  const { enabled, existingClaim } = persistence(component, layout);
  return enabled && existingClaim === undefined ? neverPruned : undefined;
}

/** The times of a written `healthcheck`. Without one, a subchart keeps the times that suit its own checks. */
export function writtenProbes(
  { name, health }: Component,
  layout: Installation,
): Amounts | undefined {
  const isStated = layout.deployment.stated?.components[name]?.health;
  if (!(isStated ?? layout.isWritten(["components", name, "health"]))) return undefined;
  const times = Object.entries(probes(health)).map(
    ([probe, { periodSeconds, timeoutSeconds, failureThreshold }]) => [
      probe.replace("Probe", ""),
      { enabled: true, periodSeconds, timeoutSeconds, failureThreshold },
    ],
  );
  return Object.fromEntries(times);
}

/** Uses topology spread constraints if the chart supports them, else anti-affinity. */
export function spreadValues(
  component: Component,
  section: Path,
  labels: Labels,
  layout: Installation,
): Readonly<Record<string, Yaml>> {
  const { chart } = layout;
  if (component.spread === undefined) return {};
  const path = [...section, "topologySpreadConstraints"];
  if (chart.reads(...path) && !chart.isMap(...path))
    return { topologySpreadConstraints: spread(component, labels, layout) };
  const before =
    "This is only a preference, because this chart has no usable setting for a strict spread.";
  const preference = noted(podAntiAffinity(component.spread, labels), { before });
  return { affinity: { podAntiAffinity: preference } };
}

/** Renders variables for a list such as `extraEnv`. */
export function environment(variables: readonly Variable[], layout: Installation): readonly Yaml[] {
  return renderTexts(variables, partRenderer(layout)).environment;
}

export function partRenderer(layout: Installation): PartRenderer {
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
        return part.what === "name" ? podName : "";
    }
  };
}

/** The name of the chart's Service for a component. */
function hostOf(component: string, layout: Installation): string {
  const slot = placedAs(component, layout)?.slot;
  if (slot === undefined) return component;
  switch (slot.kind) {
    case "role":
      return layout.fullName;
    case "messages":
      // Clients connect to brokers through Pulsar's proxy.
      return `${subchartName(layout.pulsar, layout)}-proxy`;
    case "log":
    case "console":
      return `${layout.fullName}-${slot.section}`;
    default:
      return subchartName(slot.section, layout);
  }
}

/** Per-pod host names for etcd and Woodpecker. For other components, just the Service name. */
export function memberHosts(component: string, layout: Installation): readonly string[] {
  const placed = placedAs(component, layout);
  const host = hostOf(component, layout);
  if (placed?.slot.kind !== "log" && placed?.slot.kind !== "metadata") return [host];
  return Array.from(
    { length: placed.component.count },
    (_, index) => `${host}-${index}.${host}-headless`,
  );
}

/** Undefined if the chart cannot deploy the component. `supports` reports that. */
function placedAs(name: string, { slots }: Installation): Placed | undefined {
  return slots.find(({ component }) => component.name === name);
}

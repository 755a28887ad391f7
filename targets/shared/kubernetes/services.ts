/** Ports and names of Services. */

import type { Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { takeName } from "../../../src/compiler/target.ts";
import { publicationPath, type Resolved } from "../../../src/ir/origins.ts";
import { componentsByName, publishedEndpoint } from "../../../src/ir/queries.ts";
import type { Component, Endpoint } from "../../../src/ir/schema.ts";
import { createLimits } from "../support.ts";
import { sharedCodes } from "./codes.ts";
import { type Layout, publicationsOf } from "./layout.ts";

export interface ServicePort {
  readonly endpoint: Endpoint;
  readonly port: number;
}

export function publishedPorts(component: Component, layout: Layout): readonly ServicePort[] {
  return publicationsOf(component, layout).map((one) => ({
    endpoint: publishedEndpoint(layout.deployment, one),
    port: one.port,
  }));
}

export interface PlannedService {
  readonly name: string;
  readonly component: Component;
  readonly ports: readonly ServicePort[];
}

/** Reports each `expose` whose port a Service needs for another endpoint. */
export function checkServicePorts(
  input: Resolved,
  services: readonly PlannedService[],
): readonly Diagnostic[] {
  const limits = createLimits(sharedCodes, input);
  const reported = new Set<Component>();

  for (const { name: service, component, ports } of services)
    for (const { endpoint, port } of ports.filter((entry) => entry.port !== entry.endpoint.port)) {
      const rival = ports.find((other) => other.port === port && other.endpoint !== endpoint);
      if (rival === undefined || reported.has(component)) continue;

      reported.add(component);
      const nameOf = ({ name }: Endpoint): string => `${component.name}.${name}`;
      limits.unsupported(
        "servicePort",
        publicationPath({ component: component.name, endpoint: endpoint.name }),
        { service, port, one: nameOf(endpoint), other: nameOf(rival.endpoint) },
        `Expose one of them on another port, such as ${endpoint.port}.`,
      );
    }
  return limits.diagnostics;
}

/** `spec.ports` of a Service. `nodePort` applies to the first port only. */
export function servicePorts(ports: readonly ServicePort[], nodePort?: number) {
  const taken = new Set<string>();
  return ports.map(({ endpoint, port }, index) => ({
    name: takeName(portName(endpoint.name), taken),
    port,
    targetPort: endpoint.port,
    nodePort: index === 0 ? nodePort : undefined,
    protocol: endpoint.protocol.toUpperCase(),
  }));
}

/** A valid port name: at most 15 characters, at least one letter. */
export function portName(name: string): string {
  const word = name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, 15)
    .replace(/^-+|-+$/g, "");
  return /[a-z]/.test(word) ? word : `port-${word}`.slice(0, 15);
}

/** Whether Kubernetes accepts the name for a Service: an RFC 1035 label. */
export function isServiceName(name: string): boolean {
  return /^[a-z](?:[a-z0-9-]{0,61}[a-z0-9])?$/.test(name);
}

/**
 * The component's aliases that become Services. If several components share an alias, it goes to the one that other
 * products connect to, such as Pulsar's broker.
 */
export function ownAliases(
  component: Component,
  { deployment, connections }: Layout,
): readonly string[] {
  const { components } = deployment;
  const byName = componentsByName(deployment);
  const isUsed = ({ name, group }: Component) =>
    connections.some(({ from, to }) => to === name && byName.get(from)?.group !== group);
  const aliasSets = components.map(({ aliases }) => new Set(aliases));
  return component.aliases.filter((alias) => {
    const all = components.filter((_, index) => aliasSets[index]?.has(alias));
    return isServiceName(alias) && (all.find(isUsed) ?? all[0]) === component;
  });
}

/** The IR as a graph, which each format must reproduce. */
import { isMilvus, portsOf, publishedEndpoint, shareNetwork } from "../../../src/ir/queries.ts";
import type { Component, Deployment, Template, TemplatePart } from "../../../src/ir/schema.ts";
import {
  type Amounts,
  collapsed,
  flattened,
  type Graph,
  type GraphNode,
  hostMark,
  memberMark,
  reduced,
  secretMark,
} from "./graph.ts";

export function graphOf(deployment: Deployment): Graph {
  return {
    nodes: new Map(deployment.components.map((one) => [one.name, nodeOf(one, deployment)])),
    edges: new Set(edgesOf(deployment)),
    published: new Set(
      deployment.publications.map(
        (one) => `${one.port} > ${one.component}:${publishedEndpoint(deployment, one).port}`,
      ),
    ),
  };
}

function nodeOf(component: Component, deployment: Deployment): GraphNode {
  const { logFiles } = deployment;
  const logs =
    logFiles !== undefined && isMilvus(component)
      ? [{ ...logFiles, ...(logFiles.claim && { sizeBytes: 0 }) }]
      : [];
  const kept = [...component.volumes.filter((volume) => volume.persistent), ...logs];
  const { cpu, memory } = component.requirements;
  const command = [...(component.entrypoint ?? []), ...(component.command ?? [])];
  return {
    image: component.image,
    replicas: component.count,
    settings: new Map(
      [...settingsOf(component, deployment)].map(([key, value]) => [
        key,
        withoutAliases(value, deployment),
      ]),
    ),
    ...(command.length === 0
      ? {}
      : {
          command: withoutAliases(
            command.map((text) => textOf(text, component, deployment)).join(" "),
            deployment,
          ),
        }),
    kept: kept.map(({ path }) => path).sort(),
    keptBytes: kept.reduce((total, { sizeBytes }) => total + Math.round(sizeBytes), 0),
    amounts: amounts({
      cpuRequest: cpu.request,
      cpuLimit: cpu.limit,
      memoryRequest: memory.request,
      memoryLimit: memory.limit,
    }),
  };
}

/** Replaces aliases by the names of their components, as the readers of the emitted files do. */
export function withoutAliases(text: string, { components }: Deployment): string {
  return components
    .flatMap(({ name, aliases }) => aliases.map((alias) => [alias, name] as const))
    .reduce((shown, [alias, name]) => shown.replaceAll(alias, name), text);
}

function amounts(all: { [key in keyof Amounts]: number | undefined }): Amounts {
  return Object.fromEntries(
    Object.entries(all).flatMap(([key, value]) =>
      value === undefined ? [] : [[key, Math.round(value)]],
    ),
  );
}

/** The settings of a component by name. Variables override configuration files. */
function settingsOf(component: Component, deployment: Deployment): ReadonlyMap<string, string> {
  const settings = new Map<string, string>();
  const { file, settings: written } = deployment.configuration;
  if (isMilvus(component) && file !== undefined)
    for (const { key, value } of written)
      for (const [name, text] of flattened(value, key)) settings.set(reduced(name), text);
  for (const { name, value } of component.variables)
    settings.set(isMilvus(component) ? reduced(name) : name, textOf(value, component, deployment));
  return settings;
}

export function textOf(text: Template, own: Component, deployment: Deployment): string {
  if (typeof text === "string") return text;
  const rendered = text.map((part) =>
    typeof part === "string" ? part : partOf(part, own, deployment),
  );
  return rendered.includes(memberMark) ? memberMark : collapsed(rendered.join(""));
}

function partOf(part: TemplatePart, own: Component, deployment: Deployment): string {
  switch (part.kind) {
    case "self":
      return part.what === "number" ? memberMark : hostMark(own.name);
    case "host":
    case "ellipsis":
      return hostMark(part.component);
    case "secret":
      return secretMark(part.secret, part.key);
    case "environment":
      return `<environment ${part.variable}>`;
    case "each": {
      const { count = 1 } = deployment.components.find(({ name }) => name === part.component) ?? {};
      const members = Array.from({ length: count }, (_, index) =>
        part.text
          .map((one) => {
            if (typeof one === "string") return one;
            return one.what === "number" ? String(index + one.offset) : hostMark(part.component);
          })
          .join(""),
      );
      return collapsed(members.join(part.separator));
    }
  }
}

/** Connections between components that a network allows. */
function edgesOf(deployment: Deployment): readonly string[] {
  return deployment.connections
    .filter(({ from, to }) => from === to || shareNetwork(deployment, from, to))
    .flatMap((one) => portsOf(deployment, one).map((port) => `${one.from} > ${one.to}:${port}`));
}

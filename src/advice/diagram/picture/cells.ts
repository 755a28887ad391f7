/** One component in the picture: its name, count, ports, place in the start order and findings. */

import { type Diagnostic, isError } from "../../../base/diagnostics/diagnostic.ts";
import type { RoleName } from "../../../catalog/lines.ts";
import { roleNamed } from "../../../catalog/milvus/roles.ts";
import { hostPortText, isLoopback, isMilvus } from "../../../ir/queries.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { type Entrance, type Graph, graphOf, shownAddress } from "../graph.ts";
import type { Findings } from "./findings.ts";
import { around, column, fontSizes, row, type Shape, type Tone, textShape } from "./shapes.ts";

/** Everything needed to draw one cluster. */
export interface Subject {
  readonly deployment: Deployment;
  readonly graph: Graph;
  readonly findings: Findings;
  /** The stage of each component and job in the start order, from 1. */
  readonly stages: ReadonlyMap<string, number>;
}

export function subjectOf(
  deployment: Deployment,
  findings: Findings,
  target: Parameters<typeof graphOf>[1],
): Subject {
  const graph = graphOf(deployment, target);
  const stages = graph.startOrder.flatMap((names, index) =>
    names.map((name) => [name, index + 1] as const),
  );
  // Kubernetes has no networks.
  const declared = graph.target?.platform === "kubernetes" ? [] : deployment.networks;
  const internalNames = new Set(graph.networks.flatMap((one) => (one.internal ? one.name : [])));
  const networks = declared.map((network) => ({
    ...network,
    internal: internalNames.has(network.name),
  }));
  return { deployment: { ...deployment, networks }, graph, findings, stages: new Map(stages) };
}

export const entranceHeight = 32;

/** Up to this many members are drawn as blocks. Larger counts appear as text, such as `×9`. */
const drawnMembers = 8;

export interface CellStyle {
  /** A `top` cell omits its published ports, which are drawn above it. A `store` cell shows its members as blocks. */
  readonly tier: "top" | "role" | "store";
  readonly tone: Tone;
  readonly label?: string;
}

/** Draws a component or job without a border, because several can share a card. */
export function cellOf(
  subject: Subject,
  name: string,
  { tier, tone, label = name }: CellStyle,
): Shape {
  const { deployment, graph, findings } = subject;
  const component = deployment.components.find((one) => one.name === name);
  const count = component?.count ?? 1;
  const storesData = tier === "store" && tone !== "service";
  const hasBlocks = component !== undefined && storesData && count <= drawnMembers;
  const suffix = count === 1 || hasBlocks ? {} : { suffix: { text: `×${count}`, tone } };
  const title = textShape(label, { size: fontSizes.name, bold: true, tone: "ink", ...suffix });
  const inside = tier === "top" ? [] : graph.outside.filter((one) => one.component === name);
  const shapes = [
    ...stageOf(subject, name),
    column(1, [title, textShape(captionOf(subject, name, tier))]),
    ...(hasBlocks ? [blocksOf(count, tone)] : []),
    ...inside.map((one) => entranceOf(graph, one, one.endpoint)),
    ...markOf(findings.get(name)),
  ];
  return { ...row(10, shapes), component: name, title: titleOf(subject, name, component) };
}

/** The caption lists the ports that other components connect to, or falls back to the component's first port. */
function captionOf({ deployment, graph }: Subject, name: string, tier: CellStyle["tier"]): string {
  const component = deployment.components.find((one) => one.name === name);
  if (component === undefined) return "runs once";
  const calls = graph.connections.filter(({ from, to }) => to === name && from !== name);
  const used = tier === "top" ? [] : [...new Set(calls.map(({ port }) => port))];
  const ports = used.length > 0 ? used : component.endpoints.slice(0, 1).map(({ port }) => port);
  return ports.map((port) => `:${port}`).join(" ");
}

/** Returns false for a target that starts the components in its own way, as Helm and the operator do. */
export function hasStartOrder({ target }: Graph): boolean {
  return target?.startsInstead === undefined;
}

function stageOf({ graph, stages }: Subject, name: string): Shape[] {
  const stage = hasStartOrder(graph) ? stages.get(name) : undefined;
  return stage === undefined ? [] : [stageBadge(stage, `starts in step ${stage}`)];
}

/** An ordinal, because a plain number before a name reads as a number of replicas. */
export function stageBadge(stage: number, title: string): Shape {
  const text = ["1st", "2nd", "3rd"][stage - 1] ?? `${stage}th`;
  const label = textShape(text, { tone: "muted", align: "middle" });
  const margin = { x: (32 - label.width) / 2, y: (22 - label.height) / 2 };
  return around(label, margin, { look: "circle", tone: "muted", title });
}

function circleOf(text: string, tone: Tone, title: string): Shape {
  const label = textShape(text, { tone: "inverse", bold: true, align: "middle" });
  const size = 22;
  const margin = { x: (size - label.width) / 2, y: (size - label.height) / 2 };
  return around(label, margin, { look: "mark", tone, title });
}

function blocksOf(count: number, tone: Tone): Shape {
  const block: Shape = { ...row(0, []), look: "block", tone, width: 11, height: 20 };
  return row(
    4,
    Array.from({ length: count }, () => block),
  );
}

/** Draws a published port as a pill, which is green if the port is bound to a loopback address. */
export function entranceOf(graph: Graph, entrance: Entrance, endpoint?: string): Shape {
  const place = `${shownAddress(graph, entrance) ?? ""}:${hostPortText(entrance)}`;
  const text = endpoint === undefined ? place : `${endpoint} ${place}`;
  const size = endpoint === undefined ? fontSizes.name : fontSizes.small;
  const tone = isLocal(entrance) ? "local" : "open";
  const label = textShape(text, { size, tone: "inverse", bold: true, align: "middle" });
  // Makes the shape wide enough for the word "balancer" below it.
  const margin =
    endpoint === undefined
      ? { x: Math.max(16, (84 - label.width) / 2), y: (entranceHeight - label.height) / 2 }
      : { x: 9, y: 4 };
  const title = `${text}: ${describeReach(graph, entrance)}`;
  return around(label, margin, { look: "pill", tone, title });
}

export function isLocal({ address }: Entrance): boolean {
  return address !== undefined && isLoopback(address);
}

/** Returns who can use a published port, in the words of the target's platform. */
export function describeReach({ target }: Graph, entrance: Entrance): string {
  if (target?.platform !== "kubernetes")
    return isLocal(entrance) ? "reachable from this host only" : "reachable from other hosts";

  const isForwarded = target.reach.some(
    ({ through, allowed, ports }) =>
      through !== undefined && allowed && ports.some(({ port }) => port === entrance.targetPort),
  );
  if (isForwarded) return "reachable from outside Kubernetes";
  return isLocal(entrance) ? "intended for its own namespace" : "reachable from inside Kubernetes";
}

/** Draws one badge for all findings. It shows their count, in the colour of the highest severity. */
export function markOf(found: readonly Diagnostic[] = []): Shape[] {
  if (found.length === 0) return [];
  const tone = found.some(isError) ? "error" : "warning";
  const title = found.map(({ severity, message }) => `${severity}: ${message}`).join("\n");
  return [circleOf(found.length === 1 ? "!" : String(found.length), tone, title)];
}

function titleOf({ deployment, graph }: Subject, name: string, component?: Component): string {
  if (component === undefined) return `${name}: runs once`;
  const { count, identity } = component;
  const networks = deployment.networks.filter(({ members }) => members.includes(name));
  const calls = graph.connections.filter(({ from }) => from === name);
  return [
    isMilvus(component) ? `${name}: ${summaryOf(component)}` : name,
    ...(count > 1 ? [`${count} ${identity}`] : []),
    ...(networks.length === 0 ? [] : [`in ${networks.map((one) => one.name).join(" and ")}`]),
    ...calls.map(({ to, port, why }) => `uses ${to}:${port}: ${why}`),
  ].join("\n");
}

/** Returns the role's summary without its trailing note about Milvus versions, since a picture shows one version. */
export function summaryOf({ role }: Component): string {
  return roleNamed(role as RoleName).summary.replace(/ \(.*\)$/, "");
}

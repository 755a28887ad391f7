/** Builds the picture of a deployment as plain data: title, tiers, lines and legend. */
import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { hostPortText } from "../../../ir/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import type { graphOf } from "../graph.ts";
import { cardsOf } from "./cards.ts";
import {
  describeReach,
  hasStartOrder,
  isLocal,
  markOf,
  type Subject,
  stageBadge,
  subjectOf,
} from "./cells.ts";
import { linesOf } from "./connections.ts";
import { findingsIn } from "./findings.ts";
import { type Layout, layoutOf, space } from "./layout.ts";
import {
  around,
  column,
  fitted,
  fontSizes,
  type Picture,
  row,
  type Shape,
  type Tone,
  textShape,
} from "./shapes.ts";
import { tiersOf } from "./tiers.ts";

export interface PictureOptions {
  /** Errors and warnings to show as badges on the components. Diagnostics about other clusters are ignored. */
  readonly diagnostics?: readonly Diagnostic[];
  /** If set, the picture shows what this target deploys, and how many unneeded connections it allows. */
  readonly target?: Parameters<typeof graphOf>[1];
}

export function pictureOf(
  resolved: Resolved,
  { diagnostics = [], target }: PictureOptions = {},
): Picture {
  const deployment = withoutMetrics(resolved.deployment);
  const subject = subjectOf(deployment, findingsIn(resolved, diagnostics), target);
  const layout = layoutOf(subject, cardsOf(subject, tiersOf(deployment)));
  const { width, bottom, networks, entrances, top, coordinators, workers, stores } = layout;
  const header = headerOf(subject, width - 2 * space.edge);
  const footer = { ...footerOf(subject, layout), x: space.edge, y: bottom + 20 };
  const placed = [...entrances, ...top, ...coordinators, ...workers, ...stores];
  return {
    title: `${deployment.name}: ${kindOf(deployment)}`,
    description: descriptionOf(subject),
    width,
    height: footer.y + footer.height + space.edge,
    networks,
    lines: linesOf(subject, layout),
    shapes: [
      { ...header, x: space.edge, y: space.edge },
      ...placed.map(({ shape }) => shape),
      // On Kubernetes, a Service spreads the connections.
      ...(target?.table.platform === "kubernetes" ? [] : balancersOf(layout)),
      footer,
    ],
  };
}

/** Leaves out the connections of Prometheus: it connects to everything, which would hide all other connections. */
function withoutMetrics(whole: Deployment): Deployment {
  const monitors = whole.components.filter(({ hostOnly }) => hostOnly).map(({ name }) => name);
  const connections = whole.connections.filter(
    ({ from, to }) => !monitors.includes(from) || monitors.includes(to),
  );
  const used = new Set(connections.map(({ to }) => to));
  const externals = whole.externals.filter(({ name }) => monitors.length === 0 || used.has(name));
  return { ...whole, connections, externals };
}

function kindOf({ mode, milvusVersion }: Deployment): string {
  return `Milvus ${milvusVersion}, ${mode}`;
}

function headerOf({ deployment, findings }: Subject, width: number): Shape {
  const kind = textShape(kindOf(deployment), { size: 14 });
  const size = fontSizes.title;
  const name = fitted(deployment.name, width - kind.width - 60, size, true);
  return row(12, [
    textShape(name, { size, tone: "ink", bold: true }),
    ...markOf(findings.get(undefined)),
    kind,
  ]);
}

/** Draws a "balancer" label below each published port that goes through a load balancer. */
function balancersOf({ entrances }: Layout): Shape[] {
  return entrances
    .filter(({ isBalanced }) => isBalanced)
    .map(({ shape: { x, y, width, height, tone } }) => {
      const label = around(
        textShape("balancer", { align: "middle" }),
        { x: 9, y: 3 },
        { look: "chip", tone },
      );
      return { ...label, x: x + (width - label.width) / 2, y: y + height + 12 };
    });
}

/** Draws the legend, with only the symbols that the picture uses. */
function footerOf({ graph }: Subject, { width }: Layout): Shape {
  const openFirst = graph.outside.toSorted((a, b) => Number(isLocal(a)) - Number(isLocal(b)));
  const reaches = new Map(
    openFirst.map((entrance) => [describeReach(graph, entrance), isLocal(entrance)]),
  );
  const signs = [
    ...(hasStartOrder(graph) ? [[stageBadge(1, ""), textShape("start order")]] : []),
    ...[...reaches].map(([text, local]) => [dotOf(local ? "local" : "open"), textShape(text)]),
  ];
  const beyond = graph.target?.opensBeyond.length ?? 0;
  const remark = `${graph.target?.name} also allows ${beyond} unneeded connections`;
  return column(8, [
    row(
      24,
      signs.map((shapes) => row(7, shapes)),
    ),
    ...(beyond === 0 ? [] : [textShape(fitted(remark, width - 2 * space.edge, fontSizes.small))]),
  ]);
}

function dotOf(tone: Tone): Shape {
  return { ...row(0, []), look: "pill", tone, width: 18, height: 12 };
}

/** Describes the picture for screen readers. */
function descriptionOf({ graph }: Subject): string {
  const components = graph.vertices
    .filter(({ kind }) => kind === "component")
    .map(({ name, count }) => (count === 1 ? name : `${name} ×${count}`));
  const external = graph.vertices.filter(({ kind }) => kind === "external");
  const entrances = graph.outside.map(
    (one) =>
      `port ${hostPortText(one)} leads to ${one.component} and is ${describeReach(graph, one)}`,
  );
  return [
    `Components: ${components.join(", ")}.`,
    ...(external.length === 0 ? [] : [`Uses ${external.map(({ name }) => name).join(", ")}.`]),
    ...(entrances.length === 0
      ? ["No port is published."]
      : [`In this cluster, ${entrances.join("; ")}.`]),
  ].join(" ");
}

/**
 * Simplifies a graph for DOT and Mermaid diagrams. Groups each product's processes in a box, shows ports only once, and
 * merges the arrows that a whole box has in common.
 */
import { compareText } from "../../base/text/lists.ts";
import { hostPortText } from "../../ir/queries.ts";
import { edgesOf, type Graph, shownAddress, type Vertex } from "./graph.ts";

export interface Box {
  /** The name that arrows use for the box. No vertex has the same name. */
  readonly name: string;
  readonly title: string;
  readonly vertices: readonly Vertex[];
}

/** `from` and `to` each name a vertex or a box. A box stands for all the vertices in it. */
export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly label: string;
}

export interface Drawing {
  /** Boxes and single vertices, in the order of the graph. A group with only one vertex has no box. */
  readonly parts: readonly (Box | Vertex)[];
  /** The label lines of each vertex: its name and count, its incoming ports, and the ports used between its members. */
  readonly texts: ReadonlyMap<string, readonly string[]>;
  readonly entrances: readonly { readonly to: string; readonly label: string }[];
  readonly connections: readonly Arrow[];
  /** Connections that the target allows although they are not needed. They have no direction. */
  readonly opened: readonly Arrow[];
  /** A note shown instead of the `opened` arrows if there are too many to draw. */
  readonly remark: string | undefined;
}

/** The maximum number of unneeded connections to draw. More would obscure the needed ones. */
const drawnPairs = 10;

export function isBox(part: Box | Vertex): part is Box {
  return "vertices" in part;
}

export function drawingOf(graph: Graph): Drawing {
  const { vertices, outside, target } = graph;
  const parts = partsOf(graph);
  const boxes = parts.filter(isBox);
  const edges = edgesOf(graph);
  const others = edges.filter(({ from, to }) => from !== to);
  const shared = sharedPorts(others);
  const texts = new Map(
    vertices.map((vertex) => {
      const own = edges.find(({ from, to }) => from === vertex.name && to === vertex.name);
      return [vertex.name, vertexLabel(vertex, shared.get(vertex.name), own?.ports)];
    }),
  );
  const arrows = others.map(({ from, to, ports }) => ({
    from,
    to,
    label: shared.has(to) ? "" : ports.join(", "),
  }));
  const pairs = (target?.opensBeyond ?? []).map(([from, to]) => ({ from, to, label: "" }));
  const opened = merged(pairs, boxes);
  const isDrawn = target === undefined || opened.length <= drawnPairs;
  return {
    parts,
    texts,
    entrances: outside.map((entrance) => ({
      to: entrance.component,
      label: [shownAddress(graph, entrance), hostPortText(entrance)].filter(Boolean).join(":"),
    })),
    connections: merged(arrows, boxes),
    opened: isDrawn ? opened : [],
    remark: isDrawn
      ? undefined
      : `${target.name} also allows ${pairs.length} unneeded connections between components`,
  };
}

function partsOf({ vertices }: Graph): (Box | Vertex)[] {
  return [...Map.groupBy(vertices, ({ group }) => group)].map(([name, list]) =>
    list.length === 1 ? (list[0] as Vertex) : { name: `[${name}]`, title: name, vertices: list },
  );
}

/** Finds the vertices whose incoming edges all use the same ports. These ports label the vertex, not each arrow. */
function sharedPorts(edges: readonly { to: string; ports: number[] }[]): Map<string, number[]> {
  const byTarget = [...Map.groupBy(edges, ({ to }) => to)];
  return new Map(
    byTarget.flatMap(([to, all]) => {
      const lists = new Map(all.map(({ ports }) => [ports.join(), ports]));
      return lists.size === 1 ? [[to, [...lists.values()].flat()]] : [];
    }),
  );
}

function vertexLabel(
  { name, count, after }: Vertex,
  ports: readonly number[] | undefined,
  own: readonly number[] | undefined,
): string[] {
  return [
    count === 1 ? name : `${name} x${count}`,
    ...(ports === undefined ? [] : [ports.join(", ")]),
    ...(own === undefined || count === 1 ? [] : [ownText(own, ports)]),
    ...(after === undefined ? [] : [`after ${after.join(", ")}`]),
  ];
}

function ownText(own: readonly number[], ports: readonly number[] | undefined): string {
  return own.join() === ports?.join()
    ? "also between replicas"
    : `between replicas: ${own.join(", ")}`;
}

/** If all vertices in a box have the same arrow, draws it once for the box. Outgoing arrows are merged first. */
function merged(arrows: readonly Arrow[], boxes: readonly Box[]): Arrow[] {
  const fromBoxes = boxes.reduce((all, box) => mergeEnd(all, box, "from", "to"), [...arrows]);
  return boxes.reduce((all, box) => mergeEnd(all, box, "to", "from"), fromBoxes);
}

function mergeEnd(
  arrows: readonly Arrow[],
  { name, vertices }: Box,
  end: "from" | "to",
  other: "from" | "to",
): Arrow[] {
  const members = vertices.filter(({ kind }) => kind !== "job").map((vertex) => vertex.name);
  if (members.length < 2) return [...arrows];
  const inside = new Set([name, ...members]);
  const crossing = arrows.filter((arrow) => inside.has(arrow[end]) && !inside.has(arrow[other]));
  const byOther = Map.groupBy(crossing, (arrow) => `${arrow[other]} ${arrow.label}`);
  const whole = [...byOther.values()].filter((list) => list.length === members.length);
  const gone = new Set(whole.flat());
  const added = whole.map(([first]) => ({ ...(first as Arrow), [end]: name }));
  return [...arrows.filter((arrow) => !gone.has(arrow)), ...added.sort(byEnds)];
}

function byEnds(a: Arrow, b: Arrow): number {
  return compareText(a.from, b.from) || compareText(a.to, b.to);
}

/** Prints the graph as text: start order, connections, published ports, networks. */

import { compareText } from "../../base/text/lists.ts";
import { hostPortText } from "../../ir/queries.ts";
import { endText, isStranger, type Protection, portsText, type Reach } from "../../ir/reach.ts";
import { sizeLine } from "../../ir/size.ts";
import type { Entrance, Graph } from "./graph.ts";

export function graphText(graph: Graph): string {
  const limit = graph.hasOwnValues ? ", not counting overrides and the charts' defaults" : "";
  const size = sizeLine(graph.size) + limit;
  const sections = [
    `${graph.cluster}: ${graph.mode}, Milvus ${graph.milvusVersion}\n${size}`,
    section(
      startTitle(graph),
      graph.startOrder.map((stage, index) => stageLine(graph, stage, index)),
    ),
    section("Connections", connectionLines(graph)),
    // Kubernetes has neither host ports nor networks. The rows of its table say who is let in.
    ...(graph.target?.platform === "kubernetes"
      ? []
      : [
          section("Published ports", graph.outside.map(entranceLine)),
          section("Networks", graph.networks.map(networkLine)),
        ]),
    ...(graph.target === undefined
      ? []
      : [...reachSections(graph, graph.target), targetSection(graph.target)]),
  ];
  return `${sections.join("\n\n")}\n`;
}

function startTitle({ target }: Graph): string {
  return target?.startsInstead === undefined
    ? "Start order"
    : `Start order (not enforced: ${target.name} ${target.startsInstead})`;
}

function stageLine(graph: Graph, stage: readonly string[], index: number): string {
  const names = stage.map((name) => {
    const vertex = graph.vertices.find((one) => one.name === name);
    if (vertex?.kind === "job") return `${name} (once)`;
    const counted = vertex === undefined || vertex.count === 1 ? name : `${name} x${vertex.count}`;
    return vertex?.after ? `${counted} (after ${vertex.after.join(", ")})` : counted;
  });
  return `${index + 1}. ${names.join(", ")}`;
}

function connectionLines(graph: Graph): string[] {
  return graph.vertices.flatMap(({ name }) => {
    const connections = graph.connections.filter(({ from }) => from === name);
    if (connections.length === 0) return [];
    const ends = connections.map(({ to, port }) =>
      to === name ? `itself:${port}` : `${to}:${port}`,
    );
    const width = Math.max(...ends.map((end) => end.length));
    return [
      name,
      ...connections.map(({ why }, index) => `  ${ends[index]?.padEnd(width)}  ${why}`),
    ];
  });
}

function entranceLine(entrance: Entrance): string {
  const { component, endpoint, port, targetPort, address, balanced } = entrance;
  const where = address === undefined ? "all addresses" : address;
  const to = port === targetPort ? "" : ` to ${targetPort}`;
  const through = balanced ? ", through a load balancer" : "";
  return `${component}.${endpoint}: port ${hostPortText(entrance)}${to} on ${where}${through}`;
}

function networkLine(network: Graph["networks"][number]): string {
  const { name, internal, members, neighbours = [] } = network;
  const kind = internal ? " (internal: closed to the outside, but reachable from the host)" : "";
  const others = neighbours.length === 0 ? "" : `; application services: ${neighbours.join(", ")}`;
  return `${name}${kind}: ${members.join(", ")}${others}`;
}

/** The rows of the table that the sections above do not show. */
function reachSections(graph: Graph, target: NonNullable<Graph["target"]>): string[] {
  const { name, reach } = target;
  const allowed = reach.filter((row) => row.allowed && row.to.kind !== "unknown");
  const added = allowed.filter(({ origin, to }) => origin.kind === "addition" && to.kind === "own");
  const incoming = allowed.filter(({ from }) => isStranger(from, graph));
  const outgoing = allowed.filter(({ to }) => to.kind !== "own");
  const blocked = reach.filter((row) => !row.allowed);

  const optional = (title: string, rows: readonly Reach[]) =>
    rows.length === 0 ? [] : [section(title, reachLines(rows))];
  return [
    ...optional("Connections added by overrides", added),
    section(`Incoming connections allowed by ${name}`, reachLines(incoming)),
    section("What protects these ports", protectionLines(target)),
    section(`Outgoing connections allowed by ${name}`, reachLines(outgoing)),
    ...optional(`Needed, but blocked by ${name}`, blocked),
  ];
}

const protectionTexts: Readonly<Record<Protection, string>> = {
  none: "nothing",
  "known-password": "a password that isn't secret",
  login: "authentication",
  certificate: "a client certificate",
  "metrics-only": "they only serve metrics",
};

function protectionLines({ openPorts }: NonNullable<Graph["target"]>): string[] {
  return [...Map.groupBy(openPorts, ({ protection }) => protection)].map(
    ([protection, listeners]) => {
      const ports = listeners.map(({ name, port }) =>
        port === undefined ? `the internal ports of ${name}` : `${name}:${port}`,
      );
      return `${protectionTexts[protection]}: ${[...new Set(ports)].join(", ")}`;
    },
  );
}

/** `a, b -> c, port 80 (why)`. Rows that differ in only one end share a line. */
function reachLines(rows: readonly Reach[]): string[] {
  const detailOf = (row: Reach) =>
    `${row.through ? ` through ${row.through}` : ""}, ${portsText(row)} (${row.origin.why})`;
  const groups = Map.groupBy(
    rows,
    (row) => endText(row.from.kind === "own" ? row.to : row.from) + detailOf(row),
  );

  return [...groups.values()].map((group) => {
    const ends = (side: "from" | "to") =>
      [...new Set(group.map((row) => endText(row[side])))].join(", ");
    return `${ends("from")} -> ${ends("to")}${detailOf(group[0] as Reach)}`;
  });
}

/** Lists the connections that the target allows but the cluster does not need. */
function targetSection({ name, opensBeyond }: NonNullable<Graph["target"]>): string {
  const title = `Also allowed by ${name}, but not needed`;
  const lines = [...Map.groupBy(opensBeyond, ([first]) => first)].map(([first, pairs]) => {
    const others = pairs.map(([, second]) => second).sort(compareText);
    return `${first} – ${others.join(", ")}`;
  });
  return section(title, lines);
}

function section(title: string, lines: readonly string[]): string {
  const shown = lines.length === 0 ? ["none"] : lines;
  return `${title}\n${shown.map((line) => `  ${line}`).join("\n")}`;
}

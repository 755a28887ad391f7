/** Prints the graph as text: start order, connections, published ports, networks. */
import { sizeLine } from "../model/size.ts";
import { compareText, groupBy } from "../text/lists.ts";
import type { Entrance, Graph } from "./graph.ts";

export function graphText(graph: Graph): string {
  const sections = [
    `${graph.cluster}: ${graph.mode}, Milvus ${graph.milvusVersion}\n${sizeLine(graph.size)}`,
    section(
      "Start order",
      graph.startOrder.map((stage, index) => stageLine(graph, stage, index)),
    ),
    section("Connections", connectionLines(graph)),
    section("Published ports", graph.outside.map(entranceLine)),
    section("Networks", graph.networks.map(networkLine)),
    ...(graph.target === undefined ? [] : [targetSection(graph.target)]),
  ];
  return `${sections.join("\n\n")}\n`;
}

function stageLine(graph: Graph, stage: readonly string[], index: number): string {
  const names = stage.map((name) => {
    const vertex = graph.vertices.find((one) => one.name === name);
    if (vertex?.kind === "job") return `${name} (once)`;
    return vertex === undefined || vertex.count === 1 ? name : `${name} x${vertex.count}`;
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
  return `${component}.${endpoint}: port ${port}${to} on ${where}${through}`;
}

function networkLine({ name, internal, members }: Graph["networks"][number]): string {
  const kind = internal ? " (internal: no connections from or to the outside)" : "";
  return `${name}${kind}: ${members.join(", ")}`;
}

/** Lists the connections that the target allows but the cluster does not need. */
function targetSection({ name, opensBeyond }: NonNullable<Graph["target"]>): string {
  const title = `Also allowed by ${name}, but not needed`;
  const lines = [...groupBy(opensBeyond, ([first]) => first)].map(([first, pairs]) => {
    const others = pairs.map(([, second]) => second).sort(compareText);
    return `${first} – ${others.join(", ")}`;
  });
  return section(title, lines);
}

function section(title: string, lines: readonly string[]): string {
  const shown = lines.length === 0 ? ["none"] : lines;
  return `${title}\n${shown.map((line) => `  ${line}`).join("\n")}`;
}

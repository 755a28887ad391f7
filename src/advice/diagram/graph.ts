/** The graph of a deployment: start order, connections, and published ports. */

import { compareText } from "../../base/text/lists.ts";
import { startOrder } from "../../compiler/passes/order/stages.ts";
import { isBalanced, listAfter, portsOf, publishedEndpoint } from "../../ir/queries.ts";
import {
  type DeployedNetwork,
  endText,
  entrancesTo,
  type Listener,
  type Reach,
  type ReachTable,
} from "../../ir/reach.ts";
import type { Deployment, Connection as Needed, Publication } from "../../ir/schema.ts";
import { type ClusterSize, sizeOf } from "../../ir/size.ts";

/** What a target makes of a deployment. */
export interface Deployed {
  readonly table: ReachTable;
  /** See `Target.startsInstead`. */
  readonly startsInstead?: string | undefined;
  readonly startDependencies?: Deployment["startDependencies"] | undefined;
}

interface TargetPart {
  readonly name: string;
  readonly platform: ReachTable["platform"];
  readonly startsInstead: string | undefined;
  /** The pairs of components that the target lets connect although they need not. */
  readonly opensBeyond: readonly [string, string][];
  readonly reach: readonly Reach[];
  /** The ports that others reach. */
  readonly openPorts: readonly Pick<Listener, "name" | "port" | "kind" | "protection">[];
}

export interface Vertex {
  readonly name: string;
  /** `component`: deployed; `job`: runs once at startup; `external`: a service outside the deployment. */
  readonly kind: "component" | "job" | "external";
  readonly count: number;
  /** The group: `milvus`, or the product name. */
  readonly group: string;
  /** The components in its `after`, if it has one. */
  readonly after?: readonly string[];
}

export interface Connection extends Needed {
  readonly endpoint: string;
  readonly port: number;
}

export interface Entrance extends Publication {
  readonly targetPort: number;
  readonly balanced: boolean;
}

export interface Graph {
  readonly cluster: string;
  readonly mode: Deployment["mode"];
  readonly milvusVersion: string;
  readonly size: ClusterSize;
  /** `size` is that of the statements, and own values or the charts' defaults may change it. */
  readonly hasOwnValues?: true;
  readonly vertices: readonly Vertex[];
  readonly startOrder: readonly (readonly string[])[];
  readonly connections: readonly Connection[];
  readonly outside: readonly Entrance[];
  readonly networks: readonly DeployedNetwork[];
  readonly target?: TargetPart | undefined;
}

export function graphOf(deployment: Deployment, target?: Deployed): Graph {
  const { name: cluster, mode, milvusVersion, components } = deployment;
  const groups = new Map(components.map(({ name, product }) => [name, product]));
  const startDependencies = target?.startDependencies ?? deployment.startDependencies;
  return {
    cluster,
    mode,
    milvusVersion,
    size: sizeOf(deployment),
    ...(deployment.ownValues && { hasOwnValues: true }),
    vertices: [
      ...components.map(({ name, count, product }) => {
        const after = listAfter(deployment, name);
        return { ...vertex("component", name, product, count), ...(after.length > 0 && { after }) };
      }),
      ...deployment.jobs.map(({ name, component }) => vertex("job", name, groups.get(component))),
      ...deployment.externals.map(({ name }) => vertex("external", name)),
    ],
    startOrder: startOrder({ ...deployment, startDependencies }),
    connections: deployment.connections
      .flatMap((one) =>
        portsOf(deployment, one).map((port) => ({
          ...one,
          endpoint: one.endpoint ?? one.to,
          port,
        })),
      )
      .sort(byEnds),
    outside: deployment.publications.map((publication) => ({
      ...publication,
      targetPort: publishedEndpoint(deployment, publication).port,
      balanced: isBalanced(deployment, publication),
    })),
    networks: target?.table.networks ?? deployment.networks,
    target: target && {
      name: target.table.target,
      platform: target.table.platform,
      startsInstead: target.startsInstead,
      opensBeyond: unneededPairs(deployment, target.table),
      reach: target.table.rows.map(withoutPlace),
      openPorts: openPortsOf(target.table),
    },
  };
}

function openPortsOf(table: ReachTable): TargetPart["openPorts"] {
  return table.listeners
    .filter(({ name, port }) => entrancesTo(table, name, port).length > 0)
    .map(({ name, port, kind, protection }) => ({ name, port, kind, protection }));
}

function withoutPlace({ origin: { kind, why }, ...row }: Reach): Reach {
  const ports = row.ports.map(({ port, protocol }) => ({ port, protocol }));
  return { ...row, ports, origin: { kind, why } };
}

function vertex(kind: Vertex["kind"], name: string, group = name, count = 1): Vertex {
  return { name, kind, count, group };
}

/** Returns the host address of a published port. A Service of Kubernetes has none. */
export function shownAddress({ target }: Graph, { address }: Entrance): string | undefined {
  return target?.platform === "kubernetes" ? undefined : address;
}

/** One edge for each pair of vertices, with all its ports. */
export function edgesOf({ connections }: Graph): { from: string; to: string; ports: number[] }[] {
  return [...Map.groupBy(connections, ({ from, to }) => `${from} ${to}`).values()].map((all) => {
    const { from, to } = all[0] as Connection;
    return { from, to, ports: [...new Set(all.map(({ port }) => port))] };
  });
}

/** Components that accept all connections from the same network, or from anybody, reach each other. */
function unneededPairs(
  deployment: Deployment,
  { rows, componentOf }: ReachTable,
): [string, string][] {
  const needed = new Set(
    deployment.connections.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]),
  );
  const sources = Map.groupBy(
    rows.filter(({ origin }) => origin.kind === "unfiltered"),
    ({ to }) => (to.kind === "own" ? (componentOf?.get(to.name) ?? to.name) : ""),
  );
  const sourcesOf = (name: string) => (sources.get(name) ?? []).map(({ from }) => endText(from));

  const names = deployment.components.map(({ name }) => name).sort(compareText);
  return names.flatMap((name, index) =>
    names
      .slice(index + 1)
      .filter((other) => !needed.has(`${name} ${other}`))
      .filter((other) => sourcesOf(name).some((source) => sourcesOf(other).includes(source)))
      .map((other): [string, string] => [name, other]),
  );
}

function byEnds(a: Connection, b: Connection): number {
  return compareText(a.from, b.from) || compareText(a.to, b.to) || a.port - b.port;
}

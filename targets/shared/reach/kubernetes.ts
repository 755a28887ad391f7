/** The table of a target for Kubernetes, from its pods. */
import { listenersOf } from "../../../src/catalog/listeners.ts";
import { addedConnections, unknownServices } from "../../../src/catalog/outbound.ts";
import {
  anybody,
  type DeployedNetwork,
  endText,
  hasPort,
  isOwn,
  type Listener,
  neededRow,
  openRow,
  own,
  type Reach,
  type ReachTable,
  withConsoleRows,
} from "../../../src/ir/reach.ts";
import type { Layout } from "../kubernetes/layout.ts";
import { doorRows, exposedRows, monitorRows, statedDoors } from "./entrances.ts";
import { exitRows, unknownRow } from "./exits.ts";
import type { PodSet, Workloads } from "./pods.ts";

export function kubernetesReach(layout: Layout, workloads: Workloads): ReachTable {
  const { target, client, options } = layout;
  const { pods, calls, otherRows = [] } = workloads;

  const known = [
    ...calls,
    ...rowsIn(layout, workloads),
    ...otherRows,
    ...rowsOut(layout, workloads),
  ];
  const filtered = [...known, ...unknownRows(layout, workloads, known)];
  const unfiltered = pods.filter(({ owner }) => !options.hasPolicies || owner === undefined);
  const rows = [
    ...(options.hasPolicies ? filtered : filtered.map((row) => withoutOurPolicies(row, otherRows))),
    ...unfiltered.flatMap((podSet) => unfilteredRows(podSet, layout, otherRows)),
  ];

  const entry = pods.find(({ serves }) => serves === client.component);
  return withConsoleRows({
    target,
    platform: "kubernetes",
    rows,
    listeners: pods.flatMap((podSet) => listenersIn(podSet, layout, workloads)),
    networks: networksOf(layout, pods, rows),
    componentOf: new Map(pods.flatMap(({ name, serves }) => (serves ? [[name, serves.name]] : []))),
    client: { name: entry?.name ?? client.component.name, port: client.endpoint.port },
    closedNamespace:
      options.hasPolicies && workloads.isNamespaceClosed ? layout.namespace : undefined,
  });
}

/** The pods that a chart adds have no endpoints in the IR, so their ports are those that other pods call. */
function listenersIn(
  { name, serves, owner }: PodSet,
  { deployment }: Layout,
  { calls, otherRows = [], ownKeys }: Workloads,
): readonly Listener[] {
  if (serves)
    return listenersOf(serves, deployment, ownKeys).map((listener) => ({ ...listener, name }));

  const ports = [...calls, ...otherRows]
    .filter(({ from, to }) => from.kind === "own" && isOwn(to, name))
    .flatMap((row) => row.ports.map(({ port }) => port));
  const kind = owner ? "store" : "other";
  return [...new Set(ports)].map((port) => ({
    name,
    component: owner,
    port,
    kind,
    protection: "none",
  }));
}

function rowsIn(layout: Layout, { pods, ownDoors = [] }: Workloads): readonly Reach[] {
  const doors = [...statedDoors(layout), ...ownDoors];
  return pods.flatMap((podSet) => {
    const exposed = exposedRows(podSet, doors, layout);
    const forwarded = doors
      .filter(({ component }) => component === podSet.serves)
      .flatMap((door) => doorRows(door, podSet, exposed, layout));
    return [...exposed, ...forwarded, ...monitorRows(podSet, layout)];
  });
}

function rowsOut(layout: Layout, { pods, ownKeys = [] }: Workloads): readonly Reach[] {
  const added = addedConnections(layout.deployment, ownKeys);
  const outside = pods.flatMap(({ name, owner: component }) =>
    component ? exitRows({ from: own(name), component, layout }, added, ownKeys) : [],
  );

  const inside = added.flatMap(({ from, to, endpoint, why, key }) => {
    const store = pods.find(({ serves }) => serves?.name === to);
    const ports = store?.serves?.endpoints.filter(({ name }) => name === endpoint) ?? [];
    return store
      ? neededRow(own(from), own(store.name), ports, { kind: "addition", why, key })
      : [];
  });
  return [...inside, ...outside];
}

function unknownRows(
  layout: Layout,
  { ownKeys = [] }: Workloads,
  known: readonly Reach[],
): readonly Reach[] {
  return unknownServices(layout.deployment, ownKeys).flatMap((service) =>
    service.callers.map((name) => {
      const waysOut = known.filter(({ from, allowed }) => allowed && isOwn(from, name));
      return unknownRow(name, service, waysOut, layout);
    }),
  );
}

function chartRowsTo(name: string, rows: readonly Reach[]): readonly Reach[] {
  return rows.filter(({ to, origin }) => origin.kind === "chart" && isOwn(to, name));
}

/** Only the policy of a store's chart can still keep others out. */
function withoutOurPolicies(row: Reach, otherRows: readonly Reach[]): Reach {
  const chartRows = chartRowsTo(endText(row.to), otherRows);
  const isFiltered = chartRows.length > 0 && row.from.kind !== "own" && !chartRows.includes(row);
  const isOpen = chartRows.some(
    (chartRow) => chartRow.from.kind === "anybody" && hasPort(chartRow, row.ports[0]?.port),
  );
  return { ...row, allowed: !isFiltered || isOpen };
}

function unfilteredRows(
  { name }: PodSet,
  { options }: Layout,
  otherRows: readonly Reach[],
): readonly Reach[] {
  const setting = options.choiceOf("network-policies") ? "network-policies" : "defaults";
  const place = options.hasPolicies
    ? { key: otherRows.find(({ to }) => isOwn(to, name))?.origin.key }
    : { at: options.pathOf(setting) };
  const origin = { kind: "unfiltered", why: "no network policy selects it", ...place } as const;

  const wayOut = openRow(own(name), anybody, [], origin);
  if (chartRowsTo(name, otherRows).length > 0) return [wayOut];
  return [openRow(anybody, own(name), [], origin), wayOut];
}

/** A network stays internal if no member that is only on internal networks has a connection with the outside. */
function networksOf(
  { deployment: { networks }, options }: Layout,
  pods: readonly PodSet[],
  rows: readonly Reach[],
): readonly DeployedNetwork[] {
  const outward = new Set(networks.flatMap(({ internal, members }) => (internal ? [] : members)));
  const owners = new Map(pods.map(({ name, owner }) => [name, owner?.name]));

  const leaks = rows.filter(crossesBorder).flatMap(({ from, to }) => {
    const member = owners.get(endText(from.kind === "own" ? from : to));
    return member === undefined || outward.has(member) ? [] : { member, from, to };
  });

  return networks.map((network) => {
    if (!network.internal) return network;
    if (!options.hasPolicies)
      return { ...network, internal: false, openedBecause: "there are no network policies" };

    const leak = leaks.find(({ member }) => network.members.includes(member));
    if (leak === undefined) return network;
    const openedBecause = `${endText(leak.from)} may connect to ${endText(leak.to)}`;
    return { ...network, internal: false, openedBecause };
  });
}

/** Prometheus and the operator count as parts of the cluster. */
function crossesBorder({ from, to, allowed, origin }: Reach): boolean {
  const isOfCluster = origin.kind === "monitor" || origin.kind === "installer";
  return allowed && !isOfCluster && (from.kind === "own") !== (to.kind === "own");
}

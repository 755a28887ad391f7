/** Prints the allowed rows of a table as the rules of NetworkPolicies. */

import { uniqueBy } from "../../../src/base/text/lists.ts";
import { nonEmpty, noted, plain, type Yaml } from "../../../src/compiler/artifact.ts";
import type { End, Port, Reach, ReachTable } from "../../../src/ir/reach.ts";
import { cidrOf } from "../reach/exits.ts";
import type { PodSet } from "../reach/pods.ts";
import type { Labels } from "./layout.ts";

/**
 * Allows DNS to any address, since nothing starts without it. The server could be a pod with unknown labels, a
 * node-local cache or a link-local address. Port 5353 is for OpenShift.
 */
export const dnsEgress: Yaml = noted(
  {
    ports: [53, 5353].flatMap((port) => [
      { port, protocol: "UDP" },
      { port, protocol: "TCP" },
    ]),
  },
  { before: "DNS servers can have any address." },
);

/** `spec` of a policy for the pods with these labels. Without rules, it denies all connections. */
export function policySpec(
  matchLabels: Labels,
  { ingress, egress }: { readonly ingress: readonly Yaml[]; readonly egress: readonly Yaml[] },
): Yaml {
  return {
    podSelector: { matchLabels },
    policyTypes: ["Ingress", "Egress"],
    ingress: nonEmpty(ingress),
    egress: nonEmpty(egress),
  };
}

/** The rows that our policies express, by the name of their own end. */
export function policyRows(
  { rows }: ReachTable,
  side: "from" | "to",
): ReadonlyMap<string, Reach[]> {
  const printable = rows.filter(
    ({ allowed, through, to, origin }) =>
      allowed && through === undefined && to.kind !== "unknown" && origin.kind !== "chart",
  );
  return Map.groupBy(printable, ({ [side]: end }) => (end.kind === "own" ? end.name : ""));
}

/** One rule for each origin and list of ports. Ports that are open to everybody get no other rule. */
export function ingressRules(rows: readonly Reach[], pods: readonly PodSet[]): readonly Yaml[] {
  const open = rows.filter(({ from }) => from.kind === "anybody").flatMap(({ ports }) => ports);
  const isClosed = ({ port }: Port) => !open.some((other) => other.port === port);
  const narrowed = rows
    .map((row) =>
      row.from.kind === "anybody" ? row : { ...row, ports: row.ports.filter(isClosed) },
    )
    .filter(({ ports }) => ports.length > 0);

  const groups = Map.groupBy(narrowed, ({ from, origin, ports }) =>
    [from.kind === "own" ? "own" : origin.kind, ...ports.map(portKey)].join(),
  );
  return [...groups.values()].map((group) => {
    const { from, origin, ports } = group[0] as Reach;
    if (from.kind === "anybody")
      return noted(
        { ports: portList(ports) },
        { before: `Open to all addresses, because ${origin.why}.` },
      );

    const sources = group.map((row) => row.from);
    return { from: peerList(sources, pods), ports: portList(ports) };
  });
}

/** One rule for each of the cluster's own destinations, with all its ports, and then the ways out. */
export function egressRules(rows: readonly Reach[], pods: readonly PodSet[]): readonly Yaml[] {
  const byDestination = Map.groupBy(rows, ({ to }) => (to.kind === "own" ? to.name : ""));
  const outside = byDestination.get("") ?? [];
  byDestination.delete("");

  const inside = [...byDestination.values()].map((group) => {
    const ports = group.flatMap((row) => row.ports);
    return {
      to: peerList([(group[0] as Reach).to], pods),
      ports: portList(uniqueBy(ports, portKey)),
    };
  });
  return [...inside, ...uniqueBy(outside.map(exitRule), (rule) => JSON.stringify(plain(rule)))];
}

/** Policies cannot match host names, so for those only the port is checked. */
function exitRule({ to, ports: wanted, origin }: Reach): Yaml {
  const ports = portList(wanted);
  if (to.kind === "anybody") return noted({ ports }, { before: "Added by `egress anywhere`." });
  if (to.kind !== "host") {
    const rule = { to: peerList([to], []), ports };
    return origin.kind === "egress"
      ? rule
      : noted(rule, { before: `Allows all ports, because ${origin.why}.` });
  }

  const cidr = cidrOf(to.host);
  const before = `Allows any address, because a network policy can't match ${to.name} by its host name (${to.host}).`;
  return cidr === undefined
    ? noted({ ports }, { before })
    : noted(
        { to: [{ ipBlock: { cidr } }], ports },
        { before: `Allows connections to ${to.name}.` },
      );
}

function portKey({ port, protocol }: Port): string {
  return `${port}/${protocol}`;
}

function portList(ports: readonly Port[]): Yaml {
  if (ports.length === 0) return [{ protocol: "TCP" }];
  return ports.map(({ port, protocol }) => ({ port, protocol: protocol.toUpperCase() }));
}

/** The entries of `from` or `to`. The cluster's own come first, in the order of `pods`. */
function peerList(ends: readonly End[], pods: readonly PodSet[]): readonly Yaml[] {
  const names = new Set(ends.flatMap((end) => (end.kind === "own" ? end.name : [])));
  const ownPeers = pods
    .filter(({ name }) => names.has(name))
    .map(({ labels }) => ({ podSelector: { matchLabels: labels } }));
  return [...ownPeers, ...uniqueBy(ends.flatMap(otherPeer), (peer) => JSON.stringify(peer))];
}

function otherPeer(end: End): readonly Yaml[] {
  if (end.kind === "range") return [{ ipBlock: { cidr: end.cidr } }];
  if (end.kind !== "pods") return [];

  const podSelector = end.labels && { matchLabels: end.labels };
  if (end.isOwnNamespace) return [{ podSelector: podSelector ?? {} }];

  const matchLabels = end.namespace && { "kubernetes.io/metadata.name": end.namespace };
  return [{ namespaceSelector: matchLabels ? { matchLabels } : {}, podSelector }];
}

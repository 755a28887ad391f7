/** A grant is one row of the table of who reaches what, as the files show it. This file compares two such tables. */

import type { Span } from "../../../base/text/source.ts";

/** Somebody outside the cluster. */
export type Peer =
  | { readonly kind: "anybody" }
  /** Both lists have conditions such as `app=shop`, which must all hold. */
  | {
      readonly kind: "pods";
      readonly namespace: readonly string[];
      readonly labels: readonly string[];
    }
  | { readonly kind: "range"; readonly cidr: string; readonly except: readonly string[] }
  /** A Docker network or a Compose service. `isOwnNetwork` means that the project itself creates the network. */
  | { readonly kind: "named"; readonly text: string; readonly isOwnNetwork?: boolean };

/** The first and the last TCP port, or the name of a port whose number the files do not show. */
export type Ports = readonly [number, number] | string;

export interface Grant {
  /** What is reached, or what connects out, as messages name it. */
  readonly subject: string;
  /** How the peer gets in, such as `from outside Kubernetes`. Empty for a plain connection. */
  readonly way: string;
  /** The same in both tables, also if a standalone becomes a proxy. */
  readonly key: string;
  readonly direction: "ingress" | "egress";
  readonly peer: Peer;
  /** Missing if this way in does not tell ports apart. */
  readonly ports?: Ports;
  /** Applications use Milvus through it. */
  readonly isForClients: boolean;
  /** The line that publishes the port or the route. */
  readonly at?: Span | undefined;
}

export const anybody: Peer = { kind: "anybody" };
export const allPorts: Ports = [1, 65535];
export const namespaceLabel = "kubernetes.io/metadata.name";

export interface ExtraGrant extends Grant {
  /** Those among `peer` who have the access in both tables. */
  readonly unaffected: readonly Peer[];
}

/** Returns the grants of `table` that no grant of `other` covers. */
export function subtractGrants(
  table: readonly Grant[],
  other: readonly Grant[],
): readonly ExtraGrant[] {
  return table.flatMap((grant) => {
    const peers = other
      .filter(({ key, direction }) => key === grant.key && direction === grant.direction)
      .filter(({ ports }) => coversPorts(ports, grant.ports))
      .map(({ peer }) => peer);
    if (peers.some((peer) => coversPeer(peer, grant.peer))) return [];

    return { ...grant, unaffected: peers.filter((peer) => coversPeer(grant.peer, peer)) };
  });
}

/** Whether `wide` has each port of `narrow`. */
export function coversPorts(wide: Ports = allPorts, narrow: Ports = allPorts): boolean {
  if (wide === allPorts || wide === narrow) return true;
  if (typeof wide === "string" || typeof narrow === "string") return false;
  return wide[0] <= narrow[0] && narrow[1] <= wide[1];
}

/** A range never covers pods, because network plugins disagree about that. */
function coversPeer(wide: Peer, narrow: Peer): boolean {
  switch (wide.kind) {
    case "anybody":
      return true;
    case "named":
      return narrow.kind === "named" && narrow.text === wide.text;
    case "pods":
      return (
        narrow.kind === "pods" &&
        wide.namespace.every((condition) => narrow.namespace.includes(condition)) &&
        wide.labels.every((condition) => narrow.labels.includes(condition))
      );
    case "range":
      return (
        narrow.kind === "range" &&
        isWithinRange(narrow.cidr, wide.cidr) &&
        wide.except
          .filter((hole) => isWithinRange(hole, narrow.cidr) || isWithinRange(narrow.cidr, hole))
          .every((hole) => narrow.except.some((ownHole) => isWithinRange(hole, ownHole)))
      );
  }
}

/** Returns a phrase such as `pods labeled app=shop in namespace "web"`. */
export function describePeer(peer: Peer): string {
  switch (peer.kind) {
    case "anybody":
      return "anyone";
    case "named":
      return peer.text;
    case "range":
      return `addresses in ${[peer.cidr, ...peer.except].join(" but not ")}`;
    case "pods": {
      const place = describeNamespaces(peer.namespace);
      return peer.labels.length === 0
        ? `any pod in ${place}`
        : `pods labeled ${peer.labels.join(",")} in ${place}`;
    }
  }
}

function describeNamespaces(conditions: readonly string[]): string {
  const [first, second] = conditions;
  if (first === undefined) return "any namespace";

  const [key, name] = first.split("=");
  return key === namespaceLabel && second === undefined
    ? `namespace "${name}"`
    : `any namespace labeled ${conditions.join(",")}`;
}

/** Returns `port 19530`, `ports 8000 to 9000` or `all ports`. */
export function describePorts(ports: Ports): string {
  if (ports === allPorts) return "all ports";
  if (typeof ports === "string") return `port ${ports}`;
  return ports[0] === ports[1] ? `port ${ports[0]}` : `ports ${ports[0]} to ${ports[1]}`;
}

/** Whether the range `narrow`, such as 10.1.0.0/16, lies in `wide`. A text that is no range lies only in itself. */
function isWithinRange(narrow: string, wide: string): boolean {
  const [inner, outer] = [readPrefix(narrow), readPrefix(wide)];
  return inner === undefined || outer === undefined ? narrow === wide : inner.startsWith(outer);
}

/** The family of a range and its fixed bits: `4:00001010` for 10.0.0.0/8. */
function readPrefix(cidr: string): string | undefined {
  const [, v4, v6, length] = /^(?:(\d+(?:\.\d+){3})|([\da-f:]+))\/(\d+)$/i.exec(cidr) ?? [];
  const toBits = (groups: readonly string[], radix: number, width: number): string =>
    groups.map((group) => Number.parseInt(group, radix).toString(2).padStart(width, "0")).join("");

  if (v4 !== undefined) return `4:${toBits(v4.split("."), 10, 8).slice(0, Number(length))}`;
  if (v6 === undefined) return undefined;

  const [head = "", tail = ""] = v6
    .split("::")
    .map((half) => toBits(half.split(":").filter(Boolean), 16, 16));
  return `6:${(head.padEnd(128 - tail.length, "0") + tail).slice(0, Number(length))}`;
}

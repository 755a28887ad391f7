/**
 * Who reaches which port on one target, and what protects it. Network policies, the rules about open and blocked ports,
 * the lines `Access:` and `Connect:`, and `graph` all read this table.
 */
import { once } from "../base/text/once.ts";
import type { Span } from "../base/text/source.ts";
import type { IrPath, Resolved } from "./origins.ts";
import { placeOfKey } from "./own-values.ts";
import type { Component, Endpoint, Network } from "./schema.ts";
import type { KeyPath } from "./value-keys.ts";

export type Port = Pick<Endpoint, "port" | "protocol">;

/** One end of a connection. */
export type End =
  /** A component, a job, or pods that a chart adds. */
  | { readonly kind: "own"; readonly name: string }
  /** Other pods. Without `namespace`, those of every namespace. */
  | {
      readonly kind: "pods";
      readonly namespace?: string | undefined;
      /** The labels that the namespace must have. */
      readonly namespaceLabels?: Readonly<Record<string, string>> | undefined;
      readonly isOwnNamespace?: boolean | undefined;
      readonly labels?: Readonly<Record<string, string>> | undefined;
    }
  | { readonly kind: "range"; readonly cidr: string }
  /** An external service, by host name or IP address. */
  | { readonly kind: "host"; readonly name: string; readonly host: string }
  /** Every container on a Docker network. */
  | { readonly kind: "network"; readonly name: string }
  /** The programs of the machine that runs the containers. */
  | { readonly kind: "machine" }
  | { readonly kind: "anybody" }
  /** A service whose address the configuration does not tell. */
  | { readonly kind: "unknown"; readonly name: string };

export interface ReachOrigin {
  /**
   * - `connection`: the components need it. `addition`: something that own values turn on needs it.
   * - `service`: a load balancer or a node port. `route`: an Ingress or a Gateway.
   * - `unfiltered`: the target has no means to close it. `chart`: a policy of a store's chart admits it.
   * - `console`: Attu passes on the requests of those who reach it.
   */
  readonly kind:
    | "connection"
    | "addition"
    | "expose"
    | "service"
    | "route"
    | "monitor"
    | "installer"
    | "proxy"
    | "egress"
    | "chart"
    | "console"
    | "unfiltered";
  readonly why: string;
  /** The statement that it comes from. */
  readonly at?: IrPath | undefined;
  /** The key of the own values that it comes from. */
  readonly key?: KeyPath | undefined;
}

export interface Reach {
  readonly from: End;
  readonly to: End;
  /** As the receiving process sees them. Empty for all ports, or if the port is not known. */
  readonly ports: readonly Port[];
  readonly needed: boolean;
  readonly allowed: boolean;
  readonly origin: ReachOrigin;
  /** What forwards the connection, such as `the Ingress` or `Attu`. */
  readonly through?: string | undefined;
  /** What to write, if the connection is needed but not allowed. */
  readonly remedy?: string | undefined;
}

/** `known-password` is a login whose password stands in the program. */
export type Protection = "none" | "known-password" | "login" | "certificate" | "metrics-only";

/** A port of the cluster. */
export interface Listener {
  /** The name of its end in the rows. */
  readonly name: string;
  /** Undefined for pods that only own values add. */
  readonly component: Component | undefined;
  /** Undefined for a port that the program cannot name. */
  readonly endpoint?: string | undefined;
  /** Undefined for the internal ports of a standalone, which only a row for all ports opens. */
  readonly port: number | undefined;
  /** `internal`: roles of Milvus call each other there. `management`: port 9091 of Milvus. */
  readonly kind: "client" | "internal" | "management" | "store" | "console" | "other";
  readonly protection: Protection;
}

/** A port, and a row that lets others connect to it. */
export interface Exposure {
  readonly listener: Listener;
  readonly row: Reach;
}

export interface DeployedNetwork extends Network {
  /** Why the policies of Kubernetes do not keep it internal. */
  readonly openedBecause?: string | undefined;
  /** Whether containers of others can be on it. */
  readonly isShared?: boolean | undefined;
  /** The services of an application that its Compose files put there. */
  readonly neighbours?: readonly string[] | undefined;
}

/** The Compose project that runs, if the user's own files add to the emitted one. Names are those of components. */
export interface MergedProject {
  readonly networks: readonly DeployedNetwork[];
  readonly hostPorts: readonly {
    readonly component: string;
    readonly address: string;
    readonly published: string;
    readonly target: number;
  }[];
}

export interface ReachTable {
  readonly target: string;
  readonly platform: "docker" | "kubernetes";
  readonly rows: readonly Reach[];
  readonly listeners: readonly Listener[];
  /** Kubernetes has no networks. There, `internal` says that the policies keep the outside away from the members. */
  readonly networks: readonly DeployedNetwork[];
  /** A chart has other names for its pods than the program has for their components. */
  readonly componentOf?: ReadonlyMap<string, string> | undefined;
  /** Where applications connect. */
  readonly client: { readonly name: string; readonly port: number };
  /** A namespace whose other pods may connect to nothing, unless a policy of the user lets them. */
  readonly closedNamespace?: string | undefined;
}

export const anybody: End = { kind: "anybody" };

export function own(name: string): End {
  return { kind: "own", name };
}

export function isOwn(end: End, name: string): boolean {
  return end.kind === "own" && end.name === name;
}

export function tcp(...ports: readonly number[]): readonly Port[] {
  return ports.map((port) => ({ port, protocol: "tcp" }));
}

/** A row for a connection that is both needed and allowed. */
export function neededRow(from: End, to: End, ports: readonly Port[], origin: ReachOrigin): Reach {
  return { from, to, ports, needed: true, allowed: true, origin };
}

/** A row for a connection that is allowed although nothing is known to need it. */
export function openRow(from: End, to: End, ports: readonly Port[], origin: ReachOrigin): Reach {
  return { from, to, ports, needed: false, allowed: true, origin };
}

export function hasPort({ ports }: Reach, wanted: number | undefined): boolean {
  return ports.length === 0 || ports.some(({ port }) => port === wanted);
}

/** Whether an end stands for somebody who is not part of the cluster. */
export function isStranger(end: End, { networks }: Pick<ReachTable, "networks">): boolean {
  if (end.kind !== "network") return end.kind !== "own";
  return sharedNames(networks).has(end.name);
}

const sharedNames = once(
  (networks: ReachTable["networks"]): ReadonlySet<string> =>
    new Set(networks.filter(({ isShared }) => isShared).map(({ name }) => name)),
);

const entrancesByName = once((table: ReachTable) =>
  Map.groupBy(
    table.rows.filter(
      ({ allowed, from, origin }) =>
        allowed && origin.kind !== "console" && isStranger(from, table),
    ),
    ({ to }) => (to.kind === "own" ? to.name : ""),
  ),
);

/** The rows that let others connect to a port of the cluster. A user of Attu does not connect to Milvus. */
export function entrancesTo(
  table: ReachTable,
  name: string,
  port: number | undefined,
): readonly Reach[] {
  return (
    entrancesByName(table)
      .get(name)
      ?.filter((row) => hasPort(row, port)) ?? []
  );
}

/** Returns whether only the pods of the cluster's own namespace may connect to the client port. */
export function admitsOnlyNamespace(table: ReachTable): boolean {
  const entrances = entrancesTo(table, table.client.name, table.client.port);
  return (
    entrances.length > 0 &&
    entrances.every(({ from }) => from.kind === "pods" && from.isOwnNamespace)
  );
}

/**
 * Returns each port that others reach, once for each row that admits them. Prometheus and the operator count as parts
 * of the cluster. An Ingress or a load balancer adds nothing here, because another row must admit it.
 */
export const exposuresOf = once((table: ReachTable): readonly Exposure[] =>
  table.listeners.flatMap((listener) =>
    entrancesTo(table, listener.name, listener.port)
      .filter(({ origin, through }) => !through && !["monitor", "installer"].includes(origin.kind))
      .map((row) => ({ listener, row })),
  ),
);

/** Returns the ports beside the client port that outsiders can use without a secret. The Docker host is no outsider. */
export function unprotectedExposuresOf(table: ReachTable): readonly Exposure[] {
  return exposuresOf(table).filter(
    ({ listener, row: { from } }) =>
      listener.kind !== "client" &&
      ["none", "known-password"].includes(listener.protection) &&
      from.kind !== "machine" &&
      !isLockedIn(from, table),
  );
}

/** Whether an end stands for other pods of a dedicated namespace, which may connect to nothing. */
export function isLockedIn(end: End, { closedNamespace }: ReachTable): boolean {
  return end.kind === "pods" && closedNamespace !== undefined && end.namespace === closedNamespace;
}

/** Returns the table with a row to the client port for each of those who reach Attu. */
export function withConsoleRows(table: ReachTable): ReachTable {
  const { client } = table;
  const origin = { kind: "console", why: "Attu forwards requests" } as const;
  const rows = exposuresOf(table)
    .filter(({ listener }) => listener.component?.product === "attu")
    .map(({ row }) => ({
      ...openRow(row.from, own(client.name), tcp(client.port), origin),
      through: "Attu",
    }));
  return rows.length === 0 ? table : { ...table, rows: [...table.rows, ...rows] };
}

/** Where the statement or the own value is written that a row comes from. */
export function placeOfRow(
  { origins, ownPlaces }: Pick<Resolved, "origins" | "ownPlaces">,
  { target }: ReachTable,
  { origin: { at, key } }: Reach,
): Span {
  const places = ownPlaces?.get(target);
  if (key !== undefined && places !== undefined) return placeOfKey(places, key);

  // A key of `config` whose value is a Secret becomes a variable.
  const origin = at && origins.get(at);
  const written = origin?.kind === "derived" ? origin.from[0] : at;
  return origins.placeOf(written ?? (key === undefined ? [] : ["targets", target]));
}

/** An end in the words of a message: `pods with app=shop in the namespace apps`. */
export function endText(end: End): string {
  switch (end.kind) {
    case "pods": {
      const place =
        end.namespace === undefined
          ? `any namespace${labelsText(end.namespaceLabels)}`
          : `the namespace ${end.namespace}`;
      const labels = labelsText(end.labels);
      return labels === "" ? place : `pods${labels} in ${place}`;
    }
    case "range":
      return end.cidr;
    case "host":
      return `${end.name} (${end.host})`;
    case "network":
      return `containers on the network ${end.name}`;
    case "machine":
      return "this machine";
    case "anybody":
      return "any address";
    default:
      return end.name;
  }
}

function labelsText(labels: Readonly<Record<string, string>> = {}): string {
  const pairs = Object.entries(labels).map((pair) => pair.join("="));
  return pairs.length === 0 ? "" : ` with ${pairs.join(",")}`;
}

/** Returns what messages call the ports, each once: `etcd`, `the internal ports of Milvus`. */
export function listenerNames(exposures: readonly Exposure[]): readonly string[] {
  const names = exposures.map(({ listener: { kind, port, component, name } }) => {
    if (kind === "internal") return "the internal ports of Milvus";
    return kind === "management" ? `port ${port} of Milvus` : (component?.group ?? name);
  });
  return [...new Set(names)];
}

export function portsText({ ports }: Pick<Reach, "ports">): string {
  if (ports.length === 0) return "all ports";
  return `${ports.length === 1 ? "port" : "ports"} ${ports.map(({ port }) => port).join(", ")}`;
}

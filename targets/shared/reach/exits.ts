/** The rows for what a cluster on Kubernetes connects to: external services, HTTP proxies, tokens and `egress`. */
import type { AddedConnection, UnknownService } from "../../../src/catalog/outbound.ts";
import { namespaceOfHost } from "../../../src/ir/hosts.ts";
import { isMilvus } from "../../../src/ir/queries.ts";
import {
  anybody,
  type End,
  hasPort,
  neededRow,
  openRow,
  own,
  type Reach,
  type ReachOrigin,
  tcp,
} from "../../../src/ir/reach.ts";
import type { Component, External } from "../../../src/ir/schema.ts";
import { tokenAddresses } from "../kubernetes/identity.ts";
import type { Layout } from "../kubernetes/layout.ts";
import { onlySecret } from "../kubernetes/text.ts";
import type { Workloads } from "./pods.ts";

type Address = External["addresses"][number];

/** The CIDR of an IP address; undefined for a host name. */
export function cidrOf(host: string): string | undefined {
  const bare = host.replace(/^\[|\]$/g, "");
  if (/^\d{1,3}(?:\.\d{1,3}){3}$/.test(bare)) return `${bare}/32`;
  return bare.includes(":") ? `${bare}/128` : undefined;
}

/** A policy sees the port of the pod behind a Service. Only that Service knows it, so all ports there are allowed. */
function serviceRows(
  from: End,
  { name, addresses }: Pick<External, "name" | "addresses">,
  origin: ReachOrigin,
  layout: Layout,
): readonly Reach[] {
  const namespaces = addresses.flatMap(({ host }) => namespaceOfHost(host, layout.namespace) ?? []);
  const why = `the Service for ${name} may forward to a different port`;
  return [
    ...addresses.map(({ host, port }) =>
      neededRow(from, { kind: "host", name, host }, tcp(port), origin),
    ),
    ...[...new Set(namespaces)].map((namespace) =>
      neededRow(from, { kind: "pods", namespace }, [], { ...origin, why }),
    ),
  ];
}

const proxyVariable = /^https?_proxy$/i;

/** Default ports of proxies (golang.org/x/net/http/httpproxy, net/http). */
const proxyPorts: Readonly<Record<string, number>> = {
  "http:": 80,
  "https:": 443,
  "socks5:": 1080,
};

function proxyAddress(value: string): Address | undefined {
  const text = value.includes("://") ? value : `http://${value}`;
  if (!URL.canParse(text)) return undefined;

  const { hostname: host, port, protocol } = new URL(text);
  return host === "" ? undefined : { host, port: Number(port) || (proxyPorts[protocol] ?? 80) };
}

interface Caller {
  readonly from: End;
  readonly component: Component;
  readonly layout: Layout;
}

/** A proxy whose address is in a Secret counts as allowed once the component has any `egress`. */
function proxyRows(caller: Caller, ownKeys: NonNullable<Workloads["ownKeys"]>): readonly Reach[] {
  const { from, component, layout } = caller;
  const stated = component.variables
    .filter(({ value }) => typeof value === "string" || onlySecret(value))
    .filter(({ name }) => proxyVariable.test(name))
    .map(({ name, value }) => ({
      name,
      text: typeof value === "string" ? value : undefined,
      place: { at: ["components", component.name, "variables", name] as const },
    }));
  const added = ownKeys
    .filter(({ name }) => proxyVariable.test(name) && isMilvus(component))
    .filter((ownKey) => (ownKey.component ?? component) === component)
    .map(({ name, text, path }) => ({ name, text, place: { key: path } }));

  return [...stated, ...added].flatMap(({ name, text, place }) => {
    const origin: ReachOrigin = { kind: "proxy", why: name, ...place };
    if (text !== undefined) {
      const address = proxyAddress(text);
      return address ? serviceRows(from, { name, addresses: [address] }, origin, layout) : [];
    }

    const proxy: End = { kind: "unknown", name: `the proxy in ${name}` };
    const remedy =
      origin.key &&
      `To allow the connection, add \`egress "CIDR" PORT\` in \`target ${layout.target}\`.`;
    const allowed = egressRows(caller).length > 0;
    return { ...neededRow(from, proxy, [], origin), allowed, remedy };
  });
}

function egressRows({ from, component, layout }: Caller): readonly Reach[] {
  return layout.options.egress
    .filter(({ components }) => components?.includes(component.name) ?? isMilvus(component))
    .map(({ range, namespace, port }) => {
      const pods: End | undefined =
        namespace === undefined ? undefined : { kind: "pods", namespace };
      const to: End = range === undefined ? (pods ?? anybody) : { kind: "range", cidr: range };
      return openRow(from, to, port === undefined ? [] : tcp(port), {
        kind: "egress",
        why: "egress",
      });
    });
}

export function exitRows(
  caller: Caller,
  added: readonly AddedConnection[],
  ownKeys: NonNullable<Workloads["ownKeys"]>,
): readonly Reach[] {
  const { from, component, layout } = caller;
  const isOfCaller = (connection: { readonly from: string }) => connection.from === component.name;

  const stated = layout.connections.filter(isOfCaller).flatMap(({ to, why }) => {
    const external = layout.deployment.externals.find(({ name }) => name === to);
    const origin = { kind: "connection", why, at: ["externals", to] } as const;
    return external ? serviceRows(from, external, origin, layout) : [];
  });
  const ofOwnValues = added
    .filter(isOfCaller)
    .flatMap(({ external, why, key }) =>
      external ? serviceRows(from, external, { kind: "addition", why, key }, layout) : [],
    );
  const identity = {
    name: "the cloud identity",
    addresses: [...tokenAddresses(component, layout.options.identity)],
  };

  return [
    ...stated,
    ...ofOwnValues,
    ...proxyRows(caller, ownKeys),
    ...serviceRows(from, identity, { kind: "connection", why: "asks for tokens" }, layout),
    ...egressRows(caller),
  ];
}

function remedyFor({ kind, port }: UnknownService, { target }: Layout): string {
  const block = `in \`target ${target}\``;
  if (kind === "provider")
    return `To allow the connection, add \`egress anywhere ${port}\` ${block}.`;
  if (kind === "brokers")
    return `To allow the connection, add \`egress "CIDR" ${port}\` ${block}, with a range that includes all brokers.`;
  return (
    `To allow the connection, add \`egress namespace NAME\` ${block}, or \`egress "CIDR" PORT\` ` +
    "for a server outside Kubernetes."
  );
}

/** Whether a way out can lead to a service whose address is not known. What the user wrote is trusted to. */
function mayLeadTo(row: Reach, { kind, port, product }: UnknownService): boolean {
  if (row.origin.kind === "proxy") return kind !== "brokers";
  if (row.to.kind === "own") return row.to.name === product;
  if (port !== undefined && !hasPort(row, port)) return false;
  if (row.origin.kind === "egress") return kind !== "provider" || row.to.kind !== "pods";

  // A policy cannot name a host, so it opens the port to all addresses.
  return port !== undefined && row.to.kind === "host" && cidrOf(row.to.host) === undefined;
}

export function unknownRow(
  name: string,
  service: UnknownService,
  waysOut: readonly Reach[],
  layout: Layout,
): Reach {
  const ports = service.port === undefined ? [] : tcp(service.port);
  return {
    ...neededRow(own(name), { kind: "unknown", name: service.name }, ports, service.origin),
    allowed: waysOut.some((row) => mayLeadTo(row, service)),
    remedy: remedyFor(service, layout),
  };
}

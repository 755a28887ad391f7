/** Who reaches what on Compose. Docker filters nothing inside a network, and an internal network has no way out. */

import { callersOf, hostPortTable } from "../../src/catalog/listeners.ts";
import { unknownServices } from "../../src/catalog/outbound.ts";
import type { IrPath } from "../../src/ir/origins.ts";
import { allowedConnections } from "../../src/ir/queries.ts";
import {
  anybody,
  type DeployedNetwork,
  type MergedProject,
  neededRow,
  openRow,
  own,
  type Reach,
  type ReachTable,
  tcp,
  withConsoleRows,
} from "../../src/ir/reach.ts";
import type { Layout } from "./layout.ts";

export function reachOf(layout: Layout, project?: MergedProject): ReachTable {
  const published = hostPortTable(layout.deployment);
  const networks = project ? mergedNetworks(layout, project) : networksOf(layout);
  const outward = new Set(networks.flatMap(({ internal, members }) => (internal ? [] : members)));

  const rows = [
    ...connectionRows(layout, outward),
    ...unknownRows(layout, outward),
    ...(project ? hostPortRows(layout, project) : published.rows),
    ...balancedRows(layout),
    ...networks.flatMap((network) => networkRows(network, layout)),
    ...[...outward].map((name) =>
      openRow(own(name), anybody, [], { kind: "unfiltered", why: "its network is not internal" }),
    ),
  ];

  return withConsoleRows({ ...published, rows, networks });
}

/** The networks as the file has them, which is not always as the program lists them. */
function networksOf({ deployment, attachments }: Layout): readonly DeployedNetwork[] {
  const { joined, opened } = attachments;
  const memberships = [...attachments.networksOf].flatMap(([member, names]) =>
    names.map((name) => ({ member, name })),
  );
  const byNetwork = Map.groupBy(memberships, ({ name }) => name);

  const names = new Set([...deployment.networks, ...joined].map(({ name }) => name));
  return [...names].map((name) => {
    const declared = deployment.networks.find((network) => network.name === name);
    return {
      ...declared,
      name,
      internal: declared?.internal === true && !opened.has(name),
      members: (byNetwork.get(name) ?? []).map(({ member }) => member),
      isShared: joined.some((network) => network.name === name),
    };
  });
}

function mergedNetworks(layout: Layout, { networks }: MergedProject): readonly DeployedNetwork[] {
  const emitted = networksOf(layout);
  return networks.map((network) => {
    const before = emitted.find(({ name }) => name === network.name);
    const members = network.members.filter((name) => layout.componentByName.has(name));
    return { ...before, ...network, members, isShared: before?.isShared || network.isShared };
  });
}

function connectionRows(layout: Layout, outward: ReadonlySet<string>): readonly Reach[] {
  const { deployment, componentByName } = layout;
  const connected = new Set(allowedConnections(deployment));

  return deployment.connections.flatMap((connection): Reach[] => {
    const { from, to, endpoint, why } = connection;
    const origin = { kind: "connection", why } as const;
    const ports = componentByName.get(to)?.endpoints.filter(({ name }) => name === endpoint);
    if (ports !== undefined)
      return [
        { ...neededRow(own(from), own(to), ports, origin), allowed: connected.has(connection) },
      ];

    const addresses = deployment.externals.find(({ name }) => name === to)?.addresses ?? [];
    return addresses.map(({ host, port }) => ({
      ...neededRow(own(from), { kind: "host", name: to, host }, tcp(port), origin),
      allowed: outward.has(from),
    }));
  });
}

function unknownRows({ deployment }: Layout, outward: ReadonlySet<string>): readonly Reach[] {
  return unknownServices(deployment, []).flatMap(({ kind, name, callers, port, origin }) =>
    callers.map((caller) => ({
      ...neededRow(own(caller), { kind: "unknown", name }, port ? tcp(port) : [], origin),
      allowed: outward.has(caller),
      // The written brokers open the network already, unless the component is on none.
      remedy:
        kind === "brokers"
          ? undefined
          : "To allow the connection, add `egress anywhere` to the `target compose` block.",
    })),
  );
}

function hostPortRows(layout: Layout, { hostPorts }: MergedProject): readonly Reach[] {
  return hostPorts.flatMap(({ component, address, published, target }) => {
    const balanced = layout.attachments.served.find(({ endpoint }) => endpoint.port === target);
    const name = layout.componentByName.has(component) ? component : balanced?.component.name;
    const origin = { kind: "expose", why: `host port ${published}`.trim() } as const;
    return name === undefined ? [] : neededRow(callersOf(address), own(name), tcp(target), origin);
  });
}

/** The balancer forwards all its ports on all its networks. */
function balancedRows(layout: Layout): readonly Reach[] {
  const { served, balancerNetworks } = layout.attachments;
  return [...balancerNetworks.keys()].flatMap((name) => {
    const at = sharingPath(name, layout);
    const origin = { kind: "expose", why: "the balancer forwards it", at } as const;
    return served.map(({ component, endpoint }) =>
      openRow({ kind: "network", name }, own(component.name), [endpoint], origin),
    );
  });
}

function networkRows({ name, members }: DeployedNetwork, layout: Layout): readonly Reach[] {
  const at = sharingPath(name, layout);
  const origin = {
    kind: "unfiltered",
    why: "Docker filters nothing inside a network",
    at,
  } as const;
  return members.map((member) => openRow({ kind: "network", name }, own(member), [], origin));
}

/** Returns the setting that shares a network with others. */
function sharingPath(network: string, { attachments }: Layout): IrPath | undefined {
  return attachments.joined.find(({ name }) => name === network)?.setting.path;
}

/**
 * Decides which networks each container joins. A Milvus replica registers one of its addresses, which all other roles
 * must reach. So it joins one network of the cluster, and a shared network only together with all other roles. On its
 * other networks, the load balancer stands in for it.
 */

import { takeName } from "../../src/compiler/target.ts";
import {
  accessRole,
  componentsByName,
  isBalanced,
  isMilvus,
  publishedEndpoint,
} from "../../src/ir/queries.ts";
import { isReplicator, replicatorOf } from "../../src/ir/replication.ts";
import type { Component, Deployment, Endpoint, Network, Publication } from "../../src/ir/schema.ts";
import {
  type DockerNetwork,
  dockerEgressOf,
  dockerNetworksOf,
  isForeignNetwork,
} from "../../src/ir/target-settings.ts";
import { dockerHost, isDockerName } from "./names.ts";

/** A network that is shared with applications, by a `join` or `network` setting of `target compose`. */
interface Joined extends Network {
  readonly setting: DockerNetwork;
}

/** An endpoint that the balancer serves. */
export interface Served {
  readonly component: Component;
  readonly endpoint: Endpoint;
  /** The ports published on the host. Empty if the endpoint is served only to Docker networks. */
  readonly outside: readonly Publication[];
}

export interface Attachments {
  /** The networks that each component's containers join, in declaration order. */
  readonly networksOf: ReadonlyMap<string, readonly string[]>;
  /** Components that are on fewer networks than the program lists them in. */
  readonly pinned: ReadonlySet<string>;
  /** Components that may join only one network, but need several to reach their peers. Reported as an error. */
  readonly unattachable: readonly Component[];
  readonly joined: readonly Joined[];
  /** The networks of `joined` on which other people's containers may have any name. */
  readonly foreign: ReadonlySet<string>;
  /** Internal networks that must allow outbound traffic, each with the external connection that requires it. */
  readonly opened: ReadonlyMap<string, { readonly component: string; readonly external: string }>;
  readonly served: readonly Served[];
  /** Maps each of the balancer's networks to the components that it stands in for on that network. */
  readonly balancerNetworks: ReadonlyMap<string, readonly Component[]>;
}

type NetworksOf = Attachments["networksOf"];

export function attach(deployment: Deployment): Attachments {
  const settings = dockerNetworksOf(deployment);
  const taken = new Set([
    ...deployment.networks.map(({ name }) => name),
    ...settings.flatMap(({ key }) => key ?? []),
  ]);
  const joined = settings.map((setting): Joined => {
    const { key, name: existing } = setting;
    const isName = typeof existing === "string" && isDockerName(existing);
    const name = key ?? takeName(isName ? existing : "joined", taken);
    const own = deployment.networks.find((one) => one.name === key);
    return {
      name,
      internal: false,
      members: [...(own?.members ?? []), ...setting.members],
      setting,
    };
  });
  const networks = [
    ...deployment.networks.filter(({ name }) => !joined.some((one) => one.name === name)),
    ...joined,
  ];
  const networksOf = new Map(
    deployment.components.map(({ name }) => [
      name,
      networks.filter(({ members }) => members.includes(name)).map((network) => network.name),
    ]),
  );
  const { onlyNetworkOf, unattachable } = chooseNetworks(deployment, networksOf);
  const pinned = new Set<string>();
  for (const component of deployment.components) {
    const home = onlyNetworkOf.get(component.name);
    if (home === undefined) continue;
    const shared = joined
      .filter(({ members }) => members.includes(component.name))
      .filter((one) => !isMilvus(component) || rolesOutside(one, deployment).length === 0);
    const names = [...new Set([home, ...shared.map(({ name }) => name)])];
    if (names.length < (networksOf.get(component.name)?.length ?? 0)) pinned.add(component.name);
    networksOf.set(component.name, names);
  }
  leaveClientNetworks(deployment, joined, networksOf);
  followRoles(deployment, networksOf);
  const isAbsent = ({ name }: Component) =>
    joined.some(
      (one) => one.setting.members.includes(name) && !networksOf.get(name)?.includes(one.name),
    );
  const served = findServed(deployment, deployment.components.filter(isAbsent));
  return {
    networksOf,
    pinned,
    unattachable,
    joined,
    foreign: new Set(
      joined.filter(({ setting }) => isForeignNetwork(setting, deployment)).map(({ name }) => name),
    ),
    opened: findOpened(deployment, networksOf),
    served,
    balancerNetworks: placeBalancer(deployment, served, networks, networksOf),
  };
}

export function isOnForeignNetwork(name: string, { networksOf, foreign }: Attachments): boolean {
  return (networksOf.get(name) ?? []).some((network) => foreign.has(network));
}

/** Whether the settings of a component name the machine that runs Docker. */
export function dialsDockerHost(component: Component, { configuration }: Deployment): boolean {
  const { entrypoint, command, variables, files } = component;
  const settings = isMilvus(component) ? configuration.settings : [];
  return JSON.stringify([entrypoint, command, variables, files, settings])
    .toLowerCase()
    .includes(dockerHost);
}

/** Docker filters nothing inside a network, so only staying off it closes the other ports of Milvus. */
function leaveClientNetworks(
  deployment: Deployment,
  joined: readonly Joined[],
  networksOf: Map<string, string[]>,
): void {
  const role = accessRole(deployment);
  const left = joined.filter(({ setting }) => setting.isClientOnly).map(({ name }) => name);
  const kept = networksOf.get(role)?.filter((name) => !left.includes(name));
  if (kept !== undefined) networksOf.set(role, kept);
}

/** The replicator connects to the addresses that other roles register, which can be on any of their networks. */
function followRoles(deployment: Deployment, networksOf: Map<string, string[]>): void {
  const name = replicatorOf(deployment)?.name;
  if (name === undefined) return;
  const roles = deployment.components
    .filter(isMilvus)
    .filter((one) =>
      deployment.connections.some(({ from, to }) => from === name && to === one.name),
    );
  const all = [name, ...roles.map((one) => one.name)].flatMap((one) => networksOf.get(one) ?? []);
  networksOf.set(name, [...new Set(all)]);
}

/** The Milvus roles that are not members of a network. */
export function rolesOutside({ members }: Network, { components }: Deployment): readonly string[] {
  return components.flatMap((one) =>
    isMilvus(one) && !isReplicator(one) && !members.includes(one.name) ? one.name : [],
  );
}

/** For each group of interconnected replicas, picks one network that contains the group and all its peers. */
function chooseNetworks(deployment: Deployment, networksOf: NetworksOf) {
  const onlyNetworkOf = new Map<string, string>();
  const unattachable: Component[] = [];
  // In standalone mode, no other container uses the address that Milvus registers.
  if (deployment.mode !== "distributed") return { onlyNetworkOf, unattachable };
  const { called, peersOf } = findPeers(deployment);
  const preferred = [...deployment.networks].sort(
    (a, b) => Number(b.internal) - Number(a.internal),
  );
  // Ignore components that are on no network: `isolated-component` reports them.
  const attached = new Set(deployment.networks.flatMap(({ members }) => members));
  const joinedBy = (name: string): readonly string[] =>
    (networksOf.get(name) ?? []).filter(
      (key) => !preferred.some((network) => network.name === key),
    );
  // The balancer answers for a component only on the networks that list it.
  const calleesOf = (name: string): readonly string[] =>
    deployment.connections
      .filter(
        ({ from, to }) =>
          from === name && !joinedBy(to).some((key) => joinedBy(from).includes(key)),
      )
      .map(({ to }) => to);
  const done = new Set<string>();
  for (const name of called) {
    if (done.has(name)) continue;
    const group = new Set([name]);
    for (const one of group) for (const peer of peersOf(one)) if (called.has(peer)) group.add(peer);
    const all = [...group].flatMap((one) => [one, ...peersOf(one), ...calleesOf(one)]);
    const home = preferred.find(({ members }) =>
      all.every((one) => members.includes(one) || !attached.has(one)),
    );
    for (const member of deployment.components.filter((one) => group.has(one.name))) {
      done.add(member.name);
      if ((networksOf.get(member.name) ?? []).length < 2) continue;
      if (home === undefined) unattachable.push(member);
      else onlyNetworkOf.set(member.name, home.name);
    }
  }
  return { onlyNetworkOf, unattachable };
}

/**
 * `called` lists the replica components that receive connections. `peersOf` returns a component's direct peers.
 * Connections through the balancer do not count as direct, because the balancer bridges networks.
 */
function findPeers(deployment: Deployment) {
  const byName = componentsByName(deployment);
  const inside = deployment.connections.filter(({ to }) => byName.has(to));
  const balanced = deployment.publications.filter((one) => isBalanced(deployment, one));
  const direct = inside.filter(
    ({ to, endpoint }) =>
      !balanced.some((one) => one.component === to && one.endpoint === endpoint),
  );
  const called = deployment.components.filter(
    (one) =>
      one.identity === "replicas" && !isReplicator(one) && inside.some(({ to }) => to === one.name),
  );
  return {
    called: new Set(called.map(({ name }) => name)),
    peersOf: (name: string) =>
      direct.flatMap(({ from, to }) => (from === name ? to : to === name ? from : [])),
  };
}

/** Why a network is opened if the program asks for it. */
export const anyAddress = "any address (`egress`)";

/** Finds internal networks that would cut a component off from an external service. */
function findOpened(deployment: Deployment, networksOf: NetworksOf) {
  const { networks, externals, connections, components } = deployment;
  const isInternal = (name: string) => networks.some((one) => one.name === name && one.internal);
  const opened = new Map<string, { component: string; external: string }>();
  const outbound = [
    ...connections.filter(({ to }) => externals.some(({ name }) => name === to)),
    ...components
      .filter((component) => dialsDockerHost(component, deployment))
      .map(({ name }) => ({ from: name, to: dockerHost })),
    ...dockerEgressOf(deployment).map((from) => ({ from, to: anyAddress })),
  ];

  for (const { from: component, to: external } of outbound) {
    const names = networksOf.get(component) ?? [];
    const [first] = names;
    if (first === undefined || opened.has(first) || !names.every(isInternal)) continue;
    opened.set(first, { component, external });
  }
  return opened;
}

/**
 * Lists the endpoints that the balancer serves: load-balanced published ports, and endpoints of `absent` components. A
 * component is absent if a `join` setting names it, but its containers cannot join that network themselves.
 */
function findServed(deployment: Deployment, absent: readonly Component[]): readonly Served[] {
  const balanced = deployment.publications.filter((one) => isBalanced(deployment, one));
  const byEndpoint = Map.groupBy(balanced, ({ component, endpoint }) => `${component}.${endpoint}`);
  const served = [...byEndpoint.values()].map((outside): Served => {
    const first = outside[0] as Publication;
    const component = componentsByName(deployment).get(first.component) as Component;
    return { component, endpoint: publishedEndpoint(deployment, first), outside };
  });
  const others = absent.flatMap((component) =>
    component.endpoints
      .filter((endpoint) => isForOthers(deployment, component, endpoint))
      .filter((endpoint) => !served.some((one) => one.endpoint === endpoint))
      .map((endpoint) => ({ component, endpoint, outside: [] })),
  );
  return [...served, ...others];
}

/**
 * Guesses whether clients in another Compose project need this endpoint. True for a component's first endpoint, and for
 * endpoints that the cluster does not use itself. A port for metrics needs `expose`: Milvus' has no login, and can stop
 * a role.
 */
function isForOthers(
  { connections }: Deployment,
  { name, endpoints }: Component,
  endpoint: Endpoint,
): boolean {
  const isUsed = connections.some((one) => one.to === name && one.endpoint === endpoint.name);
  return endpoint === endpoints[0] || !(endpoint.peers || isUsed || endpoint.metrics !== undefined);
}

/** Puts the balancer on every network that lists a component it serves, even if the component cannot join it. */
function placeBalancer(
  { connections }: Deployment,
  served: readonly Served[],
  networks: readonly (Network | Joined)[],
  networksOf: NetworksOf,
): Attachments["balancerNetworks"] {
  const components = [...new Set(served.map(({ component }) => component))];
  // Whether `network` has a caller that cannot reach this component directly.
  const isCalledFrom = (network: string, { name }: Component) =>
    connections.some(({ from, to }) => {
      const theirs = networksOf.get(from) ?? [];
      const own = networksOf.get(name) ?? [];
      return to === name && theirs.includes(network) && !theirs.some((one) => own.includes(one));
    });
  return new Map(
    networks.flatMap((network) => {
      const { name, members } = network;
      const here = components.filter((one) => members.includes(one.name));
      const absent = here.filter((one) => !networksOf.get(one.name)?.includes(name));
      const represented = absent.filter((one) => "setting" in network || isCalledFrom(name, one));
      return here.length === 0 ? [] : [[name, represented] as const];
    }),
  );
}

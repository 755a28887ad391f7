/**
 * Attaches containers to networks. Each replica registers one address, and the other components connect to that
 * address. So replicas with a registered address join only one network, and a balancer represents them on the others.
 */
import { takeName } from "../../src/emit/target.ts";
import { componentsByName, isBalanced, publishedEndpoint } from "../../src/model/queries.ts";
import type {
  Component,
  Deployment,
  Endpoint,
  Network,
  Publication,
} from "../../src/model/schema.ts";
import type { Options, Place } from "./options.ts";

/** An existing Docker network, named by a `join` setting. */
interface Joined extends Network {
  readonly existing: Place;
}

/** An endpoint that the balancer serves. */
export interface Served {
  readonly component: Component;
  readonly endpoint: Endpoint;
  /** The published port. Undefined if the endpoint only serves other networks. */
  readonly outside?: Publication;
}

export interface Attachments {
  /** Networks of a component's containers, in the order of the file. */
  readonly networksOf: ReadonlyMap<string, readonly string[]>;
  /** Components that the program puts on several networks, but whose containers join only one of them. */
  readonly pinned: ReadonlySet<string>;
  /** Components whose connections need more than one network, although they can join only one. That is an error. */
  readonly unattachable: readonly Component[];
  readonly joined: readonly Joined[];
  /** Networks that cannot be internal, because this component connects to an external service. */
  readonly opened: ReadonlyMap<string, { readonly component: string; readonly external: string }>;
  readonly served: readonly Served[];
  /** Networks of the balancer, with the components that are reachable there only through it. */
  readonly balancerNetworks: ReadonlyMap<string, readonly Component[]>;
}

type NetworksOf = Attachments["networksOf"];

export function attach(deployment: Deployment, options: Options): Attachments {
  const taken = new Set(deployment.networks.map(({ name }) => name));
  const joined = options.joins.map(({ network: existing, members }): Joined => {
    const isName = typeof existing === "string" && /^[a-zA-Z0-9._-]+$/.test(existing);
    const name = takeName(isName ? existing : "joined", taken);
    return { name, internal: false, members: [...members], existing };
  });
  const networks = [...deployment.networks, ...joined];
  const networksOf = new Map(
    deployment.components.map(({ name }) => [
      name,
      networks.filter(({ members }) => members.includes(name)).map((network) => network.name),
    ]),
  );
  const { onlyNetworkOf, unattachable } = chooseNetworks(deployment, networksOf);
  for (const [name, home] of onlyNetworkOf) networksOf.set(name, [home]);
  const isJoined = ({ name }: Component) => joined.some(({ members }) => members.includes(name));
  const served = findServed(
    deployment,
    deployment.components.filter((one) => onlyNetworkOf.has(one.name) && isJoined(one)),
  );
  return {
    networksOf,
    pinned: new Set(onlyNetworkOf.keys()),
    unattachable,
    joined,
    opened: findOpened(deployment, networksOf),
    served,
    balancerNetworks: placeBalancer(deployment, served, networks, networksOf),
  };
}

/**
 * For each group of replicas that connect to each other, finds one network that contains all of them, and every other
 * component that they connect to or that connects to them.
 */
function chooseNetworks(deployment: Deployment, networksOf: NetworksOf) {
  const onlyNetworkOf = new Map<string, string>();
  const unattachable: Component[] = [];
  // The address that a standalone registers is used only by itself.
  if (deployment.mode !== "distributed") return { onlyNetworkOf, unattachable };
  const { called, peersOf } = findPeers(deployment);
  const preferred = [...deployment.networks].sort(
    (a, b) => Number(b.internal) - Number(a.internal),
  );
  // Ignore components without any network: a rule reports them.
  const attached = new Set(deployment.networks.flatMap(({ members }) => members));
  const done = new Set<string>();
  for (const name of called) {
    if (done.has(name)) continue;
    const group = new Set([name]);
    for (const one of group) for (const peer of peersOf(one)) if (called.has(peer)) group.add(peer);
    const all = [...group].flatMap((one) => [one, ...peersOf(one)]);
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
 * The replicas that others connect to directly, and the components that must share a network with them. Balanced
 * endpoints are left out: the balancer is on all these networks and connects to every replica.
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
    ({ name, identity }) => identity === "replicas" && inside.some(({ to }) => to === name),
  );
  return {
    called: new Set(called.map(({ name }) => name)),
    peersOf: (name: string) =>
      direct.flatMap(({ from, to }) => (from === name ? to : to === name ? from : [])),
  };
}

/** Finds internal networks with a component that must connect to an external service and has no other network. */
function findOpened({ networks, externals, connections }: Deployment, networksOf: NetworksOf) {
  const isInternal = (name: string) => networks.some((one) => one.name === name && one.internal);
  const opened = new Map<string, { component: string; external: string }>();
  for (const { from: component, to: external } of connections) {
    const names = networksOf.get(component) ?? [];
    const [first] = names;
    if (first === undefined || opened.has(first) || !names.every(isInternal)) continue;
    if (externals.some(({ name }) => name === external)) opened.set(first, { component, external });
  }
  return opened;
}

/**
 * The endpoints that the balancer serves: published ones, and those of `absent` components. Their containers are not on
 * the existing Docker networks that the program joins, so clients there can only reach them through the balancer.
 */
function findServed(deployment: Deployment, absent: readonly Component[]): readonly Served[] {
  const served = deployment.publications
    .filter((one) => isBalanced(deployment, one))
    .map((outside): Served => {
      const component = componentsByName(deployment).get(outside.component) as Component;
      return { component, endpoint: publishedEndpoint(deployment, outside), outside };
    });
  const others = absent.flatMap((component) =>
    component.endpoints
      .filter((endpoint) => isForOthers(deployment, component, endpoint))
      .filter((endpoint) => !served.some((one) => one.endpoint === endpoint))
      .map((endpoint) => ({ component, endpoint })),
  );
  return [...served, ...others];
}

/**
 * Whether this endpoint may be meant for clients on another project's network. This is assumed of the first endpoint of
 * each component, and of endpoints that no component of this cluster uses.
 */
function isForOthers(
  { connections }: Deployment,
  { name, endpoints }: Component,
  endpoint: Endpoint,
): boolean {
  const isUsed = connections.some((one) => one.to === name && one.endpoint === endpoint.name);
  return endpoint === endpoints[0] || !(endpoint.peers || isUsed);
}

/**
 * The balancer joins every network that the program gives to a component that it serves. The component itself may join
 * only one of them.
 */
function placeBalancer(
  { connections }: Deployment,
  served: readonly Served[],
  networks: readonly (Network | Joined)[],
  networksOf: NetworksOf,
): Attachments["balancerNetworks"] {
  const components = [...new Set(served.map(({ component }) => component))];
  // Whether a component on this network connects to the served component and shares no other network with it.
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
      const represented = absent.filter((one) => "existing" in network || isCalledFrom(name, one));
      return here.length === 0 ? [] : [[name, represented] as const];
    }),
  );
}

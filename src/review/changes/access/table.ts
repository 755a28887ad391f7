/**
 * Makes the table of who reaches what from a view. The table of a program (src/ir/reach.ts) would not do: hand-written
 * files and an installed cluster have no program.
 */

import { dialsOf } from "../../../advice/yaml-rules/addresses/clients.ts";
import { servesClients } from "../../../advice/yaml-rules/listening.ts";
import { objectsOf } from "../../../advice/yaml-rules/pods.ts";
import { areConnected } from "../../../advice/yaml-rules/view-queries.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { isLoopback } from "../../../ir/queries.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { type Network, settingOf, type View, type Workload } from "../../../view/view.ts";
import { anybody, coversPorts, describePeer, type Grant, type Peer, type Ports } from "./grants.ts";
import { readOpenings } from "./policies.ts";
import { readLabels, selectsPods } from "./selectors.ts";

const clientKey = "clients";

/** Returns the grants of `view`, for the components and applications that `other` has too. */
export function readGrants(view: View, other: View): readonly Grant[] {
  const keys = other.workloads.map(chooseKey);

  return view.workloads
    .filter((workload) => !workload.isTask && keys.includes(chooseKey(workload)))
    .flatMap((workload) =>
      view.place.namespace === undefined
        ? [...readNetworks(workload, view, other), ...readHostPorts(workload)]
        : [...readPolicies(workload, view), ...readServices(workload, view)],
    );
}

/** Returns whether anything outside the cluster may connect to a workload, on this port or else on any. */
export function isReachable(workload: Workload, view: View, port?: number): boolean {
  return readGrants({ ...view, workloads: [workload] }, view).some(
    ({ direction, ports }) =>
      direction === "ingress" && (port === undefined || coversPorts(ports, [port, port])),
  );
}

function chooseKey(workload: Workload): string {
  return servesClients(workload) || workload.component === "balancer"
    ? clientKey
    : workload.component;
}

/** `way` names a way in that is compared by itself, such as `from outside Kubernetes`. */
export function createGrant(workload: Workload, peer: Peer, ...way: readonly string[]): Grant {
  const key = chooseKey(workload);
  return {
    subject: workload.component,
    way: way.join(" "),
    key: [key, ...way].join(" "),
    direction: "ingress",
    peer,
    isForClients: key === clientKey,
  };
}

function readPolicies(workload: Workload, view: View): readonly Grant[] {
  const numbers = [
    resolvedOf(settingOf(view, "proxy.port")) ?? clientPort,
    resolvedOf(settingOf(view, "proxy.http.port")),
  ];
  const clientPorts = (servesClients(workload) ? numbers : [])
    .map(Number)
    .filter((port) => port > 0)
    .map((port): Ports => [port, port]);

  return readOpenings(workload, view).flatMap((opening) => {
    // The chart and the operator give the client port this name.
    const ports = (opening.ports === "milvus" && clientPorts[0]) || opening.ports;
    const grant = {
      ...createGrant(workload, opening.peer),
      ...opening,
      ports,
      isForClients: false,
    };

    // A client port gets a row of its own, because it may stay open while the ports around it close.
    const ownRows = (opening.direction === "ingress" ? clientPorts : [])
      .filter((port) => coversPorts(ports, port))
      .map((port) => ({ ...grant, ports: port, isForClients: true }));
    return ownRows.some((row) => coversPorts(row.ports, ports)) ? ownRows : [...ownRows, grant];
  });
}

/** Load balancers and node ports: those in the files, and the one that an installer makes. */
export function readServices(workload: Workload, view: View): readonly Grant[] {
  const written = ofKind(objectsOf(view), "Service")
    .flatMap((service) => get(service, "spec") ?? [])
    .filter((spec) => /^(?:LoadBalancer|NodePort)$/.test(String(textAt(spec, "type"))))
    .filter(
      (spec) => get(spec, "selector") && selectsPods(readLabels(spec, "selector"), workload, view),
    );
  const section = get(servesClients(workload) ? view.root : workload.node, "service");
  const installed = workload.isInstalled && workload.ports.length > 0 ? [section] : [];

  return [...written, ...installed].flatMap((service) =>
    readSourceRanges(service).map((peer) => ({
      ...createGrant(workload, peer, "from outside Kubernetes"),
      at: get(service, "type")?.at ?? workload.ports[0]?.at,
    })),
  );
}

function readSourceRanges(service: YamlNode | undefined): readonly Peer[] {
  const ranges = itemsAt(service, "loadBalancerSourceRanges").flatMap(
    (range) => textAt(range) ?? [],
  );
  if (textAt(service, "type") !== "LoadBalancer" || ranges.length === 0) return [anybody];
  return ranges.map((cidr) =>
    cidr === "0.0.0.0/0" ? anybody : { kind: "range", cidr, except: [] },
  );
}

/** A client of both sides may reach Milvus itself on one, and on the other only a balancer with fewer ports. */
function readNetworks(workload: Workload, view: View, other: View): readonly Grant[] {
  const peers = listNetworkPeers(workload, view, other);
  const grants = peers.map((peer) => createGrant(workload, peer));
  if (!servesClients(workload)) return grants;

  const otherClients = other.workloads
    .filter((entrance) => chooseKey(entrance) === clientKey)
    .flatMap((entrance) => listNetworkPeers(entrance, other, view).map(describePeer));
  const internal = peers
    .filter((peer) => otherClients.includes(describePeer(peer)))
    .map((peer) => ({
      ...createGrant(workload, peer, "on its internal ports"),
      isForClients: false,
    }));
  return [...grants, ...internal];
}

/** On Compose: the applications in the files, and the networks on which there may be others. */
function listNetworkPeers(workload: Workload, view: View, other: View): readonly Peer[] {
  const clientNames = dialsOf(other).map(({ client }) => client.name);
  const applications = (chooseKey(workload) === clientKey ? dialsOf(view) : [])
    .filter(({ client }) => view.neighbours.includes(client) && clientNames.includes(client.name))
    .filter(({ client }) => areConnected(client, workload))
    .map(({ client: { name } }): Peer => ({ kind: "named", text: `service "${name}"` }));

  // One side may create a network that the other side only joins.
  const externalNames = [...view.workloads, ...other.workloads]
    .flatMap(({ networks }) => networks.filter(({ isExternal }) => isExternal))
    .map(({ name }) => currentText(name));
  const showsApplications = view.neighbours.length > 0 && other.neighbours.length > 0;
  const mayHaveStrangers = ({ key, name, isInternal }: Network): boolean =>
    externalNames.includes(currentText(name)) ||
    !(showsApplications || isInternal || key === "frontend" || key === "backend");
  const networks = workload.networks.filter(mayHaveStrangers).map((network): Peer => {
    const name = currentText(network.name);
    return {
      kind: "named",
      text: `any container on network "${name}"`,
      isOwnNetwork: !externalNames.includes(name),
    };
  });

  return [...applications, ...networks];
}

/** `moved-address` reports the outage of a port that is no longer published. */
export function readHostPorts(workload: Workload): readonly Grant[] {
  return workload.ports
    .filter(({ address }) => !isLoopback(currentText(address)))
    .map(({ target, at }) => ({
      ...createGrant(workload, anybody, "from other hosts"),
      at,
      ports: [target, target],
      isForClients: false,
    }));
}

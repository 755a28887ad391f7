/** Describes an application and a Milvus in YAML files for the rule that `check` shares with the doctor. */

import { once } from "../../../base/text/once.ts";
import { rootPasswordKey } from "../../../catalog/configuration.ts";
import { isReleaseAtLeast } from "../../../catalog/images.ts";
import { isLoopback } from "../../../ir/queries.ts";
import { kustomized } from "../../../view/kubernetes/kustomize.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { get, itemsAt, textAt } from "../../../view/node.ts";
import { isOn, isSameNetwork, namesOn } from "../../../view/shared-names.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { type Network, settingOf, storeOf, type View, type Workload } from "../../../view/view.ts";
import { variablesOf } from "../addresses/clients.ts";
import { listeningOf, portsToDial, servesClients } from "../listening.ts";
import { nameOf, objectsOf, podOf, servicesOf } from "../pods.ts";
import type { LintContext } from "../rule.ts";
import { hasOnlyServices, isEmitted, isSettled, sharesLoopback } from "../view-queries.ts";
import type { Application, Entrance, Milvus } from "./settings.ts";

/** A workload with the files that it is in. These may be another project than Milvus'. */
export interface Client {
  readonly workload: Workload;
  readonly view: View;
}

export function applicationOf({ workload, view }: Client, context: LintContext): Application {
  const isBeside = view === context.view;
  const unread = isBeside ? context.unread : view.unread;
  const servers = serversOf(context);
  const others = [...view.workloads, ...view.neighbours].filter((one) => !servers.includes(one));

  // Without a Service for Milvus in these files, another file has it.
  const hasAllNames = podOf(workload)
    ? servers.some((server) => servicesOf(view, server).length > 0)
    : hasOnlyServices(workload);
  return {
    name: workload.name,
    variables: variablesOf(workload),
    hasUnreadVariables: unread.some((part) => part.workload === workload.name),
    placement: placementOf(workload),
    hasSidecar: podOf(workload) && sharesLoopback(workload),
    networks: workload.networks.map(({ name }) => currentText(name)),
    namespace: namespaceOf(workload, view),
    otherHosts: otherHostsOf(workload, view, others, servers),
    areHostsComplete: isBeside && hasAllNames && unread.every(({ hides }) => hides === "settings"),
    otherHostPorts: view.neighbours.flatMap(({ ports }) =>
      ports.flatMap(({ published }) => Number(resolvedOf(published)) || []),
    ),
  };
}

function placementOf(workload: Workload): Application["placement"] {
  if (podOf(workload)) return "pod";
  if (workload.networks.some(({ key }) => key === "host")) return "host";
  return sharesLoopback(workload) ? "container" : "networks";
}

/** Undefined if the object names none. A kustomization replaces the namespaces that the objects name. */
function namespaceOf({ node }: Pick<Workload, "node">, view: View): string | undefined {
  return replacesNamespaces(view) ? undefined : textAt(node, "metadata", "namespace");
}

const replacesNamespaces = once(
  ({ target, files }: View): boolean =>
    target === "k8s" && kustomized(files).namespace !== undefined,
);

function otherHostsOf(
  { node, hostsFile = [] }: Workload,
  view: View,
  others: readonly Workload[],
  servers: readonly Workload[],
): readonly string[] {
  const mapped = ["extra_hosts", "links", "external_links"].flatMap((key) =>
    itemsAt(node, key).flatMap(({ value }) => String(value).split(/[:=]/)),
  );
  const ownServices = servers.flatMap((server) => servicesOf(view, server));
  const services = ofKind(objectsOf(view), "Service").filter((one) => !ownServices.includes(one));

  return [
    ...others.flatMap(({ hosts }) => hosts),
    ...services.map(nameOf),
    ...hostsFile.map(([host]) => host),
    ...mapped,
  ].map((host) => host.toLowerCase());
}

function serversOf({ servers }: LintContext): readonly Workload[] {
  return servers.filter((server) => servesClients(server) || isBalancer(server));
}

function isBalancer({ name }: Workload): boolean {
  return name.startsWith("balancer");
}

export function milvusOf(context: LintContext, client: Client): Milvus {
  const { view, version } = context;
  const servers = serversOf(context);
  const settled = (key: string): string | undefined => {
    const value = settingOf(view, key);
    if (!isSettled(context, key)) return undefined;
    return value === undefined ? "" : resolvedOf(value);
  };

  // A balancer of the user's own may end TLS, or begin it.
  const hasOwnBalancer = servers.some((server) => isBalancer(server) && !isEmitted(server.at));
  const tlsMode = hasOwnBalancer ? undefined : settled("common.security.tlsMode");
  const authorization = resolvedOf(settingOf(view, "common.security.authorizationEnabled"));
  const readsPassword = version === undefined || isReleaseAtLeast(version, "2.4.7");
  const rootPassword = readsPassword ? settled(rootPasswordKey) : undefined;

  const storeNames = view.stores.flatMap(({ workloads }) => workloads);
  const entrances = servers.flatMap((server) =>
    view.target === "compose"
      ? networkEntrancesOf(context, server, client)
      : serviceEntrancesOf(context, server),
  );
  return {
    entrances,
    hasTls: tlsMode === undefined ? undefined : !/^0?$/.test(tlsMode),
    requiresLogin: authorization === "true",
    rootPassword: rootPassword === "" || rootPassword === "Milvus" ? undefined : rootPassword,
    helperHosts: view.workloads
      .filter(
        ({ name, product }) =>
          product === "attu" || (storeNames.includes(name) && product !== "milvus"),
      )
      .flatMap(({ hosts }) => hosts.map((host) => host.toLowerCase())),
    storeUser: resolvedOf(storeOf(view, "objects")?.login?.user) ?? "minioadmin",
  };
}

function networkEntrancesOf(
  context: LintContext,
  server: Workload,
  client: Client,
): readonly Entrance[] {
  // The balancer that milvusc emits has the ports of the role behind it.
  const isForwarding = isBalancer(server) && isEmitted(server.at);
  const role = isForwarding ? (context.roles.find(servesClients) ?? server) : server;
  const listening = listeningOf(context, role);
  const ports = listening?.client ?? [];
  const published = server.ports
    .filter(({ target }) => ports.length === 0 || ports.includes(target))
    .map(({ published, address }) => ({
      port: Number(resolvedOf(published)) || undefined,
      isLoopback: isLoopback(currentText(address)),
    }));

  // In another container's network, Milvus has the names of that container.
  if (server.networks.some(({ key }) => key.includes(":")))
    return [{ server: server.name, hosts: server.hosts, ports: [], published: [unknownPort] }];

  // On a network that the program adds for the client, that balancer gets the name of the role.
  const hostsOn = (network: Network): readonly string[] => {
    const isAdded = isForwarding && client.view === context.view && !isOn(client.workload, network);
    return [...(isAdded ? [role.name] : []), ...namesOn(server, network)];
  };

  // Clients belong on a network that is not the stores' own.
  const networks = server.networks.toSorted((a, b) => Number(a.isInternal) - Number(b.isInternal));
  return networks.map((network) => ({
    server: server.name,
    hosts: hostsOn(network).map((host) => host.toLowerCase()),
    network: {
      name: network.key === "host" ? "host" : nameForClient(network, client, context.view),
      key: network.key,
      joinStep: joinStepOf(client, { workload: role, view: context.view }, network),
    },
    ports,
    metricsPort: listening?.other[0],
    published,
  }));
}

const unknownPort = { isLoopback: false };

/** Returns the name by which the client's file knows a network of Milvus. Two projects never share `default`. */
function nameForClient(network: Network, { workload, view }: Client, milvus: View): string {
  if (view === milvus) return currentText(network.name);

  const own = workload.networks.find((candidate) => isSameNetwork(candidate, network));
  return own ? currentText(own.name) : `${network.key} of Milvus`;
}

/** Returns the sentence that puts a client and Milvus on one network, without taking the client off any. */
export function joinStepOf(client: Client, server: Client, network: Network): string {
  const { name, node, networks } = client.workload;
  const isBeside = client.view === server.view;

  const [own] = networks;
  if (isBeside && own && isEmitted(server.workload.at)) {
    const setting = own.isExternal ? `join "${own.name.text}"` : `network ${own.key}`;
    return `Add \`${setting} { members ${server.workload.component} }\` to \`target compose\`.`;
  }

  const key = isBeside ? network.key : "milvus";
  // A service without `networks` is on `default`, but only as long as it lists none.
  const step = get(node, "networks")
    ? `Add \`${key}\` to the \`networks\` of "${name}".`
    : `Add \`networks: [default, ${key}]\` to "${name}".`;
  const declaration = `\`${key}: { name: ${currentText(network.name)}, external: true }\``;
  return isBeside
    ? step
    : `${step} In the same file, add ${declaration} to the top-level \`networks\`.`;
}

function serviceEntrancesOf(context: LintContext, server: Workload): readonly Entrance[] {
  const { view } = context;
  const services = servicesOf(view, server);
  const [host] = server.hosts;
  if (services.length === 0)
    return host === undefined ? [] : [{ server: server.name, hosts: [host], ports: [] }];

  const entrances = services.map((service) => ({
    server: server.name,
    hosts: [nameOf(service)],
    namespace: namespaceOf({ node: service }, view),
    ports: portsToDial(context, server, nameOf(service)),
    metricsPort: listeningOf(context, server)?.other[0],
  }));
  // A Service may be there for the metrics alone.
  return entrances.toSorted((a, b) => Number(a.ports.length === 0) - Number(b.ports.length === 0));
}

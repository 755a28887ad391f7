/** The rows for those who connect to a cluster on Kubernetes: clients, load balancers, routes and Prometheus. */
import { portWords } from "../../../src/catalog/listeners.ts";
import type { ClientGroup } from "../../../src/ir/clients.ts";
import { publicationPath } from "../../../src/ir/origins.ts";
import { isLoopback } from "../../../src/ir/queries.ts";
import { anybody, type End, neededRow, own, type Port, type Reach } from "../../../src/ir/reach.ts";
import type { Component, Endpoint } from "../../../src/ir/schema.ts";
import { waysInOf } from "../../../src/ir/target-settings.ts";
import { type Layout, publicationsOf, routedEndpoints } from "../kubernetes/layout.ts";
import { gkeClasses } from "../kubernetes/routes.ts";
import type { Door, PodSet } from "./pods.ts";

/** Ingress classes whose load balancer runs outside Kubernetes, and always ends TLS. */
export const cloudClasses: readonly string[] = ["alb", ...gkeClasses];

function portOf({ port, protocol }: Port): Port {
  return { port, protocol };
}

export function statedDoors(layout: Layout): readonly Door[] {
  const { deployment, target, client, options } = layout;
  const isCloudIngress = cloudClasses.includes(options.ingress?.class ?? "");

  return waysInOf(deployment, target).map(({ setting, name, at }): Door => {
    const isRoute = setting !== "service";
    return {
      name,
      component: client.component,
      ports: (isRoute ? routedEndpoints(layout) : [client.endpoint]).map(portOf),
      ranges: isRoute ? undefined : options.sourceRanges,
      opens: isRoute,
      isOutside: !isRoute || (setting === "ingress" && isCloudIngress),
      origin: { kind: isRoute ? "route" : "service", why: "for clients", at },
    };
  });
}

/**
 * Publishing on a loopback address opens a port only to the namespace and to `kubectl port-forward`. Without an
 * `expose`, the client port is only opened further by `clients`, a load balancer, a node port or a route.
 */
function openingOf(
  component: Component,
  { name, port }: Endpoint,
  doors: readonly Door[],
  layout: Layout,
): "everybody" | "namespace" | undefined {
  const publications = publicationsOf(component, layout).filter(
    ({ endpoint }) => endpoint === name,
  );
  const isOnPublicAddress = publications.some(({ address = "" }) => !isLoopback(address));
  const ownDoors = doors.filter(
    (door) => door.component === component && door.ports.some((at) => at.port === port),
  );
  if (isOnPublicAddress || ownDoors.some(({ opens }) => opens)) return "everybody";

  const expectsOthers = layout.options.clients.length + ownDoors.length > 0;
  if (expectsOthers && publications.some(({ isDefault }) => isDefault)) return "everybody";

  return publications.length > 0 ? "namespace" : undefined;
}

export function endsOf(group: ClientGroup, ownNamespace: string): readonly End[] {
  const { isEverybody, namespaces, labels, ranges } = group;
  if (isEverybody) return [anybody];

  const places = namespaces.length === 0 && labels !== undefined ? [ownNamespace] : namespaces;
  return [
    ...places.map((namespace): End => ({ kind: "pods", namespace, labels })),
    ...ranges.map((cidr): End => ({ kind: "range", cidr })),
  ];
}

/** `clients` narrows "everybody". Only a group that names the port in `to` replaces "namespace". */
function sourcesOf(
  words: readonly string[],
  opening: "everybody" | "namespace",
  { options: { clients }, namespace }: Layout,
): readonly End[] {
  const groups = clients.filter(
    ({ ports }) => ports?.some((word) => words.includes(word)) ?? opening === "everybody",
  );
  if (opening === "namespace" && groups.length === 0)
    return [{ kind: "pods", namespace, isOwnNamespace: true }];
  return clients.length === 0 ? [anybody] : groups.flatMap((group) => endsOf(group, namespace));
}

export function exposedRows(
  pods: PodSet,
  doors: readonly Door[],
  layout: Layout,
): readonly Reach[] {
  const component = pods.serves;
  if (component === undefined) return [];

  const rowsOf = (wanted: "everybody" | "namespace") =>
    component.endpoints
      .filter((endpoint) => openingOf(component, endpoint, doors, layout) === wanted)
      .flatMap((endpoint) => {
        const at = publicationPath({ component: component.name, endpoint: endpoint.name });
        const origin = { kind: "expose", why: `the ${endpoint.name} port is exposed`, at } as const;
        const sources = sourcesOf(portWords(component, endpoint.name), wanted, layout);
        return sources.map((from) => neededRow(from, own(pods.name), [portOf(endpoint)], origin));
      });
  return [...rowsOf("everybody"), ...rowsOf("namespace")];
}

/** No policy can name a door: the pod sees a controller or a balancer, which an `exposed` row must admit. */
export function doorRows(
  door: Door,
  pods: PodSet,
  exposed: readonly Reach[],
  layout: Layout,
): readonly Reach[] {
  const { component, ports, origin } = door;
  const admitted = exposed
    .filter((row) => row.ports[0]?.port === ports[0]?.port)
    .map(({ from }) => from)
    .filter((from) => from.kind !== "pods" || !from.isOwnNamespace);
  const allowed = admitted.some(({ kind }) => kind !== "pods" || !door.isOutside);

  const endpoint = component.endpoints.find(({ port }) => port === ports[0]?.port);
  const subject = endpoint === layout.client.endpoint ? "client" : component.name;
  const remedy =
    admitted.length === 0
      ? `To allow them, use \`expose ${subject} ${ports[0]?.port}\` without an address.`
      : 'Allow the clients\' addresses, as the pods see them, with `clients … { address "10.0.0.0/16" }`.';

  const sources = door.ranges?.map((cidr): End => ({ kind: "range", cidr })) ?? [anybody];
  return sources.map((from) => ({
    ...neededRow(from, own(pods.name), ports, origin),
    allowed,
    through: door.name,
    // The checks of `service` and `clients` report what statements block.
    remedy: origin.key && remedy,
  }));
}

/** The Prometheus operator sets this label. Without `monitor`, nothing tells in which namespace Prometheus runs. */
export function prometheusOf({ deployment }: Layout): End {
  const labels = deployment.monitoring?.podLabels ?? { "app.kubernetes.io/name": "prometheus" };
  return { kind: "pods", namespace: deployment.monitoring?.namespace, labels };
}

export function monitorRows({ name, measures }: PodSet, layout: Layout): readonly Reach[] {
  const ports = measures?.endpoints.filter(({ metrics }) => metrics !== undefined) ?? [];
  if (layout.deployment.monitoring === undefined || ports.length === 0) return [];

  const origin = { kind: "monitor", why: "reads metrics", at: ["monitoring"] } as const;
  return [neededRow(prometheusOf(layout), own(name), ports.map(portOf), origin)];
}

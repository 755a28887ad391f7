/** Services, headless Services, and the Ingresses and Gateway routes for external clients. */

import { uniqueBy } from "../../src/base/text/lists.ts";
import { once } from "../../src/base/text/once.ts";
import type { Yaml } from "../../src/compiler/artifact.ts";
import { templateParts } from "../../src/ir/queries.ts";
import type { Component, Deployment, Template } from "../../src/ir/schema.ts";
import { type Layout, restEndpoint, routedEndpoints } from "../shared/kubernetes/layout.ts";
import { type KubernetesObject, object, truncateName } from "../shared/kubernetes/objects.ts";
import {
  backendTlsPolicies,
  gatewayRoute,
  ingressObject,
  type Route,
  serviceAnnotations,
} from "../shared/kubernetes/routes.ts";
import {
  ownAliases,
  type PlannedService,
  publishedPorts,
  type ServicePort,
  servicePorts,
} from "../shared/kubernetes/services.ts";
import { isStateful } from "../shared/kubernetes/volumes.ts";
import { readyServices } from "./after.ts";
import { waitedEndpoints } from "./init-containers.ts";
import { headlessName, labelsOf, selector } from "./names.ts";

export function hasService(component: Component, layout: Layout): boolean {
  return usedPorts(component, layout).length > 0;
}

interface PortGroup {
  /** Name of the Service. */
  readonly name: string;
  readonly ports: readonly ServicePort[];
  readonly isOutside: boolean;
}

/**
 * Groups a component's ports into Services. A LoadBalancer or NodePort Service gets only the client port, so that the
 * other ports stay private.
 */
function portGroups(component: Component, layout: Layout): readonly PortGroup[] {
  const ports = usedPorts(component, layout);
  const isOutside = ({ endpoint }: ServicePort) =>
    layout.options.serviceType !== "ClusterIP" && endpoint === layout.client.endpoint;
  const outside = component === layout.client.component ? ports.filter(isOutside) : [];
  // Traefik uses one protocol for all ports of a Service.
  const apart = ports.filter(
    (port) => layout.options.ingress?.class === "traefik" && port === restPort(layout),
  );
  const inside = ports.filter((port) => !outside.includes(port) && !apart.includes(port));
  const name = outside.length === 0 ? component.name : truncateName(component.name, "-inside");
  return [
    { name: component.name, ports: outside, isOutside: true },
    { name, ports: inside, isOutside: false },
    { name: truncateName(component.name, "-rest"), ports: apart, isOutside: false },
  ].filter((group) => group.ports.length > 0);
}

/** Returns the Services that forward ports to a component, with those of its aliases. */
export function planServices(
  component: Component,
  layout: Layout,
): readonly (PortGroup & PlannedService)[] {
  const used = usedPorts(component, layout);
  const ports = used.length > 0 ? used : everyPort(component);
  const aliases = ownAliases(component, layout)
    .filter((alias) => !layout.componentByName.has(alias))
    .map((name) => ({ name, ports, isOutside: false }));
  return [...portGroups(component, layout), ...aliases].map((group) => ({ ...group, component }));
}

export function services(component: Component, layout: Layout): readonly KubernetesObject[] {
  return [
    ...planServices(component, layout).map((group) => serviceObject(group, component, layout)),
    ...(isStateful(component) ? [headless(component, layout)] : []),
    ...readyServices(component, layout),
  ];
}

/** The ports that need a Service. Traffic between Milvus roles needs none: it uses their registered addresses. */
function usedPorts(component: Component, layout: Layout): readonly ServicePort[] {
  const { connections, client, deployment } = layout;
  const { components, jobs, startDependencies } = deployment;
  const published = publishedPorts(component, layout);
  const routed = component === client.component ? routedEndpoints(layout) : [];
  const rest = component === client.component ? restPort(layout) : undefined;
  const connected = connections
    .filter(({ from, to }) => to === component.name && isNamedBy(from, component, deployment))
    .flatMap(({ endpoint }) => component.endpoints.filter(({ name }) => name === endpoint));
  const waitedFor = startDependencies
    .filter((wait) => wait.for === component.name)
    .flatMap((wait) =>
      [...components, ...jobs]
        .filter(({ name }) => name === wait.component)
        .flatMap((waiting) => waitedEndpoints(wait, waiting, layout)),
    );
  const others = [
    ...routed.filter((one) => !published.some(({ endpoint }) => endpoint === one)),
    ...connected.filter(({ peers }) => !peers),
    ...waitedFor,
  ].map((endpoint) => ({ endpoint, port: endpoint.port }));
  const all = [...published, ...others, ...(rest === undefined ? [] : [rest])];
  // Two endpoints on one port both stay, for `checkServicePorts`.
  return uniqueBy(all, ({ port, endpoint }) => `${port}:${endpoint.port}/${endpoint.protocol}`);
}

/**
 * An extra Service port for REST behind an Ingress or Gateway. The gRPC port cannot be reused: it is marked as h2c
 * (HTTP/2 without TLS), which Milvus does not support for REST before 2.6.18.
 */
const restPort = once((layout: Layout): ServicePort | undefined => {
  const { client, options, deployment } = layout;
  const hasRest = [options.ingress, options.gateway].some((one) => one?.rest !== undefined);
  if (!hasRest || routedEndpoints(layout).length > 1) return undefined;
  const taken = deployment.publications.map((one) => one.port);
  const endpoint = { ...client.endpoint, name: restEndpoint, appProtocol: "http" as const };
  return { endpoint, port: [8080, 8081, 8082].find((one) => !taken.includes(one)) ?? 8083 };
});

/** Whether the caller or one of its jobs refers to this component in a command or variable. */
function isNamedBy(caller: string, { name }: Component, { components, jobs }: Deployment): boolean {
  return [...components, ...jobs]
    .filter((one) => ("component" in one ? one.component : one.name) === caller)
    .flatMap(templateParts)
    .some((part) => "component" in part && part.component === name);
}

function everyPort({ endpoints }: Component): readonly ServicePort[] {
  return endpoints.map((endpoint) => ({ endpoint, port: endpoint.port }));
}

function serviceObject(
  { name, ports, isOutside }: PortGroup,
  component: Component,
  layout: Layout,
): KubernetesObject {
  const { serviceType, nodePort, sourceRanges } = isOutside ? layout.options : inCluster;
  const routed = servicePorts(ports).flatMap((port, index) => {
    const { endpoint } = ports[index] as ServicePort;
    const isGrpc = endpoint === layout.client.endpoint;
    return isGrpc || endpoint.name === restEndpoint ? [{ name: port.name, isGrpc }] : [];
  });
  const annotations = serviceAnnotations(routed, layout);
  return object("Service", name, layout, {
    labels: labelsOf(component, layout),
    annotations:
      nodePort === undefined
        ? annotations
        : { ...annotations, "kube-score/ignore": "service-type" },
    spec: {
      type: serviceType,
      loadBalancerSourceRanges: sourceRanges,
      selector: selector(component, layout),
      ports: portList(ports, layout, nodePort),
    },
  });
}

const inCluster = {
  serviceType: "ClusterIP",
  nodePort: undefined,
  sourceRanges: undefined,
} as const;

function portList(ports: readonly ServicePort[], layout: Layout, nodePort?: number): Yaml {
  const protocols = { grpc: "kubernetes.io/h2c", http: "http", other: undefined } as const;
  return servicePorts(ports, nodePort).map((port, index) => {
    // `appProtocol` tells Ingress controllers and service meshes whether to use HTTP/2 and TLS.
    const { endpoint } = ports[index] as ServicePort;
    const isForClients = endpoint === layout.client.endpoint || endpoint.name === restEndpoint;
    const isSecure = isForClients && layout.deployment.tls !== "off";
    return { ...port, appProtocol: isSecure ? "https" : protocols[endpoint.appProtocol] };
  });
}

/** The headless Service. It includes unready pods, because members must find each other to become ready. */
function headless(component: Component, layout: Layout): KubernetesObject {
  const ports = portList(everyPort(component), layout);
  return object("Service", headlessName(component), layout, {
    labels: labelsOf(component, layout),
    spec: {
      clusterIP: "None",
      publishNotReadyAddresses: true,
      selector: selector(component, layout),
      ports: component.endpoints.length === 0 ? undefined : ports,
    },
  });
}

/** Ingresses and Gateway routes for gRPC and REST. */
export function routes(layout: Layout): readonly KubernetesObject[] {
  const { client, options } = layout;
  const { component, endpoint } = client;
  const [, own = restPort(layout)?.endpoint] = routedEndpoints(layout);
  const labels = labelsOf(component, layout);
  const backends = portGroups(component, layout).flatMap(({ name, ports }) =>
    ports.map((port) => ({ name, ...port })),
  );
  const routesOf = (hosts: { readonly host: string; readonly rest: string | undefined }) =>
    [
      { suffix: "-grpc", host: hosts.host, protocol: "GRPC", endpoint },
      { suffix: "-rest", host: hosts.rest, protocol: "HTTP", endpoint: own },
    ] as const;
  const named = (hosts: typeof options.ingress | typeof options.gateway) =>
    (hosts === undefined ? [] : routesOf(hosts)).flatMap(({ suffix, host, protocol, ...to }) => {
      const backend = backends.find((one) => one.endpoint === to.endpoint);
      if (host === undefined || backend === undefined) return [];
      const route: Route = { host, protocol, endpoint: backend.endpoint, backend };
      return [{ name: truncateName(component.name, suffix), route }];
    });
  const gateways = named(options.gateway);
  const behindGateway = gateways.map(({ route }) => route.backend.name);
  return [
    ...named(options.ingress).map(({ name, route }) =>
      ingressObject(name, route, layout, { labels }),
    ),
    ...gateways.map(({ name, route }) => gatewayRoute(name, route, layout, labels)),
    ...backendTlsPolicies(behindGateway, layout, labels),
  ];
}

/**
 * Makes a backup use the internal Service of Milvus: `proxy:9091` becomes `proxy-inside:9091`. A Service that is
 * reachable from outside has only the client port.
 */
export function usingInternalService(component: Component, layout: Layout): Component {
  const { client, options } = layout;
  const inside = portGroups(client.component, layout).find(({ isOutside }) => !isOutside);
  if (inside === undefined || options.serviceType === "ClusterIP") return component;
  const service = inside.name;
  const ports = inside.ports.filter(({ port, endpoint }) => port === endpoint.port);
  const redirect = (text: Exclude<Template, string>) =>
    text.map((part, index) => {
      const isClient =
        typeof part === "object" &&
        part.kind === "host" &&
        part.component === client.component.name;
      return isClient && ports.some(({ port }) => text[index + 1] === `:${port}`) ? service : part;
    });
  const entrypoint = component.entrypoint?.map((one) =>
    typeof one === "string" ? one : redirect(one),
  );
  return { ...component, entrypoint };
}

/** Names of the Services in front of Milvus, without aliases. */
export function clientServices(layout: Layout): readonly string[] {
  return portGroups(layout.client.component, layout).map(({ name }) => name);
}

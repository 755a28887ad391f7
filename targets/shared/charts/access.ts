/** Services, routes and CronJobs that the chart and the operator do not create. */

import { nonEmpty, type Yaml } from "../../../src/compiler/artifact.ts";
import type { Component } from "../../../src/ir/schema.ts";
import { type Labels, restEndpoint, routedEndpoints } from "../kubernetes/layout.ts";
import { type KubernetesObject, object, truncateName } from "../kubernetes/objects.ts";
import {
  backendTlsPolicies,
  gatewayRoute,
  ingressObject,
  type Route,
  serviceAnnotations,
} from "../kubernetes/routes.ts";
import { cronJob, scheduledLabels, serviceAccount } from "../kubernetes/scheduled.ts";
import {
  ownAliases,
  type PlannedService,
  publishedPorts,
  type ServicePort,
  servicePorts,
} from "../kubernetes/services.ts";
import { type Field, metadataOf } from "../kubernetes/settings.ts";
import type { PartRenderer } from "../kubernetes/text.ts";
import { type Installation, objectLabels } from "./installation.ts";
import { entryPods } from "./pods.ts";
import { slotOf } from "./slots.ts";
import { partRenderer } from "./workload.ts";

/** The labels and annotations of the installer's own Service. Its client port is called `milvus`. */
export function serviceMetadata(layout: Installation): Readonly<Record<Field, Yaml>> {
  const { client, options, servesClients } = layout;
  // Some controllers create a load balancer for any Service with their annotations, which would publish all its ports.
  const written = (field: Field) =>
    servesClients || options.serviceType === "ClusterIP"
      ? metadataOf(client.component, options, "service", field)
      : undefined;
  const protocol = serviceAnnotations([{ name: "milvus", isGrpc: true }], layout) ?? {};
  return {
    annotations: nonEmpty(
      new Map([...Object.entries(protocol), ...(written("annotations") ?? [])]),
    ),
    labels: written("labels"),
  };
}

/** Name of the Service that `service` and `expose client` describe. */
export function clientServiceName({ servesClients, fullName }: Installation): string {
  return servesClients ? fullName : truncateName(fullName, "-client");
}

export function accessObjects(
  layout: Installation,
  restAnnotations: Labels = {},
): readonly KubernetesObject[] {
  return [
    ...clientService(layout),
    ...layout.deployment.components.flatMap((component) => ownServices(component, layout)),
    ...restIngress(layout, restAnnotations),
    ...gatewayRoutes(layout),
    ...layout.deployment.components.flatMap((component) => scheduled(component, layout)),
  ];
}

function clientService(layout: Installation): readonly KubernetesObject[] {
  if (layout.servesClients) return [];
  const { client, options } = layout;
  const written = (field: Field) => {
    const pairs = metadataOf(client.component, options, "service", field);
    return pairs && Object.fromEntries(pairs);
  };
  return [
    object("Service", clientServiceName(layout), layout, {
      labels: {
        ...objectLabels(client.component, layout),
        ...written("labels"),
      },
      annotations: written("annotations"),
      spec: {
        type: options.serviceType,
        loadBalancerSourceRanges: options.sourceRanges,
        selector: entryPods(client.component, layout)?.labels,
        ports: servicePorts([client], options.nodePort),
      },
    }),
  ];
}

function innerService(
  name: string,
  component: Component,
  ports: readonly ServicePort[],
  layout: Installation,
  annotations?: Labels,
): KubernetesObject {
  const selector = entryPods(component, layout)?.labels;
  return object("Service", name, layout, {
    labels: objectLabels(component, layout),
    annotations,
    spec: { type: "ClusterIP", selector, ports: servicePorts(ports) },
  });
}

function allPorts({ endpoints }: Component): readonly ServicePort[] {
  return endpoints
    .filter(({ peers }) => !peers)
    .map((endpoint) => ({ endpoint, port: endpoint.port }));
}

/** The chart's MinIO gives its console a fixed port only if the program exposes it. */
function listeningPorts(component: Component, layout: Installation): readonly ServicePort[] {
  const exposed = exposedPorts(component, layout).map(({ endpoint }) => endpoint.name);
  return allPorts(component).filter(
    ({ endpoint: { name } }) => name !== "console" || exposed.includes(name),
  );
}

/** A Service for exposed ports, and one for each alias. */
function ownServices(component: Component, layout: Installation): readonly KubernetesObject[] {
  const ports = exposedPorts(component, layout);
  const routed = ports
    .filter(({ endpoint }) => routedEndpoints(layout).includes(endpoint))
    .map(({ endpoint }) => ({ name: endpoint.name, isGrpc: false }));
  const annotations = serviceAnnotations(routed, layout);
  return [
    ...(ports.length === 0
      ? []
      : [innerService(exposedName(component, layout), component, ports, layout, annotations)]),
    ...ownAliases(component, layout).map((alias) =>
      innerService(alias, component, listeningPorts(component, layout), layout),
    ),
  ];
}

export function exposedServices(layout: Installation): readonly PlannedService[] {
  return layout.deployment.components.map((component) => ({
    name: exposedName(component, layout),
    component,
    ports: exposedPorts(component, layout),
  }));
}

function exposedName(component: Component, { name }: Installation): string {
  return truncateName(`${name}-${component.name}-exposed`);
}

/** Published or routed ports, except those of the Services for clients and for Attu. */
function exposedPorts(component: Component, layout: Installation): readonly ServicePort[] {
  const { client } = layout;
  if (slotOf(component)?.kind === "console") return [];
  const ports = [...publishedPorts(component, layout)];
  for (const endpoint of component === client.component ? routedEndpoints(layout) : [])
    if (!ports.some((one) => one.endpoint === endpoint))
      ports.push({ endpoint, port: endpoint.port });
  return ports.filter(({ endpoint }) => endpoint !== client.endpoint);
}

/** The Service through which backups reach Milvus. The installer's own may lack any of the three ports they need. */
export function insideName({ fullName }: Installation): string {
  return truncateName(fullName, "-inside");
}

function scheduled(component: Component, layout: Installation): readonly KubernetesObject[] {
  if (component.schedule === undefined) return [];
  const milvus = layout.client.component;
  const labels = { ...layout.labels, ...scheduledLabels(component, layout.name) };
  const word: PartRenderer = (part) =>
    part.kind === "host" && part.component === milvus.name
      ? insideName(layout)
      : partRenderer(layout)(part);
  return [
    innerService(insideName(layout), milvus, allPorts(milvus), layout),
    serviceAccount(component, layout, labels),
    cronJob(component, layout, labels, word),
  ];
}

function grpcBackend({ fullName, servicePort }: Installation): Route["backend"] {
  return { name: fullName, port: servicePort };
}

/** The route for REST, which has its own port only with TLS. */
function restRoute(host: string, layout: Installation): Route {
  const { component, endpoint } = layout.client;
  const apart = exposedPorts(component, layout).find((one) => one.endpoint.name === restEndpoint);
  const backend = apart
    ? { name: exposedName(component, layout), port: apart.port }
    : grpcBackend(layout);
  return { host, protocol: "HTTP", endpoint: apart?.endpoint ?? endpoint, backend };
}

function restIngress(layout: Installation, annotations: Labels): readonly KubernetesObject[] {
  const host = layout.options.ingress?.rest;
  if (host === undefined) return [];
  const labels = objectLabels(layout.client.component, layout);
  const name = truncateName(layout.fullName, "-rest");
  const route = restRoute(host, layout);
  if (layout.options.ingress?.class !== "traefik" || route.backend.name !== layout.fullName)
    return [ingressObject(name, route, layout, { labels, annotations })];
  // Traefik uses one protocol for each Service, and that of the installer's is gRPC.
  const { endpoint } = route;
  const { port } = endpoint;
  const protocol = serviceAnnotations([{ name: endpoint.name, isGrpc: false }], layout);
  return [
    innerService(name, layout.client.component, [{ endpoint, port }], layout, protocol),
    ingressObject(name, { ...route, backend: { name, port } }, layout, { labels, annotations }),
  ];
}

function gatewayRoutes(layout: Installation): readonly KubernetesObject[] {
  const { gateway } = layout.options;
  if (gateway === undefined) return [];
  const labels = objectLabels(layout.client.component, layout);
  const grpc = { host: gateway.host, protocol: "GRPC", backend: grpcBackend(layout) } as const;
  const routes = gateway.rest === undefined ? [grpc] : [grpc, restRoute(gateway.rest, layout)];
  return [
    ...routes.map((route) =>
      gatewayRoute(
        truncateName(layout.fullName, route === grpc ? "-grpc" : "-rest"),
        route,
        layout,
        labels,
      ),
    ),
    ...backendTlsPolicies(
      routes.map(({ backend }) => backend.name),
      layout,
      labels,
    ),
  ];
}

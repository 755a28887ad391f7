/** Data that all parts of the output need, for all Kubernetes targets, and queries about a deployment. */
import { invariant } from "../../diagnostics/diagnostic.ts";
import {
  allowedConnections,
  componentsByName,
  isMilvus,
  onKubernetes,
} from "../../model/queries.ts";
import type {
  Component,
  Connection,
  Deployment,
  Endpoint,
  Publication,
} from "../../model/schema.ts";
import { type KubernetesSettings, readSettings } from "./settings.ts";

export interface Layout {
  readonly deployment: Deployment;
  readonly target: string;
  readonly options: KubernetesSettings;
  readonly namespace: string;
  /** Labels of objects for the whole cluster. */
  readonly labels: Labels;
  readonly componentByName: ReadonlyMap<string, Component>;
  /** Connections allowed by a common network, and those to external services. */
  readonly connections: readonly Connection[];
  /** The component that applications connect to, with its endpoint, to which `service` and `ingress` apply. */
  readonly client: Client;
}

export function layOut(whole: Deployment, target: string): Layout {
  const deployment = onKubernetes(whole);
  const options = readSettings(deployment, target);
  return {
    deployment,
    target,
    options,
    namespace: options.textOf("namespace") ?? deployment.name,
    labels: clusterLabels(deployment.name),
    componentByName: componentsByName(deployment),
    connections: allowedConnections(deployment),
    client: findClient(deployment),
  };
}

/** The endpoint for REST, if it has a separate port. */
export const restEndpoint = "rest";

interface Client {
  readonly component: Component;
  readonly endpoint: Endpoint;
  /** Port of the Service. */
  readonly port: number;
}

function findClient({ name: cluster, components, publications }: Deployment): Client {
  const [client] = components.filter(isMilvus).flatMap((component) => {
    const endpoint = component.endpoints.find(({ name }) => name === "client");
    const published = publications.find(
      (one) => one.component === component.name && one.endpoint === endpoint?.name,
    );
    return endpoint ? [{ component, endpoint, port: published?.port ?? endpoint.port }] : [];
  });
  invariant(client !== undefined, `no component of ${cluster} accepts clients`);
  return client;
}

export function publicationsOf(
  { name }: Component,
  { deployment }: Layout,
): readonly Publication[] {
  return deployment.publications.filter(({ component }) => component === name);
}

/** Endpoints used by an Ingress or a Gateway, published or not. */
export function routedEndpoints({ client, options }: Layout): readonly Endpoint[] {
  const { ingress, gateway } = options;
  if (ingress === undefined && gateway === undefined) return [];
  const rest = client.component.endpoints.find(({ name }) => name === restEndpoint);
  const hasRest = ingress?.rest !== undefined || gateway?.rest !== undefined;
  return hasRest && rest !== undefined ? [client.endpoint, rest] : [client.endpoint];
}

export type Labels = Readonly<Record<string, string>>;

/** Labels of objects for the whole cluster. */
export function clusterLabels(instance: string): Labels {
  return {
    "app.kubernetes.io/instance": instance,
    "app.kubernetes.io/part-of": instance,
    "app.kubernetes.io/managed-by": "milvusc",
  };
}

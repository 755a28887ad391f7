/** The `Layout`: precomputed facts about a deployment that all Kubernetes targets use. */

import { invariant } from "../../../src/base/diagnostics/diagnostic.ts";
import { once } from "../../../src/base/text/once.ts";
import { toolText } from "../../../src/base/text/shell.ts";
import {
  allowedConnections,
  componentsByName,
  isMilvus,
  onKubernetes,
} from "../../../src/ir/queries.ts";
import { withRegistry } from "../../../src/ir/registry.ts";
import type {
  Component,
  Connection,
  Deployment,
  Endpoint,
  Publication,
} from "../../../src/ir/schema.ts";
import { contextOf, namespaceOf } from "../../../src/ir/target-settings.ts";
import { withoutNodeRole } from "./identity.ts";
import { type KubernetesSettings, readSettings } from "./settings.ts";

export interface Layout {
  readonly deployment: Deployment;
  readonly target: string;
  readonly options: KubernetesSettings;
  readonly namespace: string;
  readonly context: string | undefined;
  /** Labels for objects that belong to no particular component. */
  readonly labels: Labels;
  readonly componentByName: ReadonlyMap<string, Component>;
  /** Connections between components that share a network, plus connections to external services. */
  readonly connections: readonly Connection[];
  /** The component and endpoint that applications connect to. The `service` and `ingress` settings apply to it. */
  readonly client: Client;
}

/** What the Kubernetes targets deploy. Each image has its registry, which CRI-O needs. */
export const asDeployed = once((whole: Deployment): Deployment => {
  const deployment = onKubernetes(whole);
  const components = deployment.components.map((component) => ({
    ...component,
    image: withRegistry(component.image),
  }));
  return { ...deployment, components };
});

export function layOut(whole: Deployment, target: string): Layout {
  const options = readSettings(asDeployed(whole), target);
  const deployment = withoutNodeRole(asDeployed(whole), options.identity);
  return {
    deployment,
    target,
    options,
    namespace: namespaceOf(deployment, target),
    context: contextOf(deployment, target),
    labels: clusterLabels(deployment.name),
    componentByName: componentsByName(deployment),
    connections: allowedConnections(deployment),
    client: findClient(deployment),
  };
}

/** Returns the start of a printed command, such as `kubectl --context prod --namespace shop`. */
export function printKubectl({ context, namespace }: Layout): string {
  return `${toolText("kubectl", context)} --namespace ${namespace}`;
}

/** Name of the REST endpoint, which exists only if REST has its own port. */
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

/** Endpoints that an Ingress or a Gateway forwards to, whether or not they are published. */
export function routedEndpoints({ client, options }: Layout): readonly Endpoint[] {
  const { ingress, gateway } = options;
  if (ingress === undefined && gateway === undefined) return [];
  const rest = client.component.endpoints.find(({ name }) => name === restEndpoint);
  const hasRest = ingress?.rest !== undefined || gateway?.rest !== undefined;
  return hasRest && rest !== undefined ? [client.endpoint, rest] : [client.endpoint];
}

export type Labels = Readonly<Record<string, string>>;

/** Labels for objects that belong to no particular component. */
export function clusterLabels(instance: string): Labels {
  return {
    "app.kubernetes.io/instance": instance,
    "app.kubernetes.io/part-of": instance,
    "app.kubernetes.io/managed-by": "milvusc",
  };
}

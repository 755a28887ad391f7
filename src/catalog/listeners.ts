/** What each port of a component is for, what protects it, and which ports a Docker host publishes. */

import { once } from "../base/text/once.ts";
import { publicationPath } from "../ir/origins.ts";
import {
  accessRole,
  componentsByName,
  hostPortText,
  isLoopback,
  isMilvus,
  literalOf,
  loginIn,
  outsideEndpoint,
  publishedEndpoint,
} from "../ir/queries.ts";
import {
  anybody,
  type End,
  type Listener,
  neededRow,
  own,
  type Protection,
  type ReachTable,
} from "../ir/reach.ts";
import type { Component, Deployment, Endpoint } from "../ir/schema.ts";
import { keyOfVariable, normalizeKey } from "./configuration.ts";
import { valuesByKey } from "./data-names.ts";
import { isTrue } from "./keys/values.ts";
import type { OwnKey } from "./outbound.ts";
import { exposableEndpoints, productOf } from "./products.ts";
import { hasFeature, managementSwitchOf } from "./version.ts";

type Use = Pick<Listener, "kind" | "protection">;

/** Roles call each other without a login, also with authorization on (milvus-io/milvus internal/distributed). */
const internal: Use = { kind: "internal", protection: "none" };

/** Returns the ports of a component. A standalone also listens on the internal ports of all its roles. */
export function listenersOf(
  component: Component,
  deployment: Deployment,
  ownKeys: readonly OwnKey[] = [],
): readonly Listener[] {
  const { name, endpoints, role } = component;
  const listeners = endpoints.map((endpoint) => ({
    name,
    component,
    endpoint: endpoint.name,
    port: endpoint.port,
    ...(isMilvus(component)
      ? useInMilvus(endpoint, component, deployment, ownKeys)
      : useInProduct(endpoint, component, deployment)),
  }));
  return isMilvus(component) && role === "standalone"
    ? [...listeners, { name, component, port: undefined, ...internal }]
    : listeners;
}

export function clientProtectionOf({ authorization, tls }: Deployment): Protection {
  if (authorization) return "login";
  return tls === "mutual" ? "certificate" : "none";
}

function useInMilvus(
  { name }: Endpoint,
  role: Component,
  deployment: Deployment,
  ownKeys: readonly OwnKey[],
): Use {
  if (name === "client" || name === "rest")
    return { kind: "client", protection: clientProtectionOf(deployment) };
  if (name !== "metrics") return internal;

  const guard = managementSwitchOf(deployment.milvusVersion);
  if (guard === undefined || !isTrue(valueInRole(guard.key, role, deployment, ownKeys)))
    return { kind: "management", protection: "none" };
  if (guard.effect === "closes") return { kind: "management", protection: "metrics-only" };

  // Without `authorization`, root has the password that Milvus ships with.
  return { kind: "management", protection: deployment.authorization ? "login" : "known-password" };
}

/** Returns the value that one role has for a key. Undefined if it has none, or if only the environment knows it. */
export function valueInRole(
  key: string,
  role: Component,
  deployment: Deployment,
  ownKeys: readonly OwnKey[] = [],
): string | undefined {
  const { milvusVersion, configuration } = deployment;
  const wanted = normalizeKey(key);
  const ownKey = ownKeys.findLast(
    ({ name, component = role }) =>
      component === role && keyOfVariable(name, milvusVersion) === wanted,
  );
  if (ownKey !== undefined) return ownKey.text;
  if (!valuesByKey(deployment).has(wanted)) return undefined;

  return literalOf(valuesByKey({ milvusVersion, configuration, components: [role] }).get(wanted));
}

function useInProduct({ name }: Endpoint, component: Component, deployment: Deployment): Use {
  const { product } = component;
  // Anybody may be the first to open Attu 3, so only the login of Milvus counts.
  if (product === "attu")
    return { kind: "console", protection: deployment.authorization ? "login" : "none" };
  // Other metrics ports, such as that of a bookie, also take commands.
  if (name === "metrics" && ["etcd", "seaweedfs"].includes(product))
    return { kind: "other", protection: "metrics-only" };

  const protection = loginProtectionOf(component);
  if (productOf(product)?.console === name) return { kind: "console", protection };

  const isStore = deployment.dependencies.some((dependency) => dependency.product === product);
  return { kind: isStore ? "store" : "other", protection };
}

function loginProtectionOf(component: Component): Protection {
  const login = loginIn(component, component.login);
  if (login === undefined) return "none";
  return literalOf(login.password.value) === undefined ? "login" : "known-password";
}

/** Returns the words with which `to` can name a port, the usual one first. `client` includes REST. */
export function portWords(component: Component, endpoint: string): readonly string[] {
  const { group } = component;
  const [usual] = exposableEndpoints(group);
  const name = endpoint === outsideEndpoint ? usual : endpoint;
  return [
    ...(isMilvus(component) && (name === "client" || name === "rest") ? ["client"] : []),
    ...(name === usual ? [group] : []),
    `${group}.${name}`,
  ];
}

export function callersOf(hostAddress = ""): End {
  return isLoopback(hostAddress) ? { kind: "machine" } : anybody;
}

/** Returns a table of only the host ports. Compose adds its networks. Without a target, the rules read this. */
export const hostPortTable = once((deployment: Deployment): ReachTable => {
  const rows = deployment.publications.map((publication) => {
    const why = `host port ${hostPortText(publication)}`;
    const origin = { kind: "expose", why, at: publicationPath(publication) } as const;
    const ports = [publishedEndpoint(deployment, publication)];
    return neededRow(callersOf(publication.address), own(publication.component), ports, origin);
  });
  const listeners = deployment.components.flatMap((component) =>
    listenersOf(component, deployment),
  );

  const name = accessRole(deployment);
  const port = componentsByName(deployment).get(name)?.endpoints[0]?.port ?? 0;
  return {
    target: "compose",
    platform: "docker",
    rows,
    listeners,
    networks: [],
    client: { name, port },
  };
});

/** Whether Milvus starts with the well-known root password, although the cluster file gives it another. */
export function ignoresRootPassword({
  authorization,
  rootPassword,
  milvusVersion,
}: Deployment): boolean {
  return authorization && rootPassword !== undefined && !hasFeature(milvusVersion, "rootPassword");
}

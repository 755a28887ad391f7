/** Finds the calls inside a cluster that a component's own HTTP proxy would get. */
import { componentsByName, isMilvus, partsOf } from "./queries.ts";
import type { Component, Deployment } from "./schema.ts";
import { hostNameOf } from "./service-names.ts";

/** The proxy variables for each protocol. Go uses the first non-empty one, and treats gRPC as HTTPS. */
const proxies = {
  grpc: ["HTTPS_PROXY", "https_proxy"],
  http: ["HTTP_PROXY", "http_proxy"],
} as const;
export const exceptionVariables = ["NO_PROXY", "no_proxy"];

/** The private IP ranges that containers and pods get their addresses from. */
export const privateRanges = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"];

/** Something that a role connects to. */
export interface Peer {
  readonly name: string;
  /** In the form that NO_PROXY expects. */
  readonly addresses: readonly string[];
  /** Undefined for Milvus roles, which connect to each other by container address. */
  readonly component?: string;
}

/** Returns whether Compose gives its usual NO_PROXY to a role with an own proxy, which would fail without it. */
export function keepsDefaultExceptions(component: Component, deployment: Deployment): boolean {
  const isAllowed = deployment.allowances.some(({ code }) => code === "proxied-peers");
  const hasOwnList = component.variables.some(({ name }) => exceptionVariables.includes(name));
  if (!isMilvus(component) || isAllowed || hasOwnList) return false;

  return listProxied(component, deployment, true).some(({ peers }) => peers.length > 0);
}

const healthCheck: Peer = {
  name: "its health check",
  addresses: ["localhost"],
  component: "localhost",
};

/** Lists the peers for each proxy variable that is set. Skips external services, which may need the proxy. */
export function listProxied(
  component: Component,
  deployment: Deployment,
  isOnCompose: boolean,
): readonly { readonly proxy: string; readonly peers: readonly Peer[] }[] {
  const ofRole = (["grpc", "http"] as const).flatMap((appProtocol) => {
    const proxy = proxies[appProtocol].find((name) => isSet(component, name));
    return proxy === undefined || !isMilvus(component)
      ? []
      : [{ proxy, peers: peersOf(component, deployment, appProtocol) }];
  });

  // Compose runs the check inside the container. Unlike Go, curl also sends `localhost` to the proxy.
  const { inside } = component.health;
  const usesCurl =
    inside.kind === "http" || (inside.kind === "exec" && inside.command[0] === "curl");
  const isCheckProxied = isOnCompose && usesCurl && isSet(component, "http_proxy");
  return isCheckProxied ? [{ proxy: "http_proxy", peers: [healthCheck] }, ...ofRole] : ofRole;
}

function isSet(component: Component, name: string): boolean {
  return component.variables.some((variable) => variable.name === name && variable.value !== "");
}

function peersOf(
  component: Component,
  deployment: Deployment,
  appProtocol: keyof typeof proxies,
): readonly Peer[] {
  const dependencies = new Map<string, Peer>();
  // Roles connect to each other at the addresses that they register in etcd, even within one process.
  const milvus = deployment.mode === "standalone" ? "itself" : "other roles";
  const registered = appProtocol === "grpc" ? [{ name: milvus, addresses: privateRanges }] : [];
  for (const { from, to, endpoint } of deployment.connections) {
    const target = from === component.name ? componentsByName(deployment).get(to) : undefined;
    const protocol = target?.endpoints.find(({ name }) => name === endpoint)?.appProtocol;
    if (target === undefined || protocol !== appProtocol) continue;
    // Skip Pulsar: we do not know whether the client for its web service honours the proxy variables.
    if (target.product !== "milvus" && target.product !== "pulsar")
      dependencies.set(to, {
        name: to,
        addresses: namesOf(target, component, deployment),
        component: to,
      });
  }
  return [...registered, ...dependencies.values()];
}

/** The host names that a role uses for a component: one name, or one for each member. */
function namesOf(
  { name, count }: Component,
  { variables }: Component,
  deployment: Deployment,
): readonly string[] {
  const isEach = variables.some(({ value }) =>
    partsOf(value).some((part) => part.kind === "each" && part.component === name),
  );
  const host = hostNameOf(name, deployment);
  if (!isEach || host !== name) return [host];
  const members = Array.from({ length: count }, (_, member) => `${name}-${member}`);
  return [...members, headlessName(name)];
}

/** The headless Service: the parent domain of the members of a StatefulSet. */
export function headlessName(name: string): string {
  return `${name}-headless`;
}

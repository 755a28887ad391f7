/**
 * Docker gives every container the HTTP proxy of its client's settings, and Podman that of the shell. A proxy cannot
 * reach the containers, so each service names what it reaches directly.
 */
import { noted, type Yaml } from "../../src/compiler/artifact.ts";
import { keepsDefaultExceptions, privateRanges } from "../../src/ir/http-proxy.ts";
import type { Component } from "../../src/ir/schema.ts";
import { defaultNames, hostNameOf } from "../../src/ir/service-names.ts";
import type { Layout } from "./layout.ts";

/** Go reads `NO_PROXY` first, and curl `no_proxy`. A component's own list replaces both. */
export function proxyExceptions(component: Component, layout: Layout): readonly [string, Yaml][] {
  const hasOwnProxy = component.variables.some(({ name }) => /^(?:https?|no)_proxy$/i.test(name));
  if (hasOwnProxy && !keepsDefaultExceptions(component, layout.deployment)) return [];

  const isStore = layout.deployment.dependencies.some(
    ({ product }) => product === component.product,
  );
  const hosts = isStore ? "*" : directHosts(component, layout).join(",");
  const upper = isStore
    ? hosts
    : noted(hosts, { before: "If Docker sets an HTTP proxy, these hosts bypass it:" });
  return [
    ["NO_PROXY", upper],
    ["no_proxy", hosts],
  ];
}

/** The same for all Milvus roles, so that a new role restarts no other. The user's own exceptions follow. */
function directHosts(own: Component, { deployment, hosts }: Layout): readonly string[] {
  const { components, connections } = deployment;
  const group = components.filter(({ product }) => product === own.product).map(({ name }) => name);
  const called = components.filter(
    ({ name }) =>
      !group.includes(name) &&
      connections.some(({ from, to }) => to === name && group.includes(from)),
  );
  const names = called.flatMap((callee) => [
    ...[callee.name, ...defaultNames(callee)].flatMap((host) => [
      hostNameOf(host, deployment),
      hosts.dialled(own.name, callee.name, host),
    ]),
    ...callee.aliases,
  ]);
  return [...new Set(["localhost", ...names, ...privateRanges]), `\${NO_PROXY:-}`];
}

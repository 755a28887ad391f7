/** What leads from outside to a port of Milvus: an Ingress, a route of a Gateway or of OpenShift, or Traefik. */

import type { Span } from "../../base/text/source.ts";
import { clientPort, metricsPort } from "../../catalog/milvus/roles.ts";
import { ofKind, titleOf } from "../../view/kubernetes/objects.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../view/node.ts";
import type { View, Workload } from "../../view/view.ts";
import { nodesAt } from "./keys/nodes-at.ts";
import { servesClients, targetOf } from "./listening.ts";
import { nameOf, objectsAround, servicesOf } from "./pods.ts";
import { addedPortsOf } from "./ports/added-services.ts";
import type { LintContext } from "./rule.ts";

export interface Route {
  /** Such as `Ingress milvus`. */
  readonly title: string;
  readonly role: Workload;
  /** In the container. */
  readonly port: number;
  /** The name of the Service, or Traefik's label. */
  readonly at: Span;
  /** Undefined for the labels of a Compose service. */
  readonly object?: YamlNode;
  /** The only path that the route forwards, if it has one. */
  readonly path?: string | undefined;
  /** Whether the proxy asks for a login, or lets only some addresses in. */
  readonly isGuarded: boolean;
}

type Surroundings = Pick<LintContext, "view" | "roles" | "beside">;

export function routesOf(context: Surroundings): readonly Route[] {
  const { view, roles } = context;
  if (view.target === "compose") return roles.flatMap(traefikRoutesOf);
  const objects = objectsAround(context);
  return Object.entries(backendsByKind).flatMap(([kind, backendsOf]) =>
    ofKind(objects, kind).flatMap((object) =>
      backendsOf(object).flatMap((backend) => routeTo(context, object, backend)),
    ),
  );
}

interface Backend {
  readonly service: YamlNode | undefined;
  /** A number or a name. */
  readonly port: string | undefined;
  readonly path?: string | undefined;
}

const nodesOf = (object: YamlNode, path: string): readonly YamlNode[] =>
  nodesAt(object, path).map(([, node]) => node);

const nameAndPort = (node: YamlNode): Backend => ({
  service: get(node, "name"),
  port: textAt(node, "port"),
});

function gatewayBackends(route: YamlNode): readonly Backend[] {
  return nodesOf(route, "spec.rules.*").flatMap((rule) => {
    const [match, another] = itemsAt(rule, "matches");
    const path = another ? undefined : textAt(match, "path", "value");
    return itemsAt(rule, "backendRefs").map((node) => ({ ...nameAndPort(node), path }));
  });
}

function ingressBackends(ingress: YamlNode): readonly Backend[] {
  const backendOf = (node: YamlNode | undefined, path?: string): Backend => ({
    service: get(node, "service", "name"),
    port: textAt(node, "service", "port", "number") ?? textAt(node, "service", "port", "name"),
    path,
  });
  return [
    backendOf(get(ingress, "spec", "defaultBackend")),
    ...nodesOf(ingress, "spec.rules.*.http.paths.*").map((entry) =>
      backendOf(get(entry, "backend"), textAt(entry, "path")),
    ),
  ];
}

const backendsByKind: Readonly<Record<string, (object: YamlNode) => readonly Backend[]>> = {
  Ingress: ingressBackends,
  HTTPRoute: gatewayBackends,
  TCPRoute: gatewayBackends,
  IngressRoute: (route) => nodesOf(route, "spec.routes.*.services.*").map(nameAndPort),
  Route: (route) => [
    {
      service: get(route, "spec", "to", "name"),
      port: textAt(route, "spec", "port", "targetPort"),
      path: textAt(route, "spec", "path"),
    },
  ],
};

/** The kinds of object that `routesOf` reads. */
export const routeKinds: readonly string[] = Object.keys(backendsByKind);

function routeTo(
  context: Surroundings,
  object: YamlNode,
  { service, port, path }: Backend,
): readonly Route[] {
  const name = textAt(service);
  if (service === undefined || name === undefined || port === undefined) return [];
  const guards = [
    ...entriesAt(object, "metadata", "annotations"),
    ...nodesAt(object, "spec.routes.*.middlewares"),
  ];
  const isGuarded = guards.some(([key]) => /auth-|(?:white|allow)list|middlewares/.test(key));
  const { view, roles } = context;
  return roles.flatMap((role) => {
    const target = role.isInstalled
      ? (installedPort(role, name, port) ?? addedPort(context, role, name, port))
      : writtenPort(view, role, name, port);
    if (target === undefined) return [];
    return { title: titleOf(object), role, port: target, at: service.at, object, path, isGuarded };
  });
}

function writtenPort(
  view: View,
  role: Workload,
  service: string,
  port: string,
): number | undefined {
  const entry = servicesOf(view, role)
    .filter((object) => nameOf(object) === service)
    .flatMap((object) => itemsAt(object, "spec", "ports"))
    .find((node) => [textAt(node, "port"), textAt(node, "name")].includes(port));
  return entry && targetOf(role, entry);
}

function addedPort(
  context: Surroundings,
  role: Workload,
  name: string,
  port: string,
): number | undefined {
  return addedPortsOf(context, role).find(
    ({ service, entry }) =>
      servesClients(role) &&
      nameOf(service) === name &&
      [textAt(entry, "port"), textAt(entry, "name")].includes(port),
  )?.target;
}

const installedPorts = new Map([
  ["milvus", clientPort],
  [String(clientPort), clientPort],
  ["metrics", metricsPort],
  [String(metricsPort), metricsPort],
]);

/** The Service of an installer is named after the release, which values do not always tell. */
function installedPort(
  { hosts: [host] }: Workload,
  service: string,
  port: string,
): number | undefined {
  const isOwn = host?.includes("<") ? service.includes("milvus") : service === host;
  return isOwn ? installedPorts.get(port) : undefined;
}

function traefikRoutesOf(role: Workload): readonly Route[] {
  const labels = [...entriesAt(role.node, "labels"), ...entriesAt(role.node, "deploy", "labels")];
  const written = (pattern: RegExp) =>
    labels.filter(([key]) => pattern.test(key)).map(([, node]) => node);
  if (textAt(written(/^traefik\.enable$/)[0]) === "false") return [];
  const isGuarded = written(/^traefik\.\w+\.routers\..*\.middlewares$/).length > 0;
  const [rule, another] = written(/^traefik\.http\.routers\..*\.rule$/);
  const path = another ? undefined : /Path(?:Prefix)?\(`(.*?)`\)/.exec(textAt(rule) ?? "")?.[1];
  return written(/^traefik\.\w+\.services\..*\.loadbalancer\.server\.port$/i).map((node) => ({
    title: "Traefik",
    role,
    port: Number(textAt(node)),
    at: node.at,
    path,
    isGuarded,
  }));
}

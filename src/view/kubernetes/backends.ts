/** Follows an Ingress or a route to its Services, and tells the entrances of a cluster from those of its neighbours. */

import { clientPort } from "../../catalog/milvus/roles.ts";
import { get, itemsAt, textAt, type YamlNode } from "../node.ts";
import type { View } from "../view.ts";

export const routeKinds: readonly string[] = [
  "Ingress",
  "HTTPRoute",
  "GRPCRoute",
  "TCPRoute",
  "TLSRoute",
  "Route",
];

/** Returns the names of the Services to which an Ingress, a Gateway route or an OpenShift route sends requests. */
export function listBackends(route: YamlNode): readonly string[] {
  const rules = itemsAt(route, "spec", "rules");
  const paths = rules.flatMap((rule) => itemsAt(rule, "http", "paths"));
  const services = [
    get(route, "spec", "to"),
    get(route, "spec", "defaultBackend", "service"),
    ...paths.map((path) => get(path, "backend", "service")),
    ...rules.flatMap((rule) => itemsAt(rule, "backendRefs")),
  ];
  return services.flatMap((service) => textAt(service, "name") ?? []);
}

/** Returns whether a Service or a route only leads to other applications in the same files. */
export function servesOnlyNeighbours(
  object: YamlNode,
  { workloads, neighbours }: Pick<View, "workloads" | "neighbours">,
): boolean {
  const isService = textAt(object, "kind") === "Service";
  // A neighbour on the Milvus port is probably a proxy in front of Milvus.
  const ports = itemsAt(object, "spec", "ports").map((port) => Number(textAt(port, "port")));
  if (ports.includes(clientPort)) return false;

  const isForeign = (name: string): boolean =>
    neighbours.some(({ hosts }) => hosts.includes(name)) &&
    !workloads.some(({ hosts }) => hosts.includes(name));
  const names = isService ? [textAt(object, "metadata", "name") ?? ""] : listBackends(object);
  return names.length > 0 && names.every(isForeign);
}

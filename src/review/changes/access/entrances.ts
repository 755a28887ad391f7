/** Reads the ways into a cluster that the table of grants leaves out: routes, and the ports of a new web UI. */

import { servesClients } from "../../../advice/yaml-rules/listening.ts";
import { objectsOf } from "../../../advice/yaml-rules/pods.ts";
import type { Span } from "../../../base/text/source.ts";
import { productOf } from "../../../catalog/products.ts";
import { listBackends, routeKinds } from "../../../view/kubernetes/backends.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { flagAt, get } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";
import { anybody, type Grant } from "./grants.ts";
import { createGrant, readHostPorts, readServices } from "./table.ts";

export function readEntrances(view: View, other: View): readonly Grant[] {
  const isNewConsole = ({ component }: Workload): boolean =>
    productOf(component)?.kind === "console" &&
    !other.workloads.some((workload) => workload.component === component);
  const readPorts = (workload: Workload): readonly Grant[] =>
    view.place.namespace === undefined ? readHostPorts(workload) : readServices(workload, view);

  const routes = view.workloads.flatMap((workload) => {
    const at = findRoute(workload, view);
    return at ? { ...createGrant(workload, anybody, "through an Ingress or a Gateway"), at } : [];
  });
  return [...routes, ...view.workloads.filter(isNewConsole).flatMap(readPorts)];
}

/** Returns the line of an Ingress or a Gateway route that leads to the workload. */
function findRoute(workload: Workload, view: View): Span | undefined {
  const written = routeKinds
    .flatMap((kind) => ofKind(objectsOf(view), kind))
    .find((route) => listBackends(route).some((name) => workload.hosts.includes(name)));
  if (written !== undefined || !workload.isInstalled) return get(written, "metadata", "name")?.at;

  // The chart has one switch for Milvus at the top of its values. For the operator, a section in the role is enough.
  const hasOwnSwitch = view.chart === undefined || !servesClients(workload);
  const ingress = get(hasOwnSwitch ? workload.node : view.root, "ingress");
  const isOn = flagAt(ingress, "enabled") ?? (view.chart === undefined && servesClients(workload));
  return isOn ? (get(ingress, "enabled")?.at ?? ingress?.keyAt) : undefined;
}

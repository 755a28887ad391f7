/** Tells a service whose container was removed from one that is new in the files. */

import { isSameFamily } from "../../../catalog/products.ts";
import { expandRanges } from "../../../view/cluster/commands.ts";
import type { View, Workload } from "../../../view/view.ts";
import type { Container } from "../observations/observations.ts";
import { identityOf } from "../system.ts";

/** Whether a service without a container counts as installed. A lost store would otherwise count as external. */
export function hasLostContainer(
  service: Workload,
  view: View,
  containers: readonly Container[],
): boolean {
  const siblings = containers.filter((container) =>
    isSameFamily(identityOf(container).product, service.product),
  );
  const hasMilvus = containers.some((container) => identityOf(container).role === "milvus");
  if (service.product === "milvus") return !hasMilvus;
  if (!view.stores.some(({ workloads }) => workloads.includes(service.name))) return false;
  const isRenamed = siblings.some(
    (container) =>
      isSameFamily(identityOf(container).component, service.component) &&
      !view.workloads.some(({ name }) => name === container.service),
  );
  if (isRenamed) return false;
  // Bookies register themselves, so no other container names them.
  if (service.component === "pulsar-bookie") return siblings.length > 0 || !hasMilvus;
  if (!hasMilvus && siblings.length === 0) return true;

  const hosts =
    siblings.length === 0
      ? service.hosts
      : service.hosts.filter((host) => host.startsWith(service.name));
  const words = containers
    .flatMap(({ command, variables }) => [...command, ...Object.values(variables)])
    .flatMap(expandRanges)
    .flatMap((text) => text.split(/[^\w.-]+/));
  return [service.name, ...hosts].some((host) => words.includes(host));
}

/** Reads how much memory the query nodes, or a standalone, have for the loaded data. */

import { smallestShare } from "../../catalog/sizing/copies.ts";
import { loaderLimits } from "../../catalog/sizing/load.ts";
import { formatAmount } from "../../ir/quantity.ts";
import { byResourceGroup, loadDefault, resourceGroupOf } from "../../view/groups.ts";
import { currentText, resolvedOf } from "../../view/value.ts";
import type { View, Workload } from "../../view/view.ts";

/** Returns how often Milvus loads each collection by default. NaN if the files do not show it. */
export function copiesOf(view: View): number {
  return Math.max(1, Number(currentText(loadDefault(view, "replicas"))));
}

/** Returns the memory limit of a container in bytes, or else its request. */
export function memoryOf({ limits, requests }: Workload): number | undefined {
  return Number(resolvedOf(limits.memory ?? requests.memory)) || undefined;
}

/** Returns a clause with the memory that a copy needs, and the memory that it gets. */
export function describeLack(after: View, copyBytes: number): string {
  const copies = copiesOf(after);
  const holder = copies > 1 ? `each of the ${copies} in-memory replicas` : "the loaded data";
  return (
    `${holder} needs ${formatAmount(copyBytes)} of memory, ` +
    `but only ${formatAmount(roomOfCopy(after))} will be available for it after this change`
  );
}

/** Returns the running workloads that hold the loaded data. */
export function searchersIn({ workloads }: View): readonly Workload[] {
  return workloads.filter(
    ({ component, count }) => ["querynode", "standalone"].includes(component) && count > 0,
  );
}

/** Returns the bytes that the smallest copy may use. Without a limit, that is infinite. */
export function roomOfCopy(view: View): number {
  const nodes = searchersIn(view).flatMap(byResourceGroup);
  const limitOf = ({ limits }: Workload): number =>
    Number(resolvedOf(limits.memory)) || Number.POSITIVE_INFINITY;
  const count = nodes.reduce((sum, node) => sum + node.count, 0);
  const bytes = nodes.reduce((sum, node) => sum + node.count * limitOf(node), 0);

  // Clients may load a collection into any resource group, so only the sum of the groups is certain.
  const copies = copiesOf(view);
  const share = nodes.some(resourceGroupOf) ? 1 / copies : smallestShare(count, copies) / count;
  return bytes * share * loaderLimits.memory;
}

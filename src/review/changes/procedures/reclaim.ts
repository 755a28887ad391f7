/** The commands that bring Milvus' data back from another project's store. */
import { currentText, resolvedOf } from "../../../view/value.ts";
import { doubtfulStoresOf } from "../kinds/foreign-stores.ts";
import type { Comparison } from "../pair.ts";
import type { ForeignStore, Platform } from "../platform.ts";
import type { Step } from "../step.ts";

/** Undefined unless a file shows such a store, and its data can be copied. */
export function reclaimStep(comparison: Comparison, platform: Platform): Step | undefined {
  const stores = doubtfulStoresOf(comparison).flatMap(
    ({ store, dial, network, rival }): ForeignStore[] => {
      const project = resolvedOf(rival?.view.place.project);
      if (rival === undefined || project === undefined) return [];

      const other = { project, name: rival.workload.name };
      return [{ store, server: dial.server, network: currentText(network.name), other }];
    },
  );

  const commands = platform.reclaim?.(comparison.before, stores) ?? [];
  if (commands.length === 0) return undefined;
  return {
    title:
      "These commands stop Milvus and copy its data into its own data stores, without changing the other " +
      'project. Afterwards, add `allow data-left-behind "REASON"`, build again, and start Milvus:',
    commands,
  };
}

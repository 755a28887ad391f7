/** `replicaResourceGroups`: the chart runs all query nodes and all streaming nodes once for each group. */
import { groupsKey, inChartOrder } from "../../src/catalog/charts/groups.ts";
import type { Chart } from "../../src/catalog/charts/index.ts";
import { groupedRoles, splitSlots } from "../shared/charts/groups.ts";
import { type Installation, type Placed, slotsOf } from "../shared/charts/installation.ts";

/** Whether each group has both roles, and no such node is outside of the groups. */
export function hasWholeGroups(slots: readonly Placed[]): boolean {
  const [first, second] = groupedRoles({ slots }).map((components) =>
    components.map(({ resourceGroup }) => resourceGroup),
  );
  return first?.includes(undefined) === false && first.join() === second?.join();
}

/** If the chart cannot split the roles, one group still works: its label is a variable of the role. */
export function withGroups(slots: readonly Placed[], chart: Chart): readonly Placed[] {
  const isSplit = hasWholeGroups(slots) && chart.reads(groupsKey);
  return isSplit ? splitSlots(slots, "milvus.io/resource-group") : slots;
}

/** The value of `replicaResourceGroups`. */
export function chartGroups(layout: Installation): readonly string[] {
  const names = slotsOf(layout, "role").flatMap(({ slot }) => slot.part?.name ?? []);
  return inChartOrder(names, layout.deployment);
}

/** Compares the resource groups of the running nodes with those that the files and the coordinator name. */
import { environmentName } from "../../../catalog/configuration.ts";
import { groupKeys } from "../../../catalog/milvus/groups.ts";
import { groupVariable } from "../../../ir/groups.ts";
import { byResourceGroup, labelOf } from "../../../view/groups.ts";
import type { View } from "../../../view/view.ts";
import type { Member } from "../../cluster/system.ts";

/** Milvus reports itself healthy although such a group cannot be searched. */
export function groupsWithoutNodes(milvus: readonly Member[], file: View | undefined): string[] {
  const labels = milvus
    .filter(({ component }) => component === "querynode")
    .map(({ variables }) => variables[groupVariable]);
  // A node without a label may be in any group.
  if (labels.includes(undefined)) return [];
  const written = (file?.workloads ?? [])
    .flatMap(byResourceGroup)
    .flatMap((one) => (one.component === "querynode" && one.count > 0 ? (labelOf(one) ?? []) : []));
  const loaded = milvus
    .filter(({ component }) => component === "mixcoord")
    .flatMap(({ variables }) => variables[environmentName(groupKeys.load)]?.split(",") ?? []);
  return [...new Set([...written, ...loaded])].filter((name) => name && !labels.includes(name));
}

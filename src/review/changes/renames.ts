/** Finds the Compose services that keep their component, and get another name. */

import { isSameFamily } from "../../catalog/products.ts";
import { nameInProgram } from "../../view/groups.ts";
import type { View, Workload } from "../../view/view.ts";

export interface Rename {
  readonly old: Workload;
  readonly now: Workload;
}

export function findRenames(before: View, after: View): readonly Rename[] {
  if (before.place.project === undefined || after.place.project === undefined) return [];

  return before.workloads.flatMap((old) => {
    const now = findOnly(after, nameInProgram(old));
    const isGone = !after.workloads.some(({ name }) => name === old.name);
    return isGone && now && findOnly(before, nameInProgram(old)) ? { old, now } : [];
  });
}

/** Returns the service of a component, unless it has several. */
function findOnly({ workloads }: View, component: string): Workload | undefined {
  const [first, second] = workloads.filter((workload) =>
    isSameFamily(nameInProgram(workload), component),
  );
  return second === undefined ? first : undefined;
}

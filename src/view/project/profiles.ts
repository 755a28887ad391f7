/** The profiles that a command needs for a Milvus that is behind one. */

import { itemsAt } from "../node.ts";
import type { Workload } from "../view.ts";

/** Returns the active profiles, and one more for each started service that they leave off. */
export function chooseProfiles(
  services: readonly Workload[],
  active: readonly string[] = [],
): readonly string[] {
  const started = services.filter(({ count }) => count > 0);
  const chosen = [...active];

  // A profile of Milvus is also one of its stores, whose other profiles may start unrelated services.
  for (const { node } of [...started.filter(({ product }) => product === "milvus"), ...started]) {
    // The profile "" is on while no other is.
    const own = itemsAt(node, "profiles").flatMap(({ value }) => String(value) || []);
    if (!own.some((name) => chosen.includes(name))) chosen.push(...own.slice(0, 1));
  }
  return chosen;
}

/** How many members a store can spare. This needs no IR, so it also serves for a cluster that runs. */
import { productOf } from "../products.ts";

/** Returns how many of `count` members may be down while the store accepts writes. 0 for any other product. */
export function spareMembers(product: string, count: number): number {
  return Math.max(0, productOf(product)?.survives?.(count) ?? 0);
}

/** Returns the most pods that one host or zone holds. `spread` evens them out: four on three hosts are 2 + 1 + 1. */
export function fullestDomain(count: number, domains: number): number {
  return Math.ceil(count / domains);
}

/**
 * Returns how many pods a drain may evict at once. A member with a local volume stays pending until its node returns,
 * so a drain ends only if all members of that node may be down together. Of two nodes, one holds half.
 */
export function allowedEvictions(product: string, count: number): number {
  return Math.max(1, Math.min(spareMembers(product, count), fullestDomain(count, 2)));
}

/**
 * Returns the seconds that a rolling restart waits after each member, if its probe passes too early. A stricter probe
 * would change the pod template, and so restart the stores of existing clusters.
 */
export function restartPause(product: string, count: number): number | undefined {
  return count > 1 ? productOf(product)?.joinSeconds : undefined;
}

/** Says why a store will no longer find the data on one of its disks. */

import { isSameResolved } from "../../../view/value.ts";
import type { Disk } from "../../../view/view.ts";
import { quoteObject } from "../sentences.ts";
import { shownValue } from "../stores.ts";
import { diskWord } from "./moves.ts";

/** The backing of an external volume is unknown, so it doesn't count as different. */
export function hasOtherBacking(old: Disk, now: Disk): boolean {
  const isKnown = old.backing !== undefined && now.backing !== undefined;
  return isKnown && old.source.text === now.source.text && old.backing !== now.backing;
}

export function describeUnusedDisk(old: Disk, now: Disk | undefined): string {
  const owner = quoteObject(old.workload);
  const source = shownValue(old.source, now?.source);
  if (now !== undefined && hasOtherBacking(old, now))
    return `the ${diskWord(old)} "${source}", where ${owner} stores its data, will use a different driver or device`;

  if (now?.kind === old.kind && isSameResolved(old.source, now.source) && now.below !== old.below) {
    const within = ({ below }: Disk) =>
      below === "" ? "at the top" : `in the subfolder "${below}"`;
    return (
      `${owner} will look for its data ${within(now)} of the ${diskWord(old)} "${source}", ` +
      `but the data is ${within(old)}`
    );
  }

  const below = old.below !== "" && old.below !== now?.below ? `/${old.below}` : "";
  return `${owner} will stop using the ${diskWord(old)} "${source}${below}", which contains its data`;
}

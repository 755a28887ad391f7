/** What several rules of this folder ask. */
import type { Objects } from "../../../cluster/observations/observations.ts";
import type { Member, System } from "../../../cluster/system.ts";

export function eventOf(
  { objects }: System,
  object: string,
  reason: RegExp,
): Objects["events"][number] | undefined {
  return objects?.events.findLast((one) => one.object === object && reason.test(one.reason));
}

/** The members with such a reason, grouped by what `keyOf` finds in Kubernetes' message. */
export function withReason(
  { members }: System,
  reason: RegExp,
  keyOf: (member: Member) => string,
): readonly (readonly [Member, ...Member[]])[] {
  const all = members.filter((one) => one.condition !== "ready" && reason.test(one.reason ?? ""));
  return [...Map.groupBy(all, keyOf).values()] as [Member, ...Member[]][];
}

/** Other numbers of members in a store that a chart installs. Its StatefulSet stays, and so do the old claims. */
import { defineChange } from "../kind.ts";
import type { Comparison, StoreChange } from "../pair.ts";
import { isResized } from "../stores.ts";

const afterGrowth: Readonly<Record<string, string>> = {
  etcd: "The old members keep their claims. If several new members fail to join, etcd can lose its quorum.",
  kafka: "The old brokers keep their claims and their topics. Only new topics use the new brokers.",
  pulsar:
    "The old bookies keep their claims and their ledgers. Only new ledgers use the new bookies.",
};

/** What endangers the data of a store that a chart resizes. Undefined for any other change. */
export function resizingRisk(
  change: StoreChange,
  { before, after }: Comparison,
): string | undefined {
  if (
    !isResized(change.before, change.after, before, after) ||
    !Object.hasOwn(afterGrowth, change.before.product)
  )
    return undefined;
  return change.after.members > change.before.members
    ? "The old claim stays, but new members do not join a single etcd, and Milvus may be sent to an empty one."
    : "The claims stay, but what only the removed members have is lost to Milvus, and the rest may have no quorum.";
}

export const addedMembers = defineChange({
  code: "added-members",
  rank: "outage",
  needsCare: true,
  summary: "a chart adds members to a store",
  why: "The old members keep their claims.",
  help: "Make a backup first. Add one member at a time, and wait until it is ready.",
  source: "milvus.io/docs/scale-dependencies.md; bitnami/charts#14393",
  example: {
    target: "helm",
    before: "distributed < milvus 2.6.27; storage etcd(3) >",
    after: "distributed < milvus 2.6.27; storage etcd(5) >",
  },
  find: ({ kept }) =>
    kept
      .filter(({ before, after }) => before.members < after.members)
      .map(({ kind, before, after }) => ({
        object: after.product,
        message: `from ${before.members} to ${after.members} members`,
        why: afterGrowth[after.product] as string,
        causes: [["dependencies", kind, "members"]],
        at: after.at,
      })),
});

/**
 * Changes in the number of replicas of a store that the Helm chart or the operator installs, such as from `etcd(3)` to
 * `etcd(5)`. The StatefulSet and its PVCs stay, so the question is whether Milvus still finds all data.
 *
 * If the new replicas join the old ones, `compare` counts the store as kept, and `addedMembers` reports the change.
 * Any other resizing puts data at risk: data.ts reports it, with the explanation from `resizingRisk`.
 */
import { defineChange } from "../kind.ts";
import type { Comparison, StoreChange } from "../pair.ts";
import { isResized } from "../stores.ts";

/** The products whose new replicas can join the old ones, and what to expect when they do. */
const effectOfGrowth: Readonly<Record<string, string>> = {
  etcd: "The old members keep their PVCs. If several new members fail to join, etcd can lose its quorum.",
  kafka: "The old brokers keep their PVCs and their topics. Only new topics use the new brokers.",
  pulsar:
    "The old bookies keep their PVCs and their ledgers. Only new ledgers use the new bookies.",
};

/** Why a resizing that is not safe puts the data at risk. Undefined if the store changes in any other way. */
export function resizingRisk(
  { before: oldStore, after: newStore }: StoreChange,
  { before: oldView, after: newView }: Comparison,
): string | undefined {
  if (!Object.hasOwn(effectOfGrowth, oldStore.product)) return undefined;
  if (!isResized(oldStore, newStore, oldView, newView)) return undefined;
  if (newStore.members < oldStore.members)
    return "The PVCs stay, but what only the removed replicas have is lost to Milvus, and the rest may have no quorum.";
  // Of these products, only an etcd with one member cannot grow: see `isGrown`.
  return "The old PVC stays, but new members do not join a single etcd, and Milvus may be sent to an empty one.";
}

export const addedMembers = defineChange({
  code: "added-members",
  rank: "outage",
  needsManualStep: true,
  summary: "a chart adds replicas to a store",
  why: "The old replicas keep their PVCs.",
  help: "Make a backup first. Add one replica at a time, and wait until it is ready.",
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
        why: effectOfGrowth[after.product] as string,
        causes: [["dependencies", kind, "members"]],
        at: after.at,
      })),
});

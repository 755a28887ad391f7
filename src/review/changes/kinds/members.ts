/**
 * Changes in the number of replicas of a store that the Helm chart or the operator installs, such as from `etcd(3)` to
 * `etcd(5)`. The StatefulSet and its PVCs stay, so the question is whether Milvus still finds all data.
 *
 * If the new replicas join the old ones, `compare` counts the store as kept, and `addedMembers` reports the change.
 * Any other resizing puts data at risk: data.ts reports it, with the explanation from `resizingRisk`.
 */

import { defineChange } from "../kind.ts";
import type { Comparison, StoreChange } from "../pair.ts";
import { about } from "../sentences.ts";
import { isResized, replicaWord } from "../stores.ts";

/** The products whose new replicas can join the old ones, and what to expect when they do. */
const effectOfGrowth: Readonly<Record<string, string>> = {
  etcd: "The existing members will keep their PVCs. If several new members fail to join, etcd may lose its quorum.",
  kafka:
    "The existing brokers will keep their PVCs and topics. Only new topics will use the new brokers.",
  pulsar:
    "The existing bookies will keep their PVCs and ledgers. Only new ledgers will use the new bookies.",
};

/** Why a resizing that is not safe puts the data at risk. Undefined if the store changes in any other way. */
export function resizingRisk(
  { before: oldStore, after: newStore }: StoreChange,
  { before: oldView, after: newView }: Comparison,
): string | undefined {
  if (!Object.hasOwn(effectOfGrowth, oldStore.product)) return undefined;
  if (!isResized(oldStore, newStore, oldView, newView)) return undefined;
  if (newStore.members < oldStore.members)
    return (
      "The PVCs will be kept, but Milvus will lose any data that only the removed replicas have, " +
      "and the remaining replicas may lose their quorum."
    );
  // Of these products, only an etcd with one member cannot grow: see `isGrown`.
  return (
    "The old PVC will be kept, but new members can't join a single-member etcd, " +
    "so Milvus may be connected to an empty one."
  );
}

export const addedMembers = defineChange({
  code: "added-members",
  rank: "outage",
  needsManualStep: true,
  summary: "a Helm chart adds replicas to a data store",
  why: "The existing replicas will keep their PVCs.",
  help: "Make a backup first.",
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
        ...about(
          after.product,
          `will be scaled from ${before.members} to ${after.members} ${replicaWord(after)}s`,
        ),
        why: effectOfGrowth[after.product] as string,
        ...(after.members > before.members + 1 && {
          help:
            `Make a backup first. Then add one ${replicaWord(after)} at a time: set the count to ` +
            `${before.members + 1}, apply that, and wait until the new pod is ready before you raise it again.`,
        }),
        causes: [["dependencies", kind, "members"]],
        at: after.at,
      })),
});

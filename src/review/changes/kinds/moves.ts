/** Words the changes after which Milvus uses another store, or another place in the same store. */

import { counted, listed } from "../../../base/text/lists.ts";
import { changedNames, isDiskOff } from "../../../view/compare-stores.ts";
import type { Disk, Store } from "../../../view/view.ts";
import type { Comparison, StoreChange } from "../pair.ts";
import { labelOfName, replicaWord, shownStore, shownValue, withoutFileValues } from "../stores.ts";

const contents: Readonly<Record<Store["kind"], string>> = {
  metadata: "metadata",
  objects: "data files",
  queue: "message queue data",
};

export function describeMove(change: StoreChange, comparison: Comparison): string {
  const before = withoutFileValues(change.before, comparison.before);
  const after = withoutFileValues(change.after, comparison.after);
  const isChangeHidden =
    shownStore(before, after) === shownStore(after, before) &&
    shownStore(change.before, change.after) !== shownStore(change.after, change.before);

  const cause = isChangeHidden
    ? `changing an env_file value for ${shownStore(before, after)}`
    : describeCause(before, after);
  return `${cause} will cut Milvus off from its existing ${contents[change.kind]}`;
}

/** Names only what differs, if that is just the number of replicas or a place within the store. */
function describeCause(before: Store, after: Store): string {
  const names = changedNames(before, after);
  const isSameServer =
    before.product === after.product &&
    before.placement === after.placement &&
    isDiskOff(before) === isDiskOff(after) &&
    shownStore({ ...before, members: 0, names: {} }, { ...after, names: {} }) ===
      shownStore({ ...after, members: 0, names: {} }, { ...before, names: {} });
  const isScaled = before.members !== after.members;

  if (isSameServer && isScaled && names.length === 0)
    return `scaling ${after.product} from ${before.members} to ${counted(after.members, replicaWord(after))}`;
  if (isSameServer && !isScaled && names.length > 0) {
    const shown = (store: Store, other: Store, name: string): string => {
      const value = store.names[name];
      return value === undefined ? "the default" : `"${shownValue(value, other.names[name])}"`;
    };
    const labelOf = (name: string): string =>
      name.includes(".") ? name : `the ${after.product} ${labelOfName(name)}`;
    const edits = names.map(
      (name) =>
        `${labelOf(name)} from ${shown(before, after, name)} to ${shown(after, before, name)}`,
    );
    return `changing ${listed(edits)}`;
  }
  return `switching from ${shownStore(before, after)} to ${shownStore(after, before)}`;
}

export function diskWord({ kind }: Disk): string {
  return kind === "claim" ? "PVC" : kind;
}

export const onlyInContainer =
  "The old data has no disk, so it only exists inside its container. Once that container is " +
  "replaced, reverting the change won't bring the data back.";

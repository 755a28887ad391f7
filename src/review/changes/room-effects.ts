/**
 * Ranks an edit by the room that it leaves for the loaded data. `diff` and `build` know the size of that data from a
 * program's `workload`, and `apply` from the running nodes.
 */

import { defineNotices, message } from "../../base/diagnostics/notice.ts";
import { byResourceGroup, resourceGroupOf } from "../../view/groups.ts";
import type { View } from "../../view/view.ts";
import { changeOf, worstFirst } from "./compare.ts";
import type { Change } from "./kind.ts";
import { tooLittleRoom } from "./kinds/loaded-data.ts";
import { copiesOf, describeLack, roomOfCopy, searchersIn } from "./room.ts";
import { isOnlyAbout, partsNamed } from "./subject.ts";

const notice = defineNotices({
  "loaded-data-fits": { effect: "none", text: message`whether the loaded data still fits` },
});

/** The memory that one copy of the loaded data needs. */
export interface Need {
  readonly bytes: number;
  /** How that is known, such as "by what is loaded now". */
  readonly basis: string;
  /** A higher amount that may still be loaded. Only room for that lowers a rank. */
  readonly mostBytes?: number;
  /** What the user can do if the data does not fit. */
  readonly help?: string;
}

const shrinkingCodes = ["reduced-resources", "moved-segments", "changed-copies"];

/**
 * Returns the changes, the worst first: with `too-little-room` if the data no longer fits, with a gap if `need` is
 * unknown, and with a lower rank for removed query nodes if the others have the room and the time.
 */
export function withRoomEffects(
  changes: readonly Change[],
  before: View,
  after: View,
  need: Need | undefined,
): readonly Change[] {
  const room = roomOfCopy(after);
  const shrinks = room < roomOfCopy(before);
  const names = searchersIn(after).map(({ name }) => name);
  const cause = changes.find(
    (change) =>
      shrinkingCodes.includes(change.code) &&
      [...names, "collections"].some((name) => isOnlyAbout(change, name)),
  );

  if (need === undefined)
    return changes.map((change) => (shrinks && change === cause ? withUnknownFit(change) : change));

  if (shrinks && room < need.bytes) {
    const shortage = changeOf(tooLittleRoom, {
      subjects: partsNamed(...new Set(names)),
      message: `${need.basis}, ${describeLack(after, need.bytes)}`,
      ...(need.help && { help: need.help }),
      at: cause?.at,
      causes: cause?.causes ?? [],
    });
    return worstFirst([shortage, ...changes]);
  }

  const fits = Number.isFinite(room) && room >= (need.mostBytes ?? need.bytes);
  if (!fits || !canTakeOver(before, after)) return changes;
  return worstFirst(changes.map((change) => withoutOutage(change, need)));
}

function withUnknownFit(change: Change): Change {
  return { ...change, gaps: [...(change.gaps ?? []), notice("loaded-data-fits")] };
}

/** Each copy needs a node. The files do not show into which resource group a collection is loaded. */
function canTakeOver(before: View, after: View): boolean {
  const count = searchersIn(after).reduce((sum, node) => sum + node.count, 0);
  const hasGroups = [before, after].some(({ workloads }) =>
    workloads.flatMap(byResourceGroup).some(resourceGroupOf),
  );
  return !hasGroups && count >= Math.max(copiesOf(before), copiesOf(after));
}

function withoutOutage(change: Change, { basis }: Need): Change {
  if (change.code !== "moved-segments" || !change.hasTimeToHandOver) return change;

  const evidence = `, and ${basis}, the remaining nodes have enough memory and time to take over the data`;
  return {
    ...change,
    rank: "restart",
    message: change.message + evidence,
    why: "A removed node keeps serving searches until the others have loaded its data.",
  };
}

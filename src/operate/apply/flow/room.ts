/** Ranks an edit by the room that it leaves for what is loaded now. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { idleBytes } from "../../../catalog/sizing/load.ts";
import { worstRank } from "../../../review/changes/compare.ts";
import { noteOf, titles } from "../../../review/changes/headings.ts";
import type { Change } from "../../../review/changes/kind.ts";
import { tooLittleRoom } from "../../../review/changes/kinds/loaded-data.ts";
import { copiesOf, roomOfCopy } from "../../../review/changes/room.ts";
import { withRoomEffects } from "../../../review/changes/room-effects.ts";
import type { View } from "../../../view/view.ts";
import type { Diagnosis } from "../../doctor/diagnosis.ts";
import { type Refusal, refusalCodeOf } from "../codes/index.ts";
import { type Plan, withFindings } from "../plan.ts";
import type { Session } from "./session.ts";

const notice = defineNotices({
  "unmeasured-memory": {
    effect: "blocks",
    text: message`whether the loaded data will still fit in memory`,
    why: message`couldn't read the current memory usage`,
  },
});

export const unmeasuredMemory = notice("unmeasured-memory");

/** Returns the plan with the ranks that the loaded data gives it. Only a shrinking room needs the doctor. */
export async function weighRoom({ built, doctor, request }: Session, plan: Plan): Promise<Plan> {
  const { installedView, refusals, difference } = plan;
  if (installedView === undefined || refusals.length > 0) return plan;

  const shrinks = roomOfCopy(built.view) < roomOfCopy(installedView);
  if (!shrinks) return plan;

  const diagnosis = await doctor.diagnoseBefore({ asksAll: true });
  const bytes = diagnosis && measureCopy(diagnosis, installedView);
  if (diagnosis === undefined || bytes === undefined)
    return withFindings(plan, { unchecked: [unmeasuredMemory] });

  const changes = withRoomEffects(difference.changes, installedView, built.view, {
    bytes,
    basis: "based on what is loaded now",
    mostBytes: isAllLoaded(diagnosis) ? bytes : Number.POSITIVE_INFINITY,
  });
  if (changes.length === 0) return plan;

  const ranked = { ...difference, changes, rank: worstRank(changes) };
  const shortages = changes.filter(
    ({ code }) => code === tooLittleRoom.code && !request.allowed.includes(code),
  );
  return {
    ...plan,
    difference: { ...ranked, note: noteOf(ranked, titles.nothing) },
    refusals: shortages.map(refuseShortage),
  };
}

function refuseShortage(change: Change): Refusal {
  const override = `To go ahead anyway, run \`milvusc apply --allow ${change.code}\`.`;
  return {
    code: refusalCodeOf(change),
    reason: change.message,
    remedy: [change.why, ...(change.help ? [change.help] : []), override],
  };
}

/** Returns whether the doctor has seen that no collection is loaded. */
export function isEmpty(diagnosis: Diagnosis | undefined): boolean {
  const { isComplete = false, loaded = [], loading = [] } = diagnosis?.collections ?? {};
  return isComplete && loaded.length + loading.length === 0;
}

/** During a load or a handover, the nodes hold less than they will. */
function isAllLoaded({ collections, stopping }: Diagnosis): boolean {
  if (!collections?.isComplete || stopping !== undefined) return false;
  return collections.loading.length + collections.incomplete.length === 0;
}

/** Returns the memory that one node with a whole copy would use. Undefined if a node does not tell. */
function measureCopy(diagnosis: Diagnosis, view: View): number | undefined {
  if (isEmpty(diagnosis)) return 0;

  // Streaming nodes keep their growing segments, whatever happens to the query nodes.
  const nodes = (diagnosis.room ?? []).filter(({ role }) => role !== "streamingnode");
  const used = nodes.flatMap(({ memory }) => memory?.used ?? []);
  if (used.length === 0 || used.length < nodes.length) return undefined;

  const dataBytes = used.reduce((sum, bytes) => sum + bytes - idleBytes, 0);
  return idleBytes + dataBytes / copiesOf(view);
}

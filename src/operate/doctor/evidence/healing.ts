/** A ready member of MinIO can lack what was written while it was away. */
import { counted } from "../../../base/text/lists.ts";
import { healVariables } from "../../../compiler/catalog/stores/healing.ts";
import type { Container, Gap } from "../observations.ts";
import { nameOf, type System } from "../system.ts";

/** The subject of the gap that a partial comparison of the disks leaves. */
export const partsQuestion = "whether each member of the object store has all objects";

export function healsItself({ variables }: Container): boolean {
  return healVariables.script in variables;
}

export function isCatchingUp({ healStatus }: Container): boolean {
  return healStatus !== undefined && /^(?:waiting|healing):/.test(healStatus);
}

/** Returns what the member's script says, unless it is done, and what the member's disk lacks. */
export function describeHealing(member: Container): readonly string[] {
  const { healStatus, parts } = member;
  const name = nameOf(member);
  const verb = isCatchingUp(member) ? "is" : "has";
  return [
    ...(healStatus && !healStatus.startsWith("done") ? [`${name} ${verb} ${healStatus}`] : []),
    ...(parts?.lacking
      ? [`${name} lacks ${parts.lacking} of ${counted(parts.compared, "object")}`]
      : []),
  ];
}

/** Members that start within this time count as started together. */
const togetherSeconds = 20;

/** Returns a gap if the program has a goal, a member has been away, and the disks were not compared. */
export function healingGaps({ goal, members }: System): readonly Gap[] {
  const servers = members.filter(({ role, state }) => role === "objects" && state === "running");
  if (goal === undefined || servers.length < 2 || servers.some(({ parts }) => parts)) return [];

  const firstStart = Math.min(...servers.map(({ startedAt = 0 }) => startedAt));
  const wasAway = servers.some(
    ({ restarts, startedAt = 0 }) => restarts > 0 || startedAt > firstStart + togetherSeconds,
  );
  if (!wasAway) return [];

  return [
    {
      what: "whether the object store is healed since a member was away",
      why: "until it is, lost disks can lose rows. See `milvusc explain drain`",
    },
  ];
}

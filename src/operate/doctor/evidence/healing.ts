/** A ready member of MinIO can lack what was written while it was away. Only a scan of all objects would tell. */
import type { Gap } from "../observations.ts";
import type { System } from "../system.ts";

/** Members that start within this time count as started together. */
const togetherSeconds = 20;

/** Returns a gap if the program has a goal, and a member of the object store has been away. */
export function healingGaps({ goal, members }: System): readonly Gap[] {
  const servers = members.filter(({ role, state }) => role === "objects" && state === "running");
  if (goal === undefined || servers.length < 2) return [];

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

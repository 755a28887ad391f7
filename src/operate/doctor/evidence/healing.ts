/** A ready member of MinIO can lack what was written while it was away. */

import { counted } from "../../../base/text/lists.ts";
import { isLikeMinio } from "../../../compiler/catalog/products.ts";
import { healVariables } from "../../../compiler/catalog/stores/healing.ts";
import { lacksMatchingPeers } from "../../../compiler/catalog/stores/minio-peers.ts";
import type { Container } from "../observations.ts";
import { type SkippedCheck, skipped, subject } from "../skipped-checks.ts";
import { type Member, nameOf, type System } from "../system.ts";

export const healingAdvice = {
  why: "With `heal on`, a member first waits until all members reach each other. It then heals what its disk lacks.",
  help: "Wait, and take no other member down. A member stops waiting for an absent one after five minutes.",
};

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

/** Returns the reason and the help, if the `waiting` members run, but differ from too many peers to join them. */
export function explainMismatch(
  waiting: readonly Member[],
  { members }: System,
): { readonly why: string; readonly help: string } | undefined {
  const servers = members.filter(({ product }) => isLikeMinio(product));
  const cannotJoin = (member: Member): boolean =>
    servers.includes(member) && member.state === "running" && lacksMatchingPeers(member, servers);
  if (waiting.length === 0 || !waiting.every(cannotJoin)) return undefined;

  return {
    why:
      "The members differ in their image or their MINIO_ variables. " +
      "A restarted member joins only when half of all members match it.",
    help: "Let the rollout go on, or finish it: the other members need the change too. Meanwhile, drain no node.",
  };
}

/** Members that start within this time count as started together. */
const togetherSeconds = 20;

/** Returns a gap if the program has a goal, a member has been away, and the disks were not compared. */
export function healingGaps({ goal, members }: System): readonly SkippedCheck[] {
  const servers = members.filter(({ role, state }) => role === "objects" && state === "running");
  if (goal === undefined || servers.length < 2 || servers.some(({ parts }) => parts)) return [];

  const firstStart = Math.min(...servers.map(({ startedAt = 0 }) => startedAt));
  const wasAway = servers.some(
    ({ restarts, startedAt = 0 }) => restarts > 0 || startedAt > firstStart + togetherSeconds,
  );
  if (!wasAway) return [];

  return [
    skipped(
      subject("object-healing"),
      "until it is, lost disks can lose rows. See `milvusc explain drain`",
    ),
  ];
}

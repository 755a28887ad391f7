/** A ready member of MinIO can lack what was written while it was away. */

import { counted } from "../../../base/text/lists.ts";
import { isLikeMinio } from "../../../catalog/products.ts";
import { healVariables } from "../../../catalog/stores/healing.ts";
import { lacksMatchingPeers } from "../../../catalog/stores/minio-peers.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { type SkippedCheck, skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import { type Member, quoteName, type System } from "../../cluster/system.ts";

export const healingAdvice = {
  why:
    "With `heal on`, an object store server first waits until all the servers can reach each other. It then " +
    "copies the data that its disk is missing.",
  help:
    "Wait for healing to finish, and don't take another server down in the meantime. If a server is absent, " +
    "the others stop waiting for it after five minutes.",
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
  const name = quoteName(member);
  return [
    ...(healStatus && !healStatus.startsWith("done")
      ? [`${name} reports this healing status: "${healStatus}"`]
      : []),
    ...(parts?.lacking
      ? [`${name} is missing its share of ${parts.lacking} of ${counted(parts.compared, "object")}`]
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
      "The object store's servers have different images or different MINIO_* variables. A restarted server can " +
      "only join once half of all the servers match it.",
    help:
      "Let the rollout continue, or finish it yourself, so that the other servers get the same change. Don't " +
      "drain any node until then.",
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
      "until it has healed, losing a disk can lose rows; see `milvusc explain drain`",
    ),
  ];
}

/** How far Milvus has flushed. Each row that is newer than its collection's checkpoint may be only in the queue. */

import { uniqueBy } from "../../../base/text/lists.ts";
import { type SkippedCheck, skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import { settingIn } from "../../cluster/settings.ts";
import { milvusOf, type System } from "../../cluster/system.ts";
import { formatPeriod } from "./evidence.ts";
import { brokenRouteOf } from "./store-routes.ts";

/** Milvus saves a checkpoint each minute, also for a collection that gets no writes. */
const usualCheckpointSeconds = 60;
/** Milvus keeps a few rows in memory for this long. */
const usualSyncSeconds = 600;
/** A node that is this far behind in its log has stopped reading, or cannot keep up. */
const mostUnreadSeconds = 120;

export interface Flush {
  /** The ID of the collection with the oldest checkpoint. */
  readonly collection: string;
  readonly seconds: number;
  readonly lags: boolean;
}

/** Returns the oldest checkpoint. Undefined without collections, or if no coordinator has told it. */
export function flushOf(system: System): Flush | undefined {
  const oldest = listCheckpoints(system).at(-1);
  if (oldest === undefined) return undefined;

  const [collection, seconds] = oldest;
  const idleSeconds =
    2.5 *
    secondsOf(system, "dataNode.channel.updateChannelCheckpointInterval", usualCheckpointSeconds);
  const bufferSeconds = 1.25 * secondsOf(system, "dataNode.segment.syncPeriod", usualSyncSeconds);
  if (isStoreAway(system)) return { collection, seconds, lags: seconds > idleSeconds };

  const milvus = milvusOf(system);
  // After a stop, each checkpoint is old until Milvus has saved the next one.
  const hasJustStarted = milvus.some(
    ({ channels, startedAt = 0 }) => channels && system.at - startedAt < idleSeconds,
  );
  const isBehind = milvus.some(
    ({ channels }) => (channels?.unreadSeconds ?? 0) > mostUnreadSeconds,
  );
  const mostSeconds = idleSeconds + (isBehind ? 0 : bufferSeconds);
  return { collection, seconds, lags: seconds > mostSeconds && !hasJustStarted };
}

/** Returns the end of a sentence about the logs, or nothing if the flush was not seen. */
export function describeFlush(system: System): string {
  const flush = flushOf(system);
  if (flush === undefined) return "";

  const period = formatPeriod(flush.seconds);
  return flush.lags
    ? `, but flushing to the object store is ${period} behind`
    : `; rows older than ${period} have been flushed to the object store`;
}

/** Returns a gap if Milvus has collections, and its metrics have no checkpoint. */
export function flushGaps(system: System): readonly SkippedCheck[] {
  const wasAsked = milvusOf(system).some(
    ({ channels, collectionCount }) => channels?.checkpoints && collectionCount,
  );
  return wasAsked && flushOf(system) === undefined
    ? [skipped(subject("flush-lag"), "the Milvus metrics don't include a flush checkpoint")]
    : [];
}

/** Returns each collection with the age of its checkpoint, the newest first. */
function listCheckpoints(system: System): readonly (readonly [string, number])[] {
  const milvus = milvusOf(system);
  // A coordinator on standby may still have older ones.
  const ages = milvus
    .flatMap(({ channels }) => Object.entries(channels?.checkpoints ?? {}))
    .sort(([, age], [, otherAge]) => age - otherAge);
  const newest = uniqueBy(ages, ([collection]) => collection);

  // Older releases go on printing the last checkpoint of a dropped collection (milvus-io/milvus#35658).
  const counts = milvus.flatMap(({ collectionCount }) => collectionCount ?? []);
  return counts.length > 0 ? newest.slice(0, Math.max(...counts)) : newest;
}

function secondsOf(system: System, key: string, usual: number): number {
  const values = milvusOf(system).map(
    (milvus) => Number(settingIn(milvus, system.file, key)) || usual,
  );
  return Math.max(usual, ...values);
}

/** Without the object store, an old checkpoint is more than a buffer that waits for its time. */
function isStoreAway(system: System): boolean {
  const servers = system.members.filter(({ role }) => role === "objects");
  if (servers.length === 0) return brokenRouteOf(system, "objects") !== undefined;
  return servers.every(({ state, answer }) => state !== "running" || answer?.isGood === false);
}

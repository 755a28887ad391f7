/**
 * The intervals that must be above 0. Milvus reads fractions too, such as 0.5. Each key was followed to its use in
 * Milvus 2.6.20. At some other intervals, 0 turns the work off, so a name alone does not tell.
 */

/** Go's tickers panic with an interval of 0. */
const tickers = [
  "dataCoord.checkAutoBalanceConfigInterval",
  "dataCoord.compaction.clustering.triggerInterval",
  "dataCoord.compaction.gcInterval",
  "dataCoord.compaction.levelzero.triggerInterval",
  "dataCoord.compaction.mix.triggerInterval",
  "dataCoord.gc.interval",
  "dataCoord.gc.scanInterval",
  "dataCoord.import.checkIntervalHigh",
  "dataCoord.import.checkIntervalLow",
  "dataCoord.import.scheduleInterval",
  "dataCoord.taskCheckInterval",
  "dataNode.channel.channelCheckpointUpdateTickInSeconds",
  "dataNode.timetick.interval",
  "indexCoord.scheduler.interval",
  "mq.dispatcher.mergeCheckInterval",
  "proxy.checkQueryNodeHealthInterval",
  "proxy.timeTickInterval",
  "queryCoord.UpdateNextTargetInterval",
  "queryCoord.checkAutoBalanceConfigInterval",
  "queryCoord.checkBalanceInterval",
  "queryCoord.checkChannelInterval",
  "queryCoord.checkIndexInterval",
  "queryCoord.checkNodeSessionInterval",
  "queryCoord.checkSegmentInterval",
  "queryCoord.collectionObserverInterval",
  "queryCoord.dispatchInterval",
  "queryCoord.distPullInterval",
  "queryCoord.leaderViewUpdateInterval",
  "queryCoord.resourceExhaustionCleanupInterval",
  "querynode.diskSizeFetchInterval",
  "rocksmq.compactionInterval",
  "rocksmq.timtickerInterval",
];

/** The pauses of loops in internal/querycoordv2/observers. */
const pauses = ["queryCoord.checkNodeInReplicaInterval", "queryCoord.checkResourceGroupInterval"];

/** Returns what happens if this key is 0 or less. Undefined for a key that is no such interval. */
export function harmOfZeroInterval(key: string): string | undefined {
  if (tickers.includes(key)) return "Milvus will crash when it starts the timer for this interval.";
  if (pauses.includes(key))
    return "The coordinator will either repeat this check without pausing, or crash.";
  return undefined;
}

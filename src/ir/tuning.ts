/**
 * What `tuning small` stands for. Each value has a price that does not suit every cluster, so none is a default.
 * bench/cluster/README.md has the measurements.
 */

export const tunedKeys = {
  // Speeds up startup and saves CPU. Milvus never removes a channel, and the number limits shards and streaming nodes.
  "rootCoord.dmlChannelNum": 2,
  // Searches work 8 seconds sooner after a restart. At this interval, the coordinator asks for the segments of each
  // loaded collection, which costs too much if there are many.
  "queryCoord.UpdateNextTargetInterval": 2,
} as const;

/** A distributed cluster keeps Milvus's interval, because a query node that stops waits for these checks. */
export const tunedStandaloneKeys = {
  ...tunedKeys,
  // Saves CPU, because a single query node has nothing to balance. This is the default of Milvus 2.5.8.
  "queryCoord.checkBalanceInterval": 3000,
} as const;

/** Milvus counts as ready sooner. The retries keep the default's 90 seconds of patience. */
export const tunedChecks = {
  // Requests leave a failed pod after 90 seconds instead of 30.
  kubernetes: { intervalSeconds: 2, retries: 45 },
  // Docker starts a process for each check, which costs more CPU than a probe.
  docker: { intervalSeconds: 4, retries: 23 },
} as const;

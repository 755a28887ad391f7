/**
 * The lines of the starters that make Milvus quicker, each with its price. That price does not suit every cluster,
 * so they are no defaults. bench/cluster/README.md has the measurements.
 */

/** Not for production: Milvus never removes a channel, and the number limits shards and streaming nodes. */
export const fewChannels = `\
  // Two channels in place of 16 start sooner and need less CPU, but a collection has at most two shards.
  // You can add channels later, but not remove them.
  config { rootCoord.dmlChannelNum 2 }`;

/** Not for production, which has many collections: at this interval, the coordinator asks for the segments of each. */
export const quickSearches = `\
  // Searches return 8 seconds sooner after a restart, but each loaded collection costs a little more CPU.
  config { queryCoord.UpdateNextTargetInterval 2 }`;

/** For `target compose`. Not for production, where etcd should wait as long as it can for a stalled disk. */
export const quickStart = `\
    // Starts sooner and needs less CPU, but Docker sees a failure later. Remove it for Podman or a Docker before 25.
    quick-start on`;

/** In place of `quickStart`, for an engine that lacks it. The retries keep the default's 90 seconds of patience. */
export const quickHealthCheck = `\
  // Podman and a Docker before 25 see sooner that Milvus is ready. Each check costs a little CPU.
  healthcheck { interval 4s; retries 23 }`;

/** Not for production, where requests should leave a failed pod sooner. */
export const quickProbes = `\
  // Kubernetes sees sooner that Milvus is ready, but takes 90 seconds in place of 30 to see that it is not.
  healthcheck { interval 2s; retries 45 }`;

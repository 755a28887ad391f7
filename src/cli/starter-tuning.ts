/**
 * The lines of the starters that make Milvus quicker, each with its price. That price does not suit every cluster,
 * so they are no defaults. bench/cluster/README.md has the measurements.
 */

/** Not for production: Milvus never removes a channel, and the number limits shards and streaming nodes. */
export const fewChannels = `\
  // Using 2 channels instead of 16 speeds up startup and saves CPU, but limits each collection to 2 shards.
  // You can add channels later, but you can't remove them.
  config { rootCoord.dmlChannelNum 2 }`;

/** Not for production, which has many collections: at this interval, the coordinator asks for the segments of each. */
export const quickSearches = `\
  // After a restart, searches work again 8 seconds sooner. Each loaded collection uses a little more CPU.
  config { queryCoord.UpdateNextTargetInterval 2 }`;

/** For `target compose`. Not for production, where etcd should wait as long as it can for a stalled disk. */
export const quickStart = `\
    // Speeds up startup and saves CPU, but Docker takes longer to notice a failure.
    // Remove this line if you use Podman or a Docker version before 25.
    quick-start on`;

/** In place of `quickStart`, for an engine that lacks it. The retries keep the default's 90 seconds of patience. */
export const quickHealthCheck = `\
  // Helps Podman and Docker versions before 25 notice sooner that Milvus is ready. Each check uses a little CPU.
  healthcheck { interval 4s; retries 23 }`;

/** Not for production, where requests should leave a failed pod sooner. */
export const quickProbes = `\
  // Kubernetes notices sooner that Milvus is ready, but takes 90 seconds instead of 30 to notice a failure.
  healthcheck { interval 2s; retries 45 }`;

/**
 * Each metric of Milvus that the doctor, an alert or the dashboard reads, and the releases in which it has this
 * meaning. Milvus keeps a name when its meaning changes, and even when nothing sets it any more.
 *
 * Compared with the source of 2.2.16, 2.3.22, 2.4.24, 2.5.27, 2.6.20 and 3.0.0.
 */
import { isAtLeast } from "../version.ts";

export interface ExportedMetric {
  readonly means: string;
  /** The first release that has it. Without one, it is in 2.2. */
  readonly from?: string;
  /** The first release in which it is gone, or means something else. */
  readonly until?: string;
  /** What users lack before `from`. Only with this may the rules of such a release name the metric. */
  readonly earlier?: string;
  /** The file of milvus-io/milvus that sets it, in the newest of these releases. */
  readonly source: string;
}

const collectors = "internal/util/metrics/milvus_registry.go";

export const exportedMetrics = {
  // Memory
  process_resident_memory_bytes: {
    means: "resident memory, including mapped files but not swap",
    source: collectors,
  },
  go_memstats_heap_inuse_bytes: {
    means: "the Go heap, including any part in swap",
    source: collectors,
  },
  milvus_jemalloc_active_bytes: {
    means:
      "the heap of the C++ core, including any part in swap. Some columns are stored outside it",
    from: "2.6.8",
    earlier: "resident memory alone counts",
    source: "internal/util/metrics/c_registry.go",
  },
  milvus_querynode_disk_used_size: {
    means:
      "MiB used in the local data directory. Earlier versions delete a file once they've mapped it",
    from: "2.5.16",
    source: "internal/querynodev2/segments/disk_usage_fetcher.go, #43546",
  },
  internal_mmap_in_used_space_bytes: {
    means: "bytes of memory-mapped columns, excluding indexes",
    from: "2.4.18",
    until: "2.5.16",
    earlier: "files that a client maps count as memory",
    source: "internal/core/src/monitor/prometheus_client.cpp, #38211",
  },
  milvus_querynode_entity_size: {
    means: "bytes of all loaded rows. Later versions leave out vectors that are stored in an index",
    from: "2.3.0",
    until: "2.4.0",
    source: "internal/core/src/segcore/SegmentSealedImpl.cpp",
  },

  // Work that needs memory for a while
  milvus_datacoord_index_task_count: {
    means: "index builds, by state. Later versions define this metric but never set it",
    from: "2.3.0",
    until: "2.5.6",
    source: "internal/datacoord/index_meta.go, #40146",
  },
  milvus_datacoord_task_count: {
    means: "index builds and other jobs, by state, counted every two minutes",
    from: "2.5.6",
    source: "internal/datacoord/index_meta.go, #40146",
  },
  milvus_datacoord_compaction_task_num: {
    means: "compactions, by state. Only the sum across all nodes is accurate",
    from: "2.4.0",
    source: "internal/datacoord/compaction_inspector.go",
  },
  milvus_querynode_load_segment_concurrency: {
    means: "segments and indexes that this node is loading",
    from: "2.4.0",
    source: "internal/querynodev2/segments/segment_loader.go",
  },

  // Loaded collections
  milvus_querycoord_collection_num: {
    means: "collections that have finished loading, even if their query nodes have since stopped",
    source: "internal/querycoordv2/meta/collection_manager.go",
  },
  milvus_querynode_consume_tt_lag_ms: {
    means: "exists for each collection in which this node leads a shard",
    source: "internal/querynodev2/pipeline/filter_node.go",
  },
  milvus_querycoord_release_req_count: {
    means: "requests to release a collection or partitions",
    source: "internal/querycoordv2/services.go",
  },
  milvus_rootcoord_ddl_req_count: {
    means: "requests such as DropCollection, by name",
    source: "internal/rootcoord/root_coord.go",
  },
  milvus_querynode_load_segment_latency_count: {
    means: "segments that this node has loaded, excluding failed loads",
    source: "internal/querynodev2/segments/segment_loader.go",
  },
  milvus_querycoord_task_num: {
    means:
      "pending segment loads and moves. In 2.5 and later, it can keep its value after the last task",
    until: "2.5.0",
    source: "internal/querycoordv2/task/scheduler.go",
  },
  milvus_querycoord_task_latency_count: {
    means: "loads and moves that have ended, whether they succeeded or failed",
    from: "2.4.1",
    source: "internal/querycoordv2/task/scheduler.go",
  },
  milvus_querycoord_current_target_checkpoint_unix_seconds: {
    means:
      "the newest list of segments that all in-memory replicas have loaded (in 2.6.8 and later, that any " +
      "replica has)",
    from: "2.4.0",
    source: "internal/querycoordv2/observers/target_observer.go, #46291",
  },
  milvus_querycoord_querynode_num: {
    means: "query nodes and streaming nodes whose session has not ended",
    source: "internal/querycoordv2/session/node_manager.go",
  },
  milvus_querynode_entity_num: {
    means: "loaded rows, counted once for each in-memory replica",
    source: "internal/querynodev2/metrics_info.go",
  },

  // Writes
  milvus_datacoord_channel_checkpoint_unix_seconds: {
    means: "the time up to which a shard's writes have been flushed to the object store",
    from: "2.3.4",
    earlier: "MilvusCheckpointOld never fires, and `milvusc doctor` doesn't check flush lag",
    source: "internal/datacoord/meta.go, #29337",
  },
  milvus_rootcoord_quota_states: {
    means:
      "why Milvus is rejecting requests. In 2.3 and earlier, the other states are listed with the value 0",
    source: "internal/rootcoord/quota_center.go",
  },
  milvus_rootcoord_collection_num: {
    means: "the number of collections (per database in 2.4 and later)",
    source: "internal/rootcoord/meta_table.go",
  },
  milvus_wal_info: {
    means: "the message queue in use, as a label",
    from: "2.6.0",
    source: "internal/streamingnode/server/wal/metricsutil/wal_write.go",
  },
  milvus_streamingcoord_pchannel_info: {
    means: "whether a channel has its streaming node, as a label",
    from: "2.6.0",
    source: "internal/streamingcoord/server/balancer/channel/metrics.go",
  },
  milvus_wal_last_confirmed_time_tick: {
    means: "the time, in seconds, up to which the message queue has confirmed a channel's writes",
    from: "2.6.0",
    source: "internal/streamingnode/server/wal/metricsutil/timetick.go",
  },
  milvus_wal_flusher_time_tick: {
    means: "the time, in seconds, up to which the flush has read a channel",
    from: "2.6.0",
    source: "internal/streamingnode/server/flusher/flusherimpl/metrics.go",
  },
  milvus_cdc_last_replicated_time_tick: {
    means: "the time, in seconds, up to which a channel has been replicated to the standby",
    from: "2.6.8",
    source: "internal/cdc/replication/replicatestream/metrics.go, #46122",
  },
  milvus_cdc_stream_rpc_connections: {
    means: "streams to the standby, by state",
    from: "2.6.2",
    source: "internal/cdc/replication/replicatestream/metrics.go",
  },

  // Requests
  milvus_proxy_req_count: {
    means:
      "requests, by outcome. In 2.6.1 and later, a rate-limited request doesn't count as a failure",
    source: "internal/distributed/proxy/request_interceptor.go, #43967",
  },
  milvus_proxy_sq_latency_bucket: {
    means: "search and query latency, in milliseconds",
    source: "internal/proxy/impl.go",
  },
  milvus_proxy_mutation_latency_bucket: {
    means: "write latency, in milliseconds",
    source: "internal/proxy/impl.go",
  },
  milvus_proxy_mutation_send_latency_bucket: {
    means: "the message queue's write latency, in milliseconds. Later versions never set it",
    until: "2.6.0",
    source: "internal/proxy/task_insert.go, #43651",
  },

  // The process
  process_start_time_seconds: { means: "when the process started", source: collectors },
  process_cpu_seconds_total: {
    means: "the CPU time that the process has used since it started",
    source: collectors,
  },
  milvus_build_info: {
    means: "the Milvus version, as a label",
    from: "2.3.8",
    source: "cmd/milvus/run.go",
  },
} as const satisfies Record<string, ExportedMetric>;

export type MetricName = keyof typeof exportedMetrics;

/** Returns whether the metric has the meaning of the table in this release. */
export function hasMetric(version: string, name: MetricName): boolean {
  const { from, until }: ExportedMetric = exportedMetrics[name];
  const hasBegun = from === undefined || isAtLeast(version, from);
  return hasBegun && (until === undefined || !isAtLeast(version, until));
}

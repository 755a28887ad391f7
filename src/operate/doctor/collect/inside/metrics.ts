/** Reads what `/metrics` of etcd and of Milvus print. */
import type { MetricName } from "../../../../catalog/milvus/exported-metrics.ts";
import type { Channels, Container, Etcd } from "../../../cluster/observations/observations.ts";

interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

function samplesOf(metrics: string, name: MetricName | `etcd_${string}`): readonly Sample[] {
  const lines = metrics.matchAll(new RegExp(String.raw`^${name}(?:\{(.*)\})? (\S+)$`, "gm"));
  return [...lines].map(([, labels = "", value]) => ({
    labels: Object.fromEntries([...labels.matchAll(/(\w+)="([^"]*)"/g)].map((one) => one.slice(1))),
    value: Number(value),
  }));
}

export function etcdOf(metrics: string): Etcd {
  const samples = (name: string): readonly Sample[] => samplesOf(metrics, `etcd_${name}`);
  const value = (name: string): number | undefined => samples(name)[0]?.value;
  const syncs = value("disk_wal_fsync_duration_seconds_count");
  const fast = samples("disk_wal_fsync_duration_seconds_bucket").find(
    ({ labels }) => labels.le === "0.128",
  )?.value;
  const member = samples("server_id")[0]?.labels.server_id ?? "";
  const leader = value("server_has_leader");
  return {
    size: value("mvcc_db_total_size_in_bytes"),
    quota: value("server_quota_backend_bytes"),
    revision: value("debugging_mvcc_current_revision"),
    member: /^[\da-f]+$/.test(member) ? BigInt(`0x${member}`).toString() : undefined,
    hasLeader: leader === undefined ? undefined : leader === 1,
    syncs,
    slowSyncs: syncs === undefined || fast === undefined ? undefined : syncs - fast,
  };
}

/** `now` is the time of the Milvus that printed the metrics. */
export function channelsOf(metrics: string, now: number): Channels {
  const samples = (name: MetricName): readonly Sample[] => samplesOf(metrics, name);
  const byChannel = <T>(name: MetricName, pick: (sample: Sample) => T): Record<string, T> =>
    Object.fromEntries(samples(name).map((one) => [one.labels.channel_name, pick(one)]));
  const ageOf = ({ value }: Sample): number => Math.max(0, Math.round(now - value) || 0);
  // A time is 0 until it is first set.
  const timesOf = (name: MetricName): Sample[] => samples(name).filter(({ value }) => value > 0);

  // A channel's name ends with its collection and its shard. The oldest shard comes last, and so wins.
  const checkpoints = timesOf("milvus_datacoord_channel_checkpoint_unix_seconds")
    .sort((sample, other) => other.value - sample.value)
    .flatMap((sample) => {
      const collection = sample.labels.channel_name?.match(/_(\d+)v\d+$/)?.[1];
      // The checkpoint of a dropped collection is far in the future.
      const isDropped = sample.value > 2 * now;
      return collection && !isDropped ? [[collection, ageOf(sample)] as const] : [];
    });

  return {
    version: /^v?(\d+\.\d+)/.exec(samples("milvus_build_info")[0]?.labels.version ?? "")?.[1],
    queue: samples("milvus_wal_info")[0]?.labels.wal_name,
    states: byChannel("milvus_streamingcoord_pchannel_info", ({ labels }) =>
      (labels.state ?? "").replace("PCHANNEL_META_STATE_", "").toLowerCase(),
    ),
    lags: byChannel("milvus_wal_last_confirmed_time_tick", ageOf),
    checkpoints: Object.fromEntries(checkpoints),
    unreadSeconds: Math.max(0, ...timesOf("milvus_wal_flusher_time_tick").map(ageOf)),
  };
}

/** Such as `DiskQuotaExhausted`. Milvus 2.3 prints all states, with 0 or 1, and later releases only those that hold. */
export function quotaStatesOf(metrics: string): string[] {
  const holding = samplesOf(metrics, "milvus_rootcoord_quota_states").filter(
    ({ value }) => value > 0,
  );
  return [...new Set(holding.map(({ labels }) => labels.quota_states ?? ""))];
}

/** Newer versions have a sample for each database. */
export function collectionCountOf(metrics: string): number | undefined {
  const samples = samplesOf(metrics, "milvus_rootcoord_collection_num");
  return samples.length === 0 ? undefined : samples.reduce((sum, { value }) => sum + value, 0);
}

/** Returns what a node uses its memory for. Each release has only some of these metrics. */
export function memoryUsesOf(
  metrics: string,
): Pick<Container, "loadedBytes" | "isBuildingIndex" | "isBusy"> {
  const sumOf = (name: MetricName, label = "", pattern = /^/): number =>
    samplesOf(metrics, name)
      .filter(({ labels }) => pattern.test(labels[label] ?? ""))
      .reduce((sum, { value }) => sum + value, 0);

  const builds =
    sumOf("milvus_datacoord_index_task_count", "index_task_status", /^(?:unissued|in-progress)$/) +
    sumOf("milvus_datacoord_task_count", "task_state", /^JobState(?:Init|InProgress)$/);
  const compactions = sumOf("milvus_datacoord_compaction_task_num", "status", /^executing$/);
  const loads = sumOf("milvus_querynode_load_segment_concurrency");

  return {
    loadedBytes: sumOf("milvus_querynode_entity_size") || undefined,
    isBuildingIndex: builds > 0 || undefined,
    isBusy: compactions > 0 || loads > 0 || undefined,
  };
}

export function nodeCountOf(metrics: string): number | undefined {
  return samplesOf(metrics, "milvus_querycoord_querynode_num")[0]?.value;
}

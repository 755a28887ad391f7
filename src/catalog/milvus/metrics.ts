/** Series that Milvus lacks, recorded from those that it exports. The alerts and the dashboard read them. */

import { componentLabel } from "../../ir/monitoring.ts";
import { isMilvus } from "../../ir/queries.ts";
import type { Component, MetricRule } from "../../ir/schema.ts";
import { isTrue, type KeyValues } from "../keys/values.ts";
import { isAtLeast, lineName } from "../version.ts";
import { hasMetric } from "./exported-metrics.ts";
import { crowdedRoles, crowdedShareOf, fullPercentsOf, peakFactor } from "./headroom.ts";

/** Other roles fill their memory for a while, as with an index build, and then free it. */
const loadingRoles = ["standalone", "querynode", "streamingnode"];

/** Returns the rules that record the limit, and the memory of each process that the kernel cannot reclaim. */
export function memoryRecords(
  version: string,
  components: readonly Component[],
  values: KeyValues,
): MetricRule[] {
  const loaders = components.filter(
    (component) => isMilvus(component) && loadingRoles.includes(component.role),
  );
  const scope = `{${componentLabel}=~"${loaders.map(({ name }) => name).join("|")}", $cluster}`;
  const unmapped = withoutMappedFiles(`process_resident_memory_bytes${scope}`, version, values);
  if (unmapped === undefined) return [];

  // Milvus does not export its limit.
  const limits = loaders.flatMap(({ name, requirements: { memory } }) =>
    memory?.limit === undefined
      ? []
      : {
          record: "cluster:memory:limit",
          expr: `vector(${memory.limit})`,
          labels: { [componentLabel]: name },
        },
  );

  // The larger of two lower bounds counts. The first may subtract files that are not mapped. The second omits the
  // columns that Milvus allocates past jemalloc, and exists from 2.6.8 on (internal/util/metrics/c_registry.go).
  const recorded = "cluster:memory:unmapped{$cluster}";
  const heaps = "milvus_jemalloc_active_bytes{$cluster} + go_memstats_heap_inuse_bytes{$cluster}";
  const larger = `${heaps} > on (instance) group_left () ${recorded} or on (instance) ${recorded}`;

  const ofEachProcess = `max by (${componentLabel}, instance, pod)`;
  return [
    ...limits,
    { record: "cluster:memory:unmapped", expr: `${ofEachProcess} (${unmapped}) - ${codeBytes}` },
    { record: "cluster:memory:used", expr: `${ofEachProcess} (${larger})` },
    { record: "cluster:memory:high", expr: highMemory(version, loaders, values) },
  ];
}

/** Returns the expression for the memory of the processes that have too little left. */
function highMemory(version: string, loaders: readonly Component[], values: KeyValues): string {
  const fullShare = fullPercentsOf("memory", values.get).warning / 100;
  const fullBytes = `${fullShare} * cluster:memory:limit{$cluster}`;
  const full = `cluster:memory:used{$cluster} > on (${componentLabel}) group_left () ${fullBytes}`;

  const tellsLoadedSize = hasMetric(version, "milvus_querynode_entity_size");
  const crowded = loaders.flatMap(({ name, role, requirements: { memory } }) => {
    if (memory?.limit === undefined || !crowdedRoles.includes(role)) return [];
    const share = crowdedShareOf(version, values.get, memory.limit);
    if (share === undefined || share >= fullShare) return [];

    const used = `cluster:memory:used{${componentLabel}="${name}", $cluster}`;
    const amount = tellsLoadedSize ? used : `min_over_time(${used}[${longestPeak}])`;
    return `${amount} > ${Math.round(share * memory.limit)}`;
  });
  if (crowded.length === 0) return full;

  const builds = indexBuildsOf(version);
  const noBuild = builds === undefined ? "" : ` unless on (instance) ${builds}`;
  const noPeak = tellsLoadedSize ? mostlyLoaded : watchedLongEnough;
  return `${full} or (${crowded.join(" or ")}) and (${noPeak}${noBuild})`;
}

/** Memory that stays in use for longer is not that of a load or a compaction. An index build can take longer. */
const longestPeak = "10m";

/** The minimum of a younger series may lie within one peak. */
const watchedLongEnough = `cluster:memory:used{$cluster} offset ${longestPeak}`;

const mostlyLoaded =
  `cluster:memory:used{$cluster} < on (instance) group_left () ${peakFactor} * ` +
  "sum by (instance) (milvus_querynode_entity_size{$cluster})";

/** Returns the expression that exists while an index is being built, or undefined if this release does not tell. */
function indexBuildsOf(version: string): string | undefined {
  const openJobs = 'task_state=~"JobStateInit|JobStateInProgress", task_type="JobTypeIndexJob"';
  if (hasMetric(version, "milvus_datacoord_task_count"))
    return `milvus_datacoord_task_count{${openJobs}, $cluster} > 0`;

  return hasMetric(version, "milvus_datacoord_index_task_count")
    ? 'milvus_datacoord_index_task_count{index_task_status=~"unissued|in-progress", $cluster} > 0'
    : undefined;
}

/** About as much of Milvus' own program is resident, and the kernel can read it again. */
const codeBytes = "128 * 2^20";

/** Resident memory includes mapped files. Returns undefined if Milvus maps files, and no series has their size. */
function withoutMappedFiles(
  resident: string,
  version: string,
  values: KeyValues,
): string | undefined {
  const minus = (bytes: string): string =>
    `${resident} - on (instance) group_left () sum by (instance) (${bytes}) or ${resident}`;

  if (hasMetric(version, "milvus_querynode_disk_used_size"))
    return minus("milvus_querynode_disk_used_size{$cluster} * 2^20");

  // Only this key makes 2.3 map files, and then it maps all sealed segments.
  if (lineName(version) === "2.3" && values.get("queryNode.mmapDirPath"))
    return minus('milvus_querynode_entity_size{segment_state="Sealed", $cluster}');

  const switches = ["mmapEnabled", "vectorField", "vectorIndex", "scalarField", "scalarIndex"];
  if (switches.some((name) => isTrue(values.get(`queryNode.mmap.${name}`)))) return undefined;

  // A client can turn mmap on for a collection. This series tells that, but omits the indexes.
  return `${resident} unless on (instance) internal_mmap_in_used_space_bytes{type="file", $cluster} > 0`;
}

/** Returns the rules that end in `cluster:collections:incomplete`, which exists while a collection lacks data. */
export function collectionRecords(version: string, components: readonly Component[]): MetricRule[] {
  const counted = "max(milvus_querycoord_collection_num{$cluster})";
  // The coordinator goes on counting a collection whose query node is gone.
  const followed = "count(count by (collection_id) (milvus_querynode_consume_tt_lag_ms{$cluster}))";
  const loaded = "max(cluster:collections:loaded{$cluster})";

  const drops =
    'milvus_rootcoord_ddl_req_count{function_name=~"Drop(Collection|Partition)", $cluster}';
  const isReleased = "increase(cluster:collections:releases{$cluster}[3m]) > 0";
  const earlier = "max(last_over_time(cluster:collections:wanted{$cluster}[2m]))";

  // From 2.6.8 on, the checkpoint of the target no longer waits for each copy. A standalone has only one.
  const hasQueryNodes = components.some(
    (component) => isMilvus(component) && component.role === "querynode",
  );
  const faults = [
    `${loaded} < max(cluster:collections:wanted{$cluster})`,
    missingSegments(version),
    ...(hasQueryNodes && isAtLeast(version, "2.6.8") ? [failingLoads] : []),
  ];

  return [
    {
      record: "cluster:collections:loaded",
      expr: `${counted} < ${followed} or (${followed} and ${counted}) or vector(0)`,
    },
    {
      // The counters appear with their first request, which `increase` would miss without the zero before it.
      record: "cluster:collections:releases",
      expr: `sum(milvus_querycoord_release_req_count{$cluster} or ${drops}) or 0 * ${counted}`,
    },
    {
      // Falls only with a client's request. Milvus itself forgets a collection that it fails to load again.
      record: "cluster:collections:wanted",
      expr: `(${earlier} > ${loaded} unless on () ${isReleased}) or ${loaded}`,
    },
    {
      record: "cluster:collections:incomplete",
      expr: `count(${faults.join(" or ")})`,
    },
  ];
}

/** The coordinator goes on asking for the segments that a copy lacks, and no node loads any. */
const failingLoads =
  'increase(milvus_querycoord_task_latency_count{task_type=~"(segment|channel)_grow", $cluster}[2m]) > 0 ' +
  "unless on () increase(milvus_querynode_load_segment_latency_count{$cluster}[2m]) > 0";

function missingSegments(version: string): string {
  if (!hasMetric(version, "milvus_querycoord_current_target_checkpoint_unix_seconds")) {
    const loads = 'querycoord_task_type=~"(segment|channel)_grow", $cluster';
    const waiting = `max_over_time(milvus_querycoord_task_num{${loads}}[1m]) > 0`;

    // A first load also has tasks while it waits for an index.
    const builds = indexBuildsOf(version);
    return builds === undefined ? waiting : `${waiting} unless on () ${builds}`;
  }

  // The coordinator moves on to the newest list of segments only when the query nodes hold all of them.
  const served = "milvus_querycoord_current_target_checkpoint_unix_seconds{$cluster}";
  const stored = "milvus_datacoord_channel_checkpoint_unix_seconds{$cluster} offset 1m";
  return `max by (channel_name) (${served}) < max by (channel_name) (${stored})`;
}

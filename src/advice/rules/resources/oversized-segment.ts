import { indexBuilder } from "../../../catalog/milvus/roles.ts";
import {
  buildBytesOf,
  loaderLimits,
  maxSegmentBytes,
  overheadBytes,
  segmentKeys,
} from "../../../catalog/sizing/load.ts";
import { lineOf } from "../../../catalog/version.ts";
import { fixAt, write } from "../../../compiler/passes/fixes.ts";
import { formatAmount, milvusComponents, sizePath } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { workloadsOf } from "../../../ir/queries.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { lacksMemory } from "./workload-exceeds-memory.ts";

const large = "config { dataCoord.segment.maxSize 8192 }";

export const oversizedSegment = defineRule({
  code: "oversized-segment",
  severity: "warning",
  summary: "a single segment is too large for the node that loads or indexes it",
  why:
    "Compaction merges segments up to this size, and a single node needs enough memory for two copies of a " +
    "segment. Adding replicas doesn't help.",
  help: "Raise the memory limit, or lower `dataCoord.segment.maxSize` in `config`. Existing segments keep their size.",
  source: "milvus-io/milvus internal/core/src/index/IndexFactory.cpp @2.6.11",
  messages: {
    large: message`${"role"} is limited to ${"limit"} of memory, but needs ${"needed"} for one segment of ${"size"}`,
  },
  examples: {
    wrong: `${large}; standalone { memory 16Gi }`,
    right: `${large}; standalone { memory 24Gi }`,
  },
  check({ deployment, written, nameOf, report }) {
    const values = keyValuesOf(deployment);
    const workloads = workloadsOf(deployment);
    const keys = workloads.length > 0 ? Object.values(segmentKeys) : [segmentKeys.memory];
    const key = keys.find((name) => values.has(name));
    if (key === undefined) return;

    const twice =
      workloads.length > 0 ? buildBytesOf(workloads, values) : 2 * maxSegmentBytes(values);
    const builder = indexBuilder(lineOf(deployment.milvusVersion));
    // With a workload, `workload-exceeds-memory` knows what its index needs to load.
    const toLoad = workloads.length > 0 ? 0 : (twice + overheadBytes) / loaderLimits.memory;
    const needs = { [builder]: twice, querynode: toLoad, standalone: Math.max(twice, toLoad) };

    for (const component of milvusComponents(deployment)) {
      const { limit } = component.requirements.memory;
      const needed = Math.ceil((needs[component.role] ?? 0) / 2 ** 28) * 2 ** 28;
      if (limit === undefined || limit >= needed || lacksMemory(deployment, component)) continue;

      const at = sizePath(component, "memory");
      report("large", {
        at,
        component: component.name,
        params: {
          role: nameOf(component.name),
          limit: formatAmount(limit),
          needed: formatAmount(needed),
          size: formatAmount(twice / 2),
        },
        see: [{ at: ["configuration", key], message: "this sets the segment size, in MiB" }],
        fixes: fixAt(written(at), write(`memory ${Math.ceil(needed / 2 ** 30)}Gi`)),
      });
    }
  },
  yaml: {
    via: "program",
    needs: ["version", "settings"],
    help: ({ field }) => `Raise ${field("memory")}, or lower ${segmentKeys.memory}.`,
    examples: {
      wrong: { standalone: ["mem_limit: 16g", "DATACOORD_SEGMENT_MAXSIZE: 8192"] },
      right: { standalone: ["mem_limit: 24g", "DATACOORD_SEGMENT_MAXSIZE: 8192"] },
    },
  },
});

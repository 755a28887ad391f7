import { type DiskNeed, diskNeedsOf } from "../../catalog/sizing/disks.ts";
import { storeFootprintOf } from "../../catalog/sizing/footprint.ts";
import { workloadsOf } from "../../model/queries.ts";
import { formatAmount, isKubernetes, isMilvus, listed } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { diskFixes } from "./shared-size.ts";
import { sizingOf } from "./workload-exceeds-memory.ts";

export const workloadExceedsDisk = defineRule({
  code: "workload-exceeds-disk",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "the object store or the message queue has too little disk space for the workload",
  why: "When a data store is full, it rejects every write, so inserts and index builds stop.",
  help:
    "Increase `disk`, which is the size for each replica. " +
    "To resize the disks of a running cluster, see `milvusc explain disks`.",
  source:
    "milvus-io/milvus.io src/utils/sizingTool.ts; minio/minio docs/erasure (parity by drives)",
  messages: {
    small: message`${"store"} has ${"total"} of usable disk space in total, but the workload needs ${"needed"}`,
  },
  examples: {
    wrong:
      "distributed < workload { vectors 10M; dim 768 }; storage pulsar(3), minio(4) { disk 20Gi } >",
    right:
      "distributed < workload { vectors 10M; dim 768 }; storage pulsar(3), minio(4) { disk 100Gi } >",
  },
  check(context) {
    const { deployment, targets, written, report } = context;
    const sizing = sizingOf(deployment);
    if (sizing === undefined) return;

    const { scale } = sizing;
    const workloads = workloadsOf(deployment);
    const footprint = storeFootprintOf(workloads, deployment.milvusVersion);
    // On Compose, a volume can fill its whole disk, so only a size that the user wrote means something.
    const hasClaims = targets.length === 0 || targets.some(isKubernetes);
    // `workload-exceeds-standalone` asks for another cluster.
    const isWrongMode = deployment.mode === "standalone" && scale.standalone === "is-too-small";

    for (const need of diskNeedsOf(deployment, workloads)) {
      const { store, component, usableBytes, neededBytes } = need;
      const at = ["components", component.group, "volumes"] as const;
      const lacksRoomAtRest =
        store === "objects" &&
        !isMilvus(component) &&
        usableBytes < footprint.rawBytes + footprint.loadingBytes;
      const hasLimit = usableBytes > 0 && (hasClaims || written(at) !== undefined);
      const lacksRoomAtPeak = hasLimit && !isWrongMode && usableBytes < neededBytes;
      if (!lacksRoomAtRest && !lacksRoomAtPeak) continue;

      report("small", {
        at,
        component: component.name,
        ...(!lacksRoomAtRest && { severity: "warning" }),
        params: {
          store: component.group,
          total: formatAmount(usableBytes),
          needed: formatAmount(neededBytes),
        },
        see: written(at) ? [{ at: ["workload"], message: "for this workload" }] : [],
        why: explainNeed(need),
        fixes: diskFixes(context, component, neededBytes / need.dataDisks),
      });
    }
  },
  yaml: {
    via: "never",
    reason: "It needs a `workload` statement, and YAML files don't say how many vectors you have.",
  },
});

function explainNeed({ store, component: { count }, dataDisks, parts }: DiskNeed): string {
  const amounts = Object.entries(parts)
    .filter(([, bytes]) => bytes > 0)
    .map(([purpose, bytes]) => `${formatAmount(bytes)} for ${purpose}`);
  const sum = `When a data store is full, it rejects every write. This one needs ${listed(amounts)}.`;

  if (store === "queue")
    return `${sum} The message queue keeps every write for a week, even after Milvus has flushed it.`;
  if (dataDisks === count) return sum;
  return `${sum} Parity data takes up ${count - dataDisks} of the ${count} disks.`;
}

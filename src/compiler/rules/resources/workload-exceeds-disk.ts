import { parityOf } from "../../catalog/stores/object-stores.ts";
import { write } from "../fixes.ts";
import { dependencyOf, formatAmount, totalBytes } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { sizingOf } from "./workload-exceeds-memory.ts";

export const workloadExceedsDisk = defineRule({
  code: "workload-exceeds-disk",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "the object store is too small for the vectors and their index",
  why: "A full object store rejects every write: inserts and index builds stop.",
  help: "Increase `disk`.",
  source:
    "milvus-io/milvus.io src/utils/sizingTool.ts; minio/minio docs/erasure (parity by drives)",
  messages: {
    small: message`${"store"} has ${"total"} of usable disk in total, but data and index need ${"needed"}`,
  },
  examples: {
    wrong:
      "distributed < workload { vectors 10M; dim 768 }; storage pulsar, minio(4) { disk 20Gi } >",
    right:
      "distributed < workload { vectors 10M; dim 768 }; storage pulsar, minio(4) { disk 100Gi } >",
  },
  check({ deployment, report }) {
    const sizing = sizingOf(deployment);
    const objects = dependencyOf(deployment, "objects");
    if (sizing === undefined || objects.placement !== "deployed") return;
    const needed = sizing.footprint.rawBytes + sizing.footprint.loadingBytes;
    for (const { name, group, product, count, volumes } of deployment.components) {
      const disk = totalBytes(volumes);
      const data = count - parityOf(count);
      if (product !== objects.product || data * disk >= needed) continue;
      const redundancy = `Parity takes the space of ${count - data} of the ${count} disks`;
      report("small", {
        at: ["components", group, "volumes"],
        component: name,
        params: {
          store: product,
          total: formatAmount(data * disk),
          needed: formatAmount(needed),
        },
        see: [{ at: ["workload"], message: "the workload" }],
        help: data === count ? undefined : `Increase \`disk\`. ${redundancy}.`,
        fixes: [write(`disk ${Math.ceil(needed / data / 2 ** 30)}Gi`)],
      });
    }
  },
  yaml: {
    via: "never",
    reason:
      "It needs the statement `workload`, and YAML files do not say how many vectors there are.",
  },
});

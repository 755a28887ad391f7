import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { isOnDisk } from "../../../catalog/sizing/indexes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { workloadPath } from "../../../ir/origins.ts";
import { dependencyOf, workloadsOf } from "../../../ir/queries.ts";

const diskann = "workload { vectors 1M; dim 768; index diskann }";

export const unsuitableIndexDisk = defineRule({
  code: "unsuitable-index-disk",
  severity: "warning",
  summary: "a disk-based index shares its disk with etcd",
  why:
    "Every search reads heavily from the disk. That delays etcd's writes, so Milvus can lose its " +
    "etcd session and exit.",
  help: "Run etcd on a different disk. For DiskANN's host requirements, see `milvusc explain sizes`.",
  dataWarning: dataWarnings.otherStore,
  source: "milvus.io/docs/disk_index.md",
  messages: {
    shared: message`the ${"index"} index shares the standalone instance's disk with the embedded etcd`,
  },
  examples: {
    wrong: `${diskann}; storage embedded-etcd`,
    right: `${diskann}; storage etcd`,
  },
  check({ deployment, report }) {
    const workload = workloadsOf(deployment).find(isOnDisk);
    if (workload === undefined) return;

    if (dependencyOf(deployment, "metadata").placement === "inside")
      report("shared", {
        at: workloadPath(workload, "index"),
        params: { index: workload.index.name.toUpperCase() },
        see: [{ at: ["dependencies", "metadata"], message: "etcd runs inside Milvus" }],
      });
  },
  yaml: {
    via: "never",
    reason: "It needs a `workload` statement, and YAML files don't describe your vectors.",
  },
});

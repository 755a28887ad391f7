import { write } from "../../../compiler/passes/fixes.ts";
import { formatAmount, literalOf, variableOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { values } from "../yaml-examples.ts";

/** The default quota of etcd (etcd-io/website op-guide). */
const ownQuota = 2 * 2 ** 30;

export const smallEtcdDisk = defineRule({
  code: "small-etcd-disk",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "etcd's disk is smaller than its storage quota",
  why: "The disk can fill up before etcd reaches its quota. etcd will then stop, and may not start again.",
  help:
    "Set etcd's `disk` to more than the quota. To resize the disk of a running cluster, " +
    "see `milvusc explain disks`.",
  source: "milvus-io/milvus#44614, #16511, #36748; etcd-io/website op-guide (space quota)",
  messages: { small: message`etcd's ${"disk"} disk is smaller than its ${"quota"} storage quota` },
  examples: {
    wrong: "milvus 2.5.27; storage etcd { disk 2Gi }",
    right: "milvus 2.5.27; storage etcd { disk 5Gi }",
  },
  check({ deployment, report }) {
    for (const component of deployment.components) {
      if (component.product !== "etcd") continue;
      const quota = Number(literalOf(variableOf(component, "ETCD_QUOTA_BACKEND_BYTES")));
      const quotaBytes = quota > 0 ? quota : ownQuota;
      for (const { sizeBytes, persistent } of component.volumes) {
        if (!persistent || sizeBytes >= quotaBytes) continue;
        report("small", {
          at: ["components", component.group, "volumes"],
          component: component.name,
          params: { disk: formatAmount(sizeBytes), quota: formatAmount(quotaBytes) },
          fixes: [write(`disk ${formatAmount(2 * quotaBytes)}`)],
        });
      }
    }
  },
  yaml: {
    via: "program",
    examples: {
      wrong: values("etcd: { persistence: { size: 1Gi } }"),
      right: values("etcd: { persistence: { size: 10Gi } }"),
    },
  },
});

import { isTrue } from "../../../catalog/keys/values.ts";
import { localFolderBytes } from "../../../catalog/milvus/milvus.ts";
import { formatAmount, listed, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";

const mappingKeys = [
  "queryNode.mmap.vectorIndex",
  "queryNode.mmap.vectorField",
  "queryNode.mmap.scalarIndex",
  "queryNode.mmap.scalarField",
  "queryNode.mmap.mmapEnabled",
  "queryNode.mmapEnabled",
];

const mapping = "config { queryNode.mmap.vectorIndex true }; target k8s { }";

export const missingLocalDisk = defineRule({
  code: "missing-local-disk",
  severity: "warning",
  summary:
    "query nodes use memory-mapped files, but the generated manifests give them little disk space",
  why: "Milvus will refuse to load more data than fits in that space, however much memory the node has.",
  help:
    "Give the query nodes a disk size, as in `querynode { disk 100Gi }`. Or describe your data, as in " +
    "`workload { vectors 5M; dim 768 }`, and milvusc will calculate the size.",
  source: "milvus-io/milvus pkg/util/paramtable/component_param.go (LOCAL_STORAGE_SIZE) @2.6.11",
  messages: {
    capped: message`with \`--target k8s\`, ${"components"} can only store ${"size"} of memory-mapped files, because
      \`disk\` isn't set`,
  },
  examples: {
    wrong: `distributed < querynode { memory 128Gi }; ${mapping} >`,
    right: `distributed < querynode { memory 128Gi; disk 500Gi }; ${mapping} >`,
  },
  check({ deployment, targets, report }) {
    if (!targets.includes("k8s") || deployment.workload !== undefined) return;

    const values = keyValuesOf(deployment);
    const key = mappingKeys.find((name) => values.has(name) && isTrue(values.get(name)));
    const names = milvusComponents(deployment)
      .filter(({ role, volumes }) => role === "querynode" && volumes.length === 0)
      .map(({ name }) => name);
    if (key === undefined || names.length === 0) return;

    report("capped", {
      at: ["configuration", key],
      params: { components: listed(names), size: formatAmount(localFolderBytes) },
    });
  },
  yaml: {
    via: "never",
    reason: "Only the manifests that milvusc generates have this limit by default.",
  },
});

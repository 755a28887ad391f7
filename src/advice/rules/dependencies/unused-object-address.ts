import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { within } from "../../../compiler/passes/fixes.ts";
import { externalOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const unusedObjectAddress = defineRule({
  code: "unused-object-address",
  severity: "warning",
  summary: "an external object store has more than one address",
  why: "Milvus won't fail over to the other addresses.",
  help: "Put a load balancer in front of the servers, and use its address.",
  dataWarning: dataWarnings.otherAddress,
  source: "milvus-io/milvus configs/milvus.yaml, minio.address",
  messages: {
    surplus: message`"${"address"}" will never be used, because Milvus only connects to one object store address`,
  },
  examples: {
    wrong: 'external s3 "m-0:9000", "m-1:9000" { bucket "data" }',
    right: 'external s3 "m:9000" { bucket "data" }',
  },
  check({ deployment, written, report }) {
    const second = externalOf(deployment, "objects")?.addresses[1];
    if (second === undefined) return;
    const address = `${second.host}:${second.port}`;
    const at = ["dependencies", "objects"] as const;
    report("surplus", { at: within(written(at), address) ?? at, params: { address } });
  },
  yaml: {
    via: "program",
    needs: ["settings"],
    examples: {
      wrong: {
        minio: [],
        standalone: [
          "depends_on: { etcd: { condition: service_healthy } }",
          "MINIO_ADDRESS: a.internal:9000,b.internal:9000",
        ],
      },
      right: {
        minio: [],
        standalone: [
          "depends_on: { etcd: { condition: service_healthy } }",
          "MINIO_ADDRESS: a.internal:9000",
        ],
      },
    },
  },
});

import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { bucketOf } from "./sharing.ts";

/** Words with which the host names of object stores often begin. */
const serverNames = ["minio", "storage"];

export const bucketInEndpoint = defineRule({
  code: "bucket-in-endpoint",
  severity: "error",
  summary: "the object store's endpoint contains the bucket name",
  why: "Requests will contain the name twice, so the object store will look for a bucket that doesn't exist.",
  help: "Remove the bucket name from the endpoint.",
  dataWarning: dataWarnings.otherAddress,
  source: "zilliztech/milvus-helm#99; milvus-io/milvus#25748",
  messages: { twice: message`the endpoint "${"host"}" contains the bucket name "${"bucket"}"` },
  examples: {
    wrong:
      'milvus 2.5.27; external s3 "vectors.s3.eu-central-1.amazonaws.com:443" { bucket ' +
      '"vectors" }',
    right: 'milvus 2.5.27; external s3 "s3.eu-central-1.amazonaws.com:443" { bucket "vectors" }',
  },
  check({ deployment, report }) {
    const store = deployment.externals.find(({ name }) => name === "s3" || name === "gcs");
    if (store === undefined) return;
    const bucket = bucketOf(deployment);
    for (const { host, port } of store.addresses) {
      if (!host.startsWith(`${bucket}.`)) continue;
      const rest = host.slice(bucket.length + 1);
      const corrected = `"${rest}:${port}"`;
      // Outside of known clouds, a server may simply have the name of its bucket, as in `minio.example.com`.
      const isCertain = /^s3[.-].*amazonaws\.com|^storage\.googleapis\.com$/.test(rest);
      if (!isCertain && serverNames.includes(bucket)) continue;
      report("twice", {
        at: ["externals", store.name],
        params: { host, bucket },
        severity: isCertain ? "error" : "warning",
        fixes:
          store.addresses.length > 1
            ? []
            : [write(`external ${store.name} ${corrected}`, isCertain ? "safe" : "unsafe")],
      });
    }
  },
  yaml: {
    via: "program",
    harm: "start",
    needs: ["settings"],
    isTolerated: true,
    examples: {
      wrong: {
        minio: [],
        standalone: [
          "depends_on: { etcd: { condition: service_healthy } }",
          "MINIO_ADDRESS: vectors.s3.eu-central-1.amazonaws.com:443",
          "MINIO_BUCKET_NAME: vectors",
          'MINIO_USE_SSL: "true"',
        ],
      },
      right: {
        minio: [],
        standalone: [
          "depends_on: { etcd: { condition: service_healthy } }",
          "MINIO_ADDRESS: s3.eu-central-1.amazonaws.com:443",
          "MINIO_BUCKET_NAME: vectors",
          'MINIO_USE_SSL: "true"',
        ],
      },
    },
  },
});

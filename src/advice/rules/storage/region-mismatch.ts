import { backupStore } from "../../../catalog/components/backup.ts";
import { cloudAt, isGlobalAmazon } from "../../../catalog/stores/clouds.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const regionMismatch = defineRule({
  code: "region-mismatch",
  severity: "error",
  summary: "the object store's region is missing, or doesn't match its endpoint",
  why: "Requests are signed for one region, and S3 rejects a signature for the wrong region.",
  help: "Set the region to match the endpoint.",
  source:
    "AWS General Reference, Amazon S3 endpoints; milvus-io/milvus configs/milvus.yaml (minio.region)",
  messages: {
    other: message`the object store's endpoint is in ${"found"}, but the region is set to ${"region"}`,
    missing: message`no region is set, and the endpoint ${"host"} doesn't include one`,
  },
  examples: {
    wrong:
      'milvus 2.5.27; external s3 "s3.eu-central-1.amazonaws.com:443" { bucket "all"; ' +
      'region "us-east-1" }',
    right:
      'milvus 2.5.27; external s3 "s3.eu-central-1.amazonaws.com:443" { bucket "all"; ' +
      'region "eu-central-1" }',
  },
  check({ deployment, report }) {
    const regions: Readonly<Record<string, string | undefined>> = {
      s3: valueOfKey(deployment, "minio.region"),
      [backupStore]: deployment.backup?.region,
    };
    for (const { name, addresses } of deployment.externals) {
      // Alibaba also accepts `oss-cn-hangzhou` for `cn-hangzhou`.
      const region = regions[name]?.replace(/^oss-/, "");
      const host = addresses[0]?.host ?? "";
      // milvus-backup's client looks up the region of a bucket.
      if (name === "s3" && !region && isGlobalAmazon(host.toLowerCase()))
        report("missing", {
          at: ["externals", name],
          params: { host },
          severity: "warning",
          why:
            "Milvus's C++ client doesn't look up a bucket's region. It assumes the region of its " +
            "EC2 instance, or us-east-1, and Milvus panics if that's wrong.",
          help:
            "Use the endpoint for the bucket's region, such as " +
            "s3.us-east-1.amazonaws.com, and set `region` to match.",
        });

      const { name: cloud, region: found } = cloudAt(host) ?? {};
      // "…" stands for a value from the environment.
      if (found === undefined || !region || [found, "…"].includes(region)) continue;
      report("other", {
        at: ["externals", name, "region"],
        params: { found, region },
        fixes: [write(`region "${found}"`)],
        // Other clouds may not check the region of a signature.
        ...(cloud !== "aws" && { severity: "warning" }),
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
          "MINIO_ADDRESS: s3.eu-west-1.amazonaws.com:443",
          "MINIO_REGION: us-east-1",
          'MINIO_USE_SSL: "true"',
        ],
      },
      right: {
        minio: [],
        standalone: [
          "depends_on: { etcd: { condition: service_healthy } }",
          "MINIO_ADDRESS: s3.eu-west-1.amazonaws.com:443",
          "MINIO_REGION: eu-west-1",
          'MINIO_USE_SSL: "true"',
        ],
      },
    },
  },
});

import { write } from "../fixes.ts";
import { valueOfKey } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const regionMismatch = defineRule({
  code: "region-mismatch",
  severity: "error",
  summary: "the region differs from the one in the endpoint's name",
  why: "Requests are signed for a region, and S3 rejects signatures for another one.",
  help: "Use the region of the endpoint, or remove `region`.",
  source:
    "AWS General Reference, Amazon S3 endpoints; milvus-io/milvus configs/milvus.yaml (minio.region)",
  messages: { other: message`the endpoint is in ${"found"}, but the region is set to ${"region"}` },
  examples: {
    wrong:
      'milvus 2.5.27; external s3 "s3.eu-central-1.amazonaws.com:443" { bucket "all"; ' +
      'region "us-east-1" }',
    right:
      'milvus 2.5.27; external s3 "s3.eu-central-1.amazonaws.com:443" { bucket "all"; ' +
      'region "eu-central-1" }',
  },
  check({ deployment, report }) {
    const store = deployment.externals.find(({ name }) => name === "s3");
    if (store === undefined) return;
    const region = valueOfKey(deployment, "minio.region");
    for (const { host } of store.addresses) {
      const found = /(?:^|\.)s3[.-]([a-z]{2}(?:-[a-z]+)+-\d)\.amazonaws\.com/.exec(host)?.[1];
      // If `region` is unset, Milvus takes it from the endpoint.
      if (found === undefined || !region || region === found) continue;
      const at = ["externals", "s3", "region"] as const;
      report("other", { at, params: { found, region }, fixes: [write(`region "${found}"`)] });
    }
  },
});

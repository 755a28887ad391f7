import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { bucketOf } from "./sharing.ts";

/**
 * Returns why no bucket can have this name. Milvus' client also lets capitals, `_` and `:` pass, for old buckets of S3
 * and those of Google, but it creates no such bucket.
 */
export function findProblem(name: string, isCreatedByMilvus: boolean): string | undefined {
  const characters = isCreatedByMilvus ? /^[a-z\d.-]*$/ : /^[\w.:-]*$/;
  if (!characters.test(name)) return "it can only contain lower-case letters, digits, `-` and `.`";
  if (name.length < 3 || name.length > 63) return "it must be 3 to 63 characters long";
  if (/^[^a-z\d]|[^a-z\d]$/i.test(name)) return "it must start and end with a letter or digit";
  if (/\.[.-]|-\./.test(name)) return "each dot must have a letter or digit on both sides";
  return /^\d+(?:\.\d+){3}$/.test(name) ? "it looks like an IP address" : undefined;
}

export const invalidBucketName = defineRule({
  code: "invalid-bucket-name",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "the bucket name isn't valid in any object store",
  why: "Milvus won't be able to find or create the bucket, and will exit at startup.",
  help: "Choose a different name, such as `vectors`. No data can have been stored under the invalid name.",
  source:
    "minio/minio-go pkg/s3utils/utils.go, CheckValidBucketName; Amazon S3, bucket naming rules",
  messages: { invalid: message`"${"name"}" isn't a valid bucket name: ${"problem"}` },
  examples: {
    wrong: 'external s3 "s3.example.com:443" { bucket "shop..vectors" }',
    right: 'external s3 "s3.example.com:443" { bucket "shop.vectors" }',
  },
  check({ deployment, origins, report }) {
    const store = deployment.dependencies.find(({ kind }) => kind === "objects");
    const name = bucketOf(deployment);
    // "…" stands for a value from the environment.
    if (store === undefined || store.product === "local" || name.includes("…")) return;

    const problem = findProblem(name, store.placement !== "external");
    if (problem === undefined) return;

    const inConfig = ["configuration", "minio.bucketName"] as const;
    const at = origins.spanOf(inConfig)
      ? inConfig
      : (["externals", store.product, "bucket"] as const);
    report("invalid", { at, params: { name, problem } });
  },
  yaml: { via: "yaml-rules" },
});

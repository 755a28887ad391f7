import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { defineWorkspaceRule, message } from "../../../compiler/passes/rule.ts";
import { bucketOf, objectPrefix, placeOfSharing, sharedServices } from "./sharing.ts";

export const sharedBucket = defineWorkspaceRule({
  code: "shared-bucket",
  severity: "error",
  summary: "two clusters use the same root path in the same bucket",
  why: "Each cluster will treat the other's files as garbage and delete them.",
  help: 'Give each cluster a different `bucket` or `root-path "…"`.',
  dataWarning: dataWarnings.otherName,
  source: "milvus-io/milvus#38637; configs/milvus.yaml (minio.bucketName, minio.rootPath)",
  messages: {
    same: message`clusters ${"names"} both use the root path "${"prefix"}" in bucket "${"bucket"}"`,
  },
  examples: {
    wrong: `cluster one standalone < milvus 2.5.27; external s3 "s3.lan:9000" { bucket "all" } >
cluster two standalone < milvus 2.5.27; expose client 127.0.0.1:19531; external s3 "s3.lan:9000" { bucket "all" } >`,
    right: `cluster one standalone < milvus 2.5.27; external s3 "s3.lan:9000" { bucket "all" } >
cluster two standalone < milvus 2.5.27; expose client 127.0.0.1:19531; external s3 "s3.lan:9000" { bucket "other" } >`,
  },
  check({ resolved, report }) {
    const clashes = sharedServices(
      resolved,
      "objects",
      (a, b) => bucketOf(a) === bucketOf(b) && objectPrefix(a) === objectPrefix(b),
    );
    for (const shared of clashes) {
      const { names, later } = shared;
      report("same", {
        ...placeOfSharing(shared, "root-path", "bucket"),
        params: {
          names,
          prefix: objectPrefix(later.deployment),
          bucket: bucketOf(later.deployment),
        },
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { defineWorkspaceRule, message } from "../../../compiler/passes/rule.ts";
import { haveSameRootPath, metadataPrefix, placeOfSharing, sharedServices } from "./sharing.ts";

export const sharedRootPath = defineWorkspaceRule({
  code: "shared-root-path",
  severity: "error",
  summary: "two clusters use the same root path in the same etcd",
  why: "Each cluster will overwrite and delete the other's metadata. Milvus's default root path is `by-dev`.",
  help: 'Give each cluster a different `root-path "…"`.',
  dataWarning: dataWarnings.otherName,
  source: "milvus-io/milvus#6363, #7905; configs/milvus.yaml (etcd.rootPath)",
  messages: {
    same: message`clusters ${"names"} both use the root path "${"prefix"}" in etcd at ${"address"}`,
  },
  examples: {
    wrong: `cluster one standalone < milvus 2.5.27; external etcd "etcd.lan:2379" >
cluster two standalone < milvus 2.5.27; expose client 127.0.0.1:19531; external etcd "etcd.lan:2379" >`,
    right: `cluster one standalone < milvus 2.5.27; external etcd "etcd.lan:2379" { root-path "one" } >
cluster two standalone < milvus 2.5.27; expose client 127.0.0.1:19531
  external etcd "etcd.lan:2379" { root-path "two" } >`,
  },
  check({ resolved, report }) {
    const clashes = sharedServices(resolved, "metadata", haveSameRootPath);
    for (const shared of clashes) {
      const { names, later, address } = shared;
      report("same", {
        ...placeOfSharing(shared, "root-path"),
        params: { names, prefix: metadataPrefix(later.deployment), address },
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

import { defineWorkspaceRule, message } from "../rule.ts";
import { haveSameRootPath, metadataPrefix, placeOfSharing, sharedServices } from "./sharing.ts";

export const sharedRootPath = defineWorkspaceRule({
  code: "shared-root-path",
  severity: "error",
  summary: "two clusters use the same root path in one etcd",
  why: "Each cluster overwrites and deletes the other's metadata.",
  help: 'Set a different `root-path "…"` for each cluster before they store data.',
  source: "milvus-io/milvus#6363, #7905; configs/milvus.yaml (etcd.rootPath)",
  messages: {
    same: message`clusters ${"names"} share the root path "${"prefix"}" in etcd ${"address"}`,
  },
  examples: {
    wrong: `cluster one standalone < milvus 2.5.27; external etcd "e:2379" >
cluster two standalone < milvus 2.5.27; expose client 19531; external etcd "e:2379" >`,
    right: `cluster one standalone < milvus 2.5.27; external etcd "e:2379" { root-path "one" } >
cluster two standalone < milvus 2.5.27; expose client 19531; external etcd "e:2379" { root-path "two" } >`,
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
  yaml: { via: "never", reason: "The view does not show it." },
});

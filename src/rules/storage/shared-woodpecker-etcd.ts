import { isAtLeast } from "../../catalog/version.ts";
import type { Deployment } from "../../model/schema.ts";
import { bothNames, dependencyOf } from "../queries.ts";
import { defineWorkspaceRule, message } from "../rule.ts";
import { metadataPrefix, sharedServices, toldApart } from "./sharing.ts";

export const sharedWoodpeckerEtcd = defineWorkspaceRule({
  code: "shared-woodpecker-etcd",
  severity: "error",
  summary: "two Milvus 2.6 clusters with woodpecker share one etcd",
  why:
    "Before Milvus 3.0, Woodpecker ignores the root path and stores its metadata under one fixed prefix in etcd: " +
    "each cluster overwrites that of the other.",
  help: "Use a separate etcd for each cluster, or another message queue.",
  source: "zilliztech/woodpecker#165; milvus-io/milvus PR #50201",
  messages: {
    same: message`clusters ${"names"} both store woodpecker's metadata in etcd ${"address"}`,
  },
  examples: {
    wrong: `cluster one standalone < milvus 2.6.27; storage woodpecker; external etcd "e:2379" { root-path "one" } >
cluster two standalone < milvus 2.6.27; storage woodpecker; external etcd "e:2379" { root-path "two" } >`,
    right: `cluster one standalone < milvus 2.6.27; storage woodpecker; external etcd "e:2379" { root-path "one" } >
cluster two standalone < milvus 2.6.27; storage woodpecker; external etcd "f:2379" >`,
  },
  check({ resolved, report }) {
    const clashes = sharedServices(resolved, "metadata", (a, b) => {
      // The same root path is the more serious mistake: another rule reports it.
      if (metadataPrefix(a) === metadataPrefix(b)) return false;
      return usesWoodpecker(a) && usesWoodpecker(b) && (isEarly(a) || isEarly(b));
    });
    for (const shared of clashes) {
      const { earlier, later, address } = shared;
      report("same", {
        ...toldApart(shared),
        params: { names: bothNames(later, earlier), address },
        // A different root path does not help, because Woodpecker ignores it.
        fixes: [],
      });
    }
  },
});

function usesWoodpecker(deployment: Deployment): boolean {
  return dependencyOf(deployment, "queue").product === "woodpecker";
}

/**
 * Whether Woodpecker may ignore the root path in etcd. In Milvus 3.0, it uses the root path. In later patches of 2.6,
 * it does so too, but not if etcd already contains metadata under Woodpecker's fixed prefix.
 */
function isEarly({ milvusVersion }: Deployment): boolean {
  return !isAtLeast(milvusVersion, "3.0.0");
}

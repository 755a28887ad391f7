import { hasFeature } from "../../catalog/version.ts";
import type { Deployment } from "../../model/schema.ts";
import { dependencyOf } from "../queries.ts";
import { defineWorkspaceRule, message } from "../rule.ts";
import { hasSameNames, sharersOf, twoStandalones } from "./shared-place.ts";
import { haveSameRootPath, placeOfSharing, sharedServices } from "./sharing.ts";

export const sharedWoodpeckerEtcd = defineWorkspaceRule({
  code: "shared-woodpecker-etcd",
  severity: "error",
  summary: "two Milvus 2.6 clusters with woodpecker share one etcd",
  why: "Before Milvus 3.0, Woodpecker ignores `root-path`, so the clusters overwrite each other's metadata.",
  help: "Use a separate etcd for each cluster, or another message queue.",
  source: "zilliztech/woodpecker#165; milvus-io/milvus PR #50201",
  messages: {
    same: message`clusters ${"names"} both store woodpecker's metadata in etcd ${"address"}`,
  },
  examples: {
    wrong: `cluster one standalone < milvus 2.6.27; storage woodpecker; external etcd "e:2379" { root-path "one" } >
cluster two standalone < milvus 2.6.27; expose client 19531;
  storage woodpecker; external etcd "e:2379" { root-path "two" } >`,
    right: `cluster one standalone < milvus 2.6.27; storage woodpecker; external etcd "e:2379" { root-path "one" } >
cluster two standalone < milvus 2.6.27; expose client 19531; storage woodpecker; external etcd "f:2379" >`,
  },
  check({ resolved, report }) {
    const clashes = sharedServices(resolved, "metadata", (a, b) => {
      // An identical root path is the more serious mistake, and `shared-root-path` reports it.
      if (haveSameRootPath(a, b)) return false;
      const areApart = [a, b].every((one) => hasFeature(one.milvusVersion, "woodpeckerRootPath"));
      return usesWoodpecker(a) && usesWoodpecker(b) && !areApart;
    });
    for (const shared of clashes) {
      const { names, address } = shared;
      report("same", {
        ...placeOfSharing(shared),
        params: { names, address },
        // Drop the `root-path` fix, because Woodpecker ignores the root path.
        fixes: [],
      });
    }
  },
  yaml: {
    via: "view",
    help: "Give each cluster its own etcd.",
    examples: {
      wrong: twoStandalones(["MQ_TYPE: woodpecker"], "ETCD_ROOT_PATH: second"),
      right: twoStandalones(["MQ_TYPE: woodpecker"], "ETCD_ENDPOINTS: second.internal:2379"),
    },
    check(context) {
      const { view, version } = context;
      if (version === undefined || hasFeature(version, "woodpeckerRootPath")) return;
      for (const one of sharersOf(context, "metadata"))
        if (
          !hasSameNames(one) &&
          [view, one.other].every(({ stores }) => stores[2]?.product === "woodpecker")
        )
          context.report("same", one);
    },
  },
});

function usesWoodpecker(deployment: Deployment): boolean {
  return dependencyOf(deployment, "queue").product === "woodpecker";
}

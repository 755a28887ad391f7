import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { nameKeys } from "../../../catalog/data-names.ts";
import { plainText } from "../../../catalog/variables.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { dependencyOf, externalOf } from "../../../compiler/passes/queries.ts";
import { defineWorkspaceRule, message } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { haveSameRootPath, metadataPrefix, placeOfSharing, sharedServices } from "./sharing.ts";

const older = 'milvus 2.6.23; allow known-vulnerability "old"; storage woodpecker';
const one = `cluster one standalone < ${older}
  external etcd "etcd.lan:2379" { root-path "one" } >`;
const two = `cluster two standalone < ${older}
  expose client 127.0.0.1:19531; external etcd "etcd.lan:2379" { root-path "two" }`;

export const mixed = {
  severity: "warning",
  why:
    "The older Milvus stores the metadata of Woodpecker, its write-ahead log, under " +
    "`woodpecker/` in etcd. The newer Milvus will switch to that prefix the next time it starts. If " +
    "the newer one was using this etcd first, it will then no longer find its own log.",
  help:
    "Give the cluster that has no data yet its own etcd, or the same version as the other. Mixing " +
    "versions is only safe if the older Milvus wrote to this etcd before the newer one first started.",
} as const;

export const sharedWoodpeckerEtcd = defineWorkspaceRule({
  code: "shared-woodpecker-etcd",
  severity: "error",
  summary: "two clusters with Woodpecker use the same channel names in the same etcd",
  why:
    "Clusters with the same channel names use the same etcd keys for Woodpecker, Milvus's " +
    "write-ahead log. They take over each other's log, and writes hang. Before Milvus 2.6.24, " +
    "`root-path` and `woodpecker.meta.prefix` don't change those keys.",
  help:
    "Before the newer cluster stores any data, add `config { msgChannel.chanNamePrefix.cluster " +
    '"NAME" }` to it, with a name that no other cluster uses. Or give it its own etcd.',
  dataWarning: dataWarnings.otherName,
  source:
    "zilliztech/woodpecker#165, meta/constant.go (v0.1.13), meta/metadata_etcd.go (v0.1.44); " +
    " milvus-io/milvus PR #50201",
  messages: {
    same: message`clusters ${"names"} use the same Woodpecker channel names in etcd at ${"address"}`,
    mixed: message`clusters ${"names"} both use Woodpecker with the etcd at ${"address"}, but one runs Milvus 2.6.24
      or later and the other an older version`,
    alone: message`the root path "${"path"}" won't keep Woodpecker's metadata separate from other clusters in the same
      etcd`,
  },
  examples: {
    wrong: `${one}\n${two} >`,
    right: `${one}\n${two}\n  config { msgChannel.chanNamePrefix.cluster "two" } >`,
  },
  check({ resolved, report }) {
    const clashes = sharedServices(resolved, "metadata", (a, b) => {
      // An identical root path is the more serious mistake, and `shared-root-path` reports it.
      if (haveSameRootPath(a, b) || channelsOf(a) !== channelsOf(b)) return false;
      // A newer Milvus also uses the shared keys, once an older one has created them.
      return [a, b].every(usesWoodpecker) && [a, b].some(ignoresRootPath);
    });
    for (const shared of clashes) {
      const { names, address } = shared;
      // No fix: both clusters have root paths, so they may have data, and a new channel prefix would hide their log.
      report("same", { ...placeOfSharing(shared), params: { names, address }, fixes: [] });
    }
    const mixes = sharedServices(resolved, "metadata", (a, b) => {
      // The same root path or the same channels are errors already.
      if (haveSameRootPath(a, b) || channelsOf(a) === channelsOf(b)) return false;
      return [a, b].every(usesWoodpecker) && ignoresRootPath(a) !== ignoresRootPath(b);
    });
    for (const shared of mixes) {
      const { names, address } = shared;
      report("mixed", {
        ...placeOfSharing(shared),
        ...mixed,
        params: { names, address },
        fixes: [],
      });
    }
    // A root path says that the etcd is shared, perhaps with a cluster that is not in these files.
    const compared = sharedServices(resolved, "metadata", () => true).flatMap(
      ({ earlier, later }) => [earlier, later],
    );
    for (const cluster of resolved) {
      const { deployment } = cluster;
      const external = externalOf(deployment, "metadata");
      if (external === undefined || compared.includes(cluster) || !reliesOnRootPath(deployment))
        continue;
      report("alone", {
        at: ["externals", external.name, "root-path"],
        in: cluster,
        severity: "warning",
        params: { path: metadataPrefix(deployment) },
        help:
          "If this cluster has no data yet, add `config { msgChannel.chanNamePrefix.cluster " +
          '"NAME" }`, with a name that no other cluster uses. If it already has data, make ' +
          "sure that every other cluster in this etcd has its own prefix.",
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

/** `unsupported-queue` reports Woodpecker with a Milvus that lacks it. */
function usesWoodpecker(deployment: Deployment): boolean {
  const isChosen = dependencyOf(deployment, "queue").product === "woodpecker";
  return isChosen && hasFeature(deployment.milvusVersion, "woodpecker");
}

function ignoresRootPath({ milvusVersion }: Deployment): boolean {
  return !hasFeature(milvusVersion, "woodpeckerRootPath");
}

function channelsOf({ dataNames }: Deployment): string {
  return plainText(dataNames.channelPrefix);
}

function reliesOnRootPath(deployment: Deployment): boolean {
  return (
    usesWoodpecker(deployment) &&
    ignoresRootPath(deployment) &&
    metadataPrefix(deployment) !== nameKeys.metadataPrefix.standard &&
    channelsOf(deployment) === nameKeys.channelPrefix.standard
  );
}

/** Rewrites a program for Milvus 2.6 between `copies`, `management` and `version`, and their long forms. */

const managementKey = "config { common.security.managementMetricsOnly true }";
const copiesKeys =
  "config { queryCoord.clusterLevelLoadReplicaNumber 2; " +
  "queryCoord.clusterLevelLoadForceOverrideUserReplicaMode true; " +
  'queryCoord.clusterLevelLoadResourceGroups "__default_resource_group" }';

export const inLongForm = (text) =>
  text
    .replace(/;? copies 2 \}/, ` }; ${copiesKeys}`)
    .replace(
      /(?<!\/\/ )(authorization on \{[^}]*?)(?:; management closed)? \}/,
      `$1 }; ${managementKey}`,
    )
    .replace(/version (3\.5\.\d+)/, 'image "quay.io/coreos/etcd:v$1"');

export const inShortForm = (text) =>
  text
    .replace(/config \{\s*queryCoord[^}]*\}/, "querynode { copies 2 }")
    .replace(managementKey, "authorization on { management closed }")
    .replace(/image "quay\.io\/coreos\/etcd:v(.*?)"/, "version $1");

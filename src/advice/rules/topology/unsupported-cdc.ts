import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { firstWithCdc, firstWithStandby } from "../../../catalog/milvus/replication.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { defineRule, message, versionInUse } from "../../../compiler/passes/rule.ts";
import { replicatorOf } from "../../../ir/replication.ts";

const replacements: Readonly<Record<string, string>> = {
  "embedded-etcd": "etcd",
  local: "minio",
  rocksmq: "woodpecker",
};

export const unsupportedCdc = defineRule({
  code: "unsupported-cdc",
  severity: "error",
  summary: "the `cdc` role, which replicates data to a standby, can't work in this cluster",
  why: "Milvus will accept a standby, but won't replicate any data to it.",
  help:
    "Use Milvus 2.6.17 or later, a single `cdc` replica, and no data " +
    "store that is embedded in the standalone instance.",
  source:
    "milvus-io/milvus internal/util/streamingutil/util/wal_selector.go, pkg/util/paramtable/service_param.go " +
    "@3.0.0; #49533; zilliztech/milvus-helm values.yaml (cdc.replicas)",
  messages: {
    version: message`${"what"} needs Milvus ${"first"} or later${"inUse"}`,
    replicas: message`\`cdc\` can't have more than one replica`,
    inside: message`\`cdc\` runs as a separate process, so it won't start with \`storage ${"product"}\`, which is
      embedded in Milvus`,
  },
  examples: { wrong: "storage rocksmq; cdc", right: "storage woodpecker; cdc" },
  check({ deployment, report }) {
    const cdc = replicatorOf(deployment);
    if (cdc === undefined) return;
    const { milvusVersion: version, replication, dependencies } = deployment;
    const [what, first] = replication ? ["a standby", firstWithStandby] : ["cdc", firstWithCdc];
    const see = [{ at: ["components", cdc.name] as const, message: "cdc is added here" }];
    if (!isAtLeast(version, first)) {
      const help = "Upgrade the cluster first. See `milvusc explain upgrades`.";
      report("version", {
        at: ["milvusVersion"],
        params: { what, first, ...versionInUse(version) },
        see,
        help,
      });
      return;
    }
    if (cdc.count > 1)
      report("replicas", {
        at: ["components", cdc.name, "count"],
        why: "Each replica would copy all channels.",
        help: "Remove the replica count.",
      });
    for (const { kind, product } of dependencies) {
      const other = replacements[product];
      if (other === undefined) continue;
      const advice = advising`Use ${toWrite(`storage ${other}`)}.`;
      report("inside", {
        at: ["dependencies", kind],
        params: { product },
        see,
        ...advice,
        dataWarning: dataWarnings.otherQueue,
      });
    }
  },
  yaml: { via: "never", reason: "One cluster's YAML files don't show whether it has a standby." },
});

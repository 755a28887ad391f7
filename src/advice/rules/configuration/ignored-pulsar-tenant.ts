import { atRisk } from "../../../base/diagnostics/data-warnings.ts";
import {
  firstWithPulsarTenant,
  ignoredPulsarKeys,
  ignoresPulsarTenant,
} from "../../../catalog/milvus/pulsar-tenant.ts";
import { atKey } from "../../../compiler/passes/fixes.ts";
import { dependencyOf, valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const ignoredPulsarTenant = defineRule({
  code: "ignored-pulsar-tenant",
  severity: "warning",
  summary: "this Milvus release ignores the Pulsar tenant or namespace that you set",
  why:
    "Milvus 2.6.0 to 2.6.8 always write their messages to `public/default`. Other releases use your setting, so " +
    "after an upgrade Milvus would look for its messages in the wrong place.",
  help:
    `For a new cluster, use Milvus ${firstWithPulsarTenant} or later. If the cluster has already run with this ` +
    "release, remove the setting before you upgrade.",
  dataWarning: atRisk("upgrading with the setting in place will leave its queued messages behind."),
  source: "milvus-io/milvus#46748",
  messages: {
    ignored: message`Milvus ${"version"} ignores "${"key"}" and uses "${"used"}" instead`,
  },
  examples: {
    wrong:
      'distributed < milvus 2.6.8; allow known-vulnerability "test"; storage pulsar; ' +
      'config { pulsar.namespace "search" } >',
    right: 'distributed < milvus 2.6.27; storage pulsar; config { pulsar.namespace "search" } >',
  },
  check({ deployment, report }) {
    const version = deployment.milvusVersion;
    const isPulsar = dependencyOf(deployment, "queue").product === "pulsar";
    if (!isPulsar || !ignoresPulsarTenant(version)) return;

    for (const [key, used] of Object.entries(ignoredPulsarKeys))
      if ((valueOfKey(deployment, key) ?? used) !== used)
        report("ignored", { ...atKey(key), fixes: [], params: { version, key, used } });
  },
  yaml: { via: "yaml-rules" },
});

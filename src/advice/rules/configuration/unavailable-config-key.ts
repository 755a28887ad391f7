import { findKey, isReadBy } from "../../../catalog/configuration.ts";
import { isAtLeast, isNewerSeries, lineName } from "../../../catalog/version.ts";
import { atKey, onVersion, rebuildAdvice } from "../../../compiler/passes/fixes.ts";
import { defineRule, message, versionInUse } from "../../../compiler/passes/rule.ts";
import { userYaml, values } from "../yaml-examples.ts";

const help = "Use a Milvus version that supports the key, or remove the key.";

export const unavailableConfigKey = defineRule({
  code: "unavailable-config-key",
  severity: "error",
  summary: "this Milvus version doesn't read a setting",
  why: "Milvus silently ignores keys that it doesn't read.",
  help,
  source: "milvus-io/milvus configs/milvus.yaml and pkg/util/paramtable of each release",
  messages: {
    later: message`"${"key"}" needs Milvus ${"since"} or later${"inUse"}`,
    gone: message`Milvus ${"version"} ignores "${"key"}", which was removed after ${"until"}`,
    unread: message`Milvus ${"line"} ignores "${"key"}", even though it appears in milvus.yaml`,
  },
  examples: {
    wrong: "milvus 2.6.26; config { proxy.exprParseCache.enabled false }",
    right: "config { proxy.exprParseCache.enabled false }",
  },
  check({ deployment, written, report }) {
    const { milvusVersion: version, configuration } = deployment;
    if (isNewerSeries(version)) return;

    for (const { key } of configuration.settings) {
      const known = findKey(version, key)?.key;
      if (known === undefined || isReadBy(version, known)) continue;
      const at = ["configuration", key] as const;
      const { since, until } = known;
      if (since !== undefined && !isAtLeast(version, since)) {
        report("later", {
          at,
          params: { key, since, ...versionInUse(version) },
          see: [{ at: ["milvusVersion"], message: `the cluster's version is ${version}` }],
          help: help + rebuildAdvice(deployment),
          fixes: onVersion(deployment, written, since),
        });
        continue;
      }
      // Only a warning, because a copy of the full milvus.yaml contains keys that Milvus ignores.
      const place = { ...atKey(key), severity: "warning", help: "Remove the key." } as const;
      if (until === undefined)
        report("unread", { ...place, params: { key, line: lineName(version) } });
      else report("gone", { ...place, params: { key, version, until } });
    }
  },
  yaml: {
    via: "program",
    isLocal: true,
    needs: ["version"],
    isTolerated: true,
    examples: {
      wrong: values(
        "image: { all: { tag: v2.6.26 } }",
        userYaml("proxy: { exprParseCache: { enabled: false } }"),
      ),
      right: values(userYaml("proxy: { exprParseCache: { enabled: false } }")),
    },
  },
});

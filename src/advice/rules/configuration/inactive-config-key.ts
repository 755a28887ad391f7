import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { adding } from "../../../base/diagnostics/define.ts";
import { findKey, isReadBy } from "../../../catalog/configuration.ts";
import { edit, prefixed, write } from "../../../compiler/passes/fixes.ts";
import { readSettings, valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

interface Switch {
  /** Keys that only have an effect while the switch is on. Each expression matches the whole key. */
  readonly keys: RegExp;
  readonly by: string;
}

/** Which key enables which other keys (milvus-io/milvus configs/milvus.yaml). The first match wins. */
const switches: readonly Switch[] = [
  {
    keys: /^(quotaAndLimits\.(?:ddl|dml|dql|indexRate|flushRate|compactionRate|dbRate))\.(?!enabled$).*/,
    by: "$1.enabled",
  },
  { keys: /^(quotaAndLimits\.limitWriting\.\w+Protection)\.(?!enabled$).*/, by: "$1.enabled" },
  { keys: /^proxy\.accessLog\.(?!enable$).*/, by: "proxy.accessLog.enable" },
  { keys: /^etcd\.ssl\.(?!enabled$).*/, by: "etcd.ssl.enabled" },
  { keys: /^kafka\.ssl\.(?!enabled$).*/, by: "kafka.ssl.enabled" },
  {
    keys: /^(queryNode\.segcore\.tieredStorage)\.(?:backgroundEvictionEnabled|cacheTtl|evictable\w+)$/,
    by: "$1.evictionEnabled",
  },
  { keys: /^internaltls\..*/, by: "common.security.internaltlsEnabled" },
  {
    // Not `superUsers`: they may change passwords without the old one, also while authorization is off.
    keys: /^common\.security\.(?:defaultRootPassword|rootShouldBindRole)$/,
    by: "common.security.authorizationEnabled",
  },
];

export const inactiveConfigKey = defineRule({
  code: "inactive-config-key",
  severity: "warning",
  summary: "a Milvus setting has no effect because its feature is turned off",
  why: "Milvus ignores the setting while its feature is turned off.",
  help: "Turn the feature on, or remove the key.",
  source: "milvus-io/milvus configs/milvus.yaml",
  messages: {
    off: message`"${"key"}" has no effect, because "${"by"}" is false`,
    statement: message`"${"key"}" has no effect, because authentication is off`,
  },
  examples: {
    wrong: "config { quotaAndLimits.dml.insertRate.max 8 }",
    right: "config { quotaAndLimits.dml.enabled true; quotaAndLimits.dml.insertRate.max 8 }",
  },
  check({ deployment, written, report }) {
    const { milvusVersion } = deployment;
    const seen = new Set<string>();
    for (const { key } of readSettings(deployment)) {
      const found = switches.find(({ keys }) => keys.test(key));
      if (found === undefined) continue;
      const by = key.replace(found.keys, found.by);
      const known = findKey(milvusVersion, by)?.key;
      // In Milvus versions that lack the switch, the feature is always on.
      if (known === undefined || !isReadBy(milvusVersion, known)) continue;
      const value = valueOfKey(deployment, by) ?? String(known.default);
      // Report only the first key of each disabled feature.
      if (value !== "false" || seen.has(by)) continue;
      seen.add(by);
      const at = ["configuration", key] as const;
      const off = written(["configuration", by]);
      if (by === "common.security.authorizationEnabled")
        report("statement", {
          at,
          params: { key },
          ...advising`Add ${toWrite("authorization on { root secret NAME }")}, or remove the key.`,
        });
      else
        report("off", {
          at,
          params: { key, by },
          help: `Set "${by}" to true, or remove "${key}".`,
          see: off === undefined ? [] : [{ at: off, message: "turned off here" }],
          fixes:
            off === undefined
              ? [edit(adding(`${by} true`), (words) => prefixed(words, `${by} true; `))]
              : write(`${by} true`)(off),
        });
    }
  },
  yaml: { via: "yaml-rules" },
});

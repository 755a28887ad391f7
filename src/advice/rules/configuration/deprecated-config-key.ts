import { normalizeKey } from "../../../catalog/configuration.ts";
import { isDataKey, valuesByKey } from "../../../catalog/data-names.ts";
import { hidesOldName, newNameOf, yieldsToOldName } from "../../../catalog/keys/renamed.ts";
import { hasFeature, lineOf } from "../../../catalog/version.ts";
import { remove, rename, safeIfPinned } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const deprecatedConfigKey = defineRule({
  code: "deprecated-config-key",
  severity: "warning",
  summary: "a Milvus setting uses a deprecated name",
  why:
    "Milvus only reads the old name if the new one is unset or has its default value, and may " +
    "drop the old name in a later version.",
  help: "Use the new name, with the same value.",
  source: "milvus-io/milvus pkg/util/paramtable (FallbackKeys)",
  messages: {
    old: message`"${"key"}" has been renamed to "${"current"}" in Milvus ${"line"}`,
    both: message`"${"key"}" has no effect, because its new name "${"current"}" is also set`,
    wins: message`the deprecated "${"key"}" overrides its new name "${"current"}", which is set to its default value`,
  },
  examples: {
    wrong: "milvus 2.5.27; config { common.topKLimit 8192 }",
    right: "milvus 2.5.27; config { quotaAndLimits.limits.topK 8192 }",
  },
  check({ deployment, written, report }) {
    const { milvusVersion: version, configuration } = deployment;
    for (const { key, value } of configuration.settings) {
      const current = newNameOf(version, key);
      if (current === undefined) continue;
      const own = valuesByKey(deployment).get(normalizeKey(current));
      // Before 2.5, milvusc itself gives the channel prefix under both names.
      const hasBothNames = key.endsWith(".cluster") && !hasFeature(version, "channelSection");
      if (hasBothNames && own === String(value)) continue;

      const found = {
        at: ["configuration", key] as const,
        params: { key, current, line: lineOf(version).name },
      };
      const wins =
        own !== undefined && own !== String(value) && yieldsToOldName(version, current, own);
      // The record of the data check has the channel prefix under either name, and other keys under the new one only.
      const isRecorded = key.endsWith(".cluster") && !wins && !hidesOldName(version, current);
      if (own !== undefined && !wins)
        report("both", { ...found, help: "Remove the old name.", fixes: [remove("the old name")] });
      else if (isDataKey(key) && !isRecorded)
        report(wins ? "wins" : "old", {
          ...found,
          help:
            "For a new cluster, set only the new name. If the cluster already " +
            "has data, leave the keys as they are.",
        });
      else if (wins)
        report("wins", {
          ...found,
          help: "Remove the old name, and set the new name to the value that you want.",
        });
      else report("old", { ...found, fixes: [rename(current, safeIfPinned(deployment, written))] });
    }
  },
  yaml: { via: "yaml-rules" },
});

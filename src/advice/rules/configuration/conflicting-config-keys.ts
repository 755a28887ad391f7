import { once } from "../../../base/text/once.ts";
import { valuesByKey } from "../../../catalog/data-names.ts";
import { ranges, relations } from "../../../catalog/keys/checks.ts";
import { type KeyValues, keyValues } from "../../../catalog/keys/values.ts";
import { isPublicSetting } from "../../../catalog/public-values.ts";
import { keyPath } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";

export const keyValuesOf = once(
  (deployment: Deployment): KeyValues =>
    keyValues(deployment.milvusVersion, valuesByKey(deployment)),
);

/** Milvus replaces most such values, and `config-value-out-of-range` reports them. */
function isOutOfRange(key: string, value: number): boolean {
  return ranges.some(
    ({ keys, least, most }) => keys.includes(key) && (value < least || value > most),
  );
}

export const conflictingConfigKeys = defineRule({
  code: "conflicting-config-keys",
  severity: "error",
  summary: "Milvus settings conflict with each other, or with their defaults",
  why: "Milvus checks these settings when it starts or loads a collection.",
  help: "Change one of the settings named above, so that their values no longer conflict.",
  source:
    "milvus-io/milvus internal/util/initcore/init_core.go, pkg/util/paramtable; milvus-io/milvus#53053",
  messages: { conflict: message`${"demand"}: ${"values"}` },
  examples: {
    wrong: "config { queryNode.maxDiskUsagePercentage 50 }",
    right: "config { queryNode.maxDiskUsagePercentage 85 }",
  },
  check(context) {
    const { has, get } = keyValuesOf(context.deployment);
    const shown = (key: string) => {
      const value =
        get(key) === "" ? "empty" : isPublicSetting(key, String(get(key))) ? get(key) : "set";
      return `"${key}" is ${value}${has(key) ? "" : " by default"}`;
    };
    for (const { keys, when = [], holds, demand, why, isTolerated } of relations) {
      const [first, ...others] = keys.filter(has);
      if (first === undefined || when.some(([key, value]) => get(key) !== value)) continue;
      const values = keys.flatMap((key) => get(key) ?? []);
      if (values.length < keys.length || holds(...values)) continue;
      if (keys.some((key) => isOutOfRange(key, Number(get(key))))) continue;
      context.report("conflict", {
        at: keyPath(context, first),
        params: { demand, values: keys.map(shown).join(", and ") },
        see: others.map((key) => ({ at: keyPath(context, key), message: "and here" })),
        why,
        ...(isTolerated && { severity: "warning" }),
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

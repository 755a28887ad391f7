import { once } from "../../../base/text/once.ts";
import type { Span } from "../../../base/text/source.ts";
import { keyOfVariable, normalizeKey } from "../../../catalog/configuration.ts";
import { valuesByKey } from "../../../catalog/data-names.ts";
import { ranges, relations } from "../../../catalog/keys/checks.ts";
import { type KeyValues, keyValues } from "../../../catalog/keys/values.ts";
import { isPublicSetting } from "../../../catalog/public-values.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { IrPath, Resolved } from "../../../ir/origins.ts";
import type { Deployment } from "../../../ir/schema.ts";
import type { View } from "../../../view/view.ts";

export const keyValuesOf = once(
  (deployment: Deployment): KeyValues =>
    keyValues(deployment.milvusVersion, valuesByKey(deployment)),
);

/** Where a key is set: in a written variable, or else in `config`. */
export function keyPath({ deployment, origins }: Resolved, key: string): IrPath {
  const variables = milvusComponents(deployment).flatMap(({ name, variables }) =>
    variables
      .filter((one) => keyOfVariable(one.name, deployment.milvusVersion) === normalizeKey(key))
      .map((one): IrPath => ["components", name, "variables", one.name]),
  );
  return variables.find((path) => origins.spanOf(path)) ?? ["configuration", key];
}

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
  yaml: {
    via: "program",
    needs: ["version", "settings"],
    isTolerated: true,
    unless: ({ primary }, view) => isTimeTickSwitch(primary, view) && isCdcTarget(view),
    examples: {
      wrong: { standalone: "QUERY_NODE_MAX_DISK_USAGE_PERCENTAGE: 50" },
      right: { standalone: "QUERY_NODE_MAX_DISK_USAGE_PERCENTAGE: 85" },
    },
  },
});

function isTimeTickSwitch({ source, start }: Span, view: View): boolean {
  const { at, value } = view.settings.get(normalizeKey("common.ttMsgEnabled")) ?? {};
  return [at, value?.at].some((span) => span?.source === source && span.start === start);
}

/** Only the files' names and words can tell that Milvus-CDC writes to this cluster. */
function isCdcTarget({ files }: View): boolean {
  const sign = /(?<![a-z])(?:cdc|downstream|standby|secondary|target)(?![a-z])/i;
  return files.some(({ source }) => sign.test(source.name) || /\bcdc\b/i.test(source.text));
}

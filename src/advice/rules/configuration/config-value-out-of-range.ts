import { findKey } from "../../../catalog/configuration.ts";
import { ranges } from "../../../catalog/keys/checks.ts";
import { harmOfZeroInterval } from "../../../catalog/keys/intervals.ts";
import { atKey } from "../../../compiler/passes/fixes.ts";
import { readSettings } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const configValueOutOfRange = defineRule({
  code: "config-value-out-of-range",
  severity: "error",
  summary: "a configuration value is out of range",
  why: "Milvus will fail with this value, or won't use it as written.",
  help: "Use a number in the allowed range, or remove the key to use the default.",
  source: "milvus-io/milvus configs/milvus.yaml, pkg/util/paramtable",
  messages: {
    outside: message`"${"key"}" must be between ${"least"} and ${"most"}, but is ${"value"}`,
    low: message`"${"key"}" must be at least ${"least"}, but is ${"value"}`,
    zero: message`"${"key"}" must be greater than 0, but is ${"value"}`,
    long: message`"${"key"}" can have at most 72 characters, but has ${"value"}`,
  },
  examples: {
    wrong: "config { quotaAndLimits.limits.topK 0 }",
    right: "config { quotaAndLimits.limits.topK 100 }",
  },
  check({ deployment, report }) {
    for (const { key, value } of readSettings(deployment)) {
      const at = ["configuration", key] as const;
      const { length } = String(value);
      if (key === "common.security.defaultRootPassword" && length > 72)
        report("long", {
          at,
          params: { key, value: length },
          why: "Milvus can't store a longer password, so it will fail the first time it starts.",
          harm: "start",
          help: "Use a shorter password.",
        });

      const harm = harmOfZeroInterval(key);
      if (harm !== undefined && value !== "" && Number(value) <= 0)
        report("zero", {
          ...atKey(key),
          params: { key, value: Number(value) },
          why: harm,
          harm: "start",
          help: adviseInterval(deployment.milvusVersion, key),
        });

      const range = ranges.find(({ keys }) => keys.includes(key));
      if (range === undefined || typeof value !== "number") continue;
      const { least, most, isTolerated, why } = range;
      if (value >= least && value <= most) continue;
      report(Number.isFinite(most) ? "outside" : "low", {
        ...atKey(key),
        params: { key, least, most, value },
        why,
        ...(isTolerated && { severity: "warning" }),
      });
    }
  },
  yaml: {
    via: "program",
    isLocal: true,
    isTolerated: true,
    examples: {
      wrong: { standalone: "PROXY_MAXSHARDNUM: 0" },
      right: { standalone: "PROXY_MAXSHARDNUM: 8" },
    },
  },
});

function adviseInterval(milvusVersion: string, key: string): string {
  const value = findKey(milvusVersion, key)?.key.default;
  const example = value === undefined ? "" : ` of ${value}`;
  return `Remove the key to use the default${example}, or set a number greater than 0.`;
}

import { findKey } from "../../../catalog/configuration.ts";
import { laterFirst, readSettings, valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { userYaml, values } from "../yaml-examples.ts";

const sides = /(?:low|high)(?=WaterLevel$)/i;
const opposites: Readonly<Record<string, string>> = {
  High: "Low",
  Low: "High",
  high: "low",
  low: "high",
};

export const invertedWaterLevels = defineRule({
  code: "inverted-water-levels",
  severity: "warning",
  summary: "a low water level isn't below its high water level",
  why: "Milvus throttles writes between the low and the high water level, so they must be in that order.",
  help: "Set the low water level below the high water level.",
  source: "milvus-io/milvus configs/milvus.yaml (quotaAndLimits.limitWriting)",
  messages: {
    order: message`"${"lowKey"}" is ${"low"}, but must be below "${"highKey"}", which is ${"high"}`,
  },
  examples: {
    wrong: "config { quotaAndLimits.limitWriting.memProtection.queryNodeMemoryLowWaterLevel 0.98 }",
    right: "config { quotaAndLimits.limitWriting.memProtection.queryNodeMemoryLowWaterLevel 0.7 }",
  },
  check({ deployment, written, report }) {
    const { milvusVersion } = deployment;
    const seen = new Set<string>();
    for (const { key, value } of readSettings(deployment)) {
      const side = sides.exec(key)?.[0];
      const other = key.replace(sides, (one) => opposites[one] ?? one);
      if (side === undefined || seen.has(other)) continue;
      seen.add(key);
      const level = Number(
        valueOfKey(deployment, other) ?? findKey(milvusVersion, other)?.key.default,
      );
      const isLow = side.toLowerCase() === "low";
      const [low, high] = isLow ? [Number(value), level] : [level, Number(value)];
      if (!(low >= high)) continue;
      const own = ["configuration", key] as const;
      const theirs = ["configuration", other] as const;
      const isSet = written(theirs) !== undefined;
      const [at, earlier] = isSet ? laterFirst(written, theirs, own) : [own, own];
      const [lowKey, highKey] = isLow ? [key, other] : [other, key];
      report("order", {
        at,
        params: { lowKey, low, highKey, high },
        see: isSet ? [{ at: earlier, message: "and here" }] : [],
      });
    }
  },
  yaml: {
    via: "program",
    examples: {
      wrong: values(
        userYaml(
          "quotaAndLimits: { limitWriting: { memProtection: { dataNodeMemoryLowWaterLevel: 0.97 } } }",
        ),
      ),
      right: values(
        userYaml(
          "quotaAndLimits: { limitWriting: { memProtection: { dataNodeMemoryLowWaterLevel: 0.8 } } }",
        ),
      ),
    },
  },
});

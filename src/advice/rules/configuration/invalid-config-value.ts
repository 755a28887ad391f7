import { suggest } from "../../../base/diagnostics/suggest.ts";
import { choices } from "../../../catalog/keys/checks.ts";
import { isUnknownPatch } from "../../../catalog/version.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { isMilvus, readSettings } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { intervalVariable, lookSeconds } from "../../../ir/data-check.ts";

export const invalidConfigValue = defineRule({
  code: "invalid-config-value",
  severity: "error",
  summary: "a Milvus setting has a value that Milvus doesn't recognize",
  why: "Milvus will exit at startup, or fall back to a different value.",
  help: "Use one of the listed values.",
  source: "milvus-io/milvus configs/milvus.yaml",
  messages: {
    unknown: message`"${"key"}" must be ${"words"}, not "${"value"}"`,
    newer: message`"${"key"}" must be ${"words"}, unless "${"value"}" is a new value that milvusc doesn't know yet`,
    interval: message`${"variable"} must be a positive whole number of seconds, not "${"value"}"`,
  },
  examples: {
    wrong: "config { log.level warning }",
    right: "config { log.level warn }",
  },
  check({ deployment, report }) {
    for (const { name: component, variables } of deployment.components.filter(isMilvus)) {
      const value = variables.find(({ name }) => name === intervalVariable)?.value;
      if (typeof value === "string" && !/^[1-9]\d*$/.test(value))
        report("interval", {
          at: ["components", component, "variables", intervalVariable],
          params: { variable: intervalVariable, value },
          why: `The data check would ignore the value, and run every ${lookSeconds(deployment)} seconds.`,
          help: `Write the number without a unit, as in \`${intervalVariable} "30"\`.`,
        });
    }

    for (const { key, value } of readSettings(deployment)) {
      const {
        words: known,
        isTolerated,
        ignoresCase,
      } = choices.find(({ keys }) => keys.includes(key)) ?? {};
      if (known === undefined || typeof value !== "string" || value === "") continue;
      const same = known.find((word) => word.toLowerCase() === value.toLowerCase());
      if (same === value || (same !== undefined && ignoresCase)) continue;
      const near = same === undefined ? suggest(value, known) : { name: same, only: true };
      const mayBeNew = same === undefined && isUnknownPatch(deployment.milvusVersion);
      report(mayBeNew ? "newer" : "unknown", {
        at: ["configuration", key],
        params: { key, words: `${known.slice(0, -1).join(", ")} or ${known.at(-1)}`, value },
        ...((isTolerated || mayBeNew) && { severity: "warning" }),
        fixes:
          near === undefined
            ? []
            : [write(`${key} ${near.name}`, near.only && !mayBeNew ? "safe" : "unsafe")],
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

import { remove } from "../fixes.ts";
import { readSettings } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const enabledIntrospection = defineRule({
  code: "enabled-introspection",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "the expression endpoint of Milvus is on",
  why:
    "Anyone who reaches the metrics port can evaluate expressions inside Milvus. The only password is " +
    "the root path in etcd, `by-dev` by default.",
  help: "Remove the key when you have finished debugging.",
  source: "GHSA-7ppg-37fh-vcr6; milvus-io/milvus configs/milvus.yaml @2.6.10, exprEnabled",
  messages: { on: message`the endpoint /expr is on, which evaluates expressions inside Milvus` },
  examples: {
    wrong: "config { common.security.exprEnabled true }",
    right: "config { common.security.exprEnabled false }",
  },
  check({ deployment, report }) {
    const setting = readSettings(deployment).find(
      ({ key }) => key === "common.security.exprEnabled",
    );
    if (setting?.value !== true) return;
    const at = ["configuration", "common.security.exprEnabled"] as const;
    report("on", { at, fixes: [remove("the key", "safe")] });
  },
});

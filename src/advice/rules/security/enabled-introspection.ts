import { atKey } from "../../../compiler/passes/fixes.ts";
import { readSettings } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const enabledIntrospection = defineRule({
  code: "enabled-introspection",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "Milvus's debug endpoint /expr is enabled",
  why:
    "Anyone who can reach the metrics port can evaluate expressions inside Milvus. The " +
    "endpoint's password is just the etcd root path, which is `by-dev` by default.",
  help: "Remove this setting when you've finished debugging.",
  source: "GHSA-7ppg-37fh-vcr6; milvus-io/milvus configs/milvus.yaml @2.6.10, exprEnabled",
  messages: { on: message`the debug endpoint /expr is enabled` },
  examples: {
    wrong:
      'milvus 2.6.22; allow known-vulnerability "old"; config { common.security.exprEnabled true }',
    right:
      'milvus 2.6.22; allow known-vulnerability "old"; config { common.security.exprEnabled false }',
  },
  check({ deployment, report }) {
    const key = "common.security.exprEnabled";
    const isOn = readSettings(deployment).some((one) => one.key === key && one.value === true);
    if (isOn) report("on", atKey(key));
  },
  yaml: {
    via: "program",
    examples: {
      wrong: {
        standalone: ["image: milvusdb/milvus:v2.6.22", 'COMMON_SECURITY_EXPR_ENABLED: "true"'],
      },
      right: {},
    },
  },
});

import { surelyNamesSecret } from "../../../base/diagnostics/secrets/names.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isShadowed } from "../configuration/shadowed-config-key.ts";
import { standalone } from "../examples.ts";

export const secretInConfig = defineRule({
  code: "secret-in-config",
  severity: { development: "off", test: "off", production: "error" },
  summary: "`config` contains a password in plain text in production",
  why: "Anyone who can read the file, its history or the generated ConfigMap can see the value.",
  help:
    'Use `secret "NAME" "KEY"` instead of the value, to read it from a Kubernetes Secret or, ' +
    "on Compose, from .env.",
  source: "milvus-io/milvus-helm#411; zilliztech/milvus-helm#140, #128, #296",
  messages: { literal: message`the setting "${"key"}" contains a secret in plain text` },
  examples: {
    wrong: `${standalone}; standalone { cpu 2; memory 8Gi }; config { etcd.auth.password "something" } >`,
    right:
      `${standalone}; standalone { cpu 2; memory 8Gi }; ` +
      'config { etcd.auth.password secret "etcd" "password" } >',
  },
  check({ deployment, report }) {
    for (const { key, value } of deployment.configuration.settings) {
      if (value === "" || !surelyNamesSecret(key)) continue;
      // `shadowed-config-key` reports values that a variable overrides.
      if (isShadowed(deployment, key, String(value))) continue;
      const at = ["configuration", key] as const;
      // This fix works with every target, because all of them can read the value from a secret.
      const secret = `${deployment.name}-milvus`;
      const fixes = [write(`${key} secret "${secret}" "${key.split(".").at(-1)}"`)];
      report("literal", { at, params: { key }, fixes });
    }
  },
  yaml: {
    via: "program",
    help: ({ secret }) => `Read the value from ${secret} instead.`,
    examples: {
      wrong: {
        standalone: [
          'COMMON_SECURITY_AUTHORIZATION_ENABLED: "true"',
          "COMMON_SECURITY_DEFAULT_ROOT_PASSWORD: long-enough",
        ],
      },
      right: {
        standalone: [
          'COMMON_SECURITY_AUTHORIZATION_ENABLED: "true"',
          "COMMON_SECURITY_DEFAULT_ROOT_PASSWORD: $ROOT_PASSWORD",
        ],
      },
    },
  },
});

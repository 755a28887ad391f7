import { hasFeature } from "../../catalog/version.ts";
import { standalone, withoutLogin } from "../examples.ts";
import { edit, withSetting } from "../fixes.ts";
import { rootSecret, valueOfKey } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const byHand =
  "Log in as root and change the password. Since Milvus 2.4.7 it can be set before the first " +
  "start.";

export const defaultRootPassword = defineRule({
  code: "default-root-password",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "in production the user `root` has the default password",
  why: 'Until the password is changed, anyone can log in as "root" with the password "Milvus".',
  help:
    'Write `authorization on { root secret "NAME" }`: Milvus then uses this password from the ' +
    "first start. If the cluster runs, see `milvusc explain passwords`.",
  source: "milvus-io/milvus configs/milvus.yaml @2.4.7, common.security.defaultRootPassword",
  messages: {
    known: message`the user root has the default password of Milvus`,
    unset: message`Milvus ${"version"} cannot set the password of root: change it after the first start`,
  },
  examples: {
    wrong: `${withoutLogin}; standalone { cpu 2; memory 8Gi }; authorization on { management closed } >`,
    right: `${standalone}; standalone { cpu 2; memory 8Gi } >`,
  },
  check({ deployment, report }) {
    const { authorization, milvusVersion: version, name } = deployment;
    if (!authorization) return;
    const at = ["authorization"] as const;
    // If a root secret is set but this version cannot read it, `unused-secret` warns instead.
    if (!hasFeature(version, "rootPassword")) {
      if (rootSecret(deployment) === undefined)
        report("unset", { at, params: { version }, help: byHand });
    } else if (valueOfKey(deployment, "common.security.defaultRootPassword") === undefined)
      report("known", {
        at,
        fixes: [
          edit(`use the secret "${name}-root"`, (words) =>
            withSetting(words, `root secret "${name}-root"`),
          ),
        ],
      });
  },
  yaml: {
    via: "program",
    needs: ["version", "settings"],
    help: "Change the password of root with a Milvus client, unless you already have.",
    examples: {
      wrong: { standalone: 'COMMON_SECURITY_AUTHORIZATION_ENABLED: "true"' },
      right: {
        standalone: [
          'COMMON_SECURITY_AUTHORIZATION_ENABLED: "true"',
          "COMMON_SECURITY_DEFAULT_ROOT_PASSWORD: $ROOT_PASSWORD",
        ],
      },
    },
  },
});

import { rootPasswordKey } from "../../../catalog/configuration.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { edit, withSetting } from "../../../compiler/passes/fixes.ts";
import { valueOfKey } from "../../../compiler/passes/queries.ts";
import { severityOfDefault } from "../../../compiler/passes/required-choice.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { givenSettings, passwordsOf } from "../../../ir/own-values.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { standalone, withoutLogin } from "../examples.ts";

export const defaultRootPassword = defineRule({
  code: "default-root-password",
  severity: { development: "off", test: "off", production: "warning" },
  hasOwnSeverities: true,
  summary: "authentication is on, but the root user still has the well-known default password",
  why: 'Until the password is changed, anyone can log in as "root" with the password "Milvus".',
  help:
    "Add `root secret NAME` to the block of `authorization`. If the cluster is " +
    "already running, also see `milvusc explain passwords`. If you have changed the password " +
    'some other way, add `allow default-root-password "REASON" not-inherited`.',
  source: "milvus-io/milvus configs/milvus.yaml @2.4.7, common.security.defaultRootPassword",
  messages: {
    known: message`the root user has the well-known default password`,
    unmanaged: message`the cluster file doesn't set the root password, so it may still be the well-known default`,
    unset: message`Milvus ${"version"} can't set the root password at startup`,
  },
  examples: {
    wrong: `${withoutLogin}; standalone { cpu 2; memory 8Gi }; authorization on >`,
    right: `${standalone}; standalone { cpu 2; memory 8Gi } >`,
  },
  check(context) {
    const { deployment, environment, report } = context;
    const { authorization, milvusVersion: version, name } = deployment;
    if (!authorization) return;

    const isRead = hasFeature(version, "rootPassword");
    if (isRead && valueOfKey(deployment, rootPasswordKey) !== undefined) return;

    const at = ["authorization"] as const;
    if (deployment.rootPassword !== undefined) {
      report("unset", {
        at,
        params: { version },
        why:
          "Until `milvusc apply` has replaced the default password, anyone " +
          'can log in as "root" with the password "Milvus".',
        help:
          "Start the cluster with `milvusc apply`, which sets your password as soon as Milvus is ready. If you " +
          "deploy some other way, log in as root and change the password, or use Milvus 2.4.7 or later.",
        ...(environment !== "production" && { severity: "note" }),
      });
      return;
    }

    const severity = mayOverridePassword(deployment)
      ? undefined
      : severityOfDefault(context, ["authorization", "root"], "default-root-password");
    const fix = edit(`read the root password from the secret "${name}-root"`, (words) =>
      withSetting(words, `root secret "${name}-root"`),
    );
    const isUnmanaged = context.written(["authorization", "root"]) !== undefined;
    report(isUnmanaged && context.names === undefined ? "unmanaged" : "known", {
      at,
      fixes: [fix],
      ...(severity && { severity }),
    });
  },
  yaml: {
    via: "program",
    needs: ["version", "settings"],
    help: "Change the root password with a Milvus client, unless you've already done so.",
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

/** Returns whether overrides or a file of passwords may set the password. The merged output is checked for that. */
export function mayOverridePassword(deployment: Deployment): boolean {
  return Object.keys(deployment.targets).some((target) => {
    const overrides = [deployment.ownValues?.[target], passwordsOf(deployment, target)];
    const namesPassword = /default_?root_?password/i.test(JSON.stringify(overrides));
    return namesPassword || givenSettings(deployment, target).length > 0;
  });
}

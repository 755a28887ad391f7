import { findKey } from "../../../catalog/configuration.ts";
import { hasFeature, isAtLeast, lines } from "../../../catalog/version.ts";
import { atKey, onVersion, rebuildAdvice } from "../../../compiler/passes/fixes.ts";
import { dependencyOf, valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const invalidEtcdLogin = defineRule({
  code: "invalid-etcd-login",
  severity: "error",
  summary: "the etcd credentials are incomplete, or this Milvus version can't authenticate to etcd",
  why:
    "Milvus won't send any credentials, so an etcd that requires authentication will reject it. " +
    "Milvus 3.0 panics at startup.",
  help: "Add `credentials` to `external etcd`. If milvusc deploys etcd, remove the key instead.",
  source: "milvus-io/milvus#32365, #27555, #28895; pull requests #30226, #31633",
  messages: {
    empty: message`"etcd.auth.enabled" is true, but "${"key"}" is empty`,
    early: message`Milvus ${"version"} can't authenticate to etcd, because that needs Milvus ${"first"} or later`,
  },
  examples: {
    wrong: 'milvus 2.5.27; external etcd "e:2379"; config { etcd.auth.enabled true }',
    right: 'milvus 2.5.27; external etcd "e:2379" { credentials secret "invalid-etcd-login" }',
  },
  check({ deployment, written, report }) {
    const { milvusVersion: version } = deployment;
    const { login, placement } = dependencyOf(deployment, "metadata");
    if (login !== undefined && !hasFeature(version, "etcdLogin")) {
      const able = lines.find(({ features }) => features.etcdLogin !== undefined);
      report("early", {
        at: ["dependencies", "metadata", "credentials"],
        params: { version, first: able?.features.etcdLogin ?? "" },
        why: "Milvus won't send any credentials, so an etcd that requires authentication will reject it.",
        help:
          "Use a newer Milvus version, or an etcd without authentication that only Milvus can " +
          `reach.${rebuildAdvice(deployment)}`,
        fixes: onVersion(deployment, written, able?.newest ?? version),
      });
      return;
    }
    // Earlier releases ignore the key.
    if (!hasFeature(version, "etcdLogin") || valueOfKey(deployment, "etcd.auth.enabled") !== "true")
      return;
    const missing = ["etcd.auth.userName", "etcd.auth.password"].find(
      (key) => (valueOfKey(deployment, key) ?? findKey(version, key)?.key.default ?? "") === "",
    );
    if (missing === undefined) return;

    // The cluster's own etcd rarely asks for a login. With an embedded one, older releases panic too.
    const mayStart = placement === "deployed" && !isAtLeast(version, "3.0.0");
    report("empty", {
      ...atKey("etcd.auth.enabled"),
      ...(mayStart && { severity: "warning" }),
      params: { key: missing },
    });
  },
  yaml: {
    via: "program",
    harm: "start",
    needs: ["version", "settings"],
    help: ({ key }) =>
      `Set ${key("etcd.auth.userName")} and ${key("etcd.auth.password")}, or turn authentication off.`,
    examples: {
      wrong: { standalone: 'ETCD_AUTH_ENABLED: "true"' },
      right: {
        standalone: [
          'ETCD_AUTH_ENABLED: "true"',
          "ETCD_AUTH_USER_NAME: milvus",
          "ETCD_AUTH_PASSWORD: $ETCD_PASSWORD",
        ],
      },
    },
  },
});

import { productOf } from "../../../catalog/products.ts";
import { atKey } from "../../../compiler/passes/fixes.ts";
import { valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { settingOf, type Workload } from "../../../view/view.ts";
import { isSettled, serversOf } from "../../yaml-rules/view-queries.ts";
import { keyValuesOf } from "./conflicting-config-keys.ts";

const authorityKeys: Readonly<Record<string, string>> = {
  s3: "minio.ssl.tlsCACert",
  kafka: "kafka.ssl.tlsCaCert",
};

/** `true`, or a protocol such as `SSL` or `SASL_PLAINTEXT`. */
const on = /^(?:true$|s)/i;

export const unsupportedTls = defineRule({
  code: "unsupported-tls",
  severity: "error",
  summary: "Milvus is set to use TLS for a data store that doesn't support it",
  why: "The TLS handshake will fail, so Milvus won't be able to connect.",
  help: "Remove the key. For an external data store, put `tls on` in its `external` statement.",
  source: "milvus-io/milvus#24864; configs/milvus.yaml (etcd.ssl, minio.useSSL, kafka.ssl)",
  messages: {
    plain: message`"${"key"}" is ${"value"}, but this cluster's ${"product"} only accepts unencrypted connections`,
    authority: message`Milvus ${"version"} has no setting for a custom CA certificate for ${"name"}`,
  },
  examples: {
    wrong: "milvus 2.5.27; config { minio.useSSL true }",
    right: "milvus 2.5.27",
  },
  check({ deployment, report }) {
    for (const { name, authority } of deployment.externals) {
      const key = authorityKeys[name];
      if (authority && key && keyValuesOf(deployment).get(key) === undefined)
        report("authority", {
          at: ["externals", name, "tls"],
          params: { name, version: deployment.milvusVersion },
          help: "Use Milvus 2.3.13 or later.",
        });
    }
    for (const { product, placement } of deployment.dependencies)
      for (const key of productOf(product)?.securityKeys ?? []) {
        const value = valueOfKey(deployment, key) ?? "";
        if (placement !== "deployed" || !on.test(value)) continue;
        report("plain", { ...atKey(key), params: { key, value, product } });
      }
  },
  yaml: {
    via: "view",
    help: "Remove this setting, or give the data store a TLS certificate.",
    examples: {
      wrong: { standalone: 'MINIO_USE_SSL: "true"' },
      right: {},
    },
    check(context) {
      for (const store of context.stores) {
        const [server] = serversOf(context, store);
        if (server === undefined || mayBeSecured(server)) continue;
        for (const key of productOf(store.product)?.securityKeys ?? []) {
          const value = settingOf(context.view, key);
          if (!value?.at || !on.test(resolvedOf(value) ?? "") || !isSettled(context, key)) continue;
          context.report("plain", {
            at: value.at,
            component: server.component,
            params: { key, value: currentText(value), product: store.product },
          });
        }
      }
    },
  },
});

/** A store that speaks TLS or SASL is given certificates or settings for it. */
function mayBeSecured({ node, variables }: Workload): boolean {
  const text = JSON.stringify([node?.value ?? "", [...variables.keys()]]);
  const withoutSwitches = text.replace(/"useSSL":\w+|"tls":\{"enabled":false\}/g, "");
  return /tls|cert|ssl|sasl|https:/i.test(withoutSwitches);
}

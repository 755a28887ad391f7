import { productOf } from "../../../catalog/products.ts";
import { atKey } from "../../../compiler/passes/fixes.ts";
import { valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { keyValuesOf } from "./conflicting-config-keys.ts";

const authorityKeys: Readonly<Record<string, string>> = {
  s3: "minio.ssl.tlsCACert",
  kafka: "kafka.ssl.tlsCaCert",
};

/** `true`, or a protocol such as `SSL` or `SASL_PLAINTEXT`. */
export const on = /^(?:true$|s)/i;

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
  yaml: { via: "yaml-rules" },
});

import { authorityKey } from "../../../catalog/components/cloud-stores.ts";
import { findKey, isReadBy } from "../../../catalog/configuration.ts";
import { dependencyOf, externalOf, keyPath, valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { withoutObjects } from "../examples.ts";

const store = `${withoutObjects}; external s3 "s3.example.com:443"`;
const settings = 'bucket "data"; region "r"; credentials secret "s"';

export const unverifiedCertificate = defineRule({
  code: "unverified-certificate",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "in production, Milvus doesn't verify the object store's TLS certificate",
  why:
    "While this setting has any value, the client that transfers segments and indexes skips certificate " +
    "verification. Anyone who can impersonate the object store can get that data.",
  help: "Remove the setting. If you use a private CA, add `tls on { ca secret NAME }` to the `external` block.",
  source:
    "milvus-io/milvus internal/core/src/storage/ChunkManager.cpp, #49436; " +
    "milvus-io/milvus-storage cpp/src/filesystem/s3/s3_client.cpp",
  messages: {
    set: message`Milvus won't verify the object store's TLS certificate, because "${"key"}" is set`,
    placeholder: message`Milvus ${"version"} won't verify the object store's TLS certificate unless "${"key"}" is set
      to an empty string`,
  },
  examples: {
    wrong: `${store} { ${settings}; tls on { ca secret "ca"; verify off } } >`,
    right: `${store} { ${settings}; tls on { ca secret "ca" } } >`,
  },
  check({ deployment, origins, report }) {
    const external = externalOf(deployment, "objects");
    if (!external?.tls || !valueOfKey(deployment, authorityKey)) return;
    // `unsupported-tls` and `unavailable-config-key` report a version without the key.
    if (!readsKey(deployment.milvusVersion, dependencyOf(deployment, "objects").product)) return;
    const verify = ["externals", external.name, "verify"] as const;
    report("set", {
      params: { key: authorityKey },
      ...(origins.spanOf(verify) === undefined
        ? { at: keyPath({ deployment, origins }, authorityKey) }
        : { at: verify, help: "Remove `verify off`." }),
    });
  },
  yaml: { via: "yaml-rules" },
});

export function readsKey(version: string, product: string): boolean {
  const key = findKey(version, authorityKey)?.key;
  return product !== "azure" && key !== undefined && isReadBy(version, key);
}

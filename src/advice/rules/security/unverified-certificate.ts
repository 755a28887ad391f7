import { authorityKey } from "../../../catalog/components/cloud-stores.ts";
import { findKey, isReadBy, normalizeKey } from "../../../catalog/configuration.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { dependencyOf, externalOf, valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { resolvedOf } from "../../../view/value.ts";
import { keyPath } from "../configuration/conflicting-config-keys.ts";
import { withoutObjects } from "../examples.ts";

const store = `${withoutObjects}; external s3 "s3.example.com:443"`;
const settings = 'bucket "data"; region "r"; credentials secret "s"';
const withTls = [
  "depends_on: { etcd: { condition: service_healthy } }",
  "MINIO_ADDRESS: s3.example.com:443",
  'MINIO_USE_SSL: "true"',
];

const ownImage = "build your own Milvus image that adds the CA with `update-ca-certificates`";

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
  yaml: {
    via: "view",
    help: `Set the variable MINIO_SSL_TLS_CA_CERT to "". If you use a private CA, also ${ownImage}.`,
    examples: {
      wrong: { minio: [], standalone: withTls },
      right: { minio: [], standalone: [...withTls, 'MINIO_SSL_TLS_CA_CERT: ""'] },
    },
    check({ view, stores, version, hasSettings, report }) {
      const objects = stores.find(({ kind }) => kind === "objects");
      if (objects?.placement !== "external" || version === undefined || !hasSettings) return;
      const tls = view.settings.get(normalizeKey("minio.useSSL"));
      if (!/^(?:true|t|1)$/i.test(resolvedOf(tls?.value) ?? "")) return;
      if (!readsKey(version, objects.product)) return;
      const authority = view.settings.get(normalizeKey(authorityKey));
      const at = authority?.at ?? tls?.at ?? objects.at;
      const key = authorityKey;
      if (at === undefined) return;
      if (authority !== undefined) {
        if (resolvedOf(authority.value)) report("set", { at, params: { key } });
        return;
      }
      // The placeholder stands only in the milvus.yaml of the image.
      const hasOwnFile = [...view.settings.values()].some(({ from }) => from === "base");
      if (hasFeature(version, "placeholderAuthority") && !hasOwnFile)
        report("placeholder", { at, params: { key, version } });
    },
  },
});

function readsKey(version: string, product: string): boolean {
  const key = findKey(version, authorityKey)?.key;
  return product !== "azure" && key !== undefined && isReadBy(version, key);
}

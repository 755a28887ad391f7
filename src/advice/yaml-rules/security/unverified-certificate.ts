import { authorityKey } from "../../../catalog/components/cloud-stores.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { resolvedOf } from "../../../view/value.ts";
import { readsKey, unverifiedCertificate } from "../../rules/security/unverified-certificate.ts";
import { defineYamlCheck } from "../rule.ts";

const withTls = [
  "depends_on: { etcd: { condition: service_healthy } }",
  "MINIO_ADDRESS: s3.example.com:443",
  'MINIO_USE_SSL: "true"',
];

const ownImage = "build your own Milvus image that adds the CA with `update-ca-certificates`";

export const unverifiedCertificateInYaml = defineYamlCheck(unverifiedCertificate, {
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
});

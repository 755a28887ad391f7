import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { authorityKey } from "../../../catalog/components/cloud-stores.ts";
import { externalOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { mismatchedPort } from "../dependencies/tls-port-mismatch.ts";
import { withoutObjects } from "../examples.ts";

export const unencryptedCredentials = defineRule({
  code: "unencrypted-credentials",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "in production, Milvus logs in to an external service over an unencrypted connection",
  why: "Anyone on the network path can read all the data, and also the password if the protocol sends it.",
  help: "Add `tls on`, and use the service's TLS port.",
  dataWarning: dataWarnings.otherAddress,
  source: "milvus-io/milvus configs/milvus.yaml, minio.useSSL, etcd.ssl, kafka.securityProtocol",
  messages: { clear: message`Milvus's connection to the external ${"external"} isn't encrypted` },
  examples: {
    wrong:
      `${withoutObjects}; ` +
      'external s3 "s3.example.com:9000" { bucket "data"; region "r"; ' +
      'credentials secret "s" } >',
    right:
      `${withoutObjects}; ` +
      'external s3 "s3.example.com:443" { bucket "data"; region "r"; credentials secret "s" } >',
  },
  check({ deployment, report }) {
    for (const { kind, login } of deployment.dependencies) {
      const external = externalOf(deployment, kind);
      if (login === undefined || external === undefined || external.tls) continue;
      // On a TLS port, the connection fails before Milvus sends the login. `tls-port-mismatch` reports that.
      if (mismatchedPort(external) !== undefined) continue;
      report("clear", { at: ["dependencies", kind], params: { external: external.name } });
    }
  },
  yaml: {
    via: "program",
    needs: ["settings"],
    help: ({ key }) =>
      "Turn on TLS for this connection, and use the service's TLS port. For an object store, also " +
      `set ${key(authorityKey)} to "", so that Milvus verifies the certificate.`,
    examples: {
      wrong: {
        minio: [],
        standalone: [
          "depends_on: { etcd: { condition: service_healthy } }",
          "MINIO_ADDRESS: s3.example.com:9000",
          "MINIO_ACCESS_KEY_ID: $S3_USER",
          "MINIO_SECRET_ACCESS_KEY: $S3_PASSWORD",
        ],
      },
      right: {
        minio: [],
        standalone: [
          "depends_on: { etcd: { condition: service_healthy } }",
          "MINIO_ADDRESS: s3.example.com:443",
          'MINIO_USE_SSL: "true"',
          'MINIO_SSL_TLS_CA_CERT: ""',
          "MINIO_ACCESS_KEY_ID: $S3_USER",
          "MINIO_SECRET_ACCESS_KEY: $S3_PASSWORD",
        ],
      },
    },
  },
});

import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { using } from "../../../base/diagnostics/define.ts";
import { productOf } from "../../../catalog/products.ts";
import { fixAt, writeWithin } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { External } from "../../../ir/schema.ts";

function usualPorts(name: string): { readonly plain: number; readonly tls: number } {
  return productOf(name)?.external?.ports ?? { plain: 80, tls: 443 };
}

export const tlsPortMismatch = defineRule({
  code: "tls-port-mismatch",
  severity: "error",
  summary: "an external service's `tls` setting doesn't match its port",
  why: "The connection will fail with a timeout or another misleading error.",
  help: "Use the TLS port with `tls on`, or the unencrypted port without it.",
  dataWarning: dataWarnings.otherAddress,
  source: "milvus-io/milvus#24864, zilliztech/milvus-helm#99",
  messages: {
    plain: message`the external ${"external"} is on port ${"port"}, which is its TLS port, but Milvus connects without
      TLS`,
    encrypted: message`the external ${"external"} is on port ${"port"}, which is its unencrypted port, but Milvus
      connects with TLS`,
  },
  examples: {
    wrong:
      'external s3 "s3.eu-central-1.amazonaws.com:443" { bucket "data"; region ' +
      '"eu-central-1"; tls off }',
    right:
      'external s3 "s3.eu-central-1.amazonaws.com:443" { bucket "data"; region "eu-central-1" }',
  },
  check({ deployment, written, report }) {
    for (const external of deployment.externals) {
      const { name, tls } = external;
      const wrong = mismatchedPort(external);
      if (wrong === undefined) continue;
      const right = usualPorts(name)[tls ? "tls" : "plain"];
      const [is, other] = tls ? ["on", "off"] : ["off", "on"];
      const replacePort = writeWithin(`use port ${right}`, `:${wrong}`, `:${right}`);
      report(tls ? "encrypted" : "plain", {
        at: ["externals", name, "tls"],
        params: { port: wrong, external: name },
        fixes: [
          writeWithin(using(`tls ${other}`), is, other),
          ...fixAt(written(["externals", name]), replacePort),
        ],
      });
    }
  },
  yaml: {
    via: "program",
    harm: "start",
    needs: ["settings"],
    isTolerated: true,
    help: "Make the port and the TLS setting agree. For an object store, port 443 needs `useSSL: true`.",
    examples: {
      wrong: {
        minio: [],
        standalone: [
          "depends_on: { etcd: { condition: service_healthy } }",
          "MINIO_ADDRESS: s3.example.com:443",
        ],
      },
      right: {
        minio: [],
        standalone: [
          "depends_on: { etcd: { condition: service_healthy } }",
          "MINIO_ADDRESS: s3.example.com:443",
          'MINIO_USE_SSL: "true"',
        ],
      },
    },
  },
});

/** The port that does not match `tls`, if any. */
export function mismatchedPort({ name, tls, addresses }: External): number | undefined {
  const wrong = usualPorts(name)[tls ? "plain" : "tls"];
  return addresses.find(({ port }) => port === wrong)?.port;
}

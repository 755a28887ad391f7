import { findKey } from "../../../catalog/configuration.ts";
import { fileKeys } from "../../../catalog/keys/checks.ts";
import { imageName, milvusComponents, readSettings } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

const store = 'external s3 "s3.example.com:443" { bucket vectors';
const authorities = ["minio.ssl.tlsCACert", "kafka.ssl.tlsCaCert"];
/** The public CAs and the sample certificates. */
export const ofImage =
  /^(?:\/etc\/ssl\/certs(?:\/ca-certificates\.crt)?$|(?:\/milvus\/)?configs\/cert\/)/;

export const unmountedFile = defineRule({
  code: "unmounted-file",
  severity: "warning",
  summary: "a Milvus setting refers to a file that isn't mounted",
  why: "Milvus won't be able to open the file, unless you add it to the image or mount it yourself.",
  help: 'To mount the file from a Secret, use `file secret "NAME" "KEY"` instead of the path.',
  source: "zilliztech/milvus-helm#218; zilliztech/milvus-operator#199",
  messages: { missing: message`"${"key"}" refers to "${"path"}", but nothing is mounted there` },
  examples: {
    wrong: `${store} }; config { minio.ssl.tlsCACert "/certs/ca.crt" }`,
    right: `${store}; tls on { ca secret authority } }`,
  },
  check({ deployment, report }) {
    const roles = milvusComponents(deployment);
    // An image of the user's own may have any file.
    if (roles.some(({ image }) => imageName(image) !== "milvus")) return;
    for (const { key, value: path } of readSettings(deployment)) {
      if (!fileKeys.includes(key) || typeof path !== "string" || ofImage.test(path)) continue;
      if (path === "" || path === findKey(deployment.milvusVersion, key)?.key.default) continue;
      const isThere = (one: { path: string }): boolean => `${path}/`.startsWith(`${one.path}/`);
      if (roles.every(({ secretFiles, mounts = [] }) => [...secretFiles, ...mounts].some(isThere)))
        continue;
      report("missing", {
        at: ["configuration", key],
        params: { key, path },
        ...(authorities.includes(key) && {
          help: 'Remove the key, and add `tls on { ca secret "NAME" }` to the block of `external`.',
        }),
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

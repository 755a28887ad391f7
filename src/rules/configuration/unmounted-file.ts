import { findKey } from "../../catalog/configuration.ts";
import { fileKeys } from "../../catalog/keys/checks.ts";
import { imageName, milvusComponents, readSettings } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const store = 'external s3 "s3.example.com:443" { bucket vectors';
const authorities = ["minio.ssl.tlsCACert", "kafka.ssl.tlsCaCert"];
/** The public CAs and the sample certificates. */
const ofImage = /^(?:\/etc\/ssl\/certs\/ca-certificates\.crt$|(?:\/milvus\/)?configs\/cert\/)/;

export const unmountedFile = defineRule({
  code: "unmounted-file",
  severity: "warning",
  summary: "a configuration key names a file that is not mounted",
  why: "Milvus cannot open the file, unless you add it to the image or mount it yourself.",
  help: 'Mount it from a Secret: write `file secret "NAME" "KEY"` in place of the path.',
  source: "zilliztech/milvus-helm#218; zilliztech/milvus-operator#199",
  messages: { missing: message`nothing is mounted at "${"path"}", which "${"key"}" names` },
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
      if (roles.every(({ secretFiles }) => secretFiles.some((one) => one.path === path))) continue;
      report("missing", {
        at: ["configuration", key],
        params: { key, path },
        ...(authorities.includes(key) && {
          help: 'Remove the key, and write `tls on { ca secret "NAME" }` into the block of `external`.',
        }),
      });
    }
  },
  yaml: { via: "never", reason: "The view does not show it." },
});

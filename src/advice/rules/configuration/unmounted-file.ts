import { findKey, normalizeKey } from "../../../catalog/configuration.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { fileKeys } from "../../../catalog/keys/checks.ts";
import { imageName, milvusComponents, readSettings } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { mountOf } from "../../../view/paths.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { settingOf, storeOf, type Workload } from "../../../view/view.ts";
import { podOf } from "../../yaml-rules/pods.ts";

const store = 'external s3 "s3.example.com:443" { bucket vectors';
const authorities = ["minio.ssl.tlsCACert", "kafka.ssl.tlsCaCert"];
/** The public CAs and the sample certificates. */
const ofImage = /^(?:\/etc\/ssl\/certs(?:\/ca-certificates\.crt)?$|(?:\/milvus\/)?configs\/cert\/)/;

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
  yaml: {
    via: "view",
    help: "Mount the file at this path.",
    examples: {
      wrong: { standalone: "MINIO_SSL_TLSCACERT: /certs/ca.crt" },
      right: {
        standalone: [
          "MINIO_SSL_TLSCACERT: /certs/ca.crt",
          "volumes: [./milvus:/var/lib/milvus, ./certs:/certs]",
        ],
      },
    },
    check({ view, roles, fileAt, unread, report }) {
      if (unread.some(({ cause }) => cause?.kind === "script" || cause?.kind === "field")) return;
      if (!roles.every(({ image }) => originOf(currentText(image)) === "milvus")) return;
      const isEmbedded = storeOf(view, "metadata")?.product === "embedded-etcd";
      const mode = Number(currentText(settingOf(view, "common.security.tlsMode")));
      const served = serverFiles.slice(0, mode > 0 ? mode + 1 : 0);
      for (const key of [...fileKeys, ...served, ...(isEmbedded ? [etcdFile] : [])]) {
        const { value, from } = view.settings.get(normalizeKey(key)) ?? {};
        const path = resolvedOf(value) ?? "";
        // A copied milvus.yaml has sample paths.
        if (
          !value?.at ||
          from === "base" ||
          !path.startsWith("/") ||
          ofImage.test(path) ||
          path.startsWith("/milvus/configs/advanced/")
        )
          continue;
        const isThere = (role: Workload): boolean =>
          key === etcdFile && podOf(role)
            ? fileAt(role, path) !== undefined
            : mountOf(role.mounts, path) !== undefined;
        if (roles.some(isThere)) continue;
        report("missing", {
          at: value.at,
          params: { key, path },
          ...(key === etcdFile && {
            severity: "error",
            harm: "start",
            why: "The embedded etcd won't be able to read its configuration file, and Milvus will panic.",
          }),
        });
      }
    },
  },
});

/** `tlsMode` 1 needs the first two, and 2 all three. */
const serverFiles = ["tls.serverPemPath", "tls.serverKeyPath", "tls.caPemPath"];

const etcdFile = "etcd.config.path";

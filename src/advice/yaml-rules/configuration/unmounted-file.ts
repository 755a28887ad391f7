import { normalizeKey } from "../../../catalog/configuration.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { fileKeys } from "../../../catalog/keys/checks.ts";
import { mountOf } from "../../../view/paths.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { settingOf, storeOf, type Workload } from "../../../view/view.ts";
import { ofImage, unmountedFile } from "../../rules/configuration/unmounted-file.ts";
import { podOf } from "../pods.ts";
import { defineYamlCheck } from "../rule.ts";

export const unmountedFileInYaml = defineYamlCheck(unmountedFile, {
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
});

/** `tlsMode` 1 needs the first two, and 2 all three. */
const serverFiles = ["tls.serverPemPath", "tls.serverKeyPath", "tls.caPemPath"];

const etcdFile = "etcd.config.path";

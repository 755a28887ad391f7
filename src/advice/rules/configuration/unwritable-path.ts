import { uniqueBy } from "../../../base/text/lists.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { logFolderKey } from "../../../catalog/keys/log-files.ts";
import { listConfiguredFolders } from "../../../catalog/keys/needs.ts";
import { lineOf } from "../../../catalog/version.ts";
import { imageName, keyPath, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { keyValuesOf } from "./conflicting-config-keys.ts";

/** What the image gives to its user, and what any user may write to. */
const openFolders = ["/milvus", "/var/lib/milvus", "/tmp", "/var/tmp", "/dev/shm"];

export function isOpen(path: string, mounts: readonly { readonly path: string }[]): boolean {
  return [...openFolders, ...mounts.map((mount) => mount.path)].some((folder) =>
    isWithin(path, folder),
  );
}

export const unwritablePath = defineRule({
  code: "unwritable-path",
  severity: "warning",
  summary: "a Milvus setting refers to a folder that the Milvus user can't create",
  why:
    "Milvus 3.0 and later don't run as root. Log files will be missing, or whatever else needs " +
    "the folder will fail.",
  help: "Use a folder under /var/lib/milvus.",
  source: "milvus-io/milvus build/docker/milvus/ubuntu22.04/Dockerfile",
  messages: {
    closed: message`"${"key"}" is set to "${"path"}", but Milvus runs as user ${"user"}, which can't write there`,
  },
  examples: {
    wrong: `milvus 3.0.6; config { ${logFolderKey} "/var/log/milvus" }`,
    right: "milvus 3.0.6; log-files { }",
  },
  check(context) {
    const { deployment, targets, report } = context;
    const { milvusVersion, logFiles } = deployment;
    const user = lineOf(milvusVersion).imageUser?.uid;
    // The manifests mount a folder at each such path.
    const hasOnlyManifests = targets.length > 0 && targets.every((target) => target === "k8s");
    if (user === undefined || hasOnlyManifests) return;

    const folders = milvusComponents(deployment)
      .filter(({ image }) => imageName(image) === "milvus")
      .flatMap(({ role }) => listConfiguredFolders(role, keyValuesOf(deployment)));
    for (const { key, path } of uniqueBy(folders, (folder) => folder.key)) {
      if (isOpen(path, logFiles ? [logFiles] : [])) continue;
      report("closed", {
        at: keyPath(context, key),
        params: { user, path, key },
        ...(key === logFolderKey && {
          help: "Remove the key, and add `log-files { }`, which makes Milvus write its logs to a volume instead.",
        }),
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

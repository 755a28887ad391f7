import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { hasFeature, lineOf } from "../../../catalog/version.ts";
import { dependencyOf, keyPath } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { backedPlacesOf } from "../../../ir/volume-options.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { lossesOf } from "../storage/losses.ts";

const backup =
  'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket "dumps"; credentials secret dumps } }';

const storageV3 = "common.storage.useLoonFFI";

export function usesStorageV3(deployment: Deployment): boolean {
  const { has, get } = keyValuesOf(deployment);
  return has(storageV3) && isTrue(get(storageV3));
}

/** A path with a final slash, and without `.` or empty parts inside. */
function asFolder(path: string): string {
  return `${path}/`.replace(/\/(?:\.?\/)+/g, "/");
}

/** The component in whose data folder `folder` lies. backup.sh asks the engine about folders that variables name. */
function holderOf(deployment: Deployment, folder: string): string | undefined {
  return backedPlacesOf(deployment).find(
    ({ source }) =>
      source?.kind === "folder" &&
      typeof source.base === "string" &&
      asFolder(folder).startsWith(asFolder(source.base + source.rest)),
  )?.component.name;
}

export const unsupportedBackup = defineRule({
  code: "unsupported-backup",
  severity: "error",
  summary: "this kind of backup can't back up or restore this cluster",
  why: "Every backup or restore will fail.",
  help: "Change this setting, or remove `backup`.",
  source:
    "zilliztech/milvus-backup configs/backup-local-milvus.yaml; internal/client/milvus/restful.go: " +
    "it shows no certificate; milvus-io/milvus#52930; zilliztech/milvus-backup#1224",
  messages: {
    disk: message`milvus-backup can't read objects that Milvus stores on its local disk`,
    mutual: message`restores will fail with \`tls mutual\`, because milvus-backup doesn't send a client certificate`,
    format: message`backups use the binlog format, which can't restore Storage V3 segments`,
    version: message`milvus-backup can't back up Milvus ${"version"}`,
    external: message`a backup to a folder can't copy the external ${"product"}`,
    ephemeral: message`a backup to a folder can't copy ${"component"}, because it has no disk`,
    inside: message`the backup folder is inside the data folder of ${"component"}`,
  },
  examples: {
    wrong: `storage local, embedded-etcd, rocksmq; ${backup}`,
    right: backup,
  },
  check({ deployment, origins, report }) {
    if (deployment.folderBackup !== undefined) {
      const at = ["folderBackup", "folder"] as const;
      const why = "A restore needs a copy of every data store, all taken at the same moment.";
      const external = deployment.dependencies.find(({ placement }) => placement === "external");
      if (external !== undefined)
        report("external", {
          at,
          see: [
            {
              at: ["dependencies", external.kind],
              message: "this runs outside the Compose project",
            },
          ],
          params: { product: external.product },
          why,
          help:
            "Back up to an object store with `to s3 ENDPOINT { bucket BUCKET; credentials secret NAME }`, " +
            "which reads the " +
            "collections through Milvus.",
        });
      for (const { group, inMemory } of lossesOf(deployment))
        report("ephemeral", {
          at: ["components", group, "volumes"],
          params: { component: group },
          why,
          help: "Remove `disk off`.",
          ...inMemory,
        });
      const component = holderOf(deployment, deployment.folderBackup.folder);
      if (component !== undefined)
        report("inside", {
          at,
          params: { component },
          why: "Each backup would contain all the earlier ones, and a restore would delete them all.",
          help: 'Use a separate folder, such as "~/milvus-backups".',
        });
    }
    if (deployment.backup === undefined) return;
    const { milvusVersion: version } = deployment;
    const first = lineOf(version).features.backup;
    if (!hasFeature(version, "backup"))
      report("version", {
        at: ["components", "backup", "schedule"],
        params: { version },
        help:
          `Upgrade to Milvus ${first} or later. On Compose, you can also back up to a folder with \`to ` +
          '"~/milvus-backups"`.',
      });
    if (usesStorageV3(deployment))
      report("format", {
        at: keyPath({ deployment, origins }, storageV3),
        why:
          "Backups copy binlog files, which Storage V3 segments don't have. Over time, `keep` " +
          "would delete your good backups.",
        help:
          "Remove this key before the cluster first starts. On Compose, you can also back up to a folder with `to " +
          '"~/milvus-backups"`.',
      });
    // For a distributed cluster, `unsupported-object-store` already rejects local storage.
    const isOnDisk = dependencyOf(deployment, "objects").placement === "inside";
    if (isOnDisk && deployment.mode === "standalone")
      report("disk", {
        at: ["dependencies", "objects"],
        dataWarning: dataWarnings.otherStore,
        help:
          "Use `storage minio` instead of `local`. On Compose, you can also back up to a folder with `to " +
          '"~/milvus-backups"`.',
      });
    if (deployment.tls === "mutual")
      report("mutual", {
        at: ["tls"],
        why: "Milvus rejects every connection that has no client certificate, so the backups can't be restored.",
        help: "Use `tls server` instead of `tls mutual`.",
      });
  },
  yaml: {
    via: "never",
    reason:
      "It checks the `backup` statement. milvusc doesn't read the configuration of a " +
      "milvus-backup that you set up yourself.",
  },
});

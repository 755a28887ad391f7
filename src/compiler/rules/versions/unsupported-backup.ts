import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { isTrue } from "../../catalog/keys/values.ts";
import { hasFeature, lineOf } from "../../catalog/version.ts";
import type { Deployment } from "../../model/schema.ts";
import { backedPlacesOf } from "../../model/volume-options.ts";
import { keyPath, keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { dependencyOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { lossesOf } from "../storage/losses.ts";

const backup = 'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket "dumps" } }';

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
  summary: "this kind of backup cannot copy or restore this cluster",
  why: "Every backup or restore fails.",
  help: "Change this setting, or remove `backup`.",
  source:
    "zilliztech/milvus-backup configs/backup-local-milvus.yaml; internal/client/milvus/restful.go: " +
    "it shows no certificate; milvus-io/milvus#52930; zilliztech/milvus-backup#1224",
  messages: {
    disk: message`milvus-backup cannot read objects that Milvus stores on its own disk`,
    mutual: message`milvus-backup sends no client certificate when it restores`,
    format: message`backups in the binlog format cannot restore segments of Storage V3`,
    version: message`milvus-backup cannot back up Milvus ${"version"}`,
    external: message`a backup to a folder cannot copy the external ${"product"}`,
    ephemeral: message`a backup to a folder cannot copy ${"component"}, which has no disk`,
    inside: message`the backups are inside the data folder of ${"component"}`,
  },
  examples: {
    wrong: `storage local, embedded-etcd, rocksmq; ${backup}`,
    right: backup,
  },
  check({ deployment, origins, report }) {
    if (deployment.folderBackup !== undefined) {
      const at = ["folderBackup", "folder"] as const;
      const why = "A restore needs copies of all stores from the same moment.";
      const external = deployment.dependencies.find(({ placement }) => placement === "external");
      if (external !== undefined)
        report("external", {
          at,
          see: [{ at: ["dependencies", external.kind], message: "outside of the project" }],
          params: { product: external.product },
          why,
          help: "Write `to s3 ENDPOINT { bucket BUCKET }`, which reads the collections through Milvus.",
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
          why: "Each backup would hold the earlier ones, and a restore would delete them all.",
          help: 'Use a folder of its own, such as "~/milvus-backups".',
        });
    }
    if (deployment.backup === undefined) return;
    const { milvusVersion: version } = deployment;
    const first = lineOf(version).features.backup;
    if (!hasFeature(version, "backup"))
      report("version", {
        at: ["components", "backup", "schedule"],
        params: { version },
        help: `Upgrade to Milvus ${first} or newer, or back up to a folder on Compose: \`to "~/milvus-backups"\`.`,
      });
    if (usesStorageV3(deployment))
      report("format", {
        at: keyPath({ deployment, origins }, storageV3),
        why: "Backups copy binlog files, which these segments do not have. `keep` would delete the good backups.",
        help: 'Remove this key before the first start, or back up to a folder on Compose: `to "~/milvus-backups"`.',
      });
    // For a distributed cluster, `unsupported-object-store` already rejects local storage.
    const isOnDisk = dependencyOf(deployment, "objects").placement === "inside";
    if (isOnDisk && deployment.mode === "standalone")
      report("disk", {
        at: ["dependencies", "objects"],
        dataWarning: dataWarnings.otherStore,
        help: 'Use `storage minio` instead of `local`, or back up to a folder on Compose: `to "~/milvus-backups"`.',
      });
    if (deployment.tls === "mutual")
      report("mutual", {
        at: ["tls"],
        why: "Milvus rejects every connection without one, so nobody can restore the backups.",
        help: "Use `tls server` instead of `tls mutual`.",
      });
  },
  yaml: {
    via: "never",
    reason:
      "It is about the statement `backup`. The configuration of a hand-written milvus-backup is not read.",
  },
});

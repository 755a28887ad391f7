import { isTrue } from "../../catalog/keys/values.ts";
import type { Deployment } from "../../model/schema.ts";
import { keyPath, keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { dependencyOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const backup = 'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket "dumps" } }';

const storageV3 = "common.storage.useLoonFFI";

export function usesStorageV3(deployment: Deployment): boolean {
  const { has, get } = keyValuesOf(deployment);
  return has(storageV3) && isTrue(get(storageV3));
}

export const unsupportedBackup = defineRule({
  code: "unsupported-backup",
  severity: "error",
  summary: "milvus-backup cannot read or restore this cluster",
  why: "Every backup or restore fails.",
  help: "Change this setting, or remove `backup`.",
  source:
    "zilliztech/milvus-backup configs/backup-local-milvus.yaml; internal/client/milvus/restful.go: " +
    "it shows no certificate; milvus-io/milvus#52930",
  messages: {
    disk: message`milvus-backup cannot read objects that Milvus stores on its own disk`,
    mutual: message`milvus-backup sends no client certificate when it restores`,
    format: message`backups of segments in the format Storage V3 cannot be restored`,
  },
  examples: {
    wrong: `storage local, embedded-etcd, rocksmq; ${backup}`,
    right: backup,
  },
  check({ deployment, origins, report }) {
    if (deployment.backup === undefined) return;
    if (usesStorageV3(deployment))
      report("format", {
        at: keyPath({ deployment, origins }, storageV3),
        why: "Backups copy binlog files, which these segments do not have. `keep` would delete the good backups.",
      });
    // For a distributed cluster, `unsupported-object-store` already rejects local storage.
    const isOnDisk = dependencyOf(deployment, "objects").placement === "inside";
    if (isOnDisk && deployment.mode === "standalone")
      report("disk", {
        at: ["dependencies", "objects"],
        help: "Use `storage minio` instead of `local`.",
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

import { dependencyOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const backup = 'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket "dumps" } }';

export const unsupportedBackup = defineRule({
  code: "unsupported-backup",
  severity: "error",
  summary: "milvus-backup cannot read or restore this cluster",
  why: "Every backup or restore fails.",
  help: "Change this setting, or remove `backup`.",
  source:
    "zilliztech/milvus-backup configs/backup-local-milvus.yaml; internal/client/milvus/restful.go: " +
    "it shows no certificate",
  messages: {
    disk: message`milvus-backup cannot read objects that Milvus stores on its own disk`,
    mutual: message`milvus-backup sends no client certificate when it restores`,
  },
  examples: {
    wrong: `storage local, embedded-etcd, rocksmq; ${backup}`,
    right: backup,
  },
  check({ deployment, report }) {
    if (deployment.backup === undefined) return;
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
});

import { activeManagementSwitch } from "../../../catalog/keys/management.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";

const key = "common.security.managementMetricsOnly true";
const backup =
  'backup "0 3 * * *" { to s3 "s3.example.com:443" { bucket backups; credentials secret backups } }';

export const unpausedBackup = defineRule({
  code: "unpaused-backup",
  severity: "note",
  summary: "backups can't pause garbage collection, because port 9091 is protected",
  why: "During a long backup, Milvus may delete a file before it has been copied. milvus-backup only logs a warning.",
  help:
    "Set `dataCoord.gc.dropTolerance` to more seconds than a backup " +
    "takes. Milvus's default is 10800 (three hours).",
  source:
    "zilliztech/milvus-backup core/backup/gc_controller.go, internal/client/milvus/manage.go @f81df44",
  messages: {
    unpaused: message`backups can't pause garbage collection, because ${"key"} protects port 9091`,
  },
  examples: {
    wrong: `${backup}; config { ${key} }`,
    right: `${backup}; config { ${key}; dataCoord.gc.dropTolerance 86400 }`,
  },
  check({ deployment, report }) {
    if (!deployment.components.some(({ product }) => product === "backup")) return;
    const guard = activeManagementSwitch(deployment);
    if (guard === undefined || keyValuesOf(deployment).has("dataCoord.gc.dropTolerance")) return;
    report("unpaused", { at: ["configuration", guard.key], params: { key: guard.key } });
  },
  yaml: {
    via: "never",
    reason: "milvus-backup usually runs outside the YAML files that milvusc checks.",
  },
});

import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isKubernetes } from "../../../ir/queries.ts";
import { manual } from "../../../ir/schedule.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { outOf, settingsNamed } from "../../../ir/target-settings.ts";

const backup = 'backup "0 2 * * *" { to "~/backups" }';

export const unscheduledBackup = defineRule({
  code: "unscheduled-backup",
  severity: "error",
  summary: "a backup on Compose has a schedule, but the cluster file doesn't say what starts it",
  why: "Compose has no scheduler, so no backup will be made.",
  help:
    "Add `target compose { scheduler crontab }` and build. Then run `crontab -e` on the host, and add the cron line " +
    "from the generated install-milvus.txt. To start each backup yourself instead, remove the schedule.",
  source: "compose-spec/compose-spec 05-services.md",
  messages: { unstarted: message`nothing would start the backups at "${"schedule"}"` },
  examples: {
    wrong: `${backup}; target compose { project a }`,
    right: `${backup}; target compose { project a; scheduler crontab }`,
  },
  check({ deployment, targets, report }) {
    const schedule = backupScheduleOf(deployment);
    if (schedule === manual || settingsNamed(deployment, "compose", "scheduler").length > 0) return;

    // A cluster for Kubernetes may have inherited a `target compose` block that it never uses.
    const hasIdleBlock =
      "compose" in deployment.targets && outOf(deployment, "compose") === undefined;
    if (!targets.includes("compose") || (hasIdleBlock && targets.some(isKubernetes))) return;

    const at = deployment.folderBackup
      ? (["folderBackup"] as const)
      : (["components", "backup"] as const);
    report("unstarted", { at, params: { schedule } });
  },
  yaml: { via: "never", reason: "A Compose file has no schedule." },
});

/** Returns `manual` if the cluster has no scheduled backup. */
export function backupScheduleOf({ folderBackup, components }: Deployment): string {
  return (folderBackup ?? components.find(({ schedule }) => schedule))?.schedule ?? manual;
}

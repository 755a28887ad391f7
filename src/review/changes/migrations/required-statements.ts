/** Pins for the setups that release 0.20 refuses unless the cluster file states them. They change no container. */

import { conflictingObjects } from "../../../advice/rules/storage/conflicting-objects.ts";
import { duplicateProject } from "../../../advice/rules/storage/duplicate-project.ts";
import { missingBackupKeys } from "../../../advice/rules/storage/missing-backup-keys.ts";
import {
  backupScheduleOf,
  unscheduledBackup,
} from "../../../advice/rules/storage/unscheduled-backup.ts";
import { isKubernetes } from "../../../ir/queries.ts";
import { errorsOf, type MigratedCluster, type Pin } from "./pin.ts";

export function requiredStatementPins(cluster: MigratedCluster): readonly Pin[] {
  return [sharedNamePins, backupIdentityPins, schedulerPins].flatMap((find) => find(cluster));
}

/** `host` would be the better statement, but only the user knows whether the clusters really run apart. */
function sharedNamePins(cluster: MigratedCluster): readonly Pin[] {
  const [rule, names] = isKubernetes(cluster.target.name)
    ? [conflictingObjects, "Kubernetes objects"]
    : [duplicateProject, "Compose project"];
  // A conflict is reported in the later of two clusters, so a new child gets the error and no pin.
  if (errorsOf(rule, cluster).length === 0) return [];

  return [
    {
      path: [[`allow ${rule.code}`, '"these clusters already had the same names" not-inherited']],
      why: `the build would fail, because another cluster has the same ${names}`,
      alternative:
        'If the clusters run in different places, give each its own `host "NAME"` instead of using --fix. ' +
        "If they don't, they share their data.",
    },
  ];
}

function earlierFilesMatch({ files = [] }: MigratedCluster, pattern: RegExp): boolean {
  return files.some(({ text }) => pattern.test(text));
}

function backupIdentityPins(cluster: MigratedCluster): readonly Pin[] {
  const hadNoKeys = earlierFilesMatch(cluster, /backup\.storage\.auth\.type=(?:iam|default)/);
  if (!hadNoKeys || errorsOf(missingBackupKeys, cluster).length === 0) return [];

  return [
    {
      path: [["backup"], ["to"], ["credentials", "identity not-inherited"]],
      why: "the build would fail, because a backup now needs `credentials` or a stated cloud identity",
      alternative:
        "If the backup job has no cloud identity, its backups are failing. In that case, add " +
        "`credentials secret NAME` to the `to` block instead of using --fix.",
    },
  ];
}

function schedulerPins(cluster: MigratedCluster): readonly Pin[] {
  // Up to 0.19, the crontab line was in the header of compose.yaml.
  const cronLine = new RegExp(RegExp.escape(backupScheduleOf(cluster.deployment)));
  if (errorsOf(unscheduledBackup, cluster).length === 0 || !earlierFilesMatch(cluster, cronLine))
    return [];

  return [
    {
      path: [["target compose"], ["scheduler", "crontab not-inherited"]],
      why: "the build would fail, because a scheduled backup on Compose now needs `scheduler crontab`",
      alternative:
        "Backups only run if the host's crontab has the line from install-milvus.txt. Check that with " +
        "`crontab -l`.",
    },
  ];
}

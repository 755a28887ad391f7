/** The shell script of the backup job, which calls milvus-backup. */

import { shellWord } from "../../base/text/shell.ts";
import type { Template } from "../../ir/schema.ts";
import { text } from "../variables.ts";
import jobSource from "./job.sh?raw";
import retention from "./retention.sh?raw";

export type Options = readonly (readonly [key: string, value: Template])[];

export interface BackupJob {
  /** The folder of its backups in the bucket. */
  readonly cluster: string;
  readonly options: Options;
  /** Whether backups include users and roles. */
  readonly hasUsers: boolean;
  /** Whether this Milvus refuses to import segments of deletes. */
  readonly mustFoldDeletes: boolean;
  readonly keep: number | undefined;
  readonly deadlineSeconds: number;
}

/** milvus-backup reads each setting as a line of CSV, so values with special characters need quotes. */
function settingLine([key, value]: Options[number]): Template {
  if (typeof value !== "string" || /^[\w.:/-]*$/.test(value))
    return text(`    --set ${key}=`, value, " \\\n");
  const quoted = value.replaceAll('"', '""').replaceAll("'", String.raw`'\''`);
  return `    --set '"${key}=${quoted}"' \\\n`;
}

export function jobScript(job: BackupJob): Template {
  return text(
    `cluster=${shellWord(job.cluster)}
keep=${job.keep ?? "all"}
deadline=${job.deadlineSeconds} # seconds
has_users=${job.hasUsers ? "yes" : ""}
must_fold_deletes=${job.mustFoldDeletes ? "yes" : ""}
limit=
milvus_backup() {
  $limit /app/milvus-backup --config= \\
    --set "backup.storage.rootPath=$cluster" \\
`,
    ...job.options.map(settingLine),
    `    "$@"\n}\n\n${retention}\n${jobSource}`.replaceAll("\r\n", "\n"),
  );
}

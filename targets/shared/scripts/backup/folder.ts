/** Generates backup.sh, which copies the stores of a Compose project into a folder, and restores them. */
import retention from "../../../../src/catalog/backup/retention.sh?raw";
import { renderTemplate } from "../../template.ts";
import includer from "../docker/includer.sh?raw";
import lock from "../docker/lock.sh?raw";
import lockGlobals from "../docker/lock-globals.sh?raw";
import record from "../docker/record.sh?raw";
import unlock from "../docker/unlock.sh?raw";
import { type Library, linesOf, scriptText } from "../library.ts";
import template from "./folder.sh.ejs?raw";
import backUp from "./folder-backup.sh?raw";
import deletions from "./folder-deletions.sh?raw";
import engine from "./folder-engine.sh?raw";
import globals from "./folder-globals.sh?raw";
import history from "./folder-history.sh?raw";
import restore from "./folder-restore.sh?raw";

/** A path in the container of a service, and the name of its archive in a backup. */
export interface Archive {
  readonly name: string;
  readonly service: string;
  readonly path: string;
}

/** Services that stop and start together. */
export interface Stage {
  readonly services: readonly string[];
  readonly stopSeconds: number;
}

/** The values for the script's template. Nothing is escaped, so each text must be safe to use in a shell command. */
export interface FolderBackup {
  readonly context?: string | undefined;
  readonly folder: string;
  readonly keep: number | "all";
  readonly deadlineSeconds: number;
  /** A service that runs Milvus. */
  readonly milvus: string;
  /** A profile that turns Milvus on, if it needs one. */
  readonly profile?: string | undefined;
  /** The release series, such as `2.6`. */
  readonly line: string;
  readonly stores: readonly Archive[];
  /** The files in which the data check records what the stores held, so that it can notice missing data. */
  readonly records: readonly Archive[];
  /** Set if the cluster has a standby, or is one. */
  readonly pair: Readonly<Record<string, string>> | undefined;
  /** The services to stop, in the order in which they start. */
  readonly stages: readonly Stage[];
}

export function folderBackupScript(backup: FolderBackup): string {
  const job = renderTemplate(template, { ...backup }, (value) => value);
  return scriptText(job, [folderLibrary()]);
}

/** Not that of moves and upgrades: this script is committed with the output, and also runs from cron and on Podman. */
function folderLibrary(): Library {
  return {
    name: "backup",
    scope: "the backup.sh of each cluster",
    globals: [globals, lockGlobals].map(linesOf),
    deletions: [deletions, record, unlock].map(linesOf),
    functions: [
      retention.trimEnd().split(/\r?\n/),
      ...[backUp, restore, history, engine, includer, lock].map(linesOf),
    ],
  };
}

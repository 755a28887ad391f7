/** The parts that the libraries for Compose and for Kubernetes both have. */
import { objectCopy } from "../../../compiler/catalog/stores/object-copy.ts";
import { linesOf } from "../../../compiler/emit/scripts/library.ts";
import type { Commands } from "../../../review/changes/shell.ts";
import fileTasks from "./file-tasks.sh?raw";
import globals from "./globals.sh?raw";
import steps from "./steps.sh?raw";
import supervise from "./supervise.sh?raw";

/** Defines the shell function `name`, which prints `lines` for a container to run. Do not indent the result. */
export function printedBy(name: string, lines: Commands, delimiter = "TASKS"): Commands {
  return [`${name}() {`, `  cat <<'${delimiter}'`, ...lines, delimiter, "}"];
}

export function sharedGlobals(): Commands {
  return linesOf(globals);
}

/** They end with the section of what runs in containers, to which a platform may add. */
export function sharedFunctions(): readonly Commands[] {
  return [
    linesOf(steps),
    linesOf(supervise),
    ["# ---- What runs in containers"],
    printedBy("file_tasks", linesOf(fileTasks)),
  ];
}

export function objectCopyFunction(): Commands {
  return printedBy("copy_objects", objectCopy, "COPY");
}

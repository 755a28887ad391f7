/** The shell that copies and compares files inside a helper container. */

import { linesOf } from "../../../targets/shared/scripts/library.ts";
import functions from "./file-tasks.sh?raw";

/** Returns a script for bash that runs `task`, which can call the functions of file-tasks.sh. */
export function withFileTasks(task: string): string {
  return [...linesOf(functions), task].join("\n");
}

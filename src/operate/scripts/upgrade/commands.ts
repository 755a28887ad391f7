/**
 * Builds the shell commands that the upgrades of all platforms share. `rebuild` has the arguments of `milvusc build`
 * that write the deployment files.
 */

import { pathWord, shellWord } from "../../../base/text/shell.ts";
import type { OutputLocation } from "../../../review/changes/platform.ts";
import { buildCommand, type Commands, folderIn } from "../../../review/changes/shell.ts";

export const scriptName = "upgrade.sh";

/** Returns the line of a plan that runs a step of its script. */
export function runStep(name: string): Commands {
  return [`sh ${scriptName} ${name}`];
}

/** Returns the command that writes the deployment files. */
export function buildLine({ rebuild: { files, options, out } }: OutputLocation): string {
  return buildCommand(files, { ...options, out: [out] });
}

/** Returns the command that says whether Milvus works, or why it does not start. */
export function doctorLine({ rebuild, folder }: OutputLocation, context?: string): string {
  const path = folderIn(rebuild, folder);
  return [
    "milvusc doctor",
    ...(path === "." ? [] : [pathWord(path)]),
    ...(context === undefined ? [] : ["--context", shellWord(context)]),
  ].join(" ");
}

/** Returns the line that gives an environment variable the context, unless the user has set that variable. */
export function defaultContext(variable: string, context: string | undefined): Commands {
  if (context === undefined) return [];
  return [`[ -n "\${${variable}:-}" ] || export ${variable}=${shellWord(context)}`];
}

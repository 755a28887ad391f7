/**
 * Builds the shell commands that the upgrades of all platforms share. `rebuild` has the arguments of `milvusc build`
 * that write the deployment files.
 */

import { wrap } from "../../../base/diagnostics/render/style.ts";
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

/** Returns a line for each variable that has a value. All globals of a script begin empty. */
export function assignValues(
  values: Readonly<Record<string, string | readonly string[]>>,
): Commands {
  return Object.entries(values).flatMap(([name, value]) => {
    const text = [...new Set([value].flat())].join(" ");
    return text === "" ? [] : `${name}=${shellWord(text)}`;
  });
}

/** Returns the line that gives an environment variable the context, unless the user has set that variable. */
export function defaultContext(variable: string, context: string | undefined): Commands {
  if (context === undefined) return [];
  return [`[ -n "\${${variable}:-}" ] || export ${variable}=${shellWord(context)}`];
}

/** Returns the command with which a script waits until the user has done a task. */
export function waitForUser(task: string): string {
  return `ask_user ${shellWord(task)}`;
}

/** Wraps a command with backslashes. It must have no quoted text, because any space may become a line break. */
export function wrappedCommand(command: string): Commands {
  return wrap(command, 110).join(" \\\n  ").split("\n");
}

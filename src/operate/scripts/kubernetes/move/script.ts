/**
 * The building blocks of the scripts that move data on Kubernetes. Such a script sets variables, and then calls the
 * shell functions in the `.sh` files of this folder.
 */

import { pathWord, shellWord } from "../../../../base/text/shell.ts";
import type { View } from "../../../../compiler/read/view.ts";
import type { Comparison } from "../../../../review/changes/pair.ts";
import {
  buildCommand,
  type Commands,
  folderIn,
  type Rebuild,
} from "../../../../review/changes/shell.ts";
import { assignValues, defaultContext, wrappedCommand } from "../../upgrade/commands.ts";
import { clusterVariables } from "../copy/variables.ts";

export function shellCall(name: string, ...words: readonly (string | number)[]): string {
  return [name, ...words.map((word) => shellWord(String(word)))].join(" ");
}

/** Sets the cluster's variables. All globals begin empty, so those without a value are left out. */
export function variablesOf(
  { before, after }: Comparison,
  more: Readonly<Record<string, string>> = {},
): Commands {
  const otherVersions = before.target === after.target ? [before] : [];
  const variables = { ...clusterVariables(after, "spare", otherVersions), ...more };

  return [...defaultContext("CONTEXT", after.context), ...assignValues(variables)];
}

/** Changes to the folder of the deployment files. */
export function enterFolder({ after }: Comparison, rebuild: Rebuild): Commands {
  const folder = folderIn(rebuild, after.folder);
  return folder === "." ? [] : [`cd ${pathWord(folder)}`];
}

/** Like `enterFolder`, but first builds the new files into the temporary folder `$new` and checks their hashes. */
export function stageAndEnterFolder(
  comparison: Comparison,
  rebuild: Rebuild,
  hashes: readonly string[],
): Commands {
  const { after } = comparison;
  return [
    "# Build the new files into a temporary folder.",
    `${buildCommand(rebuild.files, { ...rebuild.options, out: [rebuild.out] })} --stage "$work/stage"`,
    `new=$work/stage${after.folder === "" ? "" : `/${shellWord(after.folder)}`}`,
    ...wrappedCommand(shellCall("check_files", ...hashes)),
    ...enterFolder(comparison, rebuild),
  ];
}

/**
 * A ShellCheck directive for the compound command after it. A platform's commands omit needless quotes, because they
 * are also printed for users to paste.
 */
export const allowUnquotedWords =
  "# shellcheck disable=SC2043,SC2046,SC2086 # These words have no spaces.";

export function checkSecrets(names: readonly string[]): Commands {
  const secrets = names.flatMap((name) => /^Secret (\S+)/.exec(name)?.[1] ?? []);
  return secrets.length === 0 ? [] : [shellCall("check_secrets", ...new Set(secrets))];
}

/** The names of the old files that the new output lacks. */
export function goneFiles({ before, after }: Comparison): readonly string[] {
  const namesOf = ({ files }: View) => files.map(({ source }) => source.name.replace(/^.*\//s, ""));
  const gone = before.target === after.target ? namesOf(before) : [];
  return gone.filter((name) => !namesOf(after).includes(name));
}

/** Returns the commands that write and run move.sh. They are printed in place of the script, which is too long. */
export function scriptCommands({ files, options, out }: Rebuild): Commands {
  return [buildCommand(files, { ...options, out: [out], script: ["move.sh"] }), "sh move.sh"];
}

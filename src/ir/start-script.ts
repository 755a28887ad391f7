/**
 * The names of the start script. The Helm chart and the operator choose the command of Milvus, and look for `milvus`
 * in the PATH. So a script of that name, in a folder at the front of the PATH, can run before Milvus does.
 */

export const startScriptFile = "start-script.yaml";

/** The name of the volume, and the end of the name of the ConfigMap. */
export const startScriptName = "start-script";

/** The folder tells whether the script has the data check, so turning the check on or off restarts Milvus. */
export const startFolders = { checked: "/data-check", unchecked: "/start-script" } as const;

/** Has the shell commands that replace `milvus run standalone`. As a variable, changing them restarts Milvus. */
export const commandVariable = "MILVUSC_COMMAND";

/** Returns whether a PATH, or the word `PATH=…` of a command, leads to a start script. */
export function leadsToStartScript(path: string | undefined): boolean {
  return Object.values<string | undefined>(startFolders).includes(firstFolderOf(path));
}

/** Returns whether a PATH, or the word `PATH=…` of a command, leads to a start script with the data check. */
export function leadsToDataCheck(path: string | undefined): boolean {
  return firstFolderOf(path) === startFolders.checked;
}

function firstFolderOf(path: string | undefined): string | undefined {
  return /^(?:PATH=)?([^:]*):/.exec(path ?? "")?.[1];
}

/**
 * Wraps the commands of an upgrade plan in the cluster's lock, so that no other upgrade, move or restore runs at the
 * same time. The lock is taken by upgrade.sh, which `milvusc upgrade --script` writes.
 */
import type { Commands } from "../../../changes/shell.ts";
import type { View } from "../../../read/view.ts";
import { shellWord } from "../../../text/shell.ts";
import { clusterVariables } from "../copy/variables.ts";

/** Further variables for upgrade.sh. Each list becomes one value, separated by spaces. */
export type ScriptVariables = Readonly<Record<string, readonly string[]>>;

export function upgradeScriptCall(folder: string, words: string): string {
  return `sh ${folder}/upgrade.sh ${words}`;
}

/**
 * Returns `commands` after the lines that take the lock. The result must run in a subshell, whose end releases it.
 *
 * upgrade.sh is written to `folder`, whose name ends with the old version of Milvus, as in `.milvus-2.6.26`. An
 * existing script is kept, so that a newer milvusc does not change an upgrade that has begun. Only a script of milvusc
 * 0.8 or earlier is replaced, because it selects workloads by their labels.
 */
export function whileLocked(
  [running, ...later]: readonly [View, ...View[]],
  folder: string,
  variables: ScriptVariables,
  commands: Commands,
): Commands {
  const suffix = folder.replace(/^\D*/, "").replaceAll(".", "-");
  const { own_milvus, own_stores, ...ofCluster } = clusterVariables(running, suffix, later);
  const ofPlan = Object.entries(variables).map(([name, words]) => [
    name,
    [...new Set(words)].join(" "),
  ]);
  const lines = [ofCluster, { own_milvus, own_stores }, Object.fromEntries(ofPlan)].map((values) =>
    shellWord(Object.entries<string | undefined>(values).flatMap(assignment).join(" ")),
  );

  return [
    `grep -qs own_milvus ${folder}/upgrade.sh || milvusc upgrade --script ${folder}/upgrade.sh`,
    ...`echo ${lines.join(" \\\n  ")} >${folder}/variables`.split("\n"),
    `MILVUSC_RUN=$(${upgradeScriptCall(folder, "id")}); export MILVUSC_RUN`,
    `trap '${upgradeScriptCall(folder, "unlock $?")}' EXIT; trap 'exit 130' HUP INT TERM`,
    upgradeScriptCall(folder, "lock"),
    ...commands,
  ];
}

/** Returns `name="a b"`. Double quotes are used where they are safe, because the line ends up in single quotes. */
function assignment([variable, text = ""]: readonly [string, string | undefined]): Commands {
  if (text === "") return [];
  const isList = /^[\w.:/@-]+ [\w.:/@ -]+$/.test(text);
  return [`${variable}=${isList ? `"${text}"` : shellWord(text)}`];
}

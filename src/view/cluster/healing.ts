/** Recognizes what `heal on` adds to the members of an object store. */
import { healEntrypoint, healVariables } from "../../catalog/stores/healing.ts";
import type { Value } from "../value.ts";
import type { Workload } from "../view.ts";

/** Returns whether a command begins with the words that start the script. Compose doubles their `$`. */
export function startsHealing(words: readonly string[]): boolean {
  return healEntrypoint.every((word, index) => words[index]?.replace("$$", "$") === word);
}

export function withoutHealing(command: readonly Value[]): readonly Value[] {
  const words = command.map(({ text }) => text);
  return startsHealing(words) ? command.slice(healEntrypoint.length) : command;
}

/** Returns the script, if the workload has one. */
export function healScriptOf({ variables }: Pick<Workload, "variables">): Value | undefined {
  return variables.get(healVariables.script)?.value;
}

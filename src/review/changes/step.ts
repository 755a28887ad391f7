/**
 * Defines `Step`: shell commands for the user to run, with the text that explains them. The printed plans for moving
 * data, removing a cluster, upgrading and switching to an imported program all consist of steps.
 */
import type { Comparison } from "./pair.ts";
import type { Commands, Rebuild } from "./shell.ts";

export interface Step {
  /** A heading, or the sentences that introduce the commands. */
  readonly title: string;
  /** What the user should know before running the commands. */
  readonly notes?: readonly string[];
  /** Changes to programs, as unified diffs. They come before the commands. */
  readonly edits?: readonly { readonly file: string; readonly difference: string }[];
  readonly commands: Commands;
  /** What the commands do. It is shown if the commands go into a script. Indented lines are a list. */
  readonly summary?: readonly string[];
  /** Set if milvusc can make the whole move, so that `--script` can write a script for it. */
  readonly script?: MoveScript;
  /** Set for the switch after an import, if its script takes the project's lock. */
  readonly lockedSwitch?: LockedSwitch;
  /** Whether `milvusc apply --move` can run that script. */
  readonly worksWithApply?: boolean;
  /** It names an edit of the program, after which a script can make the move. */
  readonly isEdit?: boolean;
  /** How long the step takes, and what clients notice. */
  readonly effect?: string;
  /** What remains to be done by hand. */
  readonly afterwards?: readonly string[] | undefined;
  /** The command that confirms the new data location. Milvus does not start until it has been run. */
  readonly accept?: string;
  /** How to see that the step has worked. */
  readonly check?: Step;
  /** A way back that loses nothing, but works only if the step has failed early. */
  readonly cancel?: Step;
  readonly back?: Step;
}

export interface MoveScript {
  readonly comparison: Comparison;
  /** The build that writes the new files. */
  readonly rebuild: Rebuild;
}

/** These commands call the functions of src/operate/scripts/switch/switch.sh. */
export interface LockedSwitch {
  readonly commands: Commands;
  readonly back: Commands;
}

/** Whether the step has only instructions. They are stored as comments, so that `commands` is always valid shell. */
export function isByHand({ commands }: Pick<Step, "commands">): boolean {
  return commands.length > 0 && commands.every((line) => line.startsWith("# "));
}

/** Returns the lines to show below the title: the commands, or else the instructions as a plain list. */
export function linesOfStep(step: Pick<Step, "commands">): readonly string[] {
  return isByHand(step) ? step.commands.map((line) => line.slice(2)) : step.commands;
}

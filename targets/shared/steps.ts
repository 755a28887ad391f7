/** The steps that install a cluster, as data. `build` prints them, and `apply` runs their commands. */
import { inContext, shellWord } from "../../src/base/text/shell.ts";
import { stepsFileName } from "../../src/compiler/artifact.ts";

export interface InstallStep {
  readonly label: "Needs" | "Once" | "Before" | "Create" | "Start" | "Also" | "Then" | "Wait";
  /** The words of a command, without the context. A string is printed as it is. */
  readonly action: readonly string[] | string;
  readonly why?: string;
  /** Further lines below the step. */
  readonly notes?: readonly string[];
  /** Only the user can do this. `milvusc apply` takes care of all other steps. */
  readonly isManual?: boolean;
  /** Once done, it serves all clusters of this target. */
  readonly isShared?: boolean;
  /** After a change, the step is needed only if this file has changed. */
  readonly file?: string;
}

export const composeUp = ["docker", "compose", "up", "-d", "--wait"] as const;

/**
 * How long a role gets when all of Milvus stops. A loaded one would wait for a successor until its stop timeout ends.
 * The kill loses no acknowledged row, because those are in the queue. The scripts in src/operate/ have the same number.
 */
export const finalStopSeconds = 15;

export const applyFolder = ["kubectl", "apply", "-k", "."] as const;

/** Returns the command that applies one file of manifests. */
export function applyFile(name: string): readonly string[] {
  return ["kubectl", "apply", "-f", name];
}

/** Returns an action as the user types or reads it. */
export function printAction(action: InstallStep["action"], context: string | undefined): string {
  return typeof action === "string" ? action : inContext(action, context).map(shellWord).join(" ");
}

/** Returns the path of the steps that a build has written into this folder. */
export function stepsPath(folder: string): string {
  return folder === "." ? stepsFileName : `${folder}/${stepsFileName}`;
}

/** The width of a label below `Next:`, which `Connect:` needs. */
export const wideLabel = 10;

/** Returns lines such as `Start:  kubectl apply -k .`. */
export function printSteps(
  steps: readonly InstallStep[],
  context: string | undefined,
  labelWidth = 8,
): readonly string[] {
  return steps.flatMap(({ label, action, why, notes = [] }) => {
    const comment = why === undefined ? "" : `  # ${why}`;
    return [
      `${label}:`.padEnd(labelWidth) + printAction(action, context) + comment,
      ...notes.map((note) => " ".repeat(labelWidth) + note),
    ];
  });
}

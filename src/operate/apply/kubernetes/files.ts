/** Applies the files next to the Helm values, or next to the operator's resource. */

import { applyFile } from "../../../../targets/shared/steps.ts";
import { startScriptFile } from "../../../ir/start-script.ts";
import type { Built } from "../../cluster/built.ts";
import { findSame, type KubeObject } from "../../cluster/kubernetes/objects.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { objectsOf } from "./applied.ts";

/**
 * Returns a step for each file that has an outdated object. The start script is `first`, because a pod that starts
 * without it skips the data check.
 */
export function planFiles(
  { view, folder }: Built,
  outdated: readonly KubeObject[],
): Readonly<Record<"first" | "last", readonly Step[]>> {
  const names = view.files
    .slice(1)
    .filter((file) => objectsOf([file]).some((object) => findSame(outdated, object)))
    .map(({ source }) => source.name.replace(/^.*[\\/]/s, ""));
  const toStep = (name: string): Step => commandStep(applyFile(name), folder);

  return {
    first: names.filter((name) => name === startScriptFile).map(toStep),
    last: names.filter((name) => name !== startScriptFile).map(toStep),
  };
}

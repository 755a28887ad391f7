/** The whole text of each script that `--script` writes: a job, and the libraries of its platforms. */

import { scriptText } from "../../compiler/emit/scripts/library.ts";
import {
  renderJob,
  type Script,
  type ScriptPlace,
  stampedScript,
} from "../../review/changes/procedures/script.ts";
import type { ScriptPlatform } from "../../review/changes/step.ts";
import { composeLibrary } from "./docker/library.ts";
import { kubernetesLibrary } from "./kubernetes/library.ts";
import { renderUpgradeJob, type UpgradeJob } from "./upgrade/job.ts";

const libraries = { compose: composeLibrary, kubernetes: kubernetesLibrary };

export function renderScript(script: Script, place: ScriptPlace): string {
  return withLibraries(renderJob(script, place), script.platforms ?? []);
}

/** Returns the script of one upgrade. */
export function renderUpgradeScript(job: UpgradeJob, place: ScriptPlace): string {
  return withLibraries(renderUpgradeJob(job, place), [job.library]);
}

function withLibraries(job: string, platforms: readonly ScriptPlatform[]): string {
  const needed = [...new Set(platforms)].map((platform) => libraries[platform]());
  return stampedScript(scriptText(job, needed));
}

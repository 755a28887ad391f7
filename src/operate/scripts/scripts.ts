/** The whole text of each script that `--script` writes: a job, and the libraries of its platforms. */

import { linesOf, scriptText } from "../../compiler/emit/scripts/library.ts";
import {
  renderJob,
  type Script,
  type ScriptPlace,
  stampedScript,
  strictMode,
} from "../../review/changes/procedures/script.ts";
import type { ScriptPlatform } from "../../review/changes/step.ts";
import { composeLibrary } from "./docker/library.ts";
import composeUpgrade from "./docker/saved-plan.sh?raw";
import { kubernetesLibrary } from "./kubernetes/library.ts";
import kubernetesUpgrade from "./kubernetes/upgrade/saved-plan.sh?raw";
import { renderUpgradeJob, type UpgradeJob } from "./upgrade/job.ts";

const libraries = { compose: composeLibrary, kubernetes: kubernetesLibrary };
const upgradeJobs = { compose: composeUpgrade, kubernetes: kubernetesUpgrade };

export function renderScript(script: Script, place: ScriptPlace): string {
  return withLibraries(renderJob(script, place), script.platforms ?? []);
}

/** Returns the script of one upgrade. */
export function renderUpgradeScript(job: UpgradeJob, place: ScriptPlace): string {
  return withLibraries(renderUpgradeJob(job, place), [job.library]);
}

/** Returns the script that a plan of milvusc 0.9 or earlier calls. That plan sets its variables. */
export function renderSavedPlanScript(platform: ScriptPlatform): string {
  const lines = linesOf(upgradeJobs[platform]);
  const headerEnd = lines.indexOf("");
  const job = [...lines.slice(0, headerEnd), "", ...strictMode, ...lines.slice(headerEnd)];

  return withLibraries(job.join("\n"), [platform]);
}

function withLibraries(job: string, platforms: readonly ScriptPlatform[]): string {
  const needed = [...new Set(platforms)].map((platform) => libraries[platform]());
  return stampedScript(scriptText(job, needed));
}

/** Opens the one cluster that `apply`, `stop`, `destroy`, `status` or `logs` works on. */

import type { Installer } from "../../operate/apply/installer.ts";
import type { Built } from "../../operate/cluster/built.ts";
import type { Environment } from "../../operate/cluster/tools.ts";
import type { PlannedBuild } from "../../review/guard/plan.ts";
import { printErrors } from "../build/report.ts";
import type { Call } from "../command.ts";
import { onlyOutput, openInstaller, subjectOf } from "./built.ts";
import type { Output } from "./output.ts";

export interface OpenCluster {
  readonly environment: Environment;
  readonly planned: PlannedBuild;
  readonly built: Built;
  readonly installer: Installer;
}

/** Returns the cluster with its installer, or undefined if the plan has errors, which are then printed. */
export async function openCluster(
  call: Call,
  planned: PlannedBuild,
  settings: Environment,
  output: Output,
): Promise<OpenCluster | undefined> {
  if (planned.plan.errors.length > 0) {
    printErrors(call.host, planned.plan.errors);
    return undefined;
  }

  const newFiles = onlyOutput(planned);
  const subject = await subjectOf(call, newFiles);
  output.hideSecretsOf(subject.sources);
  const environment = { ...settings, context: settings.context ?? subject.built.view.context };

  const { built, sources, installer } = await openInstaller(call, newFiles, subject, environment);
  if (built !== subject.built) output.hideSecretsOf(sources);
  return { environment, planned, built, installer };
}

/** What a plain `check` learns from the fixers: the fixes to offer, and a caution for each help. It runs no trial. */

import type { Diagnostic, Fix } from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { backupFirst } from "../../catalog/stores/withdrawn-images.ts";
import { folderOf } from "../../view/find/units.ts";
import type { CheckedDeployment } from "../check/checked.ts";
import { isAboutOpenPort } from "../check/minor.ts";
import { type Candidate, keyOfFinding, proposeFixes, viewsOf } from "./propose.ts";

export interface FixOffer {
  readonly fixes: readonly Fix[];
  /** False if only the trial can count the fixes. */
  readonly isCertain: boolean;
}

export interface FixPreview extends FixOffer {
  withCaution(finding: Diagnostic): Diagnostic;
}

export function previewFixes(deployments: readonly CheckedDeployment[]): FixPreview {
  const candidates: Candidate[] = [];
  const cautions = new Map<string, string | undefined>();
  let isCertain = true;
  for (const deployment of deployments) {
    const { view, reading, findings } = deployment;
    const proposals = proposeFixes(deployment, viewsOf(view, reading), findings);
    candidates.push(...proposals.candidates);
    if (proposals.candidates.length > 0 && mayBeOverlaid(deployment, deployments))
      isCertain = false;

    for (const { finding, fix } of proposals.candidates) {
      // That other hosts lose a port is what the help is for.
      const isPurpose = view.target === "compose" && isAboutOpenPort(finding);
      if (fix.warning && !isPurpose)
        cautions.set(keyOfFinding(finding), cautionOf(fix.warning, finding));
    }
    for (const { finding, caution } of proposals.skipped)
      if (caution) cautions.set(keyOfFinding(finding), `Caution: ${caution}.`);
  }

  return {
    fixes: uniqueBy(candidates, ({ finding }) => keyOfFinding(finding)).map(({ fix }) => fix),
    isCertain,
    withCaution: (finding) => {
      const caution = cautions.get(keyOfFinding(finding));
      return caution === undefined ? finding : { ...finding, caution };
    },
  };
}

/** The help for a withdrawn image already advises a backup. */
function cautionOf(warning: string, { code }: Diagnostic): string {
  return code === "unavailable-image" ? warning.replace(backupFirst, "Caution") : warning;
}

/** Whether files lie over each other, so that a fix of one may not fit what the others make of it. */
function mayBeOverlaid(deployment: CheckedDeployment, all: readonly CheckedDeployment[]): boolean {
  const { view, run } = deployment;
  const sources = sourcesOf(deployment);
  const folder = folderOf(view.root.at.source);
  if (view.target === "k8s")
    return ["kustomization.yaml", "kustomization.yml"].some(
      (name) => run.host.kindOf(run.host.paths.join(folder, name)) === "file",
    );

  const isRival = (other: CheckedDeployment): boolean =>
    view.target === "helm"
      ? other.view.target === "helm" && folderOf(other.view.root.at.source) === folder
      : sourcesOf(other).some((name) => sources.includes(name));
  return sources.length > 1 || all.some((other) => other !== deployment && isRival(other));
}

function sourcesOf({ view: { files, included = [] } }: CheckedDeployment): readonly string[] {
  return [...files.map(({ source }) => source), ...included].map(({ name }) => name);
}

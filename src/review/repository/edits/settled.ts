/**
 * Withdraws false alarms about patches. A patch looks like a deployment of its own, and makes the files beside it seem
 * unreadable. A file's id is its path from the top of the repository.
 */

import { get } from "../../../view/node.ts";
import { worstRank } from "../../changes/compare.ts";
import type { Difference } from "../../changes/difference.ts";
import { isKustomizationFile } from "../inputs/neighbourhood.ts";
import type { EditedDeployment } from "./deployments.ts";
import type { ComparedDeployment, DeploymentSide, OldAndNewFileTrees } from "./edits.ts";
import type { Renders } from "./rendering.ts";

/** The ids of the changed files that the comparison has read. */
export function changedFilesOf({ sides }: ComparedDeployment): readonly string[] {
  const ids = sides.flatMap(({ subjects }) =>
    subjects.flatMap(({ tree, read }) =>
      [...read].flatMap((path) => tree.changed.get(path)?.id ?? []),
    ),
  );
  return [...new Set(ids)];
}

export function mainFileOf({ sides: [old, now] }: ComparedDeployment): string {
  const [subject] = [...now.subjects, ...old.subjects];
  return subject ? subject.tree.idOf(subject.main) : "";
}

export function hasUnknownData({ changes }: Difference): boolean {
  return changes.some(({ code }) => code === "unknown-data");
}

/** Returns the deployments to report. Overlays and patches that were mistaken for deployments are left out. */
export function withoutFalseAlarms(
  trees: OldAndNewFileTrees,
  all: readonly EditedDeployment[],
  renders: Renders,
): readonly EditedDeployment[] {
  const overlayFiles = new Set(all.flatMap(overlayFilesOf));
  const editsIn = (file: string) =>
    all.flatMap(({ edits }) => edits).filter((edit) => edit.file === file);
  const isRendered = (file: string) =>
    editsIn(file).length > 0 && editsIn(file).every(renders.isRendered);

  // The deployment that a patch changes reports the render's result, or says that the patch wasn't checked.
  const isOnlyPatch = (deployment: EditedDeployment): boolean => {
    const main = mainFileOf(deployment);
    if (!overlayFiles.has(main) || deployment.sides.some(isKustomizationOfMilvus)) return false;
    // Read alone, a patch can tell what restarts, but not where the data is.
    return (
      isRendered(main) ||
      deployment.difference.rank === "data" ||
      isKustomizationFile(trees[1], main)
    );
  };
  const isSettled = (deployment: EditedDeployment): boolean => {
    const changed = changedFilesOf(deployment);
    const isQuiet = (file: string) => overlayFiles.has(file) && editsIn(file).length === 0;
    return changed.length > 0 && changed.every((file) => isRendered(file) || isQuiet(file));
  };

  return all
    .filter((deployment) => !isOnlyPatch(deployment))
    .map((deployment) =>
      hasUnknownData(deployment.difference) && isSettled(deployment)
        ? { ...deployment, difference: withoutUnknownData(deployment.difference) }
        : deployment,
    );
}

/** A kustomization that a program has emitted, or that renders Milvus' chart, is a deployment itself. */
function isKustomizationOfMilvus({ subjects: [subject] }: DeploymentSide): boolean {
  if (subject === undefined || !isKustomizationFile(subject.tree, subject.main)) return false;
  return (subject.emitted ?? subject.installation) !== undefined;
}

/** The kustomizations that deploy the deployment, and the files of their patches. */
function overlayFilesOf({ sides }: ComparedDeployment): readonly string[] {
  return sides.flatMap(({ subjects: [subject], inputs, routes }) => {
    if (subject === undefined) return [];
    const { tree, nodes, main, emitted } = subject;
    const describesMilvus = nodes.length > 0 && !isKustomizationFile(tree, main);
    if (!emitted && !describesMilvus) return [];

    const ofControllers = routes
      .flatMap(({ controllers }) => controllers)
      .map(({ node }) => tree.fileOf(node.at));
    const isPatch = (file: string) =>
      !ofControllers.includes(file) && tree.documents(file).some((one) => get(one, "kind"));
    return inputs
      .filter(({ roots }) => roots?.[0]?.tool === "kustomize")
      .filter(({ file }) => isKustomizationFile(tree, file) || isPatch(file))
      .map(({ file }) => tree.idOf(file));
  });
}

function withoutUnknownData(difference: Difference): Difference {
  const changes = difference.changes.filter(({ code }) => code !== "unknown-data");
  return { ...difference, changes, rank: worstRank(changes), diagnostics: [] };
}

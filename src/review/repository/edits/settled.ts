/**
 * Withdraws false alarms about patches and templates. Such a file cannot be evaluated alone, so its comparison reports
 * `unknown-data`. The file is settled, and the finding dropped, if each of its edits leaves the data where it is, or
 * has been rendered by Kustomize or Helm. A file's id is its path from the top of the repository.
 *
 * A deployment has an old and a new side. The `subjects` of a side are its own files, and its `inputs` are the files
 * that it refers to or that refer to it, such as values and overlays. A program is a .mvs file, which emits YAML.
 */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import type { Load, SourceFile } from "../../../base/text/source.ts";
import { loadYaml } from "../../../view/yaml.ts";
import { worstRank } from "../../changes/compare.ts";
import { comparePair, type Difference } from "../../changes/difference.ts";
import { type Snapshot, sideOf } from "../../changes/files/snapshot.ts";
import { isKustomizationFile } from "../inputs/neighbourhood.ts";
import type { Session } from "../session.ts";
import type { ComparedDeployment, EditedDeployment } from "./deployments.ts";
import type { DeploymentSide, InputEdit, OldAndNewFileTrees } from "./edits.ts";
import type { Renders } from "./rendering.ts";

const notice = defineNotices({
  "unevaluated-deployment": {
    effect: "none",
    text: message`milvusc couldn't work out what ${"cluster"} deploys, so it wasn't compared`,
  },
});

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

/**
 * Returns the deployments to report, without the findings about settled files. Overlays and patches that were
 * mistaken for deployments are left out, unless they have something to report.
 */
export async function withoutFalseAlarms(
  session: Session,
  trees: OldAndNewFileTrees,
  all: readonly EditedDeployment[],
  renders: Renders,
): Promise<readonly EditedDeployment[]> {
  const overlayFiles = new Set(all.flatMap(overlayFilesOf));
  const editsIn = (file: string) =>
    all.flatMap(({ edits }) => edits).filter((edit) => edit.file === file);
  // A `silent` edit has nothing to report. A `harmless` one moves no data, but may restart pods. A rendered one gets
  // its findings from the render.
  const hasKnownEffect = (edit: InputEdit) => edit.weight === "silent" || renders.isRendered(edit);
  const needsNoAlarm = (edit: InputEdit) => hasKnownEffect(edit) || edit.weight === "harmless";
  // If the comparison has understood an edit of the file, its finding is real, and the file must not be ignored.
  const hasUnderstoodEdit = (file: string) => all.some(({ compared }) => compared.includes(file));
  const isSettledPatch = (file: string) =>
    overlayFiles.has(file) && !hasUnderstoodEdit(file) && editsIn(file).every(needsNoAlarm);

  /** A patch looks like a deployment of its own, although it only changes another one. */
  const isOverlayWithNothingToReport = (deployment: EditedDeployment): boolean => {
    const main = mainFileOf(deployment);
    if (!overlayFiles.has(main) || deployment.sides.some(isKustomizationOfMilvus)) return false;
    // The render reports the effect of these edits, for the deployment that they patch.
    if (editsIn(main).some(renders.isRendered) && editsIn(main).every(hasKnownEffect)) return true;
    if (deployment.difference.rank === "data")
      return changedFilesOf(deployment).every(isSettledPatch);
    // No data is at risk. A patch can still tell what restarts, but a kustomization.yaml has no workloads.
    return isKustomizationFile(trees[1], main);
  };

  const correctedDifference = async (deployment: EditedDeployment): Promise<Difference> => {
    const { difference } = deployment;
    const changed = changedFilesOf(deployment);
    if (!hasUnknownData(difference) || changed.length === 0) return difference;
    if (!(await isTemplate(deployment)))
      return await compareIgnoring(session, trees, difference, changed.filter(isSettledPatch));
    const isSettledTemplate = changed.every(
      (file) => areEditsListed(deployment, file) && editsIn(file).every(needsNoAlarm),
    );
    return isSettledTemplate ? withoutUnknownData(difference) : difference;
  };

  const reported: EditedDeployment[] = [];
  for (const deployment of all.filter((one) => !isOverlayWithNothingToReport(one)))
    reported.push({ ...deployment, difference: await correctedDifference(deployment) });
  return reported;
}

/** A kustomization that a program has emitted, or that renders Milvus' chart, is a deployment itself. */
function isKustomizationOfMilvus({ subjects: [subject] }: DeploymentSide): boolean {
  if (subject === undefined || !isKustomizationFile(subject.tree, subject.main)) return false;
  return (subject.emitted ?? subject.installation) !== undefined;
}

/**
 * The kustomizations that deploy the deployment, and the files of their patches. They come from the inputs that stand
 * for a chain, such as Flux → prod/kustomization.yaml → base/kustomization.yaml. Values files and the objects of Flux
 * and Argo CD are in such a chain too, but are no patches.
 */
function overlayFilesOf({ sides }: ComparedDeployment): readonly string[] {
  return sides.flatMap(({ subjects: [subject], inputs }) => {
    if (subject === undefined) return [];
    const isProgram = subject.emitted !== undefined;
    // `nodes` is the YAML that is written about Milvus and its stores.
    const describesMilvus =
      subject.nodes.length > 0 && !isKustomizationFile(subject.tree, subject.main);
    if (!isProgram && !describesMilvus) return [];
    const { tree } = subject;
    const overlayChains = inputs.filter(
      ({ links, roots }) => links && roots?.[0]?.tool === "kustomize",
    );
    const valuesFiles = new Set(
      overlayChains.flatMap(({ entries }) =>
        entries.filter(({ coverage }) => coverage === "as values").map(({ at }) => tree.fileOf(at)),
      ),
    );
    const fluxAndArgoFiles = new Set(
      overlayChains.flatMap(({ controllers = [] }) =>
        controllers.map(({ node }) => tree.fileOf(node.at)),
      ),
    );
    return overlayChains
      .flatMap(({ files }) => files)
      .filter(
        (path) =>
          isKustomizationFile(tree, path) || !(valuesFiles.has(path) || fluxAndArgoFiles.has(path)),
      )
      .map((path) => tree.idOf(path));
  });
}

/** Tells whether both versions are unreadable only because they have placeholders, and not because of a mistake. */
async function isTemplate({ difference: { before, after } }: ComparedDeployment): Promise<boolean> {
  if (!before?.found || !after?.found) return false;
  // "hidden" means that Milvus is in a part that cannot be read at all, such as a missing file.
  if (after.found.state === "hidden") return false;
  const sides = [await sideOf(before), await sideOf(after)];
  return sides.every(
    ({ value, diagnostics }) =>
      !value && diagnostics.every(({ code }) => code === "unfilled-template"),
  );
}

/** Only an input of both sides is compared value by value. For another file, an empty list of edits proves nothing. */
function areEditsListed({ sides }: ComparedDeployment, file: string): boolean {
  return sides.every(({ subjects: [subject], inputs }) =>
    inputs.some(({ files }) => files.includes(subject?.tree.pathOf(file) ?? "")),
  );
}

function withoutUnknownData(difference: Difference): Difference {
  const changes = difference.changes.filter(({ code }) => code !== "unknown-data");
  const unread = [notice("unevaluated-deployment", { cluster: difference.cluster })];
  return { ...difference, changes, rank: worstRank(changes), unread, diagnostics: [] };
}

/** Compares again, as if the old side had had the new version of these files. */
async function compareIgnoring(
  session: Session,
  [old, now]: OldAndNewFileTrees,
  difference: Difference,
  files: readonly string[],
): Promise<Difference> {
  const { before, after } = difference;
  // Both sides must be YAML files. `resolved` is set for a compiled program.
  if (files.length === 0 || !before?.baseFolder || !after || after.resolved) return difference;
  const newVersionOf = ({ name }: SourceFile) => {
    const id = old.idOf(old.absolute(name));
    return files.includes(id) ? now.source(now.pathOf(id)) : undefined;
  };
  const { given } = before.baseFolder;
  const load: Load = (file, from) => {
    const name = old.nameOf(old.beside(old.absolute(from.name), file));
    return (
      newVersionOf({ name, text: "" }) ??
      given.load?.(file, from) ?? { problem: "missing", text: "no such file" }
    );
  };
  const replaced: Snapshot = {
    ...before,
    baseFolder: { ...before.baseFolder, given: { ...given, load } },
    files: before.files.map((file) => {
      const source = newVersionOf("source" in file ? file.source : file);
      return (source && loadYaml(source).value) ?? file;
    }),
  };
  const again = await comparePair(
    { before: replaced, after },
    { files: [], options: {}, out: "." },
    [],
    session.loadPlatform,
  );
  return await session.projects.applyAllows({ ...again, before });
}

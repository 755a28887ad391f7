/**
 * Gives each changed file the class that the report of `diff` shows. A file gets the worst class that applies:
 *
 * - `unrelated`: the change does not concern a deployment of Milvus.
 * - `compared`: the effect of the change is known.
 * - `not-followed`: the file can be an input of a deployment, but its effect on Milvus was not established.
 * - `perhaps-input`: the file mentions a deployment, and was not checked.
 * - `not-understood`: a deployment uses the file, and its change was not checked.
 *
 * A file's id is its path from the top of the repository.
 */

import { isSame } from "../../../base/fields.ts";
import type { ChangedFile } from "../../../base/host/host.ts";
import { changedLeaves } from "../../../view/leaves.ts";
import { unexplainedCode } from "../../changes/diagnostics.ts";
import { type FileClass, fileClasses, type ReportedFile } from "../../changes/reported.ts";
import { leavesOfFile } from "../inputs/input.ts";
import { inputTest, mayDeploy } from "./candidates.ts";
import type { EditedDeployment } from "./deployments.ts";
import type { DeploymentSide, OldAndNewFileTrees } from "./edits.ts";
import type { Renders } from "./rendering.ts";
import { changedFilesOf, hasUnknownData } from "./settled.ts";

type Classed = readonly [id: string, found: FileClass];

/** Classifies all changed files. `all` also has the overlays and patches that are left out of `reported`. */
export function classesOf(
  trees: OldAndNewFileTrees,
  all: readonly EditedDeployment[],
  renders: Renders,
  reported: readonly EditedDeployment[],
): readonly ReportedFile[] {
  const [old, now] = trees;
  const classes = new Map<string, FileClass>();
  for (const [id, found] of [
    ...all.flatMap((one) => classesByEdits(one, renders)),
    ...reported.flatMap((one) => classesByFindings(trees, one)),
  ])
    if (fileClasses.indexOf(found) >= fileClasses.indexOf(classes.get(id) ?? "unrelated"))
      classes.set(id, found);
  const mayBeInput = inputTest(trees, all);
  const inputs = new Set(all.flatMap(({ sides }) => sides.flatMap(inputFilesOf)));
  const hasFailed = all.some((one) => renders.failuresOf(one).length > 0);
  const classOf = (file: ChangedFile): FileClass => {
    const { id } = file;
    const known = classes.get(id);
    // After a failed run of Helm or Kustomize, the full effect of a file is unknown, even if it was compared.
    if (hasFailed && (known === "compared" || known === "unrelated")) return "not-followed";
    if (known === "compared" && hasEditBesideRelease(trees, all, id)) return "not-followed";
    if (known !== undefined) return known;
    if (file.kind !== undefined) return "not-followed";
    if (id.endsWith(".mvs")) return "compared";
    if (inputs.has(id))
      return hasSameValues(trees, id) && !hasFailed ? "unrelated" : "not-followed";
    return hasFailed || mayBeInput(id) ? "not-followed" : "unrelated";
  };
  const reportOf = ({ id, state, kind }: ChangedFile, found: FileClass): ReportedFile => {
    const tree = state === "deleted" ? old : now;
    return { path: tree.nameOf(tree.pathOf(id)).replaceAll("\\", "/"), class: found, kind };
  };
  return [
    ...[...now.changed.values()].map((file) => reportOf(file, classOf(file))),
    ...now.excluded
      .filter(({ id, kind }) => kind || mayDeploy(trees, id))
      .map((file) => reportOf(file, "not-followed")),
  ];
}

/** The reader of a HelmRelease or an Application does not look at the other objects of its file. */
function hasEditBesideRelease(
  trees: OldAndNewFileTrees,
  all: readonly EditedDeployment[],
  id: string,
): boolean {
  const [before, after] = trees.map((tree, index) => {
    const path = tree.pathOf(id);
    const releases = all
      .flatMap(({ sides }) => sides[index]?.subjects ?? [])
      .flatMap(({ main, installation, nodes }) =>
        main === path && installation?.object ? nodes : [],
      );
    if (releases.length === 0) return undefined;
    return tree.documents(path).flatMap((one) => (releases.includes(one) ? [] : [one.value]));
  });
  return before !== undefined && after !== undefined && !isSame(before, after);
}

/** Whether only the comments or the layout of an input have changed. */
function hasSameValues(trees: OldAndNewFileTrees, id: string): boolean {
  const [before = [], after = []] = trees.map((tree) => leavesOfFile(tree, tree.pathOf(id)));
  return changedLeaves(before, after).length === 0;
}

function inputFilesOf({ subjects: [subject], inputs }: DeploymentSide): readonly string[] {
  return subject ? inputs.map(({ file }) => subject.tree.idOf(file)) : [];
}

function classesByEdits(deployment: EditedDeployment, renders: Renders): readonly Classed[] {
  const { sides, edits, compared } = deployment;
  const as = (found: FileClass, ids: readonly string[]) => ids.map((id): Classed => [id, found]);
  const outputsOf = ({ subjects }: DeploymentSide) =>
    subjects.flatMap(({ tree, emitted = [] }) => emitted.map((path) => tree.idOf(path)));
  // If a deployment is new or deleted, its report covers its input files too.
  const isOnBothSides = sides.every(({ subjects }) => subjects.length > 0);
  return [
    ...as("compared", isOnBothSides ? [] : sides.flatMap(inputFilesOf)),
    ...as("compared", [...sides.flatMap(outputsOf), ...changedFilesOf(deployment), ...compared]),
    ...edits.map(
      (edit): Classed => [edit.file, renders.isRendered(edit) ? "compared" : "not-understood"],
    ),
  ];
}

/** Classifies the files for which the comparison has reported `unexplained-change` or `unknown-data`. */
function classesByFindings(
  [, now]: OldAndNewFileTrees,
  deployment: EditedDeployment,
): readonly Classed[] {
  const { difference, sides, mentions = [] } = deployment;
  const fields = difference.changes.flatMap(({ code, at }) =>
    code === unexplainedCode && at ? now.idOf(now.fileOf(at)) : [],
  );
  const isUnread = hasUnknownData(difference) && sides.some(({ subjects }) => !subjects[0]?.view);
  const unread = [...fields, ...(isUnread ? changedFilesOf(deployment) : [])];
  return [
    ...unread.map((id): Classed => [id, "not-understood"]),
    ...mentions.map((id): Classed => [id, "perhaps-input"]),
  ];
}

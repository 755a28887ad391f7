/**
 * Adds to each compared deployment its inputs, and then their edits. An input is something that affects the deployment,
 * such as an overlay or a values file, and an edit is a value in it that has changed. Edits are left out if a reader
 * (the code that understands a format such as Helm values) has already compared them.
 */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Notice } from "../../../base/diagnostics/notice.ts";
import { isSame } from "../../../base/fields.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { deploysMilvus } from "../../../view/find/signs.ts";
import type { Difference } from "../../changes/difference.ts";
import type { Snapshot } from "../../changes/files/snapshot.ts";
import { sideOf } from "../../changes/files/snapshot.ts";
import { minWeight } from "../../changes/harmless.ts";
import type { Change } from "../../changes/kind.ts";
import { editsOfObject } from "../../changes/releases/edits.ts";
import { isEdited } from "../../edited.ts";
import type { Tree } from "../files/tree.ts";
import type { InputEntry } from "../inputs/input.ts";
import { editedOutputs, inputsOf, outputInput } from "../inputs/inputs.ts";
import { sharedFields } from "../inputs/routes.ts";
import { type Subject, subjectsOf } from "../inputs/subject.ts";
import type { RenderRoot } from "../session.ts";
import type { DeploymentSide } from "./edits.ts";
import {
  editsOf,
  type InputEdit,
  type InputPair,
  type OldAndNewFileTrees,
  pairInputs,
  rootsOf,
} from "./edits.ts";
import { selectEditsOfFolder } from "./gitops-folder.ts";
import { removedLinksTo } from "./links.ts";
import { weighEditsOf } from "./weights.ts";

export interface ComparedDeployment {
  /** What the comparison of the deployment's own files has found. */
  readonly difference: Difference;
  readonly sides: readonly [old: DeploymentSide, now: DeploymentSide];
}

export interface EditedDeployment extends ComparedDeployment {
  /** The edits that no reader has compared. */
  readonly edits: readonly InputEdit[];
  /** The overlays and charts that deploy Milvus on both sides, and that could be rendered. */
  readonly roots: readonly RenderRoot[];
  /** The files with an edit that a reader has compared. */
  readonly compared: readonly string[];
  /** The findings about edited objects of Flux and Argo CD. */
  readonly changes: readonly Change[];
  readonly warnings: readonly Notice[];
}

export function sideWithInputs(subjects: readonly Subject[]): DeploymentSide {
  return { subjects, inputs: subjects.flatMap(inputsOf) };
}

export async function withInputs(
  trees: OldAndNewFileTrees,
  differences: readonly Difference[],
): Promise<readonly ComparedDeployment[]> {
  const sideIn = async (tree: Tree, snapshot: Snapshot | undefined) =>
    sideWithInputs(snapshot ? await subjectsOf(tree, snapshot) : []);
  const found: ComparedDeployment[] = [];
  for (const difference of differences) {
    const [old, now] = [
      await sideIn(trees[0], difference.before),
      await sideIn(trees[1], difference.after),
    ];
    const edited = (await Promise.all(now.subjects.map(editedOutputs)))
      .flat()
      .map((path) => trees[1].idOf(path));
    const withOutputs = (side: DeploymentSide, tree: Tree): DeploymentSide => ({
      ...side,
      inputs: [...side.inputs, ...edited.map((id) => outputInput(tree, tree.pathOf(id)))],
    });
    found.push({ difference, sides: [withOutputs(old, trees[0]), withOutputs(now, trees[1])] });
  }
  return found;
}

/**
 * Finds the edits of each deployment's inputs. `folder` is the searched folder, unless the user named one deployment.
 */
export async function withEdits(
  trees: OldAndNewFileTrees,
  deployments: readonly ComparedDeployment[],
  folder: string | undefined,
): Promise<readonly EditedDeployment[]> {
  const values = [
    await comparedValuesOf(deployments.map(({ difference }) => difference.before)),
    await comparedValuesOf(deployments.map(({ difference }) => difference.after)),
  ];
  const isRead = (entry: InputEntry | undefined, index: 0 | 1) => {
    const isAt = ({ at }: InputEntry, span: Span) =>
      trees[index].fileOf(span) === trees[index].fileOf(at) &&
      span.start <= at.start &&
      at.start <= span.end;
    if (entry === undefined || entry.coverage === "always") return true;
    return (
      entry.coverage === "as values" && (values[index] ?? []).some((span) => isAt(entry, span))
    );
  };
  const generated = await listGeneratedFiles(trees);
  const isReadOnBothSides = ({ entries }: InputEdit) =>
    entries !== undefined && isRead(entries.before, 0) && isRead(entries.after, 1);
  // Values for Milvus outside the searched folder may be a separate deployment, so their edits raise no alarm here.
  const limitedToSearch = (edit: InputEdit): InputEdit => {
    const isSearched =
      folder !== undefined &&
      trees[1].isWithin(trees[1].pathOf(edit.file), trees[1].absolute(folder));
    const isOtherDeployment =
      !isSearched && edit.entries?.after?.coverage === "as values" && deploysMilvus(edit.at.source);
    return isOtherDeployment ? { ...edit, weight: minWeight(edit.weight, "harmless") } : edit;
  };
  return deployments.map((deployment) => {
    const [old, now] = deployment.sides;
    // What milvusc has generated has no unknown effect.
    const isCompared = (edit: InputEdit) =>
      generated.get(edit.file) === deployment.difference.target || isReadOnBothSides(edit);
    const pairs =
      old.subjects.length * now.subjects.length > 0 ? pairInputs(old.inputs, now.inputs) : [];
    const all = pairs.flatMap((pair) => editsOf(trees, pair, now.inputs, weighEditsOf(now)));
    const objects = pairs.flatMap((pair) => editsOfControllers(trees[1], pair));
    return {
      ...deployment,
      edits: selectEditsOfFolder(trees, deployment, [
        ...all.filter((edit) => !isCompared(edit)).map((edit) => limitedToSearch(edit)),
        ...objects.flatMap(({ edits }) => edits),
        ...(pairs.length > 0 ? removedLinksTo(trees, old) : []),
      ]),
      roots: uniqueBy(
        pairs.filter(deploysMilvusItself).flatMap((pair) => rootsOf(trees, pair)),
        (root) => JSON.stringify(root),
      ),
      compared: [
        ...all.filter(isCompared).map(({ file }) => file),
        ...objects.flatMap(({ compared }) => compared),
      ],
      changes: objects.flatMap(({ changes }) => changes),
      warnings: objects.flatMap(({ warnings }) => warnings),
    };
  });
}

/** Returns the target of each changed file that is as `build` wrote it, on each side that has the file. */
async function listGeneratedFiles(trees: OldAndNewFileTrees): Promise<ReadonlyMap<string, string>> {
  const isAsBuilt = async (tree: Tree, id: string): Promise<boolean> => {
    const text = tree.source(tree.pathOf(id))?.text;
    if (text === undefined) return true;

    const stamp = readStamp(text);
    return stamp !== undefined && !(await isEdited({ path: id, text }, stamp));
  };

  const targets = new Map<string, string>();
  for (const tree of trees)
    for (const { name, text } of tree.landmarks.emitted) {
      const id = tree.changed.get(tree.absolute(name))?.id;
      if (id === undefined || targets.has(id)) continue;

      const target = readStamp(text)?.target;
      if (target && (await isAsBuilt(trees[0], id)) && (await isAsBuilt(trees[1], id)))
        targets.set(id, target);
    }
  return targets;
}

/** Tells whether an input on both sides is about Milvus. For a store or another file, the first link has a name. */
function deploysMilvusItself({ before, after }: InputPair): boolean {
  return before !== undefined && after !== undefined && !after.links?.[0]?.from;
}

/** The spans of the Helm values that a reader has compared. */
async function comparedValuesOf(
  snapshots: readonly (Snapshot | undefined)[],
): Promise<readonly Span[]> {
  const views = await Promise.all(
    snapshots.flatMap((one) => (one?.found || one?.counterpart ? sideOf(one) : [])),
  );
  return views.flatMap(({ value }) =>
    value?.chart ? value.files.flatMap(({ documents }) => documents.map(({ at }) => at)) : [],
  );
}

function editsOfControllers(tree: Tree, { before, after }: InputPair) {
  return (after?.controllers ?? []).flatMap((object, index) => {
    const earlier = before?.controllers?.[index];
    const file = tree.changed.get(tree.fileOf(object.node.at))?.id;
    if (
      earlier === undefined ||
      file === undefined ||
      isSame(earlier.node.value, object.node.value)
    )
      return [];
    const { changes, warnings, unexplained } = editsOfObject(
      earlier,
      object,
      after?.links ? "folder" : "chart",
    );
    const edits = unexplained
      .filter(({ key }) => !after?.links || !sharedFields.test(key))
      .map(({ key, at }): InputEdit => ({ file, key, at, weight: "unknown", roots: [] }));
    return {
      changes,
      warnings,
      edits,
      compared: changes.length + warnings.length > 0 ? [file] : [],
    };
  });
}

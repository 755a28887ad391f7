/**
 * Adds to each compared deployment its inputs, and then their edits. An input is something that affects the deployment,
 * such as an overlay or a values file, and an edit is a change of one such file. Edits are left out if a reader
 * (the code that understands a format such as Helm values) has already compared them.
 */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Notice } from "../../../base/diagnostics/notice.ts";
import { isSame } from "../../../base/fields.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import type { Leaf } from "../../../view/leaves.ts";
import type { Difference } from "../../changes/difference.ts";
import { type Snapshot, sideOf } from "../../changes/files/snapshot.ts";
import type { Change } from "../../changes/kind.ts";
import { editsOfObject } from "../../changes/releases/edits.ts";
import { isEdited } from "../../edited.ts";
import type { Tree } from "../files/tree.ts";
import { fileInput, mergeInputs } from "../inputs/input.ts";
import { editedOutputs, inputsOf } from "../inputs/inputs.ts";
import { inputFields } from "../inputs/routes.ts";
import { type Subject, subjectsOf } from "../inputs/subject.ts";
import type { RenderRoot } from "../session.ts";
import {
  type ComparedDeployment,
  type DeploymentSide,
  editsOf,
  type InputEdit,
  type OldAndNewFileTrees,
  type RoutePair,
  renderRootOf,
} from "./edits.ts";
import { guardGitOpsFolder, isWithoutEffectOnFolder } from "./gitops-folder.ts";
import { changesOfRoutes, pairRoutes } from "./installations.ts";

export interface EditedDeployment extends ComparedDeployment {
  /** The edits that no reader has compared. */
  readonly edits: readonly InputEdit[];
  /** The overlays and charts that deploy Milvus on both sides, and that could be rendered. */
  readonly roots: readonly RenderRoot[];
  /** The files with an edit that a reader has compared. */
  readonly compared: readonly string[];
  /** The changed scripts and settings that mention the deployment. */
  readonly mentions?: readonly string[];
  /** The findings about what installs the deployment, such as Flux and Argo CD. */
  readonly changes: readonly Change[];
  readonly warnings: readonly Notice[];
}

export function sideWithInputs(subjects: readonly Subject[]): DeploymentSide {
  return { subjects, ...mergeInputs(subjects.map(inputsOf)) };
}

export async function withInputs(
  trees: OldAndNewFileTrees,
  differences: readonly Difference[],
): Promise<readonly ComparedDeployment[]> {
  const sideIn = async (tree: Tree, snapshot: Snapshot | undefined) => {
    // The output for another target belongs to the comparison of that target, if there is one.
    const isOwn = ({ format }: Subject) =>
      format === snapshot?.target ||
      !differences.some(
        ({ cluster, target }) => cluster === snapshot?.cluster && target === format,
      );
    return sideWithInputs(snapshot ? (await subjectsOf(tree, snapshot)).filter(isOwn) : []);
  };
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
      inputs: [...side.inputs, ...edited.map((id) => fileInput(tree, tree.pathOf(id)))],
    });
    found.push({ difference, sides: [withOutputs(old, trees[0]), withOutputs(now, trees[1])] });
  }
  return found;
}

export async function withEdits(
  trees: OldAndNewFileTrees,
  deployments: readonly ComparedDeployment[],
): Promise<readonly EditedDeployment[]> {
  const values = [
    await comparedValuesOf(deployments.map(({ difference }) => difference.before)),
    await comparedValuesOf(deployments.map(({ difference }) => difference.after)),
  ] as const;
  const isRead = (leaf: Leaf | undefined, index: 0 | 1): boolean =>
    leaf === undefined ||
    values[index].some(
      (span) =>
        trees[index].fileOf(span) === trees[index].fileOf(leaf.at) &&
        span.start <= leaf.at.start &&
        leaf.at.start <= span.end,
    );
  const generated = await listGeneratedFiles(trees);

  return deployments.map((deployment) => {
    const [old, now] = deployment.sides;
    const isOnBothSides = old.subjects.length > 0 && now.subjects.length > 0;
    const pairs = isOnBothSides ? pairRoutes(trees, old.routes, now.routes) : [];
    const objects = pairs.flatMap((pair) => editsOfControllers(trees[1], pair));
    const all = isOnBothSides ? editsOf(trees, deployment.sides, pairs) : [];
    const edits = all.flatMap((edit) => {
      const leaves = edit.leaves
        .filter(({ before, after }) => !(edit.isValues && isRead(before, 0) && isRead(after, 1)))
        .filter((leaf) => !isWithoutEffectOnFolder(deployment.difference, leaf));
      return leaves.length === 0 || generated.has(edit.file) ? [] : { ...edit, leaves };
    });
    const roots = now.inputs
      .flatMap((input) => input.roots ?? [])
      .filter((root) => !pairs.some(({ before, after }) => !before && after?.root === root));

    return {
      ...deployment,
      edits: [...edits, ...objects.flatMap((object) => object.edits)],
      roots: uniqueBy(
        isOnBothSides ? [...new Set(roots)].map((root) => renderRootOf(trees, pairs, root)) : [],
        (root) => JSON.stringify(root),
      ),
      compared: [...all.map(({ file }) => file), ...objects.flatMap(({ compared }) => compared)],
      changes: [
        ...objects.flatMap(({ changes }) => changes),
        ...changesOfRoutes(trees, deployment, pairs),
        ...guardGitOpsFolder(trees, deployment),
      ],
      warnings: objects.flatMap(({ warnings }) => warnings),
    };
  });
}

/** Returns the changed files that are as `build` wrote them, on each side that has them. */
async function listGeneratedFiles(trees: OldAndNewFileTrees): Promise<ReadonlySet<string>> {
  const isAsBuilt = async (tree: Tree, id: string): Promise<boolean> => {
    const text = tree.source(tree.pathOf(id))?.text;
    if (text === undefined) return true;

    const stamp = readStamp(text);
    return stamp !== undefined && !(await isEdited({ path: id, text }, stamp));
  };

  const generated = new Set<string>();
  for (const tree of trees)
    for (const { name } of tree.landmarks.emitted) {
      const id = tree.changed.get(tree.absolute(name))?.id;
      if (id && (await isAsBuilt(trees[0], id)) && (await isAsBuilt(trees[1], id)))
        generated.add(id);
    }
  return generated;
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

function editsOfControllers(tree: Tree, { before, after }: RoutePair) {
  return (after?.controllers ?? []).flatMap((object, index) => {
    const earlier = before?.controllers[index];
    const file = tree.changed.get(tree.fileOf(object.node.at))?.id;
    if (
      earlier === undefined ||
      file === undefined ||
      isSame(earlier.node.value, object.node.value)
    )
      return [];
    const { changes, warnings, unexplained } = editsOfObject(earlier, object, "folder");
    const edits = unexplained
      .filter(({ key }) => !inputFields.test(key))
      .map(({ at }): InputEdit => ({ file, at, leaves: [], roots: [] }));
    return {
      changes,
      warnings,
      edits,
      compared: changes.length + warnings.length > 0 ? [file] : [],
    };
  });
}

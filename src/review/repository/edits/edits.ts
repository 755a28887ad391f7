/** Finds the changed files among the old and the new inputs of a deployment, and what to render for each. */

import { uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { type ChangedLeaf, changedLeaves, type Leaf } from "../../../view/leaves.ts";
import type { Difference } from "../../changes/difference.ts";
import type { Tree } from "../files/tree.ts";
import type { Input, InputsAndRoutes, Root, Route } from "../inputs/input.ts";
import type { Subject } from "../inputs/subject.ts";
import type { RenderRoot } from "../session.ts";

export type OldAndNewFileTrees = readonly [old: Tree, now: Tree];

export interface InputEdit {
  /** The path of the changed file from the top of the repository. */
  readonly file: string;
  readonly at: Span;
  readonly leaves: readonly ChangedLeaf<Leaf>[];
  readonly isValues?: boolean | undefined;
  /** The overlays and charts to render to learn the edit's effect. The list is empty if no render would show it. */
  readonly roots: readonly RenderRoot[];
}

/** The old or the new version of one deployment. */
export interface DeploymentSide extends InputsAndRoutes {
  readonly subjects: readonly Subject[];
}

export interface ComparedDeployment {
  /** What the comparison of the deployment's own files has found. */
  readonly difference: Difference;
  readonly sides: readonly [old: DeploymentSide, now: DeploymentSide];
}

export interface RoutePair {
  readonly before: Route | undefined;
  readonly after: Route | undefined;
}

/** Lists the edits. A file has several if, for example, a render can only show a part of its change. */
export function editsOf(
  trees: OldAndNewFileTrees,
  sides: readonly [old: DeploymentSide, now: DeploymentSide],
  pairs: readonly RoutePair[],
): readonly InputEdit[] {
  const changed = trees.flatMap((tree, side) =>
    (sides[side]?.inputs ?? []).flatMap((input) => {
      const id = tree.changed.get(input.file)?.id;
      return id === undefined ? [] : { ...input, id, side };
    }),
  );
  const groups = Map.groupBy(changed, ({ id, roots = [], isValues = false }) =>
    JSON.stringify([id, roots.length > 0, isValues]),
  );

  return [...groups.values()].flatMap((inputs) => {
    const leavesOf = (side: number) => uniqueLeaves(inputs.filter((input) => input.side === side));
    const leaves = changedLeaves(leavesOf(0), leavesOf(1));
    const at = (leaves.find(({ after }) => after)?.after ?? leaves[0]?.before)?.at;
    const [first] = inputs;
    if (at === undefined || first === undefined) return [];

    // A removed installation is reported as such, and has nothing to render.
    const roots = [...new Set(inputs.flatMap((input) => input.roots ?? []))]
      .filter((root) => !pairs.some(({ before, after }) => before?.root === root && !after))
      .map((root) => renderRootOf(trees, pairs, root, isOfOldSide(root, inputs)));
    return {
      file: first.id,
      at,
      leaves,
      isValues: first.isValues,
      roots: uniqueBy(roots, (root) => JSON.stringify(root)),
    };
  });
}

function isOfOldSide(root: Root, inputs: readonly (Input & { side: number })[]): boolean {
  return inputs.some(({ side, roots }) => side === 0 && roots?.includes(root));
}

/** Several routes can lead through one file. */
function uniqueLeaves(inputs: readonly Input[]): readonly Leaf[] {
  const leaves = inputs.flatMap((input) => input.leaves);
  return uniqueBy(leaves, ({ id, value, at }) => `${at.start} ${id} ${value}`);
}

/** Returns an overlay or a chart of either side with its old and its new folder and arguments. */
export function renderRootOf(
  [old, now]: OldAndNewFileTrees,
  pairs: readonly RoutePair[],
  root: Root,
  isOld = false,
): RenderRoot {
  const pair = pairs.find(({ before, after }) => before?.root === root || after?.root === root);
  const [earlier, later] = [pair?.before?.root, pair?.after?.root];
  const { folder, ...given } = later ?? root;
  const id = (isOld && !later ? old : now).idOf(folder);
  const isSameTool = earlier?.tool === given.tool;
  return {
    ...given,
    oldArguments: isSameTool ? earlier : undefined,
    oldFolder: old.nameOf(isSameTool ? earlier.folder : old.pathOf(id)),
    newFolder: now.nameOf(now.pathOf(id)),
  };
}

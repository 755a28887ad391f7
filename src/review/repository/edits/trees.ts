/**
 * Creates the old and the new `Tree` of `diff`, from two folders or from a commit and the working tree. A tree reads
 * the files of one side, and knows the changed files and the landmarks (kustomizations, charts and the like).
 */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import type { ChangedFile, ListedCommit } from "../../../base/host/host.ts";
import { listed } from "../../../base/text/lists.ts";
import { leavesIn } from "../../../view/leaves.ts";
import { get } from "../../../view/node.ts";
import { isProjectFile } from "../../lint/diagnostics.ts";
import { type Inventory, landmarksIn } from "../deployments/inventory.ts";
import { type Landmarks, noLandmarks } from "../deployments/landmarks.ts";
import { changedBetween } from "../files/changed.ts";
import { isInside } from "../files/sources.ts";
import { Tree } from "../files/tree.ts";
import type { Session } from "../session.ts";
import type { OldAndNewFileTrees } from "./edits.ts";

const notice = defineNotices({
  "new-exclusion": {
    effect: "none",
    text: message`${"file"} now excludes ${"patterns"}. This change is still compared there, but later ones
      will not be`,
  },
});

export function treesOfFolders(
  { disk, projects }: Session,
  old: Inventory,
  now: Inventory,
): OldAndNewFileTrees {
  const isExcluded = (path: string, isFolder: boolean) => projects.isExcluded(path, isFolder);
  const changed = changedBetween(disk, old.folder, now.folder, isExcluded);
  return [
    new Tree({ files: disk, top: old.folder, landmarks: old.landmarks, isOld: true }, changed),
    new Tree({ files: disk, top: now.folder, landmarks: now.landmarks, isOld: false }, changed),
  ];
}

/** `searched` has the results of the search for deployments. It is undefined if the user has named a file. */
export async function treesOfCommit(
  session: Session,
  commit: ListedCommit,
  searched: readonly [old: Inventory, now: Inventory] | undefined,
): Promise<OldAndNewFileTrees> {
  const { disk, projects } = session;
  const { top } = commit;
  const pathOf = (id: string) => disk.paths.resolve(disk.cwd, top, id);
  const isExcluded = ({ id }: ChangedFile) => projects.isExcluded(pathOf(id));
  const changed = commit.changes().filter((file) => !isExcluded(file));
  const folder = searched && disk.paths.resolve(disk.cwd, searched[1].folder);
  // A changed file outside the searched folder may be an overlay or an Application that deploys Milvus.
  const needsWholeRepository = changed.some(
    ({ id }) =>
      /\.(?:ya?ml|tf|tfvars|env|sourceignore)$/.test(id) &&
      !(folder && isInside(disk, pathOf(id), folder)),
  );
  const landmarksOf = async (index: 0 | 1): Promise<Landmarks> => {
    if (!needsWholeRepository) return searched?.[index].landmarks ?? noLandmarks();
    return await landmarksIn(session, index === 0 ? session.old : session.now, top);
  };
  const [now, old] = [await landmarksOf(1), await landmarksOf(0)];
  const workingTree = new Tree(
    { files: disk, top, landmarks: now, isOld: false },
    changed,
    commit.changes().filter(isExcluded),
  );
  return [
    new Tree({ files: commit, top, landmarks: old, isOld: true, workingTree }, changed),
    workingTree,
  ];
}

/** A warning for each project file that excludes more than it did. */
export function newExclusions(trees: OldAndNewFileTrees): readonly Notice[] {
  const [, now] = trees;
  return [...now.changed]
    .filter(([, { id }]) => isProjectFile(id))
    .flatMap(([path, { id }]) => {
      const [before = [], after = []] = trees.map((tree) =>
        leavesIn(get(tree.documents(tree.pathOf(id))[0], "exclude")).map(({ value }) => value),
      );
      const patterns = [
        ...after.filter((one) => !one.startsWith("!") && !before.includes(one)),
        ...before
          .filter((one) => one.startsWith("!") && !after.includes(one))
          .map((one) => one.slice(1)),
      ];
      return patterns.length === 0
        ? []
        : notice("new-exclusion", { file: now.nameOf(path), patterns: listed(patterns) });
    });
}

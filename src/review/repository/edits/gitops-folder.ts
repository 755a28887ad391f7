/** Guards the folders that `build` writes with `gitops`, which Argo CD or Flux applies without any further step. */

import { spanOf } from "../../../base/text/source.ts";
import { gitOpsOf } from "../../../ir/gitops.ts";
import { bodyOf } from "../../../view/kubernetes/tool-object.ts";
import type { ChangedLeaf, Leaf } from "../../../view/leaves.ts";
import { get, itemsAt } from "../../../view/node.ts";
import type { Difference } from "../../changes/difference.ts";
import type { Snapshot } from "../../changes/files/snapshot.ts";
import type { Change } from "../../changes/kind.ts";
import type { ComparedDeployment, OldAndNewFileTrees } from "./edits.ts";
import { uninstallation } from "./installations.ts";

function hasGitOps(snapshot: Snapshot | undefined): boolean {
  const { resolved, target = "" } = snapshot ?? {};
  return resolved !== undefined && Boolean(gitOpsOf(resolved.deployment, target));
}

function isHelmFolder({ after, target }: Difference): boolean {
  return target === "helm" && hasGitOps(after);
}

/** The folder needs no second source, and names the namespace of each object. */
const unusedFields = /(?:^|\.)spec\.(?:source\.(?:ref$|directory\.)|destination\.namespace$)/;

export function isWithoutEffectOnFolder(
  difference: Difference,
  { before, after }: ChangedLeaf<Leaf>,
): boolean {
  return isHelmFolder(difference) && unusedFields.test((after ?? before)?.path.join(".") ?? "");
}

/** Returns the changes after which the tool would prune the cluster. */
export function guardGitOpsFolder(
  trees: OldAndNewFileTrees,
  deployment: ComparedDeployment,
): readonly Change[] {
  const ofHelm = isHelmFolder(deployment.difference)
    ? [...findDirectoryModes(trees, deployment), ...findLostRelease(deployment)]
    : [];
  return [...ofHelm, ...findRemovedOutput(trees, deployment)];
}

function findRemovedOutput(
  [old, now]: OldAndNewFileTrees,
  { difference, sides: [before, after] }: ComparedDeployment,
): readonly Change[] {
  const isReported = difference.changes.some(({ code }) => code === "deleted-deployment");
  const removed = before.subjects.find(
    ({ main, emitted }) => emitted?.includes(main) && old.changed.get(main)?.state === "deleted",
  );
  const isRebuilt = after.subjects.some(
    ({ main, emitted }) => emitted?.includes(main) && now.isFile(main),
  );
  if (!hasGitOps(difference.before) || removed === undefined || isRebuilt || isReported) return [];

  const folder = old.idOf(old.paths.dirname(removed.main));
  const at = spanOf({ name: old.nameOf(removed.main), text: "" }, 0, 0);
  return [uninstallation(`this change deletes the cluster's generated files in ${folder}`, at)];
}

/** With `directory`, Argo CD ignores the kustomization. Without another source for the chart, it prunes Milvus. */
function findDirectoryModes(
  [, tree]: OldAndNewFileTrees,
  { sides: [, now] }: ComparedDeployment,
): readonly Change[] {
  return now.routes.flatMap(({ controllers: [application] }) => {
    const directory = get(application?.source, "directory");
    if (application === undefined || directory === undefined) return [];

    const hasChart = itemsAt(bodyOf(application), "spec", "sources").some((source) =>
      get(source, "chart"),
    );
    if (hasChart || !tree.changed.has(tree.fileOf(directory.at))) return [];
    const message = "with `spec.source.directory`, Argo CD will no longer install the chart";
    return uninstallation(message, directory.at);
  });
}

/** Returns the removal of a kustomization's chart, unless something now installs the folder in its place. */
function findLostRelease({ difference, sides: [, now] }: ComparedDeployment): readonly Change[] {
  const release = difference.before?.found?.release;
  const isInstalled = now.routes.some(({ links }) => links.length > 0);
  if (release === undefined || release.installation?.object || isInstalled) return [];

  const message = "the release is removed, and nothing installs the generated folder in its place";
  return [uninstallation(message, release.at)];
}

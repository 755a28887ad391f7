/** Judges the edits with which Argo CD is pointed at a folder that `target helm` has emitted with `gitops`. */

import { gitOpsOf } from "../../../ir/gitops.ts";
import { bodyOf } from "../../../view/kubernetes/tool-object.ts";
import { get, itemsAt } from "../../../view/node.ts";
import type { Difference } from "../../changes/difference.ts";
import type { DeploymentSide, InputEdit, OldAndNewFileTrees } from "./edits.ts";

interface ComparedDeployment {
  readonly difference: Difference;
  readonly sides: readonly [old: DeploymentSide, now: DeploymentSide];
}

/** The folder needs no second source, and names the namespace of each object. */
const unusedFields = /(?:^|\.)spec\.(?:source\.(?:ref$|directory\.)|destination\.namespace$)/;

/** The folder brings these patches itself. */
const ownPatches = /\.(?:terminationGracePeriodSeconds|lifecycle\.preStop\.exec\.command)$/;

/** Returns the edits that can have an effect on such a folder. Those of other deployments stay as they are. */
export function selectEditsOfFolder(
  trees: OldAndNewFileTrees,
  deployment: ComparedDeployment,
  edits: readonly InputEdit[],
): readonly InputEdit[] {
  const { after, target } = deployment.difference;
  if (target !== "helm" || !after?.resolved || !gitOpsOf(after.resolved.deployment, target))
    return edits;

  const isWithoutEffect = ({ key, entries }: InputEdit) =>
    unusedFields.test(key) || (ownPatches.test(key) && entries?.after === undefined);
  return [
    ...edits.filter((edit) => !isWithoutEffect(edit)),
    ...findDirectoryModes(trees, deployment),
    ...findLostRelease(trees, deployment),
  ];
}

/** With `directory`, Argo CD ignores the kustomization. Without another source for the chart, it prunes Milvus. */
function findDirectoryModes(
  [, tree]: OldAndNewFileTrees,
  { sides: [, now] }: ComparedDeployment,
): readonly InputEdit[] {
  return now.inputs.flatMap(({ controllers: [application] = [], links }) => {
    const directory = get(application?.source, "directory");
    const isAboutStore = Boolean(links?.[0]?.from);
    if (application === undefined || directory === undefined || isAboutStore) return [];

    const hasChart = itemsAt(bodyOf(application), "spec", "sources").some((source) =>
      get(source, "chart"),
    );
    const file = tree.changed.get(tree.fileOf(directory.at))?.id;
    if (hasChart || file === undefined) return [];
    return [
      {
        file,
        key: "spec.source.directory",
        at: directory.at,
        weight: "unknown",
        roots: [],
      } as const,
    ];
  });
}

/** Returns the removal of a kustomization's chart, unless something now installs the folder in its place. */
function findLostRelease(
  [tree]: OldAndNewFileTrees,
  { difference, sides: [, now] }: ComparedDeployment,
): readonly InputEdit[] {
  const release = difference.before?.found?.release;
  const isInstalled = now.inputs.some(({ links = [] }) => links.length > 1 && !links[0]?.from);
  if (release === undefined || release.installation?.object || isInstalled) return [];

  const file = tree.idOf(tree.fileOf(release.at));
  return [{ file, key: "the release", at: release.at, weight: "unknown", roots: [] }];
}

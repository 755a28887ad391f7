/** Finds the changes to an installation that need no render: it is removed, or gets another namespace or name. */

import { titleOf } from "../../../view/kubernetes/objects.ts";
import type { YamlNode } from "../../../view/node.ts";
import { changeOf } from "../../changes/compare.ts";
import type { Difference } from "../../changes/difference.ts";
import type { Change } from "../../changes/kind.ts";
import { deletedDeployment, deletedFilesNote } from "../../changes/kinds/deletions.ts";
import { renamedCluster } from "../../changes/kinds/places.ts";
import { uncheckedChange } from "../../changes/kinds/unexplained.ts";
import { allData } from "../../changes/subject.ts";
import { type Link, leavesOfFile, namedFiles, type Route } from "../inputs/input.ts";
import type { Subject } from "../inputs/subject.ts";
import { blocksIn, installingBlocks } from "../inputs/terraform.ts";
import type { ComparedDeployment, OldAndNewFileTrees, RoutePair } from "./edits.ts";

/** Pairs the old and the new routes that are the same, and then those that are wrapped in another step or renamed. */
export function pairRoutes(
  trees: OldAndNewFileTrees,
  old: readonly Route[],
  now: readonly Route[],
): readonly RoutePair[] {
  const [gone, fresh] = [new Set(old), new Set(now)];
  const pairs: RoutePair[] = [];
  const match = (fits: (before: Route, after: Route) => boolean) => {
    for (const before of gone) {
      const after = [...fresh].find(
        (one) => fits(before, one) && !isHandedOver(trees, before, one),
      );
      if (after === undefined) continue;
      pairs.push({ before, after });
      gone.delete(before);
      fresh.delete(after);
    }
  };

  const known = new Set(old.flatMap(({ links }) => links.map(({ from }) => from)));
  const isWrapped = ({ links }: Route, after: Route) =>
    links.length === 0 || after.links.some(({ from }) => from === links.at(-1)?.from);
  // If an overlay is deleted, the base that remains does not count as the new version of that installation.
  const mayFollow = (before: Route, after: Route) =>
    isWrapped(before, after) || after.links.slice(-1).some(({ from }) => !known.has(from));
  const hasSamePlace = (before: Route, after: Route) =>
    before.namespace?.text === after.namespace?.text &&
    before.release?.text === after.release?.text;
  match((before, after) => idOf(before) === idOf(after));
  match((before, after) => mayFollow(before, after) && hasSamePlace(before, after));
  match(isWrapped);
  match(mayFollow);

  return [
    ...pairs,
    ...[...gone].map((before) => ({ before, after: undefined })),
    ...[...fresh].map((after) => ({ before: undefined, after })),
  ];
}

function idOf({ links }: Route): string {
  return links.map(({ from }) => from).join("\n");
}

/**
 * Tells whether the outermost object of Flux or Argo CD still exists, but no longer deploys these files. Whatever
 * deploys them now may do so to another cluster.
 */
function isHandedOver([old, now]: OldAndNewFileTrees, before: Route, after: Route): boolean {
  const outermost = before.controllers.at(-1)?.node;
  if (outermost === undefined) return false;
  const file = now.pathOf(old.idOf(old.fileOf(outermost.at)));
  const isSameObject = (node: YamlNode) =>
    now.fileOf(node.at) === file && titleOf(node) === titleOf(outermost);
  return (
    now.documents(file).some(isSameObject) &&
    !after.controllers.some(({ node }) => isSameObject(node))
  );
}

export function changesOfRoutes(
  trees: OldAndNewFileTrees,
  { difference, sides: [old, now] }: ComparedDeployment,
  pairs: readonly RoutePair[],
): readonly Change[] {
  const isRenamed = difference.changes.some(({ code }) =>
    ["renamed-cluster", "shared-data"].includes(code),
  );
  const ofRoutes = pairs.flatMap(({ before, after }) => {
    if (before === undefined) return [];
    if (after === undefined) return removalOf(trees, before, now.routes);
    return isRenamed ? [] : renamingsOf(before, after);
  });
  const leavesTerraform =
    now.subjects.length > 0 && now.subjects.flatMap(installingBlocks).length === 0;
  return [...ofRoutes, ...(leavesTerraform ? removedBlocks(trees, old.subjects) : [])];
}

function renamingsOf(before: Route, after: Route): readonly Change[] {
  // An overlay on top of another one may well be a further installation.
  const isInstalled = idOf(before) === idOf(after) || before.links.length >= after.links.length;
  if (before.isDormant || (!isInstalled && after.controllers.length === 0)) return [];

  return (["namespace", "release"] as const).flatMap((key) => {
    const [from, to] = [before[key], after[key]];
    const at = to?.at ?? from?.at;
    if (!from || !to || !at || from.text === to.text || /[{$]/.test(from.text + to.text)) return [];

    const name = key === "release" ? "release name" : key;
    return changeOf(renamedCluster, {
      subjects: allData,
      message: `the ${name} will change from "${from.text}" to "${to.text}"`,
      why: "That makes a new installation, which can't use the PVCs of the old one. Pruning may also delete them.",
      at,
      causes: [],
    });
  });
}

/** Reports a removed installation at the first link of its chain that is gone. */
function removalOf(
  [old]: OldAndNewFileTrees,
  { links, isDormant }: Route,
  later: readonly Route[],
): readonly Change[] {
  const isKept = (link: Link, index: number) =>
    later.some(({ links: others }) =>
      others.some(
        (other, place) =>
          other.from === link.from && others[place - 1]?.from === links[index - 1]?.from,
      ),
    );
  const cut = links.find((link, index) => !isKept(link, index));
  if (cut === undefined) return [];

  const message = `${old.idOf(old.fileOf(cut.at))} will no longer install this deployment`;
  if (isDormant) return [uncheckedChange(`${message}, but nothing seems to apply it`, cut.at)];
  return [uninstallation(message, cut.at)];
}

export function uninstallation(message: string, at: Change["at"]): Change {
  return changeOf(deletedDeployment, {
    subjects: allData,
    message,
    why: "A tool that prunes, such as Flux, Argo CD or Terraform, will uninstall it, which can delete its PVCs.",
    help: "Revert this change, unless you mean to remove the installation.",
    at,
    causes: [],
  });
}

/** Returns a change for each Terraform block that installed the deployment, and that its module no longer has. */
function removedBlocks(
  [old, now]: OldAndNewFileTrees,
  subjects: readonly Subject[],
): readonly Change[] {
  return subjects.flatMap(installingBlocks).flatMap(({ file, name, node }) => {
    const isKept = now
      .list(now.pathOf(old.idOf(old.paths.dirname(file))))
      .filter((path) => path.endsWith(".tf"))
      .some((path) => blocksIn(now, path).some((block) => block.name === name));
    const message = `${old.idOf(file)} will no longer install this deployment`;
    return isKept ? [] : uninstallation(message, node.at);
  });
}

/** Returns only a note for a deleted Compose file, values file or template, unless a tool installs it. */
export function withDeletionJudged(
  [old]: OldAndNewFileTrees,
  { difference, sides: [before, after] }: ComparedDeployment,
): Difference {
  const [subject] = before.subjects;
  const isDeleted = difference.changes.some(({ code }) => code === deletedDeployment.code);
  if (subject === undefined || after.subjects.length > 0 || !isDeleted) return difference;

  const { main, format, emitted, installation, nodes } = subject;
  const isGenerated = emitted !== undefined || difference.before?.stamp !== undefined;
  // An Application in another repository may sync any folder of manifests.
  const isManifest = format !== "compose" && nodes.some((node) => node.fields?.has("kind"));
  const { installers, kustomizations } = old.landmarks;
  const isNamed = [...installers, ...kustomizations]
    .filter(({ text }) => text.includes(old.paths.basename(main)))
    .map(({ name }) => old.absolute(name))
    .some((file) => namedFiles(old, file, leavesOfFile(old, file)).includes(main));
  const isInstalled =
    installation !== undefined ||
    isNamed ||
    before.routes.some(({ links }) => links.length > 0) ||
    installingBlocks(subject).length > 0;
  if (isGenerated || isManifest || isInstalled) return difference;

  return { ...difference, rank: "nothing", changes: [], unread: [], note: deletedFilesNote };
}

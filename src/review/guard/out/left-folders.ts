/**
 * Finds emitted files in folders that the program has left: no `out` setting names them as an output folder any more.
 * After `out` has changed, the new folder is empty and the cluster would seem new, while its `.env` and relative data
 * folders stay in the old folder.
 */
import {
  defineNotices,
  message,
  type Notice,
  uniqueNotices,
} from "../../../base/diagnostics/notice.ts";
import type { Host } from "../../../base/host/host.ts";
import { once } from "../../../base/text/once.ts";
import { outOf } from "../../../ir/target-settings.ts";
import { folderText } from "../../repository/files/folders.ts";
import {
  type Destination,
  destinationsOf,
  fromHere,
  isSameFolder,
  outLine,
} from "../destinations.ts";
import {
  type EmittedFiles,
  emittedBelow,
  emittedIn,
  emittedNear,
  filesOfCluster,
  isFromProgram,
  isOfCluster,
  mostFolders,
} from "../earlier/on-disk.ts";
import { filesOfFormerName } from "../earlier/renames.ts";
import { type BuildRequest, clusterNames, folderBuildsOf } from "../request.ts";

const notice = defineNotices({
  "incomplete-search": {
    effect: "none",
    text: message`milvusc only searched ${"count"} of the folders in ${"root"} for a previous build.
      If you changed \`out\`, move the old folder to the new location before you start the cluster`,
  },
  "other-target-files": {
    effect: "none",
    text: message`cluster "${"cluster"}" was also built for ${"otherTarget"}, in ${"folder"}. On ${"target"}, it
      will start without the data of that deployment (see \`milvusc explain moving-data\`).
      To keep those files up to date, add \`target ${"otherTarget"} { ${"out"} }\``,
  },
});

interface LeftFolders {
  /** For each `out` that has changed, the files in the folder that it named before. */
  readonly formerFiles: ReadonlyMap<Destination, EmittedFiles>;
  readonly errors: readonly string[];
  readonly warnings: readonly Notice[];
}

/** The disk is searched only if the folder of an `out` lacks its cluster's files. */
export const leftFolders = once((request: BuildRequest): LeftFolders => {
  const { host, sources, program, faulty = [] } = request;
  const accountedFor = [...clusterNames(program), ...faulty];
  const all = destinationsOf(host, program);
  const formerFiles = new Map<Destination, EmittedFiles>();
  const errors: string[] = [];
  const warnings: Notice[] = [];
  for (const { destination } of folderBuildsOf(request)) {
    if (destination === undefined || request.isNewCluster) continue;
    const { resolved, target, folder, at } = destination;
    const here = emittedIn(host, folder).filter(({ stamp }) => stamp.target === target.name);
    if (here.some((one) => isOfCluster(host, one, resolved))) continue;
    const root = sources.rootOf(at.source);
    const { found, isComplete } = emittedBelow(request, root);
    if (!isComplete) warnings.push(notice("incomplete-search", { count: mostFolders, root }));
    const left = found.filter((one) => !isNamedByOut(host, one, all));
    const own = filesOfCluster(host, left, resolved);
    // If the folder itself has the files of a former name, the comparison with them judges the rename.
    const renamed =
      here.length > 0 ? [] : filesOfFormerName(host, found, resolved, { accountedFor, root });
    const former = [...own, ...renamed.filter((one) => left.includes(one))].find(
      (one) => one.stamp.target === target.name && ![...formerFiles.values()].includes(one),
    );
    if (former !== undefined) {
      formerFiles.set(destination, former);
      continue;
    }
    for (const other of own) {
      const isStillBuilt = outOf(resolved.deployment, other.stamp.target) !== undefined;
      if (isStillBuilt || isSameFolder(host, other.folder, folder)) continue;
      if (request.hasScript && other.stamp.target === "compose" && target.name === "k8s")
        errors.push(keepFolderError(host, other, destination));
      else warnings.push(otherTargetWarning(host, other, destination));
    }
  }
  return { formerFiles, errors, warnings: uniqueNotices(warnings) };
});

/** The files of clusters that their program no longer has, in folders that the build does not write. */
export function removedClusters(request: BuildRequest): readonly EmittedFiles[] {
  const { host, program, programFiles } = request;
  const all = destinationsOf(host, program);
  return candidatesForRemoval(request, all).filter(
    (one) =>
      !clusterNames(program).includes(one.stamp.cluster) &&
      !isNamedByOut(host, one, all) &&
      programFiles.some(({ name }) => isFromProgram(host, one, name)),
  );
}

function candidatesForRemoval(
  request: BuildRequest,
  all: readonly Destination[],
): readonly EmittedFiles[] {
  const { host, sources, program, programFiles, out } = request;
  const { dirname } = host.paths;
  // As long as the program has any cluster, the comparison of the folder finds the removed ones.
  if (out !== undefined)
    return program.length === 0 && request.compare !== "never" ? emittedNear(host, [out]) : [];
  if (request.cluster !== undefined) return [];
  if (all.length === 0) {
    const roots = new Set(programFiles.map((file) => sources.rootOf(file)));
    return [...roots].flatMap((root) => emittedBelow(request, root).found);
  }
  const programFolders = programFiles.map(({ name }) => fromHere(host, dirname(name)));
  return emittedNear(host, [...programFolders, ...all.map(({ folder }) => dirname(folder))]);
}

/**
 * Whether the files' folder is still the `out` of their cluster and target. If no cluster of that name has an `out`, as
 * after a rename, the `out` of any cluster counts.
 */
function isNamedByOut(
  host: Host,
  { folder, stamp }: EmittedFiles,
  all: readonly Destination[],
): boolean {
  const own = all.filter(({ resolved }) => resolved.deployment.name === stamp.cluster);
  return (own.length > 0 ? own : all).some(
    (one) => one.target.name === stamp.target && isSameFolder(host, one.folder, folder),
  );
}

/** Asks to keep the folder, because the script that moves data from Compose to Kubernetes works within one folder. */
function keepFolderError(host: Host, { folder }: EmittedFiles, { resolved }: Destination): string {
  return (
    `to migrate the data of cluster "${resolved.deployment.name}" from Compose, keep its current output ` +
    `folder by using \`target k8s { ${outLine(host, resolved, folder)} }\`. You can change \`out\` after the migration.`
  );
}

function otherTargetWarning(
  host: Host,
  { folder, stamp }: EmittedFiles,
  { resolved, target }: Destination,
): Notice {
  return notice("other-target-files", {
    cluster: stamp.cluster,
    otherTarget: stamp.target,
    folder: folderText(folder),
    target: target.name,
    out: outLine(host, resolved, folder),
  });
}

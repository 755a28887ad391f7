/** `diff DIR --against REF` and `diff DIR DIR`: compares each deployment that either side has. */

import { createGitTree } from "../../base/host/git.ts";
import type { ListedCommit } from "../../base/host/host.ts";
import type { Difference } from "../../review/changes/difference.ts";
import { originalsIn, snapshotsIn } from "../../review/changes/files/folder.ts";
import { sideOf } from "../../review/changes/files/snapshot.ts";
import { declares } from "../../review/guard/earlier/on-disk.ts";
import type { Inventory } from "../../review/repository/deployments/inventory.ts";
import { folderText, readFolder } from "../../review/repository/files/folders.ts";
import { type Compared, compare } from "../../review/repository/pairs/compare.ts";
import { compareAll, findAll, type Outcome } from "../../review/repository/pipeline.ts";
import type { Session } from "../../review/repository/session.ts";
import { mentionsMilvus } from "../../view/find/signs.ts";
import type { Call } from "../command.ts";
import { selectClusters } from "../compiler.ts";
import {
  type Base,
  baseOf,
  noDeployment,
  readAgainst,
  withUncomparedFiles,
  withUnreadImport,
} from "./operands.ts";
import { sessionOf } from "./plan.ts";

/** What the search has found on the two sides. */
export interface FolderSearch {
  readonly session: Session;
  readonly old: Inventory;
  readonly now: Inventory;
  /** Both are set with `--against`. */
  readonly base: Base | undefined;
  readonly git: ListedCommit | undefined;
}

/** With `ref`, both folders are the same. "one-deployment" means that each side must be read as it is named. */
export async function searchFolders(
  call: Call,
  oldFolder: string,
  newFolder: string,
  ref: string | undefined,
): Promise<FolderSearch | "one-deployment"> {
  const { host } = call;
  const base = ref === undefined ? undefined : baseOf(call, ref, newFolder);
  const git = base && createGitTree(host, base.commit);
  // `diff deploy .` compares the output of a build with the programs.
  if (!git && originalsIn(readFolder(host, oldFolder, undefined)).length > 0)
    return "one-deployment";
  const session = sessionOf(call, git);
  const [old, now] = selected(call, ...(await findAll(session, oldFolder, newFolder)));
  const search = { session, old, now, base, git };
  if (session.projects.current.diagnostics.length > 0) return search;
  const mayDeploy = ({ files, landmarks }: Inventory): boolean =>
    files.length + landmarks.templates.length > 0 ||
    landmarks.charts.some(({ text }) => mentionsMilvus(text));
  if (!git) {
    const areTrees =
      now.programs.length === 0 && mayDeploy(old) && (old.files.length === 0 || mayDeploy(now));
    return areTrees ? search : "one-deployment";
  }
  if ([old, now].some((side) => side.programs.length > 0 || mayDeploy(side))) return search;
  // The search leaves out excluded and very short files, which count in a folder that the user names.
  const named = [git, host].map((files) =>
    readFolder(files, newFolder, session.root, session.given),
  );
  const snapshots = (await Promise.all(named.map(snapshotsIn))).flat();
  const hasDeployment = (await Promise.all(snapshots.map(sideOf))).some(
    ({ value }) => value !== undefined,
  );
  const isMisspelt = [git, host].every((files) => files.kindOf(newFolder) === "nothing");
  return hasDeployment || isMisspelt ? "one-deployment" : search;
}

export async function compareFolders(
  call: Call,
  { session, old, now, base, git }: FolderSearch,
): Promise<Outcome> {
  const { diagnostics } = session.projects.current;
  if (diagnostics.length > 0) return { differences: [], errors: diagnostics, warnings: [] };
  const history = base &&
    git && { commit: git, compareEarlier: (path: string) => compareRepaired(call, base, path) };
  const outcome = await compareAll(session, old, now, history);
  if (outcome.differences.length + outcome.errors.length === 0) {
    // A repository may get its gate before its Milvus. Any other folder without one is probably a wrong path.
    const { paths, cwd } = call.host;
    if (!git || paths.resolve(cwd, git.top) !== paths.resolve(cwd, now.folder))
      throw noDeployment(now.folder);
    return { ...outcome, differences: [withoutMilvus(now.folder)] };
  }
  if (base === undefined) return outcome;
  const folders = now.files.map(({ side }) => call.host.paths.join(side.prefix, "x", ".."));
  return {
    ...outcome,
    differences: await withUncomparedFiles(session, base, outcome.differences, folders),
    warnings: [...base.warnings, ...outcome.warnings],
  };
}

function withoutMilvus(folder: string): Difference {
  const sides = { before: undefined, after: undefined };
  const findings = { changes: [], warnings: [], diagnostics: [] };
  return {
    cluster: folderText(folder),
    target: "repository",
    rank: "nothing",
    note: "no Milvus found",
    ...sides,
    ...findings,
  };
}

/** With `--cluster`, only the programs count that have this cluster on either side. */
function selected(call: Call, old: Inventory, now: Inventory): readonly [Inventory, Inventory] {
  const cluster = call.value("cluster");
  if (cluster === undefined || now.programs.length === 0) return [old, now];
  const clustersOf = ({ side }: Inventory["programs"][number]) => ("errors" in side ? [] : side);
  const meantIn = ({ programs }: Inventory): Inventory["programs"] => {
    const declaring = programs.filter((program) =>
      "errors" in program.side
        ? declares(program.texts?.[0] ?? "", cluster)
        : program.side.some(({ deployment }) => deployment.name === cluster),
    );
    // An error may hide the declaration.
    return declaring.length > 0 ? declaring : programs.filter(({ side }) => "errors" in side);
  };
  // This throws, and suggests a similar name.
  if (meantIn(now).length === 0) selectClusters(now.programs.flatMap(clustersOf), cluster);
  const paths = [old, now].flatMap(meantIn).map(({ path }) => path);
  const narrowed = (all: Inventory): Inventory => ({
    ...all,
    programs: all.programs.filter(({ path }) => paths.includes(path)),
    files: [],
  });
  return [narrowed(old), narrowed(now)];
}

/** The commit has errors in this file, so it is compared with an earlier commit. */
async function compareRepaired(call: Call, base: Base, path: string): Promise<Compared> {
  const { session, versions, warnings, unreadImport } = await readAgainst(call, base, path);
  if ("errors" in versions) return { value: [], diagnostics: versions.errors };
  const { value, diagnostics } = await compare(session, versions);
  const differences = value
    .map((one) => withUnreadImport(one, unreadImport))
    .map((one) => ({ ...one, warnings: [...warnings, ...one.warnings] }));
  return { value: differences, diagnostics };
}

/**
 * Compares the files that a build would write into one folder with the "earlier files": those that each cluster is
 * assumed to run from. They are usually in the same folder. If not, they are recovered from Git or another folder.
 */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { defineNotices, message, type Notice } from "../../base/diagnostics/notice.ts";
import { dockerNetworksOf } from "../../ir/target-settings.ts";
import type { Difference } from "../changes/difference.ts";
import { folderText, hasApplication } from "../repository/files/folders.ts";
import type { EarlierFiles, NoEarlierFiles } from "./earlier/search.ts";
import type { FileState, NewFiles } from "./file-states.ts";
import { type BuildRequest, clusterNames, type FolderBuild } from "./request.ts";

const notice = defineNotices({
  "assumed-new": {
    effect: "none",
    text: message`milvusc assumed that cluster "${"name"}" is new, so it had nothing to check for data loss.
      The cluster may already exist, though, because ${"doubt"}`,
  },
});

export interface FolderComparison {
  /** The changes from the files that the folder has. */
  readonly inFolder: readonly Difference[];
  /** The changes from earlier files that only Git or another folder has. */
  readonly recovered: readonly Difference[];
  /** What was compared with, such as "the earlier files in deploy". */
  readonly baselines: readonly string[];
  /** The clusters without earlier files. */
  readonly newClusters: readonly NewCluster[];
  /** The errors that prevented a comparison. */
  readonly errors: readonly Diagnostic[];
}

interface NewCluster extends NoEarlierFiles {
  readonly name: string;
}

interface PlannedFiles {
  readonly states: readonly FileState[];
  readonly outputs: readonly NewFiles[];
  /** The folder with the earlier files, if the program's `out` setting now names another one. */
  readonly formerFolder: string | undefined;
}

// These modules are loaded on demand, because they load slowly and a build that changes nothing needs neither.
const comparing = () => import("./earlier/comparison.ts");
const searching = () => import("./earlier/search.ts");

/** Git and other folders are read only for a cluster whose files are missing here, wholly or in part. */
export async function compareFolder(
  request: BuildRequest,
  build: FolderBuild,
  { states, outputs, formerFolder }: PlannedFiles,
): Promise<FolderComparison> {
  const here =
    formerFolder !== undefined || needsComparison(request, build, states)
      ? await (await comparing()).compareWithFolder(request, build, formerFolder)
      : { value: [], diagnostics: [] };
  const inFolder = new Set(here.value);
  const errors = [...here.diagnostics];
  const recovered: Difference[] = [];
  const baselines: string[] = [];
  const newClusters: NewCluster[] = [];

  /** Compares with recovered files, and records the result. Returns false if that gave no comparison. */
  const recover = async (earlier: EarlierFiles, output: NewFiles): Promise<boolean> => {
    const { compareWithEarlier, baselineText } = await comparing();
    const { value, diagnostics } = await compareWithEarlier(request, build, earlier, output);
    recovered.push(...value);
    errors.push(...diagnostics);
    if (value.length > 0) baselines.push(baselineText(earlier));
    return value.length > 0;
  };

  // These clusters still exist or have a successor, so none of them can be the former name of another cluster.
  const accountedFor = [
    ...clusterNames(build.program),
    ...(request.faulty ?? []),
    ...here.value.flatMap(({ before }) => before?.cluster ?? []),
  ];
  for (const output of outputs) {
    const { name } = output.resolved.deployment;
    const own = here.value.filter((one) => one.cluster === name && one.target === output.target);
    for (const difference of own) {
      const completed = (await searching()).completedFromGit(request.host, difference.before);
      if (completed && (await recover(completed, output))) inFolder.delete(difference);
    }
    if (output.states[0]?.state === "unchanged" || own.some(({ before }) => before)) continue;
    const found = request.isNewCluster
      ? {}
      : await (await searching()).findEarlier(request, output, accountedFor);
    if (!("stamp" in found)) newClusters.push({ ...found, name });
    else if (!(await recover(found, output)))
      newClusters.push({
        name,
        doubt: `it has a previous build in ${folderText(found.folder)} that couldn't be compared`,
      });
    // Earlier files were found, so the result "new" is dropped, unless it reports harm to the user's application.
    else
      for (const one of own)
        if (!one.hidesApplicationFile && one.changes.length === 0) inFolder.delete(one);
  }
  const local = [...inFolder].flatMap((one) => baselineIn(build.folder, one));
  return {
    inFolder: [...inFolder],
    recovered,
    baselines: [...new Set([...local, ...baselines])],
    newClusters,
    errors,
  };
}

function needsComparison(
  { host, compare, hasScript }: BuildRequest,
  { present, clusters, targets }: FolderBuild,
  states: readonly FileState[],
): boolean {
  // A leftover `allow data-left-behind` is reported even if no file changes.
  const acceptsLoss = clusters.some(({ deployment }) =>
    deployment.allowances.some(({ code }) => code === "data-left-behind"),
  );
  const differs = states.some(({ state }) => state !== "unchanged" && state !== "kept");
  return (
    compare === "always" ||
    (present.files.length > 0 && (acceptsLoss || differs || hasScript)) ||
    (targets.some(({ name }) => name === "compose") &&
      (hasApplication(host, present) ||
        clusters.some(({ deployment }) => dockerNetworksOf(deployment).length > 0)))
  );
}

/** Says what was compared with: the name of a hand-written file, or the folder of emitted files. */
function baselineIn(folder: string, { before, after }: Difference): readonly string[] {
  if (before === undefined || after === undefined) return [];
  const [file] = before.files;
  if (before.stamp === undefined && file && "name" in file) return [file.name];
  return [`the previous build in ${folderText(folder)}`];
}

/** The line that says why a cluster without earlier files may be running all the same. Empty if there is no doubt. */
export function warnIfAssumedNew({ name, doubt }: NewCluster): readonly Notice[] {
  return doubt === undefined ? [] : [notice("assumed-new", { name, doubt })];
}

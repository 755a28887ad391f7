/**
 * Compares an old and a new version of a project, for `build --out`, `diff` and the API. Each version, or "side", is a
 * compiled program or a folder of YAML files. Both sides become snapshots (the files of one cluster for one target),
 * which are paired and then compared.
 *
 * A program is generated in memory. Its files still need a folder, because the folder decides what `./data` and `.env`
 * mean. They get the folder of their `out` setting, or else the subfolder that a build would use (`CLUSTER/` for
 * several clusters, `TARGET/` for several targets), or else the folder of the other side's files.
 */

import {
  type Diagnostic,
  hasErrors,
  isError,
  type Result,
} from "../../../base/diagnostics/diagnostic.ts";
import type { Notice } from "../../../base/diagnostics/notice.ts";
import { isSame } from "../../../base/fields.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { comparePair, type Difference } from "../difference.ts";
import { isUnaccepted } from "../kind.ts";
import type { LoadPlatform, TargetEntry } from "../platform.ts";
import { removalFor } from "../procedures/removal.ts";
import { differenceWithoutSecrets } from "../secrets.ts";
import type { Rebuild } from "../shell.ts";
import { counterpartOf, predecessors, snapshotsIn } from "./folder.ts";
import { sharedDisks } from "./neighbours.ts";
import { dataLocationInputs, warnOfOtherTarget } from "./other-targets.ts";
import { pairUp, type SnapshotPair } from "./pairing.ts";
import { withSamePlaceholders } from "./placeholders.ts";
import { withNewlySharedData } from "./sharing.ts";
import {
  generated,
  type LoadedTarget,
  type Snapshot,
  sideOf,
  treeOf,
  type YamlFolder,
} from "./snapshot.ts";

type Clusters = readonly Resolved[];
/** One of the two things that `diff` compares. */
export type DiffSide = Clusters | YamlFolder;

export interface ComparisonRequest {
  /** All targets, the default one first. */
  readonly entries: readonly TargetEntry[];
  readonly loadPlatform: LoadPlatform;
  /** The targets of `--target`. If this is empty, the old files or the program's `target` blocks decide. */
  readonly targets: readonly string[];
  readonly cluster?: string | undefined;
  /** The paths of the new programs, relative to the old folder. The headers of emitted files have such paths. */
  readonly sources?: readonly string[];
  /** The old and the new output folder, if they are known and the new side is a program. */
  readonly outputFolders?: readonly [YamlFolder, YamlFolder] | undefined;
  /** The output folder of each cluster and target, if the programs have `out` settings. Replaces `outputFolders`. */
  readonly clusterOutputs?: readonly OutputPlacement[] | undefined;
  /** Set by `diff --against`: replaces generated files by the committed ones, if another release wrote those. */
  readonly withBuiltFiles?: (pair: SnapshotPair) => Promise<SnapshotPair>;
  /** Set by `build`, where `cluster` and `targets` decide about subfolders. Otherwise they only select. */
  readonly isBuild?: boolean;
  /** The arguments for printed `milvusc build` commands. The comparison adds `--cluster` and `--target`. */
  readonly rebuild: Rebuild;
}

/** The output folder of one cluster and target. */
export interface OutputPlacement {
  readonly resolved: Resolved;
  readonly target: string;
  /** Undefined if this cluster has no `out` setting, although other clusters have one. */
  readonly baseFolder: YamlFolder | undefined;
}

interface SnapshotsToPair {
  readonly earlier: readonly Snapshot[];
  readonly later: readonly Snapshot[];
  /** What keeps the new side from being generated. */
  readonly errors?: readonly Diagnostic[];
  /** The targets that one build writes together. */
  readonly targetsOfBuild?: readonly string[] | undefined;
}

/** Returns one difference for each pair of snapshots, or the errors that prevent a comparison. */
export async function compareVersions(
  before: DiffSide,
  after: DiffSide,
  request: ComparisonRequest,
): Promise<Result<readonly Difference[]>> {
  const {
    earlier,
    later,
    errors = [],
    targetsOfBuild,
  } = await snapshotsToPair(before, after, request);
  if (errors.length > 0) return { value: [], diagnostics: errors };
  const differences: Difference[] = [];
  for (const pair of await pairUp(earlier, later)) {
    if (pair.after === undefined && request.cluster !== undefined) continue;
    const { cluster, target, folder } = pair.after ?? pair.before;
    // One of several clusters gets no subfolder only if it is built with `--cluster`.
    const needsClusterFlag =
      isProgram(after) && after.length > 1 && !folder.startsWith(`${cluster}/`);
    const selection = {
      target: targetsOfBuild ?? [target],
      cluster: needsClusterFlag ? [cluster] : [],
    };
    const options = { ...selection, ...request.rebuild.options };
    const out = outOf(pair.after ?? pair.before, request);
    const difference = await comparePair(
      await withSamePlaceholders((await request.withBuiltFiles?.(pair)) ?? pair),
      { ...request.rebuild, options, out },
      earlier,
      request.loadPlatform,
    );
    const more = request.targets.length === 0 ? await risksOnOtherTargets(difference, request) : [];
    // `build` reports the rule `shared-data-folder` instead.
    const shared =
      request.isBuild || pair.after === undefined ? [] : await sharedDisks(pair.after, later);
    differences.push({
      ...difference,
      removal: await removalFor(
        difference,
        later,
        { ...request.rebuild, out },
        request.loadPlatform,
      ),
      warnings: [...difference.warnings, ...more, ...shared],
    });
  }
  const all = request.isBuild ? differences : withNewlySharedData(differences);
  return { value: await Promise.all(all.map(differenceWithoutSecrets)), diagnostics: [] };
}

/**
 * The `--out` for printed commands. If the output has moved to another folder, `given.folder` is set and already part
 * of each path, so the result is ".".
 */
function outOf({ baseFolder }: Snapshot, { clusterOutputs, rebuild }: ComparisonRequest): string {
  if (clusterOutputs === undefined || baseFolder === undefined) return rebuild.out;
  return baseFolder.given.folder === undefined ? baseFolder.prefix.slice(0, -1) || "." : ".";
}

function isProgram(side: DiffSide): side is Clusters {
  return Array.isArray(side);
}

async function snapshotsToPair(
  before: DiffSide,
  after: DiffSide,
  request: ComparisonRequest,
): Promise<SnapshotsToPair> {
  const errors =
    request.isBuild || (await isUnchangedDeployment(before, after))
      ? []
      : (await Promise.all([before, after].map(syntaxErrors))).flat();
  if (errors.length > 0) return { earlier: [], later: [], errors };
  if (request.clusterOutputs && isProgram(before) !== isProgram(after))
    return await programAndOtherFolder(before, after, request);
  if (!isProgram(after)) return await anyToFolder(before, after, request);
  return await (isProgram(before)
    ? programToProgram(before, after, request)
    : folderToProgram(before, after, request));
}

/** Whether both sides are the same texts, and deploy Milvus. Invalid YAML, such as a template, is then no error. */
async function isUnchangedDeployment(before: DiffSide, after: DiffSide): Promise<boolean> {
  if (isProgram(before) || isProgram(after)) return false;
  const texts = ({ files }: YamlFolder) => files.map(({ text }) => text);
  return isSame(texts(before), texts(after)) && (await snapshotsIn(after)).length > 0;
}

/**
 * The YAML errors of a side, so that a broken file is not mistaken for a missing deployment. Broken files beside a
 * recognized deployment are ignored, unless the user named them on the command line.
 */
async function syntaxErrors(side: DiffSide): Promise<readonly Diagnostic[]> {
  if (isProgram(side) || side.found) return [];
  if (!side.isExplicitFileList && (await snapshotsIn(side)).length > 0) return [];
  return (await Promise.all(side.files.map(treeOf))).flatMap(({ diagnostics }) => diagnostics);
}

/** The errors that keep the files of a side from being read. */
export async function readErrors(side: DiffSide): Promise<readonly Diagnostic[]> {
  const errors = await syntaxErrors(side);
  if (errors.length > 0 || isProgram(side)) return errors;
  const sides = await Promise.all((await snapshotsIn(side)).map(sideOf));
  return sides.flatMap(({ diagnostics }) => diagnostics.filter(isError));
}

function loadTargets(
  { entries }: ComparisonRequest,
  names: readonly string[],
): Promise<LoadedTarget[]> {
  const named = entries.filter(({ name }) => names.includes(name));
  return Promise.all(named.map(async (entry) => ({ entry, target: await entry.load() })));
}

function clusterName({ deployment }: Resolved): string {
  return deployment.name;
}

function targetBlocksOf(program: Clusters): readonly string[] {
  return program.flatMap(({ deployment }) => Object.keys(deployment.targets));
}

/** Splits the clusters of a program into those that `--cluster` selects and the names of the others. */
function select(program: Clusters, { cluster }: ComparisonRequest) {
  const chosen = program.filter((one) => clusterName(one) === (cluster ?? clusterName(one)));
  return { chosen, skipped: program.filter((one) => !chosen.includes(one)).map(clusterName) };
}

/** Generates the files for which `folderOf` has a folder, and collects the errors of those that a target refuses. */
function generate(
  program: Clusters,
  targets: readonly LoadedTarget[],
  folderOf: (cluster: Resolved, target: string) => string | undefined,
  baseFolder?: YamlFolder,
): { readonly later: readonly Snapshot[]; readonly errors: readonly Diagnostic[] } {
  const errors: Diagnostic[] = [];
  const later = targets.flatMap((loaded) =>
    program.flatMap((one) => {
      const folder = folderOf(one, loaded.entry.name);
      if (folder === undefined) return [];
      const limits = loaded.target.supports(one);
      errors.push(...limits.filter(isError));
      return hasErrors(limits) ? [] : generated(one, loaded, folder, baseFolder);
    }),
  );
  return { later, errors };
}

/** Generates each cluster for the targets and folders that its `out` settings name. */
async function generatePlaced(
  program: Clusters,
  request: ComparisonRequest,
): Promise<ReturnType<typeof generate>> {
  const own = (request.clusterOutputs ?? []).filter(({ resolved }) => program.includes(resolved));
  const all = await Promise.all(
    own.map(async ({ resolved, target, baseFolder }) => {
      const folder = baseFolder === undefined ? `${clusterName(resolved)}/` : "";
      return generate([resolved], await loadTargets(request, [target]), () => folder, baseFolder);
    }),
  );
  return { later: all.flatMap((one) => one.later), errors: all.flatMap((one) => one.errors) };
}

/**
 * The snapshots of a folder of files, and of a program whose `out` names another folder. Either may be the old side.
 */
async function programAndOtherFolder(
  before: DiffSide,
  after: DiffSide,
  request: ComparisonRequest,
): Promise<SnapshotsToPair> {
  const snapshotsOf = async (side: DiffSide) =>
    isProgram(side) ? await generatePlaced(side, request) : { later: await snapshotsIn(side) };
  return { earlier: (await snapshotsOf(before)).later, ...(await snapshotsOf(after)) };
}

async function programToProgram(
  before: Clusters,
  after: Clusters,
  request: ComparisonRequest,
): Promise<SnapshotsToPair> {
  const names =
    request.targets.length > 0 ? request.targets : targetBlocksOf([...before, ...after]);
  const targets = await loadTargets(
    request,
    names.length > 0 ? names : [request.entries[0]?.name ?? ""],
  );
  const folderIn = (own: Clusters, other: Clusters) => (one: Resolved, target: string) => {
    const sameName = other.filter((each) => clusterName(each) === clusterName(one));
    const perhapsRenamed = other.filter(
      (each) => !own.map(clusterName).includes(clusterName(each)),
    );
    const [mine, theirs] = [
      targetBlocksOf([one]),
      targetBlocksOf(sameName.length > 0 ? sameName : perhapsRenamed),
    ];
    // Adding or removing a `target` block changes only settings. Replacing one block by another changes the target.
    const switchesTarget =
      request.targets.length === 0 && mine.some((name) => !theirs.includes(name));
    if (switchesTarget && theirs.includes(target) && !mine.includes(target)) return undefined;
    return own.length > 1 && request.cluster === undefined ? `${clusterName(one)}/` : "";
  };
  const { chosen, skipped } = select(after, request);
  const oldSideHasCluster = before.some((one) => clusterName(one) === request.cluster);
  const old = oldSideHasCluster
    ? select(before, request).chosen
    : before.filter((one) => !skipped.includes(clusterName(one)));
  if (request.clusterOutputs !== undefined)
    return {
      earlier: (await generatePlaced(old, request)).later,
      ...(await generatePlaced(chosen, request)),
    };
  return {
    earlier: generate(old, targets, folderIn(before, after), request.outputFolders?.[0]).later,
    ...generate(chosen, targets, folderIn(after, before), request.outputFolders?.[1]),
  };
}

async function folderToProgram(
  baseFolder: YamlFolder,
  after: Clusters,
  request: ComparisonRequest,
): Promise<SnapshotsToPair> {
  const all = request.isBuild ? [] : await snapshotsIn(baseFolder);
  const found = [...new Set(all.map(({ target }) => target))];
  const names = request.targets.length > 0 ? request.targets : found;
  const targets = await loadTargets(request, names);
  const { chosen, skipped } = select(after, request);
  const hasClusterFolders =
    chosen.length > 1 ||
    (after.length > 1 && all.some(({ folder, cluster }) => folder.startsWith(`${cluster}/`)));
  const hasTargetFolders =
    all.some(({ folder, target }) => `/${folder}`.endsWith(`/${target}/`)) ||
    (names.length > 1 && names.some((name) => !found.includes(name)));
  const targetsOfBuild = hasTargetFolders ? [...new Set([...found, ...names])] : undefined;
  if (!baseFolder.isExplicitFileList) {
    const folderOf = (one: Resolved, target: string) =>
      (hasClusterFolders ? `${clusterName(one)}/` : "") + (hasTargetFolders ? `${target}/` : "");
    const plan = generate(chosen, targets, folderOf, request.outputFolders?.[1] ?? baseFolder);
    const earlier = await predecessors(baseFolder, plan.later, {
      sources: request.sources ?? [],
      skipped,
    });
    if (earlier.length > 0 || all.length === 0) return { ...plan, earlier, targetsOfBuild };
  }
  // A build would replace none of the old files. The new files are compared as if they lay where the old ones do.
  const earlier = all
    .filter(({ cluster }) => !skipped.includes(cluster))
    .map((one) => ({ ...one, isLeftInPlace: !names.includes(one.target) }));
  return { ...generate(chosen, targets, subfolderAsIn(all), baseFolder), earlier, targetsOfBuild };
}

/** Puts a generated cluster into the subfolder that it has among `all`, so that relative paths mean the same. */
function subfolderAsIn(all: readonly Snapshot[]): (cluster: Resolved, target: string) => string {
  return (cluster, target) => {
    const own = all.filter((one) => one.target === target);
    const sameName = own.find((one) => one.cluster === clusterName(cluster));
    return (sameName ?? (own.length === 1 ? own[0] : undefined))?.folder ?? "";
  };
}

async function anyToFolder(
  before: DiffSide,
  after: YamlFolder,
  request: ComparisonRequest,
): Promise<SnapshotsToPair> {
  const { targets, cluster } = request;
  // `--cluster` and `--target` select among emitted files. Hand-written ones are a single deployment.
  const isChosen = (one: Snapshot) =>
    one.stamp === undefined ||
    (one.cluster === (cluster ?? one.cluster) &&
      (targets.length === 0 || targets.includes(one.target)));
  const later = (await snapshotsIn(after)).filter(isChosen);
  if (!isProgram(before)) {
    const earlier = (await snapshotsIn(before)).filter(isChosen);
    const [old, now] = [earlier[0], later[0]];
    // If only one side is recognized, as after Helm values were emptied, the other is read in the same format.
    if (old && !now) return { earlier, later: [await counterpartOf(old, after)] };
    if (now && !old && before.files.length > 0)
      return { earlier: [await counterpartOf(now, before)], later };
    return { earlier, later };
  }
  const used = await loadTargets(
    request,
    targets.length > 0 ? targets : later.map(({ target }) => target),
  );
  const old = generate(select(before, request).chosen, used, subfolderAsIn(later), after);
  return { earlier: old.later, later, errors: old.errors };
}

/** Warns of data at risk on the other targets, because a program without a `target` block may be built for any. */
async function risksOnOtherTargets(
  { before, after, changes, target }: Difference,
  request: ComparisonRequest,
): Promise<readonly Notice[]> {
  const [old, now] = [before?.resolved, after?.resolved];
  if (old === undefined || now === undefined || changes.some(isUnaccepted)) return [];
  const hasBlock = [old, now].every((one) => targetBlocksOf([one]).length > 0);
  if (hasBlock || isSame(dataLocationInputs(old), dataLocationInputs(now))) return [];
  const warnings: Notice[] = [];
  for (const { name } of request.entries.filter((one) => one.name !== target)) {
    const { value } = await compareVersions([old], [now], {
      entries: request.entries,
      loadPlatform: request.loadPlatform,
      targets: [name],
      rebuild: request.rebuild,
    });
    const lost = value.flatMap((one) => one.changes.filter(isUnaccepted));
    if (lost.length > 0) warnings.push(warnOfOtherTarget(name, lost));
  }
  return warnings;
}

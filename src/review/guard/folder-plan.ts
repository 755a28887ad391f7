/**
 * Plans a build for one output folder, without writing anything: which files change, what that does to the running
 * clusters, and whether the build must be refused.
 */

import { produceAll } from "../../../targets/shared/produce.ts";
import { readStamp } from "../../../targets/shared/stamp.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { uniqueNotices } from "../../base/diagnostics/notice.ts";
import { type Host, UsageError } from "../../base/host/host.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { toolVersion } from "../../base/version.ts";
import type { Resolved } from "../../ir/origins.ts";
import { readEnvFiles } from "../../view/project/env-files.ts";
import type { Difference } from "../changes/difference.ts";
import { labelOf } from "../changes/subject.ts";
import { findIncluder, readFolder, sourceFrom } from "../repository/files/folders.ts";
import { contentOf } from "../repository/files/sources.ts";
import { targetEntries } from "../targets.ts";
import { compareFolder, type FolderComparison } from "./compare.ts";
import { destinationsOf, isSameFolder } from "./destinations.ts";
import {
  type BuildOutput,
  compareWithDisk,
  type FileState,
  mayBeMerged,
  type NewFiles,
  newFilesOf,
} from "./file-states.ts";
import { type BuildRequest, clusterNames, type FolderBuild } from "./request.ts";
import { hasSecrets } from "./secret-files.ts";
import type { FolderVerdict } from "./verdict.ts";

export interface FolderPlan {
  readonly folder: string;
  readonly states: readonly FileState[];
  readonly outputs: readonly NewFiles[];
  /** The comparison with the earlier files. Missing for `--check` and `--stage`, which replace nothing. */
  readonly comparison?: FolderComparison;
  /** Whether the changes are safe. Missing if there are no earlier files to judge by. */
  readonly verdict?: FolderVerdict | undefined;
  readonly diagnostics: readonly Diagnostic[];
  /** Set if the new files replace those of a merge conflict. */
  readonly endsConflict?: true;
  /**
   * Why nothing may be written:
   * - `short-login`: `.env` has a user name or password that the object store rejects.
   * - `unsafe-change`: data is at risk, or a script must make the change.
   * - `application-in-the-way`: the Compose file of the user's application would be overwritten.
   * - `files-in-the-way`: edited or foreign files would be overwritten. `--force` overcomes only this refusal.
   */
  readonly refusal:
    | "short-login"
    | "unsafe-change"
    | "application-in-the-way"
    | "files-in-the-way"
    | undefined;
}

/** `formerFolder` is the folder with the cluster's earlier files, if its `out` setting now names another one. */
export async function planFolder(
  request: BuildRequest,
  build: FolderBuild,
  formerFolder: string | undefined,
): Promise<FolderPlan> {
  const { host, stage: folder = build.folder, isForced = false } = request;
  const onDisk = await compareWithDisk(host, folder, await emit(request, build), isForced);
  const merge = onDisk.some(mayBeMerged)
    ? await (await import("./merge-conflict.ts")).readMerge(host, folder, onDisk)
    : undefined;
  if (merge === undefined) return await planStates(request, build, onDisk, formerFolder);

  // The cluster may run from either side.
  const planAgainst = (side: Host): Promise<FolderPlan> => {
    const present = readFolder(side, folder, request.root, request.given);
    return planStates(
      { ...request, host: side },
      { ...build, present },
      merge.states,
      formerFolder,
    );
  };
  const [ours, theirs] = [await planAgainst(merge.ours), await planAgainst(merge.theirs)];
  const unsafe = [ours, theirs].find(({ verdict }) => verdict?.outcome === "failed");
  if (unsafe?.verdict === undefined) return { ...joinSides(ours, theirs), endsConflict: true };

  // The steps that move data need the old files, without markers.
  return { ...unsafe, verdict: { ...unsafe.verdict, moves: [], advice: merge.advice } };
}

/** Returns our plan, with each change and finding that only their side has. */
function joinSides(ours: FolderPlan, theirs: FolderPlan): FolderPlan {
  if (ours.verdict === undefined || theirs.verdict === undefined)
    return ours.verdict ? ours : theirs;

  const all = [...ours.verdict.differences, ...theirs.verdict.differences];
  const byOutput = Map.groupBy(all, ({ cluster, target }) => `${cluster} ${target}`);
  const differences = [...byOutput.values()].map((sides) => ({
    ...(sides[0] as Difference),
    warnings: uniqueNotices(sides.flatMap(({ warnings }) => warnings)),
    changes: uniqueBy(
      sides.flatMap(({ changes }) => changes),
      (change) => `${labelOf(change)} ${change.message}`,
    ),
  }));

  // An `allow` is unused only if neither side needs it.
  const findings = Map.groupBy(
    [...ours.diagnostics, ...theirs.diagnostics],
    ({ message, primary }) => [message, primary.start].join("\n"),
  );
  const diagnostics = [...findings.values()].flatMap(([finding, same]) =>
    finding && (finding.code !== "unused-allow" || same) ? finding : [],
  );
  return { ...ours, diagnostics, verdict: { ...ours.verdict, differences, diagnostics } };
}

async function planStates(
  request: BuildRequest,
  build: FolderBuild,
  states: readonly FileState[],
  formerFolder: string | undefined,
): Promise<FolderPlan> {
  const { host, stage: folder = build.folder } = request;
  const outputs = newFilesOf(host, folder, states, build.clusters);
  const areFilesInTheWay = states.some(({ state }) => state === "refused");
  const refusal = areFilesInTheWay ? "files-in-the-way" : undefined;
  const files: FolderPlan = { folder, states, outputs, diagnostics: [], refusal };
  if (request.compare === "never") return files;

  const comparison = await compareFolder(request, build, { states, outputs, formerFolder });
  const logins = await loginErrors(host, outputs);
  if (logins.length > 0)
    return { ...files, comparison, diagnostics: logins, refusal: "short-login" };
  const { inFolder, recovered, errors } = comparison;
  if (inFolder.length + recovered.length + errors.length === 0) return { ...files, comparison };

  const { verdictOn } = await import("./verdict.ts");
  const verdict = await verdictOn(request, comparison, folder, states);
  const plan = { ...files, comparison, verdict, diagnostics: verdict.diagnostics };
  if (verdict.outcome === "failed") return { ...plan, refusal: "unsafe-change" };
  const isApplicationInTheWay =
    areFilesInTheWay && inFolder.some(({ hidesApplicationFile }) => hidesApplicationFile);
  return isApplicationInTheWay ? { ...plan, refusal: "application-in-the-way" } : plan;
}

async function emit({ host, faulty = [] }: BuildRequest, build: FolderBuild): Promise<BuildOutput> {
  const { folder, clusters, targets, present } = build;
  const [built, declared] = [clusterNames(clusters), [...clusterNames(build.program), ...faulty]];
  const twice = built.find((name, index) => built.indexOf(name) < index);
  if (twice !== undefined)
    throw new UsageError(
      `two clusters are named "${twice}", and both would write the same files`,
      "Build each of them into a separate folder.",
    );
  const isDestination =
    clusters.length === 1 &&
    targets.length === 1 &&
    destinationsOf(host, clusters).some(
      (one) => one.target === targets[0] && isSameFolder(host, one.folder, folder),
    );
  // In the folder that its `out` names, a renamed cluster may replace the files that it had under its former name.
  const formerNames = (isDestination ? present.files : [])
    .flatMap(({ path, text }) => (path.includes("/") ? [] : (readStamp(text)?.cluster ?? [])))
    .filter((name) => !declared.includes(name));
  const emitters = await Promise.all(
    targetEntries.filter((entry) => targets.includes(entry)).map((entry) => entry.load()),
  );
  const sourceOf = (cluster: Resolved): string => sourceFrom(host, folder, cluster);
  return {
    files: produceAll(clusters, emitters, { toolVersion, sourceOf }).flatMap(({ files }) => files),
    sources: clusters.map(sourceOf),
    targets: targets.map(({ name }) => name),
    names: declared,
    clusters: build.cluster === undefined ? undefined : [...built, ...formerNames],
    isDestination,
  };
}

/** An object store does not start if `.env` gives it too short a user name or password. */
async function loginErrors(
  host: Host,
  outputs: readonly NewFiles[],
): Promise<readonly Diagnostic[]> {
  const found: Diagnostic[] = [];
  for (const { resolved, target, main } of outputs) {
    if (target !== "compose") continue;
    const includer = hasSecrets(resolved.deployment)
      ? await findIncluder(host, host.paths.dirname(main), resolved)
      : undefined;
    const files = readEnvFiles(main, includer, (path) => contentOf(host, path));
    if (files.length === 0) continue;
    const { shortLogins } = await import("./short-logins.ts");
    found.push(...shortLogins(resolved.deployment, files));
  }
  return found;
}

/** Checks the YAML files of a folder, or those that are named. The code for YAML is loaded only if there are any. */

import { UsageError } from "../../base/host/host.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { topOf } from "../repository/files/sources.ts";
import { programsIn } from "../repository/files/walk.ts";
import { selectForOpenShift, showsOpenShift } from "./openshift.ts";
import type { CheckRun, YamlRun } from "./run.ts";
import { isUnevaluated, type SelectedFolder } from "./select.ts";
import type { YamlInput, YamlOutcome } from "./yaml.ts";

interface FolderResult {
  readonly outcome?: YamlOutcome | undefined;
  /** The number of YAML deployments that were not asked for. */
  readonly skipped?: number;
  /** The main file of each. */
  readonly skippedFiles?: readonly string[];
  /** The programs that Git ignores, if the folder has nothing else. */
  readonly programs?: readonly SourceFile[];
}

export async function checkFolder(folder: SelectedFolder, run: CheckRun): Promise<FolderResult> {
  const { sources, projects } = run;
  const { path, listing, wantsYaml } = folder;
  // The search also tells which `allow` is meant for a deployment that is skipped.
  if (!wantsYaml) {
    const { deployments = 0, mainFiles = [], missed = [] } = (await search(folder, run)) ?? {};
    const skippedFiles = [...mainFiles, ...missed.map(({ primary }) => primary.source.name)];
    return { skipped: deployments + missed.length, skippedFiles };
  }
  const isShared =
    run.paths.length > 1 &&
    listing.folders.some(({ files }) => files.some((name) => sources.isOpen(name)));
  const outcome = await search(folder, run);
  if (listing.hasPrograms || outcome?.hasMilvus || isShared || run.mayBeEmpty)
    return { outcome, skipped: 0 };
  const ignored = programsIn(path, sources, projects);
  if (ignored.length + sources.diagnostics.length > 0) return { programs: sources.open(ignored) };
  throw new UsageError(
    `found no cluster files (.mvs) in ${path === "." ? "this folder" : path}, and no YAML files that deploy Milvus`,
    "To create a cluster file, run `milvusc init`. To see why a file wasn't recognized, pass it by name. The " +
      "search skips files that .gitignore or .milvusc.yaml excludes.",
  );
}

async function search(
  { path, listing, wantsYaml }: SelectedFolder,
  run: CheckRun,
): Promise<YamlOutcome | undefined> {
  const { host, sources, projects, flags } = run;
  if (listing.folders.length + listing.templates.length + listing.closed.length === 0)
    return undefined;

  const { discover } = await import("../repository/deployments/discover.ts");
  const { addLandmark, addLandmarksIn, needsTools, noLandmarks } = await import(
    "../repository/deployments/landmarks.ts"
  );
  // Deployments that are only counted start no tool.
  const landmarks = noLandmarks();
  const ofOpenShift: string[] = [];
  const onRead = (source: SourceFile): void => {
    addLandmark(landmarks, source);
    if (showsOpenShift(source)) ofOpenShift.push(source.name);
  };
  const { groups, closed, applications } = discover(
    host,
    listing,
    projects,
    wantsYaml ? onRead : undefined,
  );
  if (wantsYaml) addLandmarksIn(landmarks, host, listing.templates);
  if (groups.length + closed.length === 0 && !needsTools(landmarks)) return undefined;

  const names = [...new Set(groups.flat())].filter((name) => !sources.isOpen(name));
  const opened = new Map(sources.open(names, path).map((one) => [one.name, one]));
  const unreadable = sources.takeDiagnostics(({ name }) => names.includes(name));
  const found = groups.map((group) => group.flatMap((name) => opened.get(name) ?? []));

  // A file that cannot be read is an error only if it may deploy Milvus.
  const further = applications.flat().filter((name) => !sources.isOpen(name));
  for (const source of sources.open(further, path)) opened.set(source.name, source);
  sources.takeDiagnostics(({ name }) => further.includes(name));
  const clients = applications.map((group) => group.flatMap((name) => opened.get(name) ?? []));

  const isLeftOut = (name: string) =>
    listing.folders.some((folder) => folder.files.includes(name) && folder.isLeftOut(name));
  const folder = needsTools(landmarks)
    ? { path, top: topOf(host, path, flags.root), landmarks, isLeftOut }
    : undefined;
  const outcome = await checkYaml(
    { groups: found, unreadable, closed, folder, applications: clients },
    { ...run, chosenBy: "search" },
  );

  if (ofOpenShift.every(isLeftOut)) return outcome;
  return { ...outcome, diagnostics: selectForOpenShift(outcome.diagnostics) };
}

/** The YAML files that the command line names. */
export async function checkNamed(
  files: readonly SourceFile[],
  run: CheckRun,
): Promise<YamlOutcome[]> {
  const unreadable = run.sources.takeDiagnostics(({ name }) => /\.ya?ml$/i.test(name));
  if (files.length + unreadable.length === 0) return [];
  // A hook names the changed files, which may well be a single one.
  const chosenBy = run.isInHook ? "hook" : run.paths.length === 1 ? "only" : "user";
  const unevaluated = files.filter(isUnevaluated);
  const groups = [files.filter((file) => !unevaluated.includes(file))];
  return [await checkYaml({ groups, unevaluated, unreadable }, { ...run, chosenBy })];
}

async function checkYaml(input: YamlInput, run: YamlRun): Promise<YamlOutcome> {
  return await (await import("./yaml.ts")).checkYaml(input, run);
}

/** `check` of files and folders: selects the programs and the YAML deployments, and gathers their findings. */
import { type Diagnostic, hasErrors } from "../../base/diagnostics/diagnostic.ts";
import type { FixStatus } from "../../base/diagnostics/render/fixes.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { findUnusedTemplates } from "../../compiler/bind/templates.ts";
import { isIr } from "../../ir/ir-files.ts";
import type { Resolved } from "../../ir/origins.ts";
import { checkPasswordsOf } from "../guard/passwords.ts";
import { refuseEmptyPipes } from "../repository/files/pipes.ts";
import { Projects } from "../repository/files/projects.ts";
import { Sources } from "../repository/files/sources.ts";
import type { CheckedDeployment } from "./checked.ts";
import {
  checkWithComposeFiles,
  createMergedFileTest,
  isReportedByProgram,
} from "./compose-files.ts";
import { checkOutFolders, countOpenClusters } from "./programs.ts";
import { type CheckRequest, emptyTally, type Tally } from "./run.ts";
import { checkFolder, checkNamed } from "./search.ts";
import { findFilesToCheck, isHandWritten } from "./select.ts";

export interface CompiledPrograms {
  readonly diagnostics: readonly Diagnostic[];
  readonly clusters: readonly Resolved[];
  /** With `--cluster`: the names of the other clusters. */
  readonly leftOut?: readonly string[];
  readonly fixStatus?: FixStatus | undefined;
}

/** The caller compiles, because it may also fix the files and show its progress. */
export type Compile = (files: readonly SourceFile[], sources: Sources) => Promise<CompiledPrograms>;

export interface CheckOutcome {
  readonly diagnostics: readonly Diagnostic[];
  /** Those of the diagnostics that need no excerpt. */
  readonly short: readonly Diagnostic[];
  /** The files of each YAML deployment, with the main one first. */
  readonly units: readonly (readonly string[])[];
  readonly checked?: readonly CheckedDeployment[];
  /** The clusters of the programs. */
  readonly clusters?: readonly Resolved[];
  readonly tally: Tally;
  readonly fixStatus?: FixStatus | undefined;
}

export async function checkPaths(request: CheckRequest, compile: Compile): Promise<CheckOutcome> {
  const { host, flags, scope } = request;
  const [sources, projects] = [new Sources(host, flags.root), new Projects(host)];
  const run = { ...request, sources, projects };
  const tally = emptyTally();

  const { names, folders, projectFolders, excluded } = await findFilesToCheck(run);
  if (projects.diagnostics.length > 0)
    return { diagnostics: projects.diagnostics, short: [], units: [], tally };

  const files = sources.open(names);
  refuseEmptyPipes(host, files);
  const programs = files.filter((file) => !isHandWritten(file));

  const outcomes = await checkNamed(files.filter(isHandWritten), run);
  const wholeFolders: string[] = [];
  const overlooked: string[] = [];
  for (const folder of folders) {
    const result = await checkFolder(folder, run);
    if (result.outcome) outcomes.push(result.outcome);
    // An `allow` may be meant for a program that the scope leaves out.
    if (result.skipped === 0 && !(scope && folder.listing.hasPrograms))
      wholeFolders.push(folder.path);
    tally.skipped += result.skipped ?? 0;
    // Another hook checks the YAML files.
    if (!folder.declinesYaml && !run.isInHook) overlooked.push(...(result.skippedFiles ?? []));
    if (!folder.wantsYaml) tally.closed += folder.listing.closed.length;
    programs.push(...(result.programs ?? []));
  }

  const compiled = await compile(programs, sources);
  const ofPrograms = projects.applyAllows([
    ...sources.diagnostics,
    ...compiled.diagnostics,
    ...(await checkPasswordsOf(host, compiled.clusters)),
    ...(await checkOutFolders(run, compiled.clusters)),
    ...(hasErrors(compiled.diagnostics) ? [] : await checkWithComposeFiles(run, compiled.clusters)),
  ]);

  const ofProjects = [
    ...projects.warnings,
    ...[...folders, ...projectFolders].flatMap(({ path, listing }) =>
      projects.unusedOverrides(
        path,
        listing.folders.flatMap(({ files }) => files),
      ),
    ),
    ...projects.unusedAllows(
      compiled.leftOut ? [] : wholeFolders,
      outcomes.flatMap(({ partial }) => partial),
    ),
  ].filter(({ primary }) => scope?.covers(primary.source.name) ?? true);

  for (const key of ["deployments", "files", "unchecked", "foreign"] as const)
    for (const outcome of outcomes) tally[key] += outcome[key];
  tally.partly = outcomes.reduce((sum, { partly }) => sum + partly, 0);
  const missed = outcomes.flatMap((outcome) => outcome.missed);
  const isMerged =
    missed.length + overlooked.length > 0 && !hasErrors(compiled.diagnostics)
      ? await createMergedFileTest(run, compiled.clusters)
      : () => false;
  tally.missed = missed.filter(({ primary }) => !isMerged(primary.source.name));
  tally.overlooked = compiled.leftOut ? 0 : overlooked.filter((name) => !isMerged(name)).length;
  tally.unchecked += sources.diagnostics.length;
  if (programs.length > 0 && !hasErrors(compiled.diagnostics)) {
    tally.lacksCluster = compiled.clusters.length === 0;
    tally.open = countOpenClusters(run, compiled.clusters);
    if (compiled.leftOut === undefined)
      tally.templates = findUnusedTemplates(
        programs.filter((source) => !isIr(source)),
        compiled.clusters,
      );
  }

  // A hook sees only some files, so it may well check nothing.
  const hasCheckedNothing = tally.deployments + programs.length === 0 && !scope && !run.isInHook;
  const ofYaml = outcomes.flatMap(({ diagnostics, oversized }) =>
    diagnostics.map(
      (finding): Diagnostic =>
        hasCheckedNothing && oversized.includes(finding)
          ? { ...finding, severity: "error" }
          : finding,
    ),
  );

  const isNews = (finding: Diagnostic): boolean =>
    !isReportedByProgram(finding, compiled.clusters, ofPrograms);
  return {
    diagnostics: [...ofPrograms, ...ofYaml.filter(isNews), ...ofProjects],
    short: outcomes.flatMap(({ short }) => short).filter(isNews),
    units: outcomes.flatMap(({ units }) => units),
    checked: outcomes.flatMap(({ checked }) => checked),
    tally: { ...tally, programs: programs.length, excluded, leftOut: compiled.leftOut },
    clusters: compiled.clusters,
    fixStatus: compiled.fixStatus,
  };
}

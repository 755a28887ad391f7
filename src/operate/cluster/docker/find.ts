/** Finds the engine and the containers of deployments whose files anybody may have written. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { type Host, UsageError } from "../../../base/host/host.ts";
import { listed } from "../../../base/text/lists.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { contentOf } from "../../../review/repository/files/sources.ts";
import { resolvedOf } from "../../../view/value.ts";
import {
  ambiguity,
  chooseContext,
  type FoundDeployment,
  readDeployment,
  type Workspace,
} from "../deployment.ts";
import type { Files } from "../observations/observations.ts";
import type { OpenSession } from "../session.ts";
import { chooseProgram, programs } from "./choice.ts";
import { hostPath, isMilvus, projectOrContainerName } from "./containers.ts";
import { isStartedHere, locateProject, type ProjectFiles } from "./locate.ts";
import { Checkouts } from "./namesakes.ts";
import { type Inspected, labelOf } from "./objects.ts";
import type { Project } from "./project.ts";
import { type Survey, surveyEngine } from "./survey.ts";

/** What the user has said about the project. */
export interface ProjectQuery {
  readonly engine: string | undefined;
  readonly context: string | undefined;
  /** A project, or the name of a container outside any project. */
  readonly name: string | undefined;
  /** The folder that the user has named. It's searched if there is no deployment. */
  readonly folder: string | undefined;
  /** Whether the user has named files, which then count even if the containers come from others. */
  readonly hasNamedFiles: boolean;
  /** Returns the cluster that these files were generated from, if its cluster file can be read. */
  resolveSource(files: Files): Promise<Resolved | undefined>;
}

/** A project on one engine, with the files that it's compared with. */
export interface FoundProject {
  readonly survey: Survey;
  readonly deployment: FoundDeployment | undefined;
  readonly place: string | undefined;
  /** Its containers. There are none if the project is somebody else's. */
  readonly own: readonly Inspected[];
}

/** Returns the one of these deployments that has containers. Throws a `UsageError` if there are several, or nothing. */
export async function findProject(
  workspace: Workspace,
  all: readonly FoundDeployment[],
  query: ProjectQuery,
  open: OpenSession,
): Promise<FoundProject> {
  const namesakes = all.filter((deployment) => projectOf(deployment) === query.name);
  const fitting = namesakes.length > 0 ? namesakes : all;
  const context = chooseContext(query.context, fitting);

  const candidates: FoundProject[] = [];
  for (const tool of programs.filter((program) => program === (query.engine ?? program))) {
    const survey = await surveyEngine(open, tool, context);
    for (const deployment of fitting.length > 0 ? fitting : [undefined])
      candidates.push(
        query.name === undefined
          ? await locate(workspace, survey, deployment, query)
          : selectProject(survey, deployment, query.name),
      );
    if (candidates.some(({ own }) => own.length > 0)) break;
  }

  const chosen = choose(await keepChosenEngine(candidates));
  const isEmpty = chosen.deployment === undefined && chosen.own.length === 0;
  if (isEmpty && chosen.survey.all !== undefined) throw nothingIn(query, candidates);
  return await withStartedFiles(workspace, chosen, query.hasNamedFiles);
}

/** Returns what `findProject` does, for a project that is open already. */
export async function surveyProject(
  workspace: Workspace,
  { engine, name }: Project,
  deployment: FoundDeployment | undefined,
  open: OpenSession,
): Promise<FoundProject> {
  const survey = await surveyEngine(open, engine.program, engine.tools.environment.context);
  return await withStartedFiles(workspace, selectProject(survey, deployment, name), true);
}

/** Returns the project that the main file names. */
export function projectOf(deployment: FoundDeployment | undefined): string | undefined {
  return resolvedOf(deployment?.view?.place.project);
}

function selectProject(
  survey: Survey,
  deployment: FoundDeployment | undefined,
  place: string | undefined,
): FoundProject {
  const own = (survey.all ?? []).filter((container) => projectOrContainerName(container) === place);
  return { survey, deployment, place, own };
}

async function locate(
  { host }: Workspace,
  survey: Survey,
  deployment: FoundDeployment | undefined,
  query: ProjectQuery,
): Promise<FoundProject> {
  const { paths, cwd } = host;
  const { files, view } = deployment ?? {};
  const folder = files?.folder ?? paths.resolve(cwd, query.folder ?? ".");
  const written = projectOf(deployment);
  const name = files?.ownerProject ?? written;

  // Files that were only built in memory have started nothing, so their path proves nothing.
  const main = files?.builtFrom === undefined ? files?.main[0] : undefined;
  const cluster = main && readStamp(main.text)?.cluster;
  const includer = files?.includedBy?.[0];
  const wanted: ProjectFiles = {
    name,
    overruledName: name === written ? undefined : written,
    folder,
    services: [...(view?.workloads ?? []), ...(view?.neighbours ?? [])].map(({ name }) => name),
    generated:
      main === undefined || cluster === undefined
        ? undefined
        : {
            cluster,
            path: paths.resolve(cwd, main.name),
            includer: includer && paths.resolve(folder, includer),
          },
  };

  const read = (path: string): string | undefined => contentOf(host, path);
  const disk = { machine: survey.session.machine, paths, read };
  const location = locateProject(survey.all ?? [], wanted, disk);
  if (location.kind === "other-name" || location.kind === "overruled-name")
    return selectProject(survey, deployment, location.name);

  const project = selectProject(survey, deployment, name);
  const isForeign =
    location.kind === "foreign" ||
    (!isStartedHere(project.own, wanted, disk) && (await isNamesake(host, project, wanted, query)));
  return isForeign ? { ...project, own: [] } : project;
}

/** The doctor's commands can't read the saved state, so it goes by the folder that the containers come from. */
async function isNamesake(
  host: Host,
  { survey, deployment, own }: FoundProject,
  { name, generated }: ProjectFiles,
  query: ProjectQuery,
): Promise<boolean> {
  const milvus = own.filter(isMilvus);
  if (!deployment || !generated || name === undefined || milvus.length === 0) return false;

  const resolved = await query.resolveSource(deployment.files);
  const allowances = resolved?.deployment.allowances ?? [];
  if (!resolved || allowances.some(({ code }) => code === "foreign-project")) return false;

  const folder = host.paths.dirname(generated.includer ?? generated.path);
  const files = { project: name, resolved, main: generated.path, folder };
  const checkouts = new Checkouts(files, host, survey.session.machine);
  return checkouts.findNamesake(milvus, undefined) !== undefined;
}

/** Returns the candidates on the engine that `apply` would choose, if both are installed and neither has containers. */
async function keepChosenEngine(
  candidates: readonly FoundProject[],
): Promise<readonly FoundProject[]> {
  const onEngine = (tool: string): readonly FoundProject[] =>
    candidates.filter(({ survey }) => survey.platform.tool === tool && !survey.session.isMissing());
  const [docker, podman] = programs.map((program) => onEngine(program)[0]);
  const hasContainers = candidates.some(({ own }) => own.length > 0);
  if (hasContainers || docker?.place === undefined || podman === undefined) return candidates;

  return onEngine(
    await chooseProgram(docker.place, (program, words) =>
      (program === "docker" ? docker : podman).survey.session.run(words),
    ),
  );
}

/** The deployment that has containers. Without any, the first engine that is installed. */
function choose(candidates: readonly FoundProject[]): FoundProject {
  const started = candidates.filter(({ own }) => own.length > 0);
  const isUsed = ({ own, deployment }: FoundProject): boolean =>
    own.some((one) =>
      labelOf(one, "project.config_files")?.includes(
        deployment?.files.main[0]?.name.replace(/^.*\//, "") ?? "",
      ),
    );
  const isInstalled = ({ survey }: FoundProject): boolean => !survey.session.isMissing();
  const lists = [started.filter(isUsed), started, candidates.filter(isInstalled), candidates];
  const [first, ...rest] = lists.find((one) => one.length > 0) as [FoundProject, ...FoundProject[]];
  const rivals = rest.filter(({ survey }) => survey === first.survey);
  if (rivals.length > 0)
    throw ambiguity([first, ...rivals].flatMap(({ deployment }) => deployment ?? []));
  return first;
}

/** Returns the project with its files as Compose read them. */
async function withStartedFiles(
  workspace: Workspace,
  project: FoundProject,
  hasNamedFiles: boolean,
): Promise<FoundProject> {
  const deployment = (await startedFrom(workspace, project, hasNamedFiles)) ?? project.deployment;
  if (deployment === undefined) return project;

  // Containers have their folders in the spelling that Compose was started with, which may go through a link.
  const { realPath } = project.survey.session.machine;
  const started = project.own.map((raw) => labelOf(raw, "project.working_dir")).find(Boolean);
  const isSameFolder =
    started !== undefined && realPath(started) === realPath(deployment.files.folder);
  const files = { ...deployment.files, ...(isSameFolder && { folder: hostPath(started) }) };
  return { ...project, deployment: { ...deployment, files } };
}

/** The deployment as Compose read it, if `-f` or `--env-file` gave it other files than those that were found. */
async function startedFrom(
  workspace: Workspace,
  { own, deployment }: FoundProject,
  isNamed: boolean,
): Promise<FoundDeployment | undefined> {
  const { host } = workspace;
  const { paths, cwd } = host;
  const milvus = own.find(isMilvus);
  if (milvus === undefined) return undefined;
  const folder = labelOf(milvus, "project.working_dir") ?? "";
  const pathsIn = (label: string): readonly string[] =>
    (labelOf(milvus, `project.${label}`)?.split(",") ?? [])
      .filter(Boolean)
      .map((one) => paths.resolve(folder, one));
  /** Empty unless all can be read. */
  const sourcesAt = (all: readonly string[]): readonly SourceFile[] => {
    const sources = all.flatMap((path) => {
      const text = contentOf(host, path);
      return text === undefined ? [] : { name: paths.relative(cwd, path), text };
    });
    return sources.length === all.length ? sources : [];
  };
  const used = pathsIn("config_files");
  const read = deployment?.view?.files.map(({ source }) => host.realPath(source.name));
  const isHere =
    host.realPath(paths.dirname(used[0] ?? "")) ===
    host.realPath(deployment?.files.folder ?? folder);
  const isRead = used.every((one) => read?.includes(host.realPath(one)));
  const sources = isHere && !isNamed && !isRead ? sourcesAt(used) : [];
  const values = pathsIn("environment_file");
  // Only its containers tell that a hand-written file is included. The including project's variables win.
  const inner = deployment?.files.folder ?? folder;
  const isAbove = !isHere && isWithin(inner, folder.replaceAll("\\", "/"));
  const isIncluded = isAbove && deployment?.files.ownerProject === undefined;
  const outer = isIncluded ? sourcesAt([paths.join(folder, ".env")]) : [];
  const usual = outer.length > 0 ? [...sourcesAt([paths.join(inner, ".env")]), ...outer] : [];
  const envFiles = values.every((one) => one === paths.join(folder, ".env"))
    ? usual
    : sourcesAt(values);
  if (sources.length > 0) return await readDeployment(workspace, sources, envFiles);
  if (deployment === undefined || deployment.files.builtFrom) return undefined;

  const { files } = deployment;
  const ways = used.map((path) => paths.relative(inner, path).replaceAll("\\", "/"));
  const followsContainers = isIncluded || (isAbove && !isNamed);
  const hasOtherFiles =
    followsContainers && sourcesAt(used).length > 0 && ways.some((way) => !files.loaded[way]);
  const includedBy = hasOtherFiles ? ways : files.includedBy;
  if (envFiles.length > 0) return await readDeployment(workspace, files.main, envFiles, includedBy);
  if (!hasOtherFiles) return undefined;
  return await readDeployment(workspace, files.main, sourcesAt(files.envFiles ?? []), includedBy);
}

function nothingIn(
  { name: named, folder }: ProjectQuery,
  candidates: readonly FoundProject[],
): UsageError {
  const places = [
    ...new Set(
      candidates.flatMap(({ survey }) =>
        (survey.all ?? []).filter(isMilvus).map(projectOrContainerName),
      ),
    ),
  ];
  const hint =
    places.length > 0 ? ` You can also use \`--project\`: Milvus is in ${listed(places)}.` : "";
  return new UsageError(
    named === undefined
      ? `couldn't find a Milvus deployment in ${folder ?? "this directory"}`
      : `couldn't find a Compose project or container named "${named}"`,
    `Pass the deployment's file or directory, or use \`--namespace\` for Kubernetes.${hint}`,
  );
}

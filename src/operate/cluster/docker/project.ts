/** Defines `Project`: the Compose files of one cluster, and the engine that runs them. */

import { type Fields, fieldsOf } from "../../../base/fields.ts";
import type { Paths } from "../../../base/host/host.ts";
import { composeCommand } from "../../../base/text/compose.ts";
import { compareText } from "../../../base/text/lists.ts";
import { toolText } from "../../../base/text/shell.ts";
import { fileOptions } from "../../../catalog/compose-files.ts";
import { overriddenProjectName } from "../../../review/changes/pair.ts";
import { applicationAbove } from "../../../review/includers/search.ts";
import { valueIn } from "../../../view/project/env-files.ts";
import { chooseProfiles } from "../../../view/project/profiles.ts";
import { currentText } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import type { Built } from "../built.ts";
import type { Container, Files } from "../observations/observations.ts";
import { subjectOf } from "../subject.ts";
import { type Command, commandText, type Environment, Failure } from "../tools.ts";
import { containerOf } from "./containers.ts";
import { chooseEngine, type Engine } from "./engine.ts";
import { type Info, isPodman } from "./info.ts";
import { subjectOfKeeper } from "./keepers.ts";
import {
  isStartedHere,
  type LocalDisk,
  type Location,
  locateProject,
  type ProjectFiles,
} from "./locate.ts";
import {
  findImage,
  type Inspected,
  isOneOff,
  labelOf,
  type Network,
  projectLabel,
  readImages,
  type Volume,
} from "./objects.ts";

export interface ComposeRequest {
  /** The files with `.env` and the variables of the shell, as the doctor reads them. */
  readonly files: Files;
  readonly engine: string | undefined;
  readonly paths: Paths;
  /** The lost variables that the containers still have. `files` has them already, and `.env` does not. */
  readonly recovered?: Readonly<Record<string, string>>;
}

export interface Project extends Omit<ComposeRequest, "engine"> {
  readonly kind: "project";
  readonly name: string;
  /** The project, the engine and its context, as a phrase. */
  readonly subject: string;
  readonly built: Built;
  readonly engine: Engine;
  readonly info: Info;
  /** podman-compose has neither a dry run nor `--wait`. */
  readonly hasDockerCompose: boolean;
  /** Where Compose runs: the output folder, or that of the application which includes our file. */
  readonly folder: string;
  /** The emitted Compose file, with what it extends. It need not be on the disk yet. */
  readonly main: { readonly path: string; readonly text: string };
  /** All that Compose reads there, with the services of an application. */
  readonly whole: View;
  /** The names of the services in the emitted file. */
  readonly emitted: readonly string[];
}

export interface EngineContainer extends Container {
  readonly raw: Inspected;
}

/** What the engine has. */
export interface Inventory {
  /** The containers of the project's services, by name. */
  readonly containers: readonly EngineContainer[];
  /** All other containers. */
  readonly outsiders: readonly EngineContainer[];
  /** The container that keeps the volumes of the stopped project, if there is one. */
  readonly keepers: readonly Inspected[];
  readonly networks: readonly Network[];
  /** Those that a container mounts, or that the files give to a store. */
  readonly volumes: readonly Volume[];
}

/** Returns the project of a build, on the engine that has it. */
export async function openProject(
  built: Built,
  environment: Environment,
  request: ComposeRequest,
): Promise<Project> {
  const {
    view,
    files: [file],
  } = built;
  const { paths } = request;
  if (file === undefined) throw new Error("the build has no Compose file");

  const { text } = request.files.main[0] ?? file;
  const name = currentText(view.place.project);
  const engine = await chooseEngine(request.engine, name, environment);
  const info = await readInfo(engine, request.engine !== undefined);
  const provider =
    isPodman(info) && (await engine.tools.read([engine.program, "compose", "version"]));

  const application =
    view.includer === undefined ? undefined : await applicationAbove(built.snapshot);
  const context = environment.context ?? (info.ClientInfo?.Context || undefined);
  return {
    ...request,
    kind: "project",
    name,
    subject: subjectOf({ platform: { tool: engine.program, context }, place: name }),
    built,
    engine,
    info,
    hasDockerCompose: provider === false || !provider.includes("podman-compose"),
    folder: view.includer === undefined ? built.folder : paths.dirname(view.includer),
    main: { path: paths.join(built.folder, file.path), text },
    whole: application?.readWith(text) ?? view,
    emitted: Object.keys(readServices(view.files[0]?.documents[0]?.value)),
  };
}

/** Returns what the engine says of itself. If a Docker that nobody has named fails, the failure names Podman. */
async function readInfo(engine: Engine, isNamed: boolean): Promise<Info> {
  try {
    const info = await engine.info();
    // Before 28, `docker info` succeeds without an engine, and says nothing of the cause.
    if (info.ServerVersion === "") await engine.volumeNames();
    return info;
  } catch (error) {
    if (!(error instanceof Failure) || isNamed || engine.program !== "docker") throw error;

    const { status } = await engine.tools.attempt(["podman", "--version"]);
    if (status !== 0) throw error;
    throw new Failure(error.message, [
      ...error.details,
      "Podman is also installed. To use it, add `--engine podman`, unless this Milvus cluster's data is in Docker.",
    ]);
  }
}

/** Returns the project's files and the means to read others, as the functions of locate.ts take them. */
export function describeFiles(project: Project): readonly [ProjectFiles, LocalDisk] {
  const { name, built, engine, emitted, main, paths } = project;
  const { includer, cluster } = built.view;
  const generated = {
    cluster,
    path: paths.resolve(main.path),
    includer: includer && paths.resolve(includer),
  };
  const folder = paths.resolve(built.folder);
  return [
    {
      name,
      overruledName: overriddenProjectName(built.view),
      folder,
      services: emitted,
      generated,
    },
    { machine: engine.tools.environment.machine, paths, read: (path) => built.read(path)?.text },
  ];
}

/** Returns where the project's files run, with the containers that were read to find out. */
export async function readLocation(
  project: Project,
): Promise<{ location: Location; containers: readonly Inspected[]; isFromHere: boolean }> {
  const [files, disk] = describeFiles(project);
  const list = async (label: string): Promise<readonly Inspected[]> =>
    (await project.engine.containers(label)).filter((container) => !isOneOff(container));

  const named = await list(`${projectLabel}=${project.name}`);
  const isFromHere = isStartedHere(named, files, disk);
  const containers = isFromHere ? named : await list(projectLabel);
  return { location: locateProject(containers, files, disk), containers, isFromHere };
}

/** Returns the containers, networks and volumes of the project's engine. */
export async function takeInventory({ engine, name, built }: Project): Promise<Inventory> {
  const [all, networks, volumeNames] = await Promise.all([
    engine.containers(),
    engine.networks(),
    engine.volumeNames(),
  ]);
  const own = all.filter((raw) => labelOf(raw, "project") === name && !isOneOff(raw));
  // Only its image tells which variables a container has from the file.
  const images = await readImages(own, (references) => engine.images(references));

  const containers = all.map((raw): EngineContainer => {
    const image = findImage(raw, images);
    return { ...containerOf(raw, image && (image.Config ?? {})), raw };
  });
  containers.sort((first, second) => compareText(first.name, second.name));

  const mounted = containers.flatMap(({ mounts }) => mounts).map(({ source }) => source);
  const written = built.view.stores
    .flatMap(({ disks }) => disks)
    .map(({ source }) => currentText(source));
  const isUsed = (volume: string): boolean => mounted.includes(volume) || written.includes(volume);
  return {
    volumes: await engine.volumes(volumeNames.filter(isUsed)),
    containers: containers.filter(({ raw }) => own.includes(raw)),
    outsiders: containers.filter(({ raw }) => !own.includes(raw) && !subjectOfKeeper(raw)),
    keepers: all.filter((raw) => subjectOfKeeper(raw) === name),
    networks: networks.toSorted((first, second) => compareText(first.name, second.name)),
  };
}

/** Returns the `services` of a Compose document. */
export function readServices(document: unknown): Readonly<Record<string, Fields>> {
  return fieldsOf(fieldsOf(document).services) as Record<string, Fields>;
}

/** Returns all services of a view, also those that are no part of the cluster. */
export function listServices({ workloads, neighbours }: View): readonly Workload[] {
  return [...workloads, ...neighbours];
}

/** Returns the emitted services that `up` starts. */
export function listStartedServices(
  { emitted, whole }: Project,
  view: View = whole,
): readonly Workload[] {
  return listServices(view).filter(({ name, count }) => count > 0 && emitted.includes(name));
}

/** Returns the services to name in `up`. Without names, Compose would also start those of an application. */
export function selectServices(project: Project): readonly string[] {
  const { includer, files } = project.built.view;
  const isShared = includer !== undefined || files.length > 1 || profileOptions(project).length > 0;
  return isShared ? listStartedServices(project).map(({ name }) => name) : [];
}

/** Returns the options that turn our services on. They overrule COMPOSE_PROFILES, so they repeat its profiles. */
export function profileOptions(project: Project): readonly string[] {
  const variable = valueIn(project.files.loaded[".env"]?.text, "COMPOSE_PROFILES");
  const active = variable?.match(/[^,\s]+/g) ?? [];
  const profiles = chooseProfiles(listStartedServices(project), active);
  return profiles.length > active.length ? profiles.map((name) => `--profile=${name}`) : [];
}

/** Returns `docker compose` with the options that lead to our services from the project's folder. */
export function composeWords(project: Project): Command {
  const { engine, built } = project;
  return [
    engine.program,
    "compose",
    ...fileOptions(built.view.includer),
    ...profileOptions(project),
  ];
}

/** Returns the same command for the user's shell, in the current folder. */
export function printCompose(project: Project): string {
  const { engine, folder, built } = project;
  const { includer } = built.view;
  const command = composeCommand({
    tool: toolText(engine.program, engine.tools.environment.context),
    ...(folder !== "." && { folder }),
    files: includer !== undefined && fileOptions(includer).length > 0 ? [includer] : [],
  });
  return `${command} ${commandText(profileOptions(project))}`.trimEnd();
}

/** Returns whether a container has a process, or is about to get one. */
export function isActive({ state }: Container): boolean {
  return state !== "exited" && state !== "created";
}

/** Returns the services of these containers, each once. */
export function nameServices(containers: readonly Container[]): readonly string[] {
  return [...new Set(containers.map(({ service }) => service))];
}

/**
 * Keeps the record in a label of an empty volume. Labels cannot change, so each record gets a volume with a higher
 * number than all others on the engine, and its predecessor goes afterwards.
 */

import type { Host } from "../../../base/host/host.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { releaseOf } from "../../../catalog/images.ts";
import { dockerLabelsOf } from "../../../ir/target-settings.ts";
import { identify } from "../../../view/cluster/commands.ts";
import { known } from "../../../view/value.ts";
import { printCommand } from "../../cluster/advice.ts";
import { containerOf, isMilvus } from "../../cluster/docker/containers.ts";
import { sharesFiles } from "../../cluster/docker/info.ts";
import { type Checkouts, checkoutsOf } from "../../cluster/docker/namesakes.ts";
import { isOneOff, projectLabel, type Volume } from "../../cluster/docker/objects.ts";
import type { Project } from "../../cluster/docker/project.ts";
import { absolutePath } from "../../cluster/docker/running-view.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { failureOf } from "../../cluster/tools.ts";
import { readParts, selectParts, writeParts } from "./docker-archive.ts";
import {
  type DataRecord,
  type DiskSummary,
  type Holder,
  parseRecord,
  printRecord,
  requireRecord,
  type Summary,
} from "./format.ts";
import { migrateDevices, migrateWindowsPaths } from "./migrations/old-records.ts";
import {
  listDisks,
  listPlaces,
  mapDisks,
  type Records,
  type Survey,
  withoutOutdated,
} from "./records.ts";
import { readRefusalInLogs } from "./refused.ts";
import { findIgnoredProject, refuseRename, refuseTakeOver, selectVolumes } from "./renames.ts";
import { summarizeView } from "./summary.ts";

const recordLabel = "milvusc.record";
const contentLabel = "milvusc.content";
/** A migration notes each old location in these labels of an empty volume. */
const [movedLabel, locationLabel] = ["milvusc.moved", "milvusc.location"] as const;

export class ProjectRecords implements Records {
  readonly #project: Project;
  readonly #checkouts: Checkouts;

  constructor(project: Project, host: Host) {
    this.#project = project;
    this.#checkouts = checkoutsOf(project, host);
  }

  async survey(): Promise<Survey> {
    const { engine, name } = this.#project;
    const ignored = findIgnoredProject(this.#project, this.#checkouts);
    const listContainers = async (project: string) =>
      (await engine.containers(`${projectLabel}=${project}`)).filter((raw) => !isOneOff(raw));
    const [{ names, records, moves }, ofProject, ofIgnored] = await Promise.all([
      this.#readVolumes(),
      listContainers(name),
      ignored === undefined ? [] : listContainers(ignored),
    ]);
    const containers = ofProject.filter(isMilvus);

    const volume = records.findLast((other) => this.#isOwn(other) || this.#sharesData(other));
    const holder = volume && this.#describe(volume, names);
    const record = holder && this.#update(requireRecord(volume.Labels?.[contentLabel], holder));
    const owner = record?.checkout && { ...record.checkout, cluster: record.cluster.name };
    const isForeign = volume !== undefined && !this.#isOwn(volume);
    const moved = moves.flatMap((move) => this.#readLocation(move) ?? []);
    const unmoved = names.filter((other) => !moved.includes(other));
    const roles = containers.map((raw) => containerOf(raw));
    const tasks = ofProject.map((raw) => containerOf(raw)).filter(isOwnerTask);
    return {
      ...withoutOutdated(record),
      ...(isForeign && { revisions: [] }),
      holder,
      isForeign,
      moved,
      taken: records
        .filter((other) => !this.#isOwn(other))
        .flatMap(({ Labels }) => parseRecord(Labels?.[contentLabel]) ?? [])
        .flatMap(({ cluster }) => listPlaces(cluster).map(({ source }) => source)),
      named: selectVolumes(names, name),
      isReady: roles.some(
        ({ state, health = "healthy" }) => state === "running" && health === "healthy",
      ),
      refusedFor: await readRefusalInLogs(this.#project, containers),
      tags: [...roles, ...tasks].map((container) => ({
        tag: releaseOf(container.image),
        source: "container",
        title: `container "${container.name}"`,
      })),
      find: (disk) => {
        const exists = this.#hasData(disk, names);
        return exists === undefined
          ? undefined
          : exists
            ? [{ name: disk.folder ?? disk.source }]
            : [];
      },
      resolveFolder: (path) => resolveFolder(this.#project, path),
      checkout: {
        isLocal: seesOurFolders(this.#project),
        describe: () => this.#checkouts.describe(containers),
        refuseNamesake: (hasData) => {
          const namesake = this.#checkouts.findNamesake(
            containers,
            hasData && !isForeign ? owner : undefined,
          );
          return namesake === undefined ? [] : [refuseTakeOver(name, namesake)];
        },
        refuseRename: () => {
          const others = this.#selectFilled(records, unmoved);
          const hasOwnData = others.some(({ cluster }) => cluster.place.project === name);
          // A record that shares our data is compared with the program.
          if (hasOwnData || (isForeign && ignored === undefined)) return [];

          const otherProjects = {
            volumes: unmoved,
            records: others,
            ignoredOrigins: ofIgnored.filter(isMilvus).map((raw) => containerOf(raw).folder),
          };
          return refuseRename(this.#project, this.#checkouts, otherProjects);
        },
      },
    };
  }

  async read(): Promise<DataRecord | undefined> {
    const { records } = await this.#readVolumes();
    return parseRecord(records.findLast((volume) => this.#isOwn(volume))?.Labels?.[contentLabel]);
  }

  async write(record: DataRecord, outdated: readonly string[] = []): Promise<void> {
    const isInUse = (move: Volume): boolean =>
      listDisks(record.cluster).some(
        ({ source }) => source === this.#readLocation(move) && !outdated.includes(source),
      );
    await this.#store(record, isInUse);
  }

  replace(record: DataRecord): Promise<void> {
    return this.#store(record, () => false);
  }

  async readArchive(): ReturnType<Records["readArchive"]> {
    return { packed: await readParts(this.#project.engine, this.#project.name) };
  }

  writeArchive(packed: string): Promise<void> {
    return writeParts(this.#project.engine, this.#project.name, packed, this.#listOwnLabels());
  }

  /** Returns the options for the labels that the cluster file gives to all components. */
  #listOwnLabels(): readonly string[] {
    const { deployment } = this.#project.built.resolved;
    return dockerLabelsOf(deployment)
      .filter(({ components }) =>
        deployment.components.every((component) => components.includes(component.name)),
      )
      .map(({ key, value }) => `--label=${key}=${value}`);
  }

  /** Also removes the notes of a migration for which `isObsolete` holds. */
  async #store(record: DataRecord, isObsolete: (move: Volume) => boolean): Promise<void> {
    const { engine, name } = this.#project;
    const { tools, program } = engine;
    const { records, moves } = await this.#readVolumes();

    const labels = [
      ...this.#listOwnLabels(),
      `--label=${recordLabel}=${name}`,
      `--label=${contentLabel}=${printRecord(record)}`,
    ];
    const volume = `${name}-milvusc-record-${Math.max(0, ...records.map(readNumber)) + 1}`;
    const create = [program, "volume", "create"];
    const ended = await tools.attempt([...create, ...labels, volume]);
    if (ended.status !== 0) throw failureOf([...create, volume], ended);

    const replaced = [
      ...records.filter((other) => this.#isOwn(other)),
      ...moves.filter(isObsolete),
    ];
    if (replaced.length > 0)
      await tools.read([program, "volume", "rm", ...replaced.map(({ Name }) => Name)]);
  }

  /** The newest record comes last. */
  async #readVolumes(): Promise<{ names: readonly string[]; records: Volume[]; moves: Volume[] }> {
    const { engine } = this.#project;
    const names = await engine.volumeNames();
    const volumes = await engine.volumes(
      names.filter((name) => /-milvusc-(?:record|moved)-\d+$/.test(name)),
    );
    return {
      names,
      records: volumes
        .filter(({ Labels }) => Labels?.[recordLabel] !== undefined)
        .sort((first, second) => readNumber(first) - readNumber(second)),
      moves: volumes.filter(({ Labels }) => Labels?.[movedLabel] !== undefined),
    };
  }

  #isOwn({ Labels }: Volume): boolean {
    return Labels?.[recordLabel] === this.#project.name;
  }

  /** The record belongs to the data, so it also counts for another project that names the same folder or volume. */
  #sharesData({ Labels }: Volume): boolean {
    const record = parseRecord(Labels?.[contentLabel]);
    const own = listOwnSources(this.#project);
    return (
      record !== undefined && listPlaces(record.cluster).some(({ source }) => own.includes(source))
    );
  }

  /** Returns the records that have data in one of these volumes, or in a folder. */
  #selectFilled(records: readonly Volume[], volumes: readonly string[]): readonly DataRecord[] {
    const exists = (disk: DiskSummary): boolean => this.#hasData(disk, volumes) !== false;
    return records
      .flatMap(({ Labels }) => parseRecord(Labels?.[contentLabel]) ?? [])
      .filter((record) =>
        listDisks(this.#followRename(migrateWindowsPaths(record)).cluster).some(exists),
      );
  }

  #describe({ Name }: Volume, volumes: readonly string[]): Holder {
    const { program, tools } = this.#project.engine;
    const command = [program, "volume", "rm", Name];
    return {
      title: `Volume ${Name}`,
      command,
      archive: selectParts(volumes, this.#project.name).map(({ name }) => name),
      deletion: printCommand(command, tools.environment.context),
    };
  }

  #readLocation({ Labels }: Volume): string | undefined {
    const location = Labels?.[locationLabel];
    return location?.startsWith("/") ? resolveFolder(this.#project, location) : location;
  }

  /** Undefined if that cannot be seen from here. The data on a device outlives its volume. */
  #hasData(
    { kind, source, folder, hasDevice }: Parameters<Survey["find"]>[0],
    volumes: readonly string[],
  ): boolean | undefined {
    if (kind === "folder") return this.#hasFiles(source);

    const inFolder = folder === undefined ? undefined : this.#hasFiles(folder);
    return inFolder ?? (volumes.includes(source) || (hasDevice ? undefined : false));
  }

  /** A store may keep other users from listing its folder. */
  #hasFiles(path: string): boolean | undefined {
    const { machine } = this.#project.engine.tools.environment;
    if (!seesOurFolders(this.#project) || path.startsWith("~")) return undefined;
    return machine.statusOf(path) !== null && machine.hasFiles(path) !== false;
  }

  /** Returns a stored record in today's format, with its data folders where they are now. */
  #update(stored: DataRecord): DataRecord {
    const record = this.#followRename(migrateWindowsPaths(stored));
    return migrateDevices(record, listDisks(summarizeProject(this.#project)));
  }

  /** A checkout may have been renamed with its data folders inside. */
  #followRename(record: DataRecord): DataRecord {
    const former = record.checkout && withSlashes(record.checkout.folder);
    if (former === undefined) return record;

    const follow = (recorded: string): string => {
      const path = withSlashes(recorded);
      const renamed = withSlashes(this.#checkouts.folder) + path.slice(former.length);
      const isRenamed = isWithin(path, former) && !this.#hasFiles(path) && this.#hasFiles(renamed);
      return isRenamed ? renamed : path;
    };
    return mapDisks(record, (disk) => ({
      ...disk,
      source: follow(disk.source),
      folder: disk.folder && follow(disk.folder),
    }));
  }
}

function summarizeProject(project: Project): Summary {
  return summarizeView(project.built.view, (path) => resolveFolder(project, path));
}

/** Returns the volumes and folders of the program's own stores. An external store may serve several clusters. */
export function listOwnSources(project: Project): readonly string[] {
  const { stores } = summarizeProject(project);
  const own = stores.filter(({ placement }) => placement !== "external");
  return listPlaces({ stores: own }).map(({ source }) => source);
}

/** Returns the absolute path of a folder, in the same spelling before and after the engine has created it. */
export function resolveFolder(project: Project, written: string): string {
  const { engine, paths, files } = project;
  const { machine } = engine.tools.environment;
  const path = absolutePath(withSlashes(written), files.folder);
  if (!seesOurFolders(project) || !paths.isAbsolute(path)) return path;

  let existing = path;
  while (!machine.statusOf(existing) && paths.dirname(existing) !== existing)
    existing = paths.dirname(existing);
  return withSlashes(paths.join(machine.realPath(existing), paths.relative(existing, path)));
}

/** `standalone-owner` has the image of its role, and stays if somebody removes only that role's container. */
function isOwnerTask({ service, image }: Container): boolean {
  const { product } = identify(service, { image: known(image), command: [] });
  return product === "milvus" && /-owner(?:-\d+)?$/.test(service);
}

/** The views spell a path of Windows as `C:/shop`. */
function withSlashes(path: string): string {
  return /^[A-Za-z]:/.test(path) ? path.replaceAll("\\", "/") : path;
}

function seesOurFolders({ info, engine }: Project): boolean {
  return sharesFiles(info, engine.tools.environment.machine.name);
}

function readNumber({ Name }: Volume): number {
  return Number(Name.slice(Name.lastIndexOf("-") + 1));
}

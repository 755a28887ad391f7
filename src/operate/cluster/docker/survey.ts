/** Lists the containers of an engine, and picks those of one deployment. */

import type { Machine } from "../../../base/host/machine.ts";
import { isWithin } from "../../../compiler/read/paths.ts";
import { engineCommands } from "../commands.ts";
import type { MachineFacts, Observations } from "../observations/observations.ts";
import { subject } from "../observations/skipped-checks.ts";
import { type Session, timeOf } from "../session.ts";
import { identityOf } from "../system.ts";
import { containerOf, hostPath } from "./containers.ts";
import { idsAtOnce } from "./engine.ts";
import { Info, isRootless, isSnap, runsAsUser, runsOn } from "./info.ts";
import { type Inspected, InspectedList, isOneOff, labelOf } from "./objects.ts";

export interface Survey {
  readonly session: Session;
  readonly platform: Observations["platform"];
  /** Undefined if they could not be listed. */
  readonly all: readonly Inspected[] | undefined;
  readonly machine: Pick<MachineFacts, "memory" | "architecture">;
  /** From before the containers were listed, so that a container which starts meanwhile is no stranger. */
  readonly listeners: ReturnType<Machine["listeners"]>;
  /** Docker names it among its plugins, and Podman does not. */
  readonly composeVersion: string | undefined;
  /** The engine's folder, if it runs on this machine and not in a virtual one. */
  readonly localRoot: string | undefined;
  readonly runsAsUser: boolean;
  /** How many seconds the engine's clock is ahead of this machine's. */
  readonly ahead: number;
}

export async function surveyEngine(
  session: Session,
  tool: "docker" | "podman",
  context: string | undefined,
): Promise<Survey> {
  const { machine } = session;
  const listeners = machine.listeners();
  const [info = {}, all] = await Promise.all([
    session.read(Info, subject("engine"), engineCommands.info),
    listAll(session),
  ]);
  const architecture = info.Architecture ?? info.host?.arch;
  const compose = info.ClientInfo?.Plugins?.find(({ Name }) => Name === "compose");
  const ahead = (timeOf(info.SystemTime) ?? machine.now()) - machine.now();
  return {
    session,
    platform: {
      tool,
      context: context ?? (info.ClientInfo?.Context || undefined),
      isContextNamed: context === undefined ? undefined : true,
      version: info.ServerVersion || info.version?.Version,
      isSnap: isSnap(info) || undefined,
      isRootless: isRootless(info) || undefined,
    },
    all,
    listeners,
    composeVersion: compose?.Version?.replace(/^v/, ""),
    machine: {
      memory: info.MemTotal || info.host?.memTotal,
      architecture:
        architecture?.replace("x86_64", "amd64").replace("aarch64", "arm64") || undefined,
    },
    localRoot: runsOn(info, machine.name)
      ? (info.DockerRootDir ?? info.store?.graphRoot)
      : undefined,
    runsAsUser: runsAsUser(info),
    // Less than this is the time that the commands took.
    ahead: Math.abs(ahead) > 20 ? ahead : 0,
  };
}

async function listAll(session: Session): Promise<readonly Inspected[] | undefined> {
  const listed = await session.run(engineCommands.list);
  session.note(subject("containers"), listed);
  if (listed.status !== 0) return undefined;
  const ids: readonly string[] = listed.output.match(/^[\da-f]{12,}$/gm) ?? [];
  const all: Inspected[] = [];
  for (let start = 0; start < ids.length; start += idsAtOnce) {
    const part = await session.read(InspectedList, subject("containers"), engineCommands.inspect, [
      ids.slice(start, start + idsAtOnce),
    ]);
    if (part === undefined) return undefined;
    all.push(...part);
  }
  return all.filter((one) => !isOneOff(one));
}

export interface Wanted {
  /** The project of an including file, which overrules `project`. */
  readonly ownerProject?: string | undefined;
  /** The project of `--project`, or the name of a container outside any project. */
  readonly named: string | undefined;
  /** The project that the files name. */
  readonly project: string | undefined;
  readonly folder: string;
  /** Whether a container comes from another checkout of the same cluster. */
  isSameCluster(container: Inspected): boolean;
}

export interface Picked {
  readonly place: string | undefined;
  readonly own: readonly Inspected[];
}

export function isMilvus(raw: Inspected): boolean {
  return identityOf(containerOf(raw)).role === "milvus";
}

export function projectOrContainerName(raw: Inspected): string {
  return labelOf(raw, "project") ?? containerOf(raw).name;
}

/**
 * Whether the Compose file that a container came from is gone. Its folder tells less: the engine creates that again for
 * a container that mounts something below it.
 */
export function hasLostFiles(raw: Inspected, machine: Machine): boolean {
  const [file = ""] = labelOf(raw, "project.config_files")?.split(",") ?? [];
  // Old releases of Compose keep a relative path, and standard input is `-`.
  const path = /^(?:\/|\w:)/.test(file) ? file : labelOf(raw, "project.working_dir");
  return machine.statusOf(path ?? "") === null;
}

export function pick(
  { all = [], session: { machine } }: Survey,
  { named, project: written, ownerProject, folder, isSameCluster }: Wanted,
): Picked {
  const inPlace = (place: string): readonly Inspected[] =>
    all.filter((one) => projectOrContainerName(one) === place);
  if (named !== undefined) return { place: named, own: inPlace(named) };
  const project = ownerProject ?? written;
  const real = (path: string): string => hostPath(machine.realPath(path));
  const folderOf = (raw: Inspected): string | undefined => labelOf(raw, "project.working_dir");
  const isHere = (raw: Inspected): boolean => {
    const from = folderOf(raw);
    if (from !== undefined) return real(from) === real(folder);
    // `docker run`, as in Milvus' standalone_embed.sh, leaves no trace of its folder but the mounts.
    return (
      project === undefined &&
      containerOf(raw).mounts.some(
        ({ kind, source }) => kind === "folder" && isWithin(real(source), real(folder)),
      )
    );
  };
  const namesakes = project === undefined ? [] : inPlace(project);
  if (namesakes.some(isHere)) return { place: project, own: namesakes };
  // It was started with `-p NAME`, or the name in the file has changed since.
  const other = all.find((one) => isHere(one) && isMilvus(one));
  if (other !== undefined)
    return { place: projectOrContainerName(other), own: inPlace(projectOrContainerName(other)) };
  // The including project may have had the written name, before its folder was renamed or with `-p`.
  const former = written === undefined || namesakes.some(isMilvus) ? [] : inPlace(written);
  const isAbove = (raw: Inspected): boolean =>
    isWithin(real(folder), real(folderOf(raw) ?? folder));
  if (
    project !== written &&
    former.some((raw) => isMilvus(raw) && (isAbove(raw) || hasLostFiles(raw, machine)))
  )
    return { place: written, own: former };
  // If their files are gone or on another machine, the deployment has moved here.
  const isForeign =
    namesakes.some((one) => !hasLostFiles(one, machine)) && !namesakes.some(isSameCluster);
  return { place: project, own: isForeign ? [] : namesakes };
}

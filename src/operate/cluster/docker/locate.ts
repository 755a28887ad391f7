/**
 * Decides which Compose project is that of a set of files. Compose knows containers only by their project's name, so
 * every command asks here before it takes them for the cluster's.
 */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Paths } from "../../../base/host/host.ts";
import type { Machine } from "../../../base/host/machine.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { containerOf, hostPath, isMilvus, projectOrContainerName } from "./containers.ts";
import { type Inspected, labelOf } from "./objects.ts";
import { hasLostFiles, isFromCheckout, listComposeFiles } from "./origin.ts";

/** The files whose project is wanted. All paths are absolute. */
export interface ProjectFiles {
  /** The project that Compose would start. Undefined if the files don't tell. */
  readonly name: string | undefined;
  /** The project that the main file names, if an including file overrules it. */
  readonly overruledName: string | undefined;
  readonly folder: string;
  readonly services: readonly string[];
  /** Undefined if milvusc didn't write the main file. The folder then decides, because any file in it may be used. */
  readonly generated: GeneratedFile | undefined;
}

interface GeneratedFile {
  readonly cluster: string;
  readonly path: string;
  /** The application's file that includes it. */
  readonly includer: string | undefined;
}

export interface LocalDisk {
  readonly machine: Machine;
  readonly paths: Paths;
  read(path: string): string | undefined;
}

export type Location =
  /** The project has the name that the files give it. It may have no containers. */
  | { readonly kind: "own" }
  /** These files run as another project, because of `-p` or because the name in them has changed. */
  | { readonly kind: "other-name"; readonly name: string }
  /** Milvus runs under the overruled name. Only the saved state can tell whether it was this checkout's. */
  | { readonly kind: "overruled-name"; readonly name: string }
  /** Unrelated files have started a project with our name. `origin` lists them. */
  | { readonly kind: "foreign"; readonly origin: string };

/** Returns where the files run, judging by these containers. */
export function locateProject(
  containers: readonly Inspected[],
  files: ProjectFiles,
  disk: LocalDisk,
): Location {
  const isHere = (container: Inspected): boolean => isFromHere(container, files, disk);
  const affected = selectAffected(containers, files);
  if (affected.some(isHere)) return { kind: "own" };

  // If their files are gone or on another machine, the deployment has moved here.
  const stranger = affected.some((container) => isFromOtherCheckout(container, files, disk))
    ? undefined
    : affected.find((container) => !hasLostFiles(container, disk.machine));
  const isTakenOver = affected.length > 0 && stranger === undefined;

  // A stopped container may be left from a rename that another checkout has since carried on with.
  const renamed = containers
    .filter((container) => isHere(container) && isMilvus(container))
    .find((container) => !isTakenOver || container.State?.Status === "running");
  if (renamed) return { kind: "other-name", name: projectOrContainerName(renamed) };

  const { overruledName } = files;
  const isOverruled = overruledName !== undefined && !affected.some(isMilvus);
  if (stranger === undefined && isOverruled && runsAs(overruledName, containers, files, disk))
    return { kind: "overruled-name", name: overruledName };

  if (stranger === undefined) return { kind: "own" };
  return { kind: "foreign", origin: labelOf(stranger, "project.config_files") ?? "other files" };
}

/** Returns whether the containers settle the question, so that those of other projects needn't be read. */
export function isStartedHere(
  containers: readonly Inspected[],
  files: ProjectFiles,
  disk: LocalDisk,
): boolean {
  return selectAffected(containers, files).some((container) => isFromHere(container, files, disk));
}

/** Returns the containers that `up` would replace, or would start a second Milvus beside. */
function selectAffected(
  containers: readonly Inspected[],
  { name, services }: ProjectFiles,
): readonly Inspected[] {
  return containers
    .filter((container) => name !== undefined && labelOf(container, "project") === name)
    .filter(
      (container) => services.includes(labelOf(container, "service") ?? "") || isMilvus(container),
    );
}

/** Returns whether a container was started from these very files, under any project name. */
export function isFromHere(
  container: Inspected,
  { name, folder, generated }: ProjectFiles,
  { machine, paths }: LocalDisk,
): boolean {
  const real = (path: string): string => hostPath(machine.realPath(path));
  if (generated !== undefined) {
    const own = [generated.path, generated.includer ?? generated.path].map(real);
    return listComposeFiles(container, paths).some((file) => own.includes(real(file)));
  }

  const origin = labelOf(container, "project.working_dir");
  if (origin !== undefined) return real(origin) === real(folder);

  // `docker run`, as in Milvus' standalone_embed.sh, leaves no trace of its folder but the mounts.
  return (
    name === undefined &&
    containerOf(container).mounts.some(
      ({ kind, source }) => kind === "folder" && isWithin(real(source), real(folder)),
    )
  );
}

/** Whether milvusc has written the container's Compose file, or the one that it includes, for a cluster of our name. */
function isFromOtherCheckout(
  container: Inspected,
  { generated }: ProjectFiles,
  { paths, read }: LocalDisk,
): boolean {
  if (generated === undefined) return false;

  const isOurs = (text: string): boolean => readStamp(text)?.cluster === generated.cluster;
  return isFromCheckout(container, generated.path, paths, read, isOurs);
}

/** The including project may have had that name before its folder was renamed, or through `-p`. */
function runsAs(
  name: string,
  containers: readonly Inspected[],
  { folder }: ProjectFiles,
  { machine }: LocalDisk,
): boolean {
  const real = (path: string): string => hostPath(machine.realPath(path));
  const isFromAbove = (container: Inspected): boolean =>
    isWithin(real(folder), real(labelOf(container, "project.working_dir") ?? folder));
  return containers
    .filter((container) => labelOf(container, "project") === name && isMilvus(container))
    .some((container) => isFromAbove(container) || hasLostFiles(container, machine));
}

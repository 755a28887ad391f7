/** What the procedures for Compose share: services and their mounts. */

import { composeCommand } from "../../../base/text/compose.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { shellWord, toolText } from "../../../base/text/shell.ts";
import { hasMinioClient } from "../../../catalog/image-traits.ts";
import { imageOf } from "../../../catalog/images.ts";
import { lineName, stableVersion } from "../../../catalog/version.ts";
import { serviceLabel } from "../../../ir/service-names.ts";
import type { ClusterView } from "../../../review/changes/pair.ts";
import type { Commands } from "../../../review/changes/shell.ts";
import { nameInProgram } from "../../../view/groups.ts";
import { get } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Mount, View, Workload } from "../../../view/view.ts";

/** Without `--remove-orphans`: an application from another file may run in the same project. */
export const up = "docker compose up -d --wait";

/** The services that a procedure may stop and delete: those of the cluster in any of these versions of its file. */
export function ownServices(...views: readonly View[]): readonly string[] {
  return [...new Set(views.flatMap(servicesOf))];
}

/** A view also has a store or an Attu that the user's override file adds. */
function servicesOf({ files: [main], workloads }: View): readonly string[] {
  const inMainFile = workloads.filter(({ name }) => get(main?.documents[0], "services", name));
  const isMilvusFile = inMainFile.some(({ product }) => product === "milvus");

  return (isMilvusFile ? inMainFile : workloads).map(({ name }) => name);
}

/** Whether `service-name` has named the service. */
export function hasOwnName({ name, node }: Workload): boolean {
  return get(node, "labels", serviceLabel)?.value === name;
}

/**
 * `project` and `names` are words for the shell. An image that Compose has built has the labels of its project and
 * service too, but no `container-number`.
 */
export function removeFrom(project: string, names: string, docker = "docker"): Commands {
  const label = "--filter label=com.docker.compose";
  return [
    `project=${project}`,
    `for name in ${names}; do`,
    `  for id in $(${docker} ps -aq ${label}.container-number \\`,
    `    ${label}.project="$project" ${label}.service=$name); do`,
    `    ${docker} stop "$id" && ${docker} rm -v "$id"`,
    "  done",
    "done",
  ];
}

/** A volume or folder of a service. */
export interface Mounted {
  readonly workload: Workload;
  readonly path: string;
  /** The source as the file has it, to compare two files. Commands ask Docker for the real one. */
  readonly source: string;
  /** What holds the files: a folder, a device, or else the volume itself. */
  readonly place: string;
  readonly mount: Mount;
  /** Unique in its file. It names the store's folder in the copy of an upgrade, so it does not follow a rename. */
  readonly key: string;
}

/** Leaves out helpers, which only mount what belongs to others, and anonymous volumes, which hold caches. */
export function mountsOf({
  workloads,
  stores,
  alone,
}: View & Pick<ClusterView, "alone">): readonly Mounted[] {
  // An including application may add mounts that hold no data, such as a folder for logs.
  const emitted = alone?.()?.workloads ?? workloads;
  const isOurs = (name: string, path: string): boolean =>
    emitted.some((own) => own.name === name && own.mounts.some((mount) => mount.path === path)) ||
    stores
      .flatMap(({ disks }) => disks)
      .some((disk) => disk.workload === name && isWithin(disk.path, path));

  return workloads
    .filter((one) => one.isTask !== true && !isDataCheck(one))
    .flatMap((workload) =>
      workload.mounts
        .filter(({ kind, isReadOnly }) => (kind === "volume" || kind === "folder") && !isReadOnly)
        .filter(({ path }) => !isRecord(path) && isOurs(workload.name, path))
        .map((mount, index) => ({
          workload,
          mount,
          path: mount.path,
          source: mount.source.text,
          place: mount.folder?.text ?? ((mount.hasDevice && mount.backing) || mount.source.text),
          key: (
            (hasOwnName(workload) ? nameInProgram(workload) : workload.name) +
            (index === 0 ? "" : mount.path)
          ).replace(/\W/g, "_"),
        })),
    );
}

/** Where Milvus' containers have the record of the data check. Each start writes it anew. */
export function isRecord(path: string): boolean {
  return path.startsWith("/data-check");
}

export function isDataCheck({ name }: Workload): boolean {
  return name.startsWith("data-check");
}

export function dataCheckOf({ workloads }: View): string | undefined {
  return workloads.find((one) => isDataCheck(one) && !one.name.includes("watch"))?.name;
}

/** With `-p` and no file, Compose also finds the containers of services that the file no longer has. */
export function removeCommand({ place, context }: View, workloads: readonly Workload[]): string {
  const names = workloads.map(({ name }) => shellWord(name)).join(" ");
  const tool = toolText("docker", context);
  return `${composeCommand({ tool, project: currentText(place.project) })} rm -sf ${names}`;
}

/** Returns an image with MinIO's client: if possible one that the cluster has pulled anyway. */
export function clientImage(servers: readonly Workload[]): string {
  const images = servers.map(({ image }) => currentText(image));
  return images.find(hasMinioClient) ?? imageOf("minio", lineName(stableVersion));
}

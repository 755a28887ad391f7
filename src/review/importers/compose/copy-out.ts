/** The commands that copy data out of containers into folders, and start the old services with these folders. */

import { isWithin } from "../../../base/text/posix-paths.ts";
import { shellWord } from "../../../base/text/shell.ts";
import { findLine } from "../../../catalog/version.ts";
import { etcdOption, flagOf } from "../../../view/cluster/commands.ts";
import { get, itemsAt, textAt } from "../../../view/node.ts";
import { mountOf } from "../../../view/paths.ts";
import { currentText } from "../../../view/value.ts";
import type { Disk, Mount, View, Workload } from "../../../view/view.ts";
import { indented } from "../../changes/shell.ts";
import { lockCommands } from "./handover-script.ts";

export const copyFolder = "copied-data";

/** Begins the name of the file that mounts the copies, if that cannot be an override file. */
export const mountsFileStem = "data-mounts";
const milvusFolder = "/var/lib/milvus";

export interface Copy {
  readonly service: string;
  /** They run while the containers are stopped. */
  readonly commands: readonly string[];
  readonly volumes: readonly string[];
  /** Where etcd finds its data afterwards, if that is another folder. */
  readonly etcdFolder?: string | undefined;
  /** They run when the service has its new mounts, before it starts. */
  readonly afterwards?: (compose: string) => readonly string[];
}

/** Undefined if it is not certain which folders hold the data, or if the data would not outlive the stop. */
export function copyOf(view: View, service: Workload, compose: string): Copy | undefined {
  const disks = view.stores
    .flatMap((store) => store.disks)
    .filter((one) => one.workload === service.name);
  const inMemory = ({ path }: Disk): boolean => {
    const mount = mountOf(service.mounts, path)?.mount;
    return mount?.kind === "none" && !isAnonymous(service, mount);
  };
  if (service.count !== 1 || get(service.node, "user") || disks.some(inMemory)) return undefined;
  if (service.product === "milvus") return planMilvusDataCopy(view, service, disks, compose);
  const store = view.stores.find(({ workloads }) => workloads.includes(service.name));
  const [disk, second] = disks;
  // The commands of Kafka and Pulsar do not show their folders.
  return disk && !second && store?.kind !== "queue" ? ofStore(service, disk, compose) : undefined;
}

function isAnonymous({ node }: Workload, { at }: Mount): boolean {
  const item = itemsAt(node, "volumes").find((one) => one.at === at);
  if (item?.fields) return textAt(item, "type") === "volume" && !get(item, "source");
  return item !== undefined && !String(item.value).includes(":");
}

const folderOf = ({ name }: Workload): string => `./${copyFolder}/${name}`;

function ofStore(service: Workload, { path }: Disk, compose: string): Copy | undefined {
  const { name } = service;
  const folder = folderOf(service);
  if (path.startsWith("/")) {
    const commands = [`${compose} cp ${shellWord(`${name}:${path}`)} ${shellWord(folder)}`];
    return { service: name, commands, volumes: [`${folder}:${path}`] };
  }
  if (service.product !== "etcd" || flagOf(service, "data-dir") || path.includes("$"))
    return undefined;
  // Without a folder, etcd uses NAME.etcd in the working directory, which depends on the image.
  const own = etcdOption(service, "data-dir")
    ? path
    : `${currentText(etcdOption(service, "name")) || "default"}.etcd`;
  const etcdFolder = "/etcd-data";
  return {
    service: name,
    commands: [
      `workdir=$(docker inspect -f '{{.Config.WorkingDir}}' "$(${compose} ps -aq ${shellWord(name)})")`,
      `${compose} cp ${shellWord(name)}:"\${workdir%/}"/${shellWord(own)} ${shellWord(folder)}`,
    ],
    volumes: [`${folder}:${etcdFolder}`],
    etcdFolder,
  };
}

/**
 * Returns the commands that copy data out of the old container. milvusc mounts a single folder for all of Milvus'
 * data, so the data of an embedded etcd is copied into that folder too.
 */
function planMilvusDataCopy(
  view: View,
  service: Workload,
  disks: readonly Disk[],
  compose: string,
): Copy | undefined {
  const outside = disks.filter(({ path }) => !isWithin(path, milvusFolder));
  const [etcd] = view.stores[0]?.product === "embedded-etcd" ? view.stores[0].disks : [];
  if (
    outside.some((disk) => disk !== etcd || !disk.path.startsWith("/") || disk.path.includes("$"))
  )
    return undefined;
  const folder = folderOf(service);
  const inside = (path: string): string => shellWord(`${service.name}:${path}`);
  const isSaved = ["volume", "folder"].includes(
    mountOf(service.mounts, milvusFolder)?.mount.kind ?? "",
  );
  const inner = service.mounts.filter(
    ({ path, kind }) =>
      path !== milvusFolder &&
      isWithin(path, milvusFolder) &&
      (kind === "none" || disks.some((one) => isWithin(one.path, path))),
  );
  if (isSaved && inner.length > 0) return undefined;
  const etcdFolder = outside.length > 0 ? `${milvusFolder}/copied-etcd` : undefined;
  const etcdCopy = shellWord(`${folder}${isSaved ? "-etcd" : "/copied-etcd"}`);
  const user = findLine(view.milvus.text)?.imageUser;
  return {
    service: service.name,
    commands: [
      ...(isSaved ? [] : [`${compose} cp ${inside(milvusFolder)} ${shellWord(folder)}`]),
      ...outside.map(({ path }) => `${compose} cp ${inside(path)} ${etcdCopy}`),
      ...(isSaved && etcdFolder ? [`${compose} cp ${etcdCopy}/. ${inside(etcdFolder)}`] : []),
    ],
    volumes: isSaved
      ? []
      : [milvusFolder, ...inner.map(({ path }) => path)].map(
          (path) => `${folder}${path.slice(milvusFolder.length)}:${path}`,
        ),
    etcdFolder,
    // A copy belongs to the user who made it.
    afterwards: (all) => {
      const chown = `${all} run --rm --no-deps --user 0 --entrypoint chown ${shellWord(service.name)}`;
      return user ? [`${chown} -R ${user.uid}:${user.gid} ${milvusFolder}`] : [];
    },
  };
}

/** `compose` has the old files. `file` is the new one, with the mounts. */
export function copyCommands(
  view: View,
  copies: readonly Copy[],
  compose: string,
  file: string,
): string[] {
  const milvus = view.workloads
    .filter(({ product }) => product === "milvus")
    .map(({ name }) => name);
  const stores = copies.map(({ service }) => service).filter((name) => !milvus.includes(name));
  const words = (names: readonly string[]): string => names.map(shellWord).join(" ");
  const overrides = copies.flatMap(({ service, volumes, etcdFolder }) => [
    `  ${JSON.stringify(service)}:`,
    ...(volumes.length > 0 ? [`    volumes: ${JSON.stringify(volumes)}`] : []),
    ...(etcdFolder ? [`    environment: {ETCD_DATA_DIR: ${etcdFolder}}`] : []),
  ]);
  const all = `${compose} -f ${file}`;
  return [
    ...lockCommands(view, "import"),
    // Fails if an earlier copy is there, which may be older than the data.
    `mkdir ${copyFolder}`,
    `${compose} stop ${words(milvus)}`,
    ...(stores.length > 0 ? [`${compose} stop ${words(stores)}`] : []),
    ...copies.flatMap(({ commands }) => commands),
    `printf '%s\\n' services: \\`,
    ...indented(
      overrides.map(
        (line, index) => `${shellWord(line)} ${index === overrides.length - 1 ? `>${file}` : "\\"}`,
      ),
    ),
    ...copies.flatMap(({ afterwards }) => afterwards?.(all) ?? []),
    `${all} up -d --no-deps ${words([...stores, ...milvus])}`,
  ];
}

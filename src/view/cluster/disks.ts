/** Where the server of a store keeps its data: the folders that it is told to use, and what is mounted there. */

import { isWithin, normalPath } from "../../base/text/posix-paths.ts";
import { bitnamiMinioFolder } from "../../catalog/image-traits.ts";
import { familyOf } from "../../catalog/products.ts";
import { seaweedFolder } from "../../catalog/stores/seaweed-folder.ts";
import { itemsAt, textAt, type YamlNode } from "../node.ts";
import { mountOf } from "../paths.ts";
import { currentText, known, resolvedOf, unknown, type Value } from "../value.ts";
import type { Disk, Mount, Workload } from "../view.ts";
import { etcdOption, expandRanges, type Process, programOf } from "./commands.ts";
import { seaweedFolders } from "./seaweedfs.ts";

/** The disk that holds a folder, and those that are mounted inside it. */
export function disksAt({ name, product, mounts, node }: Workload, folder: Value): readonly Disk[] {
  const text = resolvedOf(folder) ?? "";
  if (!text.startsWith("/") || text.includes("$")) {
    const why = folder.kind === "unknown" ? folder.why : `the data folder of ${name} is unknown`;
    const disk = { workload: name, path: folder.text, below: "" };
    const hasOwnDirectory = /"working_?dir"/i.test(JSON.stringify(node?.value));
    // By default etcd writes below the working directory, which is / or /var/lib/etcd, depending on the image.
    const mayHold = ({ path }: Mount) =>
      text !== "default.etcd" ||
      path.endsWith(".etcd") ||
      isWithin("/var/lib/etcd", path) ||
      hasOwnDirectory;
    // Wherever the folder is, its data is lost without a mount. But a gateway or filer of SeaweedFS may have none.
    const mayKeepNothing = product === "seaweedfs" && folder.kind === "unknown";
    if (!mayKeepNothing && !mounts.filter(isLasting).some(mayHold))
      return [{ ...disk, kind: "none", source: known("") }];
    return [{ ...disk, kind: "folder", source: unknown(why, folder.at) }];
  }
  const top = normalPath(text);
  const inner = mounts.filter(
    (one) => isWithin(one.path, top) && (isLasting(one) || one.kind === "none"),
  );
  return [...new Set([top, ...inner.map(({ path }) => path)])].map((path) => {
    const found = mountOf(mounts, path);
    if (found === undefined || !isLasting(found.mount))
      return { workload: name, path, kind: "none", source: known("", found?.mount.at), below: "" };
    const { kind, source, backing, hasDevice, folder: bound } = found.mount;
    const isInSubfolder = found.below === seaweedFolder.subPath && preparesSubfolder(node);
    return {
      workload: name,
      path,
      kind,
      source,
      below: isInSubfolder ? "" : found.below,
      ...(isInSubfolder && { isInSubfolder }),
      backing,
      hasDevice,
      folder: bound,
    };
  });
}

function preparesSubfolder(workload: YamlNode | undefined): boolean {
  return itemsAt(workload, "spec", "template", "spec", "initContainers").some(
    (container) => textAt(container, "name") === seaweedFolder.initContainer,
  );
}

export function isLasting(mount: Mount): mount is Mount & { readonly kind: Disk["kind"] } {
  return mount.kind !== "none" && mount.kind !== "file" && mount.isReadOnly !== true;
}

/** Compose mounts a file like a folder, so only the path tells a script or settings from data. */
const holdsNoData =
  /\.(?:sh|ya?ml|toml|json|conf|cfg|properties|env|pem|crt|key|jks)$|\/(?:certs|secrets|scripts)$/;

/** For a server whose folders are not known: each folder that it can write to. */
export function mountedFolders({ mounts }: Workload): readonly Value[] {
  return mounts
    .filter((mount) => isLasting(mount) && !holdsNoData.test(mount.path))
    .map(({ path }) => known(path));
}

/** Returns the folders in which a server keeps data. If the files don't name them, any mounted folder may be one. */
export function dataFolders(workload: Workload): readonly Value[] {
  const mounted = mountedFolders(workload);
  const usual = known(workload.component === "kafka" ? "/var/lib/kafka/data" : "/data");
  return namedFolders(workload) ?? (mounted.length > 0 ? mounted : [usual]);
}

/** Whether `dataFolders` is only a guess, so that no message may state the path as a fact. */
export function areFoldersGuessed(workload: Workload): boolean {
  return !workload.isInstalled && namedFolders(workload) === undefined;
}

/** Returns the folders that the command, the variables or the image name. */
function namedFolders(workload: Workload): readonly Value[] | undefined {
  switch (familyOf(workload.component)) {
    case "etcd":
      return etcdFolders(workload);
    case "minio":
    case "rustfs":
      return drives(workload);
    case "seaweedfs":
      return seaweedFolders(workload);
    case "kafka": {
      const written = variable(workload, "KAFKA_LOG_DIRS", "KAFKA_CFG_LOG_DIRS");
      if (written === undefined) return bitnamiFolders(workload);
      const metadata = variable(workload, "KAFKA_METADATA_LOG_DIR") ?? [];
      return [
        currentText(written)
          .split(",")
          .map((one) => known(one, written.at)),
        metadata,
      ].flat();
    }
    case "pulsar":
    case "pulsar-zookeeper":
    case "pulsar-bookie":
      return pulsarFolders(workload);
    case "woodpecker":
      return [variable(workload, "DATA_DIR") ?? known("/woodpecker/data")];
    case "zookeeper":
      return bitnamiFolders(workload);
    default:
      return [];
  }
}

export function variable({ variables }: Process, ...names: readonly string[]): Value | undefined {
  return names.map((name) => variables.get(name)?.value).find(Boolean);
}

/** milvusdb/etcd is built from Bitnami's image. */
function isBitnami({ image }: Workload): boolean {
  return /bitnami|milvusdb\/etcd/.test(currentText(image));
}

/** Bitnami's start scripts have folders of their own, whatever is mounted. Undefined if something else may decide. */
function bitnamiFolders(workload: Workload): readonly Value[] | undefined {
  const { component, command, image, mounts, isInstalled } = workload;
  const hasOwnSettings = mounts.some(({ path }) => /\/conf(?:ig)?(?:\/|$)/.test(path));
  if (!isBitnami(workload) || isInstalled || command.length > 0 || hasOwnSettings) return undefined;

  if (component === "kafka") return [known("/bitnami/kafka/data")];
  if (component === "zookeeper") return [known("/bitnami/zookeeper/data")];

  // The list of nodes names the drives.
  if (variable(workload, "MINIO_DISTRIBUTED_NODES")) return undefined;
  const standard = bitnamiMinioFolder(currentText(image));
  const folder = variable(workload, "MINIO_DATA_DIR") ?? (standard && known(standard));
  return folder ? [folder] : undefined;
}

function etcdFolders(workload: Workload): readonly Value[] {
  const file = etcdOption(workload, "config-file");
  if (file !== undefined)
    return [unknown(`${workload.name} reads its data folders from ${file.text}`, file.at)];
  const standard = known(isBitnami(workload) ? "/bitnami/etcd/data" : "default.etcd");
  return [
    etcdOption(workload, "data-dir") ?? standard,
    etcdOption(workload, "wal-dir") ?? [],
  ].flat();
}

/** Flags of `minio server` without a value. */
const switches = /^--?(?:quiet|anonymous|json|(?:no-)?compat|console-enable)$|=/;

function drives(workload: Workload): readonly Value[] | undefined {
  const file = variable(workload, "MINIO_CONFIG_ENV_FILE");
  if (file !== undefined && mountOf(workload.mounts, currentText(file)) !== undefined)
    return [unknown(`${workload.name} may read its data folders from ${file.text}`, file.at)];
  const { words } = programOf(workload.command);
  const start = words.findIndex(({ text }) => text === "server" || text === "rustfs");
  const operands = words.filter(({ text }, index) => {
    const before = words[index - 1]?.text ?? "";
    return (
      start !== -1 &&
      index > start &&
      !text.startsWith("-") &&
      (!before.startsWith("-") || switches.test(before))
    );
  });
  const written = variable(workload, "MINIO_VOLUMES", "RUSTFS_VOLUMES");
  const lists = written === undefined ? operands : [written];
  if (lists.length === 0) return bitnamiFolders(workload);
  const paths = lists
    .flatMap((one) => currentText(one).split(" "))
    .flatMap((drive) => expandRanges(drive.replace(/^https?:\/\/[^/]*/, "")));
  return [...new Set(paths)].map((path) => known(path, lists[0]?.at));
}

function pulsarFolders(workload: Workload): readonly Value[] {
  const moved = ["dataDir", "journalDirectory", "journalDirectories", "ledgerDirectories"].flatMap(
    (key) => variable(workload, key, `PULSAR_PREFIX_${key}`) ?? [],
  );
  // Pulsar's own Compose file and its chart mount the folders below /pulsar/data one by one.
  const inner = mountedFolders(workload).filter(({ text }) => isWithin(text, "/pulsar/data"));
  return [
    ...(inner.length > 0 ? inner : [known("/pulsar/data")]),
    ...moved.map((one) => absolute(one, "/pulsar")),
  ];
}

/** Resolves a relative folder against the working directory of the image. */
export function absolute(folder: Value, base: string): Value {
  const text = resolvedOf(folder);
  return text === undefined || text.startsWith("/") ? folder : known(`${base}/${text}`, folder.at);
}

/**
 * Groups the YAML files of a folder into deployments, for a comparison. A file that milvusc wrote has a stamp: a header
 * that names its program, cluster, target and path. Hand-written files are grouped by their content.
 */

import {
  isFormat1,
  isFromSource,
  isWrittenAt,
  readStamp,
  type Stamp,
} from "../../../../targets/shared/stamp.ts";
import { once } from "../../../base/text/once.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { checkServicesName, isComposePart, monitorConfigsName } from "../../../ir/service-names.ts";
import { entriesAt, get, textAt } from "../../../view/node.ts";
import type { TargetEntry } from "../platform.ts";
import { baseName, type Snapshot, sourcesOf, treesOf, type YamlFolder } from "./snapshot.ts";

type FolderFile = YamlFolder["files"][number];

const stampOf = once(({ text }: FolderFile): Stamp | undefined => readStamp(text));

function subfolderOf({ path }: FolderFile): string {
  return path.slice(0, path.lastIndexOf("/") + 1);
}

/**
 * Whether an emitted file is where milvusc wrote it, and so is no copy. Its stamp has a longer path, such as
 * `dev/compose.yaml`, if the build wrote to a parent folder.
 */
function isOriginal(file: FolderFile): boolean {
  const stamp = stampOf(file);
  if (stamp === undefined) return false;
  return isWrittenAt(stamp, file.path) || (stamp.path ?? "").endsWith(`/${file.path}`);
}

/** Without the compose.yaml that extends or includes it, this file deploys nothing. */
function isPart(file: FolderFile): boolean {
  return isComposePart(baseName(file.path)) && stampOf(file) !== undefined;
}

function snapshotOf(
  files: readonly FolderFile[],
  entry: TargetEntry,
  baseFolder: YamlFolder,
): Snapshot {
  const first = files[0] as FolderFile;
  const stamps = files.flatMap((file) => stampOf(file) ?? []);
  const stamp = stamps.find(({ milvusVersion }) => milvusVersion !== undefined) ?? stamps[0];
  const cluster = stamp?.cluster ?? first.name;
  return {
    target: entry.name,
    entry,
    cluster,
    folder: subfolderOf(first),
    baseFolder,
    files,
    stamp,
  };
}

function emittedDeployments(
  baseFolder: YamlFolder,
  files: readonly FolderFile[],
): readonly Snapshot[] {
  const keyOf = (file: FolderFile) =>
    `${subfolderOf(file)} ${stampOf(file)?.target} ${stampOf(file)?.cluster}`;
  return [...Map.groupBy(files, keyOf).values()].flatMap((group) => {
    const entry = baseFolder.entries.find(
      ({ name }) => name === stampOf(group[0] as FolderFile)?.target,
    );
    return entry === undefined || group.every(isPart) ? [] : snapshotOf(group, entry, baseFolder);
  });
}

/** The deployments that milvusc wrote into the folder. Copies of emitted files are left out. */
export function originalsIn(baseFolder: YamlFolder): readonly Snapshot[] {
  return emittedDeployments(baseFolder, baseFolder.files.filter(isOriginal));
}

/**
 * The deployments of the first kind that the folder has: emitted files, copies of emitted files (output saved with `>`
 * can have any name), hand-written files at its top, or hand-written files in its subfolders.
 */
export const snapshotsIn = once(async (baseFolder: YamlFolder): Promise<readonly Snapshot[]> => {
  const { files, isExplicitFileList, found } = baseFolder;
  if (found) return (await import("./found.ts")).snapshotsOf(found, baseFolder);
  const originals = isExplicitFileList ? [] : originalsIn(baseFolder);
  const emitted = originals.length > 0 ? originals : emittedDeployments(baseFolder, files);
  if (emitted.length > 0) return emitted;
  const groups = Map.groupBy(
    files.filter((file) => !isPart(file)),
    subfolderOf,
  );
  const top = await handWrittenDeployments(groups.get("") ?? [], baseFolder);
  if (top.length > 0) return top;
  return (
    await Promise.all([...groups.values()].map((one) => handWrittenDeployments(one, baseFolder)))
  ).flat();
});

/** The deployments among the files of one folder. */
async function handWrittenDeployments(
  files: readonly FolderFile[],
  baseFolder: YamlFolder,
): Promise<readonly Snapshot[]> {
  const [first] = files;
  if (first === undefined) return [];
  const { findDeployments } = await import("../../../view/find/deployments.ts");
  const { deploymentsAmong, snapshotsOf } = await import("./found.ts");
  const { entries, isExplicitFileList, factsOf } = baseFolder;
  const { load, milvus, chart } = baseFolder.given;
  const found = deploymentsAmong(
    await findDeployments([files], {
      entries,
      load,
      merge: isExplicitFileList && files.length > 1,
      optionsOf: factsOf ?? (() => ({ milvus, chart, isValues: chart !== undefined })),
    }),
  ).filter(({ amended }) => amended === undefined || isExplicitFileList);
  // In `diff OLD NEW`, each folder is one deployment, unless Flux, Argo CD or Helmfile declare several releases.
  const isGroupingCertain =
    found.length === 1 || found.some(({ release }) => release !== undefined);
  if (!isGroupingCertain) return await asOneDeployment(files, baseFolder);
  return found.flatMap((deployment) => snapshotsOf(deployment, baseFolder, subfolderOf(first)));
}

/**
 * Takes the files as one deployment, as their tool would: the main file for Compose, and all files for other formats.
 * The result need not contain Milvus.
 */
async function asOneDeployment(
  files: readonly FolderFile[],
  baseFolder: YamlFolder,
): Promise<readonly Snapshot[]> {
  const { formatOf } = await import("../../../view/read.ts");
  const entry = await formatOf((await treesOf(files)).value, baseFolder.entries, baseFolder.given);
  if (entry === undefined) return [];
  const { mainFiles } = await entry.reader();
  if (mainFiles === undefined || baseFolder.isExplicitFileList)
    return [snapshotOf(files, entry, baseFolder)];
  // Compose reads only its main file, which leads to the others.
  const [main] = mainFiles.flatMap((name) => withName(files, name));
  return main === undefined ? [] : [snapshotOf([main], entry, baseFolder)];
}

/**
 * For a folder in which no deployment was recognized, as when Helm values were emptied. Takes its files with the same
 * names as those of `recognized`, the deployment on the other side of the comparison, and reads them in that format.
 */
export async function counterpartOf(
  recognized: Snapshot,
  baseFolder: YamlFolder,
): Promise<Snapshot> {
  const names = sourcesOf(recognized).map(({ name }) => baseName(name));
  const files = baseFolder.files.filter(
    (file) =>
      baseFolder.isExplicitFileList ||
      (subfolderOf(file) === recognized.folder && names.includes(baseName(file.path))),
  );
  const plain = { ...recognized, baseFolder, stamp: undefined, found: undefined };
  if (files.length === 0) return { ...plain, files: baseFolder.files };
  return { ...plain, files, counterpart: (await treesOf(recognized.files)).value };
}

/** The hand-written Compose file in the folder of a generated deployment: its main file, or else an override file. */
export async function handWrittenAt({
  baseFolder,
  folder,
  entry,
}: Snapshot): Promise<Snapshot | undefined> {
  const { mainFiles = [], companions = [] } = await entry.reader();
  const here = baseFolder?.files.filter((file) => subfolderOf(file) === folder) ?? [];
  const [file] = [...mainFiles, ...companions].flatMap((name) => withName(here, name));
  return baseFolder && file && !stampOf(file) ? snapshotOf([file], entry, baseFolder) : undefined;
}

function withName(files: readonly FolderFile[], name: string): readonly FolderFile[] {
  return files.filter(({ path }) => baseName(path) === name);
}

/**
 * The deployment, emitted or hand-written, that `output` would replace if it were written into `folder`. It either has
 * the same file names, or is hidden by them, as docker-compose.yml is by compose.yaml.
 */
async function replacedBy(
  output: Snapshot,
  folder: string,
  baseFolder: YamlFolder,
): Promise<readonly Snapshot[]> {
  const { target, entry } = output;
  const here = baseFolder.files.filter(
    (file) => subfolderOf(file) === folder && (stampOf(file)?.target ?? target) === target,
  );
  const overwritten = sourcesOf(output).flatMap(({ name }) => withName(here, baseName(name)));
  // The main file may list others that are no longer emitted, as a kustomization does.
  const words =
    overwritten[0] && !stampOf(overwritten[0])
      ? overwritten[0].text.replace(/#.*/g, "").split(/[\s"',[\]]/)
      : [];
  const { mainFiles } = await entry.reader();
  const listed = here.filter(
    ({ path }) => mainFiles === undefined && words.includes(baseName(path)),
  );
  const files = [...new Set([...overwritten, ...listed, ...here.filter(isOriginal)])];
  const hidden =
    folder === output.folder ? (mainFiles ?? []).flatMap((name) => withName(here, name)) : [];
  const found = files.every(isPart) ? hidden.slice(0, 1) : files;
  if (found.length === 0) return [];
  // A deleted or emptied part had only scripts or alert rules, which place no data. So the new ones stand in for it.
  const lacking = (name: string, reference: string): FolderFile | undefined =>
    withName(here, name).every(({ text }) => text.trim() === "")
      ? found.find((file) => stampOf(file) && file.text.includes(reference))
      : undefined;
  const extending = lacking(checkServicesName, `file: ${checkServicesName}`);
  const including = lacking(monitorConfigsName, `include: [${monitorConfigsName}]`);
  const standIns = [
    ...(extending ? [await scriptsFor(extending, output)] : []),
    ...(including ? [await configsFor(including, output)] : []),
  ];
  const snapshot = { ...snapshotOf(found, entry, baseFolder), files: [...found, ...standIns] };
  // A file without a stamp may be too short to show its format, so it is read in the format of its replacement. An
  // empty file is not, because a failed `build … > FILE` leaves one.
  const takesFormat =
    snapshot.stamp === undefined && overwritten.some(({ text }) => text.trim() !== "");
  return [
    takesFormat ? { ...snapshot, counterpart: (await treesOf(output.files)).value } : snapshot,
  ];
}

/** Returns the data-check.yaml that `extending` lacks, with the scripts of the same services in the new files. */
async function scriptsFor(extending: SourceFile, { files }: Snapshot): Promise<SourceFile> {
  const [old] = (await treesOf([extending])).value;
  const [main] = (await treesOf(files)).value;
  const services = entriesAt(old?.documents[0], "services").flatMap(([name, service]) => {
    const base = textAt(service, "extends", "service");
    if (base === undefined) return [];

    const now = get(main?.documents[0], "services", name);
    const scripts = entriesAt(now, "environment")
      .filter(
        ([key, { value }]) => !get(service, "environment", key) && String(value).includes("\n"),
      )
      .map(([key, { value }]) => [key, value]);
    const [command, entrypoint] = ["command", "entrypoint"].map((key) =>
      get(service, key) ? undefined : get(now, key)?.value,
    );
    return [[base, { command, entrypoint, environment: Object.fromEntries(scripts) }]];
  });
  return {
    name: checkServicesName,
    text: JSON.stringify({ services: Object.fromEntries(services) }),
  };
}

/** Returns the monitor-configs.yaml that `including` lacks, with the `configs` that only the new files have. */
async function configsFor(including: SourceFile, { files }: Snapshot): Promise<SourceFile> {
  const [old] = (await treesOf([including])).value;
  const [main] = (await treesOf(files)).value;
  const configs = entriesAt(main?.documents[0], "configs")
    .filter(([name]) => !get(old?.documents[0], "configs", name))
    .map(([name, { value }]) => [name, value]);
  return {
    name: monitorConfigsName,
    text: JSON.stringify({ configs: Object.fromEntries(configs) }),
  };
}

export interface BuiltPrograms {
  /** The paths of the programs, relative to the output folder, as the stamps have them. */
  readonly sources: readonly string[];
  /** The clusters of these programs that are not built. */
  readonly skipped: readonly string[];
}

/**
 * The old deployments that a build must compare its `outputs` with: those that they replace, and those that the same
 * programs wrote into other subfolders.
 */
export async function predecessors(
  baseFolder: YamlFolder,
  outputs: readonly Snapshot[],
  { sources, skipped }: BuiltPrograms,
): Promise<readonly Snapshot[]> {
  const replaced = (
    await Promise.all(outputs.map((one) => replacedBy(one, one.folder, baseFolder)))
  ).flat();
  const isNotReplaced = (folder: string, target: string) =>
    !replaced.some((one) => one.folder === folder && one.target === target);
  // A program that is gone, or whose files are overwritten, may be the built program under a former name.
  const isOfProgram = (stamp: Stamp) =>
    sources.some((source) => isFromSource(stamp, source)) ||
    replaced.some((one) => one.stamp?.source === stamp.source) ||
    (!isFormat1(stamp) && stamp.source !== "-" && !baseFolder.has(stamp.source));
  const elsewhere = originalsIn(baseFolder)
    .filter(
      ({ folder, target, cluster }) => isNotReplaced(folder, target) && !skipped.includes(cluster),
    )
    .filter(({ stamp }) => isOfProgram(stamp as Stamp))
    .map((one) => ({
      ...one,
      isLeftInPlace: !outputs.some(({ target }) => target === one.target),
    }));
  if (baseFolder.files.some(stampOf)) return [...replaced, ...elsewhere];
  // Earlier output that has lost its stamps, for example to a formatter, is known only by its file names.
  const found: Snapshot[] = [];
  for (const [target, [output]] of Map.groupBy(outputs, (one) => one.target))
    for (const folder of new Set(baseFolder.files.map(subfolderOf))) {
      const top = folder.split("/")[0] ?? "";
      if (output === undefined || !isNotReplaced(folder, target) || skipped.includes(top)) continue;
      if (output.folder !== "" || top === output.cluster || top === target)
        found.push(...(await replacedBy(output, folder, baseFolder)));
    }
  return [...replaced, ...found.map((one) => ({ ...one, isLeftInPlace: true }))];
}

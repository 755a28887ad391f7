/** Reads the YAML files that `build` and `diff` compare, from the disk or from a commit. */

import { targetEntries } from "../../targets/index.ts";
import { levelsAbove } from "../changes/files/above.ts";
import type { Folder } from "../changes/files/snapshot.ts";
import type { Host } from "../host/host.ts";
import type { Resolved } from "../model/origins.ts";
import type { Given } from "../read/view.ts";
import type { Load } from "../text/source.ts";
import { entriesOf, places } from "./output.ts";
import { isInside, standardInput } from "./sources.ts";
import { contentOf } from "./write.ts";

/** The source path relative to the output folder, so that it does not depend on the current folder. */
export function sourceFrom({ paths, cwd }: Host, folder: string, { origins }: Resolved): string {
  const file = origins.placeOf([]).source.name;
  if (file === standardInput) return file;
  const path = paths.relative(paths.resolve(cwd, folder), paths.resolve(cwd, file));
  return path.replaceAll("\\", "/");
}

export function isYamlName(path: string): boolean {
  return /\.ya?ml$/i.test(path);
}

/** Reads a folder with the subfolders that `build --out` writes. `root` is the value of `--root`. */
export function readFolder(
  host: Host,
  folder: string,
  root: string | undefined,
  given: Given = {},
): Folder {
  const targets = targetEntries.map(({ name }) => name);
  const paths = places(host, folder, { targets, clusters: undefined }).flatMap((place) =>
    entriesOf(host, folder, place, "file", "link").filter(isYamlName),
  );
  const texts = paths.flatMap((path) => {
    const text = contentOf(host, host.paths.join(folder, path));
    return text === undefined ? [] : { path, text };
  });
  return folderWith(host, folder, texts, root, given);
}

export function folderWith(
  host: Host,
  folder: string,
  texts: readonly { readonly path: string; readonly text: string }[],
  root: string | undefined,
  given: Given,
): Folder {
  const { paths, cwd } = host;
  const prefix = `${paths.join(folder).replaceAll("\\", "/").replace(/\/$/, "")}/`.replace(
    /^\.\//,
    "",
  );
  const folderName = paths.basename(paths.resolve(cwd, folder));
  return {
    files: texts.map((file) => ({ ...file, name: prefix + file.path })),
    prefix,
    entries: targetEntries,
    path: paths.resolve(cwd, folder),
    given: { folderName, ...given, load: loadWithin(host, [folder, root ?? cwd]) },
    loadAbove: loadWithin(host, [paths.join(folder, "../".repeat(levelsAbove))]),
    has: (path) => host.read(paths.join(folder, path)).kind !== "failed",
  };
}

/** Whether Compose files that milvusc did not write are in the folder or above it. */
export function hasApplication({ paths, kindOf }: Host, { files, path = "." }: Folder): boolean {
  const names = ["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"];
  const ways = Array.from({ length: levelsAbove }, (_, level) => "../".repeat(level + 1));
  return (
    files.some(({ path: name }) => /compose\.override\.ya?ml$/.test(name)) ||
    ways.some((way) => names.some((name) => kindOf(paths.join(path, way, name)) !== "nothing"))
  );
}

/** Loads the files that a YAML file refers to, if they are in one of the folders. */
function loadWithin(host: Host, folders: readonly string[]): Load {
  const { paths, cwd } = host;
  const real = (path: string) =>
    host.realPath(paths.resolve(cwd, path)) ?? paths.resolve(cwd, path);
  return (file, from) => {
    const name = paths.isAbsolute(file) ? file : paths.join(paths.dirname(from.name), file);
    if (!folders.some((folder) => isInside(host, real(name), real(folder))))
      return { problem: "outside", text: folders.join(", ") };
    const reading = host.read(name);
    if (reading.kind === "text") return { name, text: reading.text };
    if (host.kindOf(name) === "nothing") return { problem: "missing", text: "no such file" };
    return {
      problem: "missing",
      text: reading.kind === "failed" ? reading.reason : "it is not text",
      exists: true,
    };
  };
}

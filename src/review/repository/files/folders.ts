/** Reads the YAML files that `build` and `diff` compare, from the disk or from a commit. */

import { listEntries } from "../../../base/host/entries.ts";
import type { EntryKind, Files } from "../../../base/host/host.ts";
import { isWrittenInside, staysInside } from "../../../base/host/paths.ts";
import type { Load } from "../../../base/text/source.ts";
import { mainNames, overrideNames } from "../../../catalog/compose-files.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { Given } from "../../../view/view.ts";
import type { YamlFolder } from "../../changes/files/snapshot.ts";
import { includersIn, levelsAbove, listMainFilesAbove } from "../../includers/candidates.ts";
import { applicationAbove } from "../../includers/search.ts";
import { targetEntries } from "../../targets.ts";
import { contentOf, standardInput } from "./sources.ts";

/** Returns a program's path relative to the output folder, so that it does not depend on the current folder. */
export function sourceFrom({ paths, cwd }: Files, folder: string, { origins }: Resolved): string {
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
  host: Files,
  folder: string,
  root: string | undefined,
  given: Given = {},
): YamlFolder {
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

/** Describes a folder with the given texts as its files. They may refer to other files in `folder` or `root`. */
export function folderWith(
  host: Files,
  folder: string,
  texts: readonly { readonly path: string; readonly text: string }[],
  root: string | undefined,
  given: Given,
): YamlFolder {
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
    loadAbove: loadFromApplications(host, folder),
    foldersIn: (path) =>
      namesIn(host, paths.join(folder, path), true).filter(
        (name) => host.kindOf(paths.join(folder, path, name)) === "directory",
      ),
    includersIn: (path) => includersIn(host, paths.join(folder, path)),
    has: (path) => host.read(paths.join(folder, path)).kind !== "failed",
  };
}

/** Tells whether the user's own Compose files may extend the output: an override file in it, or a file above it. */
export function hasApplication(host: Files, { files, path = "." }: YamlFolder): boolean {
  const { paths, kindOf } = host;
  return (
    files.some((file) => overrideNames.includes(paths.basename(file.path))) ||
    listMainFilesAbove((way) => kindOf(paths.join(path, way)) !== "nothing").length > 0 ||
    includersIn(host, paths.join(path, "..")).length > 0
  );
}

/** Returns the path of the file that includes a cluster's Compose output, which need not be in `folder` yet. */
export async function findIncluder(
  host: Files,
  folder: string,
  resolved: Resolved,
): Promise<string | undefined> {
  const baseFolder = folderWith(host, folder, [], undefined, {});
  const entry = targetEntries.find(({ name }) => name === "compose");
  if (entry === undefined || !hasApplication(host, baseFolder)) return undefined;

  const application = await applicationAbove({ entry, folder: "", baseFolder, resolved });
  return application?.includes ? application.name : undefined;
}

/** Loads files up to three levels above the output. Outside the checkout, only those of a Compose project count. */
function loadFromApplications(host: Files, folder: string): Load {
  const { paths, cwd, checkouts } = host;
  const top = paths.resolve(cwd, folder, "../".repeat(levelsAbove));
  const load = loadWithin(host, [top]);

  const isInProject = (path: string): boolean => {
    const parent = paths.dirname(path);
    if (parent === path || !isWrittenInside(host, parent, [top])) return false;
    const hasMain = mainNames.some((name) => host.kindOf(paths.join(parent, name)) !== "nothing");
    return hasMain || isInProject(parent) || includersIn(host, parent).length > 0;
  };
  return (file, from) => {
    const path = paths.resolve(cwd, paths.dirname(from.name), file);
    const isInCheckout =
      checkouts === undefined ||
      isWrittenInside(host, path, checkouts) ||
      staysInside(host, path, checkouts);
    return isInCheckout || host.kindOf(path) === "nothing" || isInProject(path)
      ? load(file, from)
      : { problem: "outside", text: checkouts.join(", ") };
  };
}

/** Loads the files that a YAML file refers to, if they are in one of the folders. */
function loadWithin(host: Files, folders: readonly string[]): Load {
  const { paths } = host;
  return (file, from) => {
    const name = paths.isAbsolute(file) ? file : paths.join(paths.dirname(from.name), file);
    // The host decides on the links of the checkout.
    const path = paths.join(name);
    if (!isWrittenInside(host, path, folders) && !staysInside(host, path, folders))
      return { problem: "outside", text: folders.join(", ") };
    const reading = host.read(path);
    if (reading.kind === "text") return { name, text: reading.text };
    if (host.kindOf(name) === "nothing") return { problem: "missing", text: "no such file" };
    return {
      problem: "missing",
      text: reading.kind === "failed" ? reading.reason : "it is not text",
      exists: true,
    };
  };
}

interface OutputSelection {
  readonly targets: readonly string[];
  /** The names of the clusters. If undefined, each folder with a valid cluster name counts. */
  readonly clusters: readonly string[] | undefined;
}

/** Where `build --out` writes: DIR/, DIR/CLUSTER/, DIR/TARGET/ and DIR/CLUSTER/TARGET/. */
export function places(
  host: Files,
  folder: string,
  { targets, clusters }: OutputSelection,
): string[] {
  const isTarget = (path: string) => targets.includes(host.paths.basename(path));
  const isCluster = (path: string) =>
    clusters?.includes(path) ?? /^[a-z][a-z0-9-]{0,39}$/.test(path);
  const outer = entriesOf(host, folder, "", "directory").filter(
    (path) => isTarget(path) || isCluster(path),
  );
  const inner = outer.flatMap((path) => entriesOf(host, folder, `${path}/`, "directory"));
  return ["", ...[...outer, ...inner.filter(isTarget)].map((path) => `${path}/`)];
}

/** Lists the entries of these kinds in `place`, as `/`-separated paths relative to the output folder. */
export function entriesOf(
  host: Files,
  folder: string,
  place: string,
  ...kinds: readonly EntryKind[]
): string[] {
  const at = host.paths.join(folder, place);
  if (host.kindFollowingLinks(at) !== "directory") return [];
  return namesIn(host, at, place !== "")
    .filter((name) => kinds.includes(host.kindOf(host.paths.join(at, name))))
    .map((name) => place + name);
}

/** Lists a folder. With `isOptional`, an unreadable one counts as empty: it may be a data folder of root. */
export function namesIn(host: Files, folder: string, isOptional: boolean): readonly string[] {
  return listEntries(host, folder, { isNamed: !isOptional }).map(([name]) => name);
}

/** Names a folder for use in a sentence, where `.` would read as a full stop. */
export function folderText(folder: string): string {
  return folder === "." ? "this folder" : folder;
}

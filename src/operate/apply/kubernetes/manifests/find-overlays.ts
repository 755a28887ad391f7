/** Finds the user's kustomizations that change the emitted objects. The plain files would undo their patches. */
import { listEntries } from "../../../../base/host/entries.ts";
import type { Files } from "../../../../base/host/host.ts";
import type { CopiedFiles } from "../../../../base/host/temporary-copy.ts";
import { topOf } from "../../../../review/repository/files/sources.ts";
import {
  kustomizationNames,
  referencesOf,
} from "../../../../view/kubernetes/kustomization-references.ts";
import { entriesAt, fileOf, type YamlNode } from "../../../../view/node.ts";
import { loadYaml } from "../../../../view/yaml.ts";
import type { Built } from "../../../cluster/built.ts";

export interface Overlay {
  /** Its kustomization.yaml and its folder, as the user would type them. */
  readonly file: string;
  readonly folder: string;
  /** It names single emitted files, and so would miss a new one. */
  readonly listsFiles: boolean;
  /** All that Kustomize reads, with the new output in place of the old, and the overlay's folder in that copy. */
  readonly copy: { readonly files: CopiedFiles; readonly folder: string };
}

interface Kustomization {
  readonly path: string;
  readonly root: YamlNode | undefined;
}

/** How far below the top of the repository an overlay is looked for. */
const deepestFolder = 6;
const listingKeys = ["apiVersion", "kind", "metadata", "resources", "bases"];

/** Returns the overlays of the repository and the one beside the output, except those that another one includes. */
export function findOverlays(
  disk: Files,
  { folder, files, view }: Pick<Built, "folder" | "files" | "view">,
): readonly Overlay[] {
  const { resolve, relative, dirname, join } = disk.paths;
  const output = resolve(disk.cwd, folder);
  const emitted = new Map(files.map(({ path, text }) => [join(output, path), { text }]));
  const read = (path: string): Kustomization | undefined =>
    emitted.has(join(path, "kustomization.yaml")) ? undefined : readKustomization(disk, path);

  const changesObjects = ({ root }: Kustomization): boolean =>
    entriesAt(root).some(([key, { value }]) =>
      key === "namespace" ? value !== view.place.namespace?.text : !listingKeys.includes(key),
    );
  const folders = new Set([
    dirname(output),
    ...listFolders(disk, topOf(disk, ".", undefined), deepestFolder),
  ]);
  const overlays = [...folders]
    .flatMap((path) => read(path) ?? [])
    .filter(changesObjects)
    .map(({ path }) => ({ path, inputs: collectInputs(disk, dirname(path), read) }))
    .filter(({ inputs }) =>
      inputs.some((input) => emitted.has(input) || emitted.has(join(input, "kustomization.yaml"))),
    );

  // The copy has the whole path of each file, so that any `..` stays inside it.
  const inCopy = (path: string): string => path.replace(/^(\w):|^[\\/]+/, "$1");
  return overlays
    .filter(
      (overlay) =>
        !overlays.some(
          (other) => other.inputs.includes(overlay.path) && !overlay.inputs.includes(other.path),
        ),
    )
    .map(({ path, inputs }) => {
      const own = inputs.filter((input) => disk.kindFollowingLinks(input) === "file");
      const copied = [...own.map((input) => [input, { path: input }] as const), ...emitted];
      return {
        file: relative(disk.cwd, path),
        folder: relative(disk.cwd, dirname(path)) || ".",
        listsFiles: inputs.some((input) => emitted.has(input)),
        copy: {
          files: new Map(copied.map(([name, file]) => [inCopy(name), file])),
          folder: inCopy(dirname(path)),
        },
      };
    });
}

function readKustomization(disk: Files, folder: string): Kustomization | undefined {
  for (const name of kustomizationNames) {
    const path = disk.paths.join(folder, name);
    const reading = disk.read(path);
    if (!("text" in reading)) continue;

    const file = loadYaml({ name: path, text: reading.text }).value;
    return { path, root: file ? file.documents[0] : guessResources(path, reading.text) };
  }
  return undefined;
}

/** A file with a syntax error may name the output. Kustomize then gets to report the error. */
function guessResources(name: string, text: string): YamlNode | undefined {
  const resources = text.split(/[\s,[\]"']+/).filter((word) => word !== "");
  return fileOf({ name, text }, [{ resources, patches: "unread" }]).documents[0];
}

/** Returns each file and folder that the kustomization of a folder loads, at any depth. */
function collectInputs(
  { paths }: Files,
  folder: string,
  read: (folder: string) => Kustomization | undefined,
): readonly string[] {
  const inputs = new Set([folder]);
  for (const input of inputs) {
    const kustomization = read(input);
    if (kustomization === undefined) continue;

    inputs.add(kustomization.path);
    for (const { path } of referencesOf(kustomization.root)) inputs.add(paths.resolve(input, path));
  }
  return [...inputs];
}

/** Returns the folders that have a kustomization. One that may not be read, such as a store's data, is passed over. */
function listFolders(disk: Files, folder: string, depth: number): readonly string[] {
  const { join } = disk.paths;
  const entries = listEntries(disk, folder);
  const below = entries
    .filter(
      ([name, kind]) => depth > 0 && kind === "directory" && !/^(?:\.|node_modules$)/.test(name),
    )
    .flatMap(([name]) => listFolders(disk, join(folder, name), depth - 1));
  return entries.some(([name]) => kustomizationNames.includes(name)) ? [folder, ...below] : below;
}

/** Finds the kustomizations that list a file, and from them the namespaces in which its objects may be deployed. */
import { kustomizationNames } from "../../../view/kubernetes/kustomization-references.ts";
import { itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { resolvedOf } from "../../../view/value.ts";
import { oncePerFile, type Tree } from "../files/tree.ts";
import type { Subject } from "./subject.ts";

/** An item of `resources`, `bases` or `components`. */
export interface Listing {
  /** The path of the kustomization that has the item. */
  readonly file: string;
  readonly item: YamlNode;
}

export function isKustomizationFile(tree: Tree, path: string): boolean {
  return kustomizationNames.includes(tree.paths.basename(path));
}

export function kustomizationIn(tree: Tree, folder: string): string | undefined {
  return kustomizationNames
    .map((name) => tree.paths.join(folder, name))
    .find((path) => tree.isFile(path));
}

/** The Chart.yaml of the chart in whose folder a file lies. */
export function chartAround(tree: Tree, path: string): string | undefined {
  return tree
    .foldersAbove(path)
    .slice(0, 4)
    .map((folder) => tree.paths.join(folder, "Chart.yaml"))
    .find((file) => tree.isFile(file));
}

export function chartOfTemplate(tree: Tree, path: string): string | undefined {
  const chart = path.includes("templates") ? chartAround(tree, path) : undefined;
  return chart && tree.isWithin(path, tree.beside(chart, "templates")) ? chart : undefined;
}

function listingsIn(tree: Tree, file: string): readonly Listing[] {
  const [kustomization] = tree.documents(file);
  return ["resources", "bases", "components"].flatMap((key) =>
    itemsAt(kustomization, key).map((item) => ({ file, item })),
  );
}

/** The file that a listing names. For a folder, that is its kustomization. */
function listedBy(tree: Tree, { file, item }: Listing): string {
  const path = tree.beside(file, textAt(item) ?? "");
  if (tree.isFile(path) || /\.(?:ya?ml|json)$/.test(path)) return path;
  // A missing kustomization is assumed to exist, because the output of a program need not be in Git.
  return kustomizationIn(tree, path) ?? tree.paths.join(path, "kustomization.yaml");
}

/** Finds the items that list a file. Of thousands of kustomizations, only those that spell its path are parsed. */
export const listingsOf = oncePerFile((tree, file): readonly Listing[] => {
  const path = isKustomizationFile(tree, file) ? tree.paths.dirname(file) : file;
  const ending = tree.paths.basename(path);
  return tree.landmarks.kustomizations.flatMap(({ name, text }) => {
    if (!text.includes(ending) && !(path !== file && /\.\.\/?["']?\s*(?:[,\]#]|$)/m.test(text)))
      return [];
    const own = tree.absolute(name);
    const words = text
      .split(/[\s"',[\]]+/)
      .filter((word) => word.includes(ending) || /\.\.\/?$/.test(word));
    if (!words.some((word) => tree.beside(own, word) === path)) return [];
    return listingsIn(tree, own).filter((listing) => listedBy(tree, listing) === file);
  });
});

/** The file, and all kustomizations through which it is deployed, the nearest first. */
export function filesLeadingTo(tree: Tree, file: string): ReadonlySet<string> {
  const found = new Set([file]);
  for (const one of found) for (const listing of listingsOf(tree, one)) found.add(listing.file);
  return found;
}

/** The namespaces in which an object may end up. Empty if the files do not tell. */
function namespacesOf(tree: Tree, file: string, written: string | undefined): readonly string[] {
  const applied = [...filesLeadingTo(tree, file)]
    .filter((path) => isKustomizationFile(tree, path))
    .flatMap((path) => textAt(tree.documents(path)[0], "namespace") ?? []);
  return [...applied, ...(written === undefined ? [] : [written])];
}

/** The namespaces in which a deployment may run. */
export function ownNamespacesOf({ tree, main, view, nodes }: Subject): readonly string[] {
  const written = [resolvedOf(view?.place.namespace), textAt(nodes[0], "metadata", "namespace")];
  return written.flatMap((name) => namespacesOf(tree, main, name));
}

/** False only if the files show that an object of `file` runs in another namespace than the deployment. */
export function isNearby(subject: Subject, file: string, namespace: string | undefined): boolean {
  const own = ownNamespacesOf(subject);
  const theirs = namespacesOf(subject.tree, file, namespace);
  return own.length === 0 || theirs.length === 0 || theirs.some((name) => own.includes(name));
}

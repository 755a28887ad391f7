/** Finds the controllers that deploy a folder: objects of Argo CD and Flux, and releases of helmfile. */

import { once } from "../../../base/text/once.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { isToolObject, type ToolObject } from "../../../view/kubernetes/tool-object.ts";
import type { Leaf } from "../../../view/leaves.ts";
import { flagAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { oncePerFile, type Tree } from "../files/tree.ts";
import { applicationsOf } from "./generators.ts";
import { type Environment, releasesOfHelmfile } from "./helmfile.ts";
import { fromTop } from "./input.ts";
import { isKustomizationFile, kustomizationIn } from "./neighbourhood.ts";

export interface Controller {
  /** Identifies the controller by its kind and name. */
  readonly id: string;
  readonly file: string;
  /** The object of Flux or Argo CD. Missing for helmfile. */
  readonly object: ToolObject | undefined;
  /** The object or release itself, or the Application that an ApplicationSet makes. */
  readonly body: YamlNode;
  /** The map that names the folder, and says how to render it. */
  readonly source: YamlNode;
  readonly path: YamlNode;
  /** Whether the controller also deploys the files of subfolders. */
  readonly isRecursive: boolean;
  /** The values of an ApplicationSet's generators that cannot be evaluated from files, such as `clusters`. */
  readonly open: readonly Leaf[];
  /** For helmfile, each environment has its own controller. */
  readonly environment?: Environment;
  /** Set if a helmfile's release has template actions that couldn't be evaluated. */
  readonly isUnfilled?: boolean;
}

/** The controllers that deploy a manifest, a kustomization, or the chart of a Chart.yaml. */
export const controllersOf = oncePerFile(searchControllers);

function searchControllers(tree: Tree, file: string): readonly Controller[] {
  const isIndex = isKustomizationFile(tree, file) || tree.paths.basename(file) === "Chart.yaml";
  // No tool applies a template of Jinja as it is.
  if (!isIndex && /\.(?:j2|jinja2?)$/.test(file)) return [];
  const [own = tree.top, ...above] = tree.foldersAbove(file);
  const hasIndex = (folder: string) =>
    kustomizationIn(tree, folder) !== undefined ||
    tree.isFile(tree.paths.join(folder, "Chart.yaml"));
  if (!isIndex && hasIndex(own)) return [];
  // A folder without a kustomization is deployed with all that is in it.
  const stop = above.findIndex(hasIndex);
  const outer = file.endsWith("Chart.yaml") ? [] : above.slice(0, stop === -1 ? undefined : stop);
  const folders = [own, ...outer].map((folder) => folder.replaceAll("\\", "/"));
  const endsAFolder = (ending: string) => folders.some((folder) => folder.endsWith(ending));
  return tree.landmarks.installers
    .filter((source) => endingsIn(source).some(endsAFolder))
    .flatMap(({ name }) => controllersIn(tree, tree.absolute(name)))
    .filter((controller) => {
      const folder = folderOf(tree, controller);
      return (
        folder === own || (controller.isRecursive && folder !== undefined && outer.includes(folder))
      );
    });
}

/**
 * Lists the endings of the paths in a file, such as `/apps/milvus` for `../apps/milvus`. The text is not parsed,
 * because a repository can have thousands of such files. An empty ending matches every folder.
 */
const endingsIn = once(({ text }: SourceFile): readonly string[] => {
  // The values of a HelmRelease have many paths, but only its chart can be a folder.
  const hasPaths = /\bkind["']?: *["']?(?:Application|Kustomization)/.test(text);
  return [...text.matchAll(/\b(path|chart)["']?: *["']?([^\s"',]+)/g)]
    .filter(([, key]) => key === "chart" || hasPaths)
    .map(([, , path = ""]) => {
      const parts = path.includes("{{") ? [] : path.replace(/}+$/, "").split("/");
      const last = parts.slice(parts.lastIndexOf("..") + 1);
      return last.flatMap((part) => (part === "" || part === "." ? [] : `/${part}`)).join("");
    });
});

export function folderOf(tree: Tree, { file, path, object }: Controller): string | undefined {
  const text = textAt(path) ?? "";
  return object ? fromTop(tree, file, text) : tree.beside(file, text);
}

const controllersIn = oncePerFile((tree, file) => [
  ...tree.documents(file).flatMap((node) => (isToolObject(node) ? ofObject(tree, file, node) : [])),
  ...ofHelmfile(tree, file),
]);

function ofHelmfile(tree: Tree, file: string): readonly Controller[] {
  return releasesOfHelmfile(tree, file).flatMap((release) => {
    const { body, environment } = release;
    const path = get(body, "chart");
    const id = `release ${textAt(body, "namespace")}/${textAt(body, "name")} in ${environment.name}`;
    const plain = { file, isRecursive: false, open: [], object: undefined };
    return path ? { ...plain, ...release, id, source: body, path } : [];
  });
}

function ofObject(tree: Tree, file: string, node: YamlNode): readonly Controller[] {
  const kind = textAt(node, "kind");
  const idOf = (body: YamlNode) => `${kind} ${tree.idOf(file)} ${textAt(body, "metadata", "name")}`;
  if (!kind?.startsWith("Application")) {
    const source = get(node, "spec");
    // The name of a chart in a repository is no folder, even if a folder has that name.
    if (textAt(source, "chart", "spec", "sourceRef", "kind") === "HelmRepository") return [];
    const path = get(source, "path") ?? get(source, "chart", "spec", "chart");
    const own = { file, open: [], id: idOf(node), object: { node }, body: node, isRecursive: true };
    return source && path ? [{ ...own, source, path }] : [];
  }
  const generated =
    kind === "Application" ? [{ application: node, open: [] }] : applicationsOf(tree, node);
  const written = sourcesOf(kind === "Application" ? node : get(node, "spec", "template"));
  return generated.flatMap(({ application: body, open }) =>
    sourcesOf(body).flatMap((source, index) => {
      const [path, object] = [get(source, "path"), { node, source: written[index] }];
      const isRecursive = flagAt(source, "directory", "recurse") ?? false;
      const own = { file, id: idOf(body), object, body, isRecursive, open };
      return path ? { ...own, source, path } : [];
    }),
  );
}

/** Argo CD ignores `source` if there are `sources`. */
function sourcesOf(application: YamlNode | undefined): readonly YamlNode[] {
  const [several, single] = [
    itemsAt(application, "spec", "sources"),
    get(application, "spec", "source"),
  ];
  return several.length > 0 || single === undefined ? several : [single];
}

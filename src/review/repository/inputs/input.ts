/**
 * Defines inputs and routes. An input is the part of a file that a deployment depends on, such as a patch or a values
 * file. milvusc only notices that an input has changed. To learn the effect, it has to run Helm or Kustomize.
 */

import { type Span, spanOf } from "../../../base/text/source.ts";
import type { ToolObject } from "../../../view/kubernetes/tool-object.ts";
import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { entriesAt, mapNode, type YamlNode } from "../../../view/node.ts";
import type { Tree } from "../files/tree.ts";
import type { RenderArguments } from "../session.ts";

export interface Input {
  readonly file: string;
  /** The values of the file that concern the deployment. */
  readonly leaves: readonly Leaf[];
  /** The overlays or charts whose output shows the effect of a change. */
  readonly roots?: readonly Root[] | undefined;
  /** Set for Helm values, which a reader may have compared already. */
  readonly isValues?: boolean;
}

export interface Root extends RenderArguments {
  readonly tool: "kustomize" | "helm";
  readonly folder: string;
}

/** One installation of a deployment, such as staging or production. */
export interface Route {
  /** What deploys what, from the inside out, such as a base, its overlay and an Application. */
  readonly links: readonly Link[];
  readonly controllers: readonly ToolObject[];
  readonly root?: Root | undefined;
  /** The namespace and the release name, if the files spell them out. */
  readonly namespace?: WrittenName | undefined;
  readonly release?: WrittenName | undefined;
  /** Set if the route ends at an object of Flux that nothing applies. */
  readonly isDormant?: boolean;
}

export interface Link {
  /** The id of the kustomization or object that deploys the previous link. */
  readonly from: string;
  readonly at: Span;
}

export interface WrittenName {
  readonly text: string;
  /** Missing if the name is in the deployment's own files, whose comparison reports a change. */
  readonly at?: Span | undefined;
}

export interface InputsAndRoutes {
  readonly inputs: readonly Input[];
  readonly routes: readonly Route[];
}

export function mergeInputs(all: readonly InputsAndRoutes[]): InputsAndRoutes {
  return {
    inputs: all.flatMap(({ inputs }) => inputs),
    routes: all.flatMap(({ routes }) => routes),
  };
}

export function leavesOfFile(tree: Tree, path: string): readonly Leaf[] {
  return tree.documents(path).flatMap((document) => leavesIn(document));
}

/** Makes an input of a whole file. One that isn't text, such as a chart's archive, differs on the two sides. */
export function fileInput(tree: Tree, file: string): Input {
  if (tree.isFile(file) && tree.source(file) === undefined)
    return textInput(tree, file, tree.isOld ? "old" : "new");
  return { file, leaves: leavesOfFile(tree, file) };
}

export function valuesInput(tree: Tree, file: string): Input {
  return { ...fileInput(tree, file), isValues: true };
}

/** Makes an input with a single value. */
export function textInput(tree: Tree, file: string, value: string): Input {
  const at = spanOf({ name: tree.nameOf(file), text: "" }, 0, 0);
  return { file, leaves: [{ path: [], id: "", value, at }] };
}

/** Makes an input of the top-level keys of a file that occur among `words`, such as the variables of a template. */
export function usedKeysInput(tree: Tree, file: string, words: ReadonlySet<string>): Input {
  return { file, leaves: leavesOfFile(tree, file).filter(({ path }) => words.has(path[0] ?? "")) };
}

export function wordsIn(texts: readonly string[]): ReadonlySet<string> {
  return new Set(texts.flatMap((text) => text.split(/[^\w-]+/)));
}

export function textOfFile(tree: Tree, path: string): string {
  return tree.source(path)?.text ?? "";
}

export function withoutKeys(node: YamlNode, keys: RegExp): YamlNode {
  if (!node.fields) return node;
  return mapNode(
    entriesAt(node).filter(([key]) => !keys.test(key)),
    node.at,
  );
}

/** Matches a whole key, in any case. `words` are patterns, separated by spaces. */
export function anyOf(words: string): RegExp {
  return new RegExp(`^(?:${words.split(/\s+/).join("|")})$`, "i");
}

/** Turns a path into a pattern, in which `*`, `**` and placeholders such as `{{ env }}` are wildcards. */
export function patternOf(path: string): RegExp {
  const parts = path.split(/(\*\*\/?|\*|\{\{.*?\}\}|\$\{.*?\})/);
  const sources = parts.map((part, index) => {
    if (index % 2 === 0) return RegExp.escape(part);
    return part === "*" ? "[^/]*" : ".*";
  });
  // Each wildcard multiplies the time of a failing match, so with more than four only the start is compared.
  return new RegExp(`^${parts.length > 9 ? `${sources[0]}.*` : sources.join("")}$`);
}

/** Resolves a path that is written in the file `from`. For a path with wildcards, only changed files are listed. */
export function filesNamed(tree: Tree, from: string, text: string): readonly string[] {
  if (text.length > 300 || !/[./]/.test(text)) return [];
  const path = tree.beside(
    from,
    text.replace(/^\$\{path\.\w+\}/, ".").replace(/^secrets:\/\//, ""),
  );
  if (!/\*|\{\{|\$\{/.test(path)) return tree.isFile(path) || tree.changed.has(path) ? [path] : [];
  // A value such as `{{ .Values.bucket }}` is no path.
  if (!/\.(?:ya?ml|json|gotmpl|tftpl|tpl|env)$/.test(path)) return [];
  const pattern = patternOf(tree.idOf(path));
  return [...tree.changed].filter(([, { id }]) => pattern.test(id)).map(([one]) => one);
}

/** Resolves a path from the top of a repository. That top may be any folder above `file`, and the outermost wins. */
export function fromTop(tree: Tree, file: string, path: string): string | undefined {
  return tree
    .foldersAbove(file)
    .map((folder) => tree.paths.join(folder, path).replace(/[\\/]$/, ""))
    .findLast((one) => tree.isFolder(one) || tree.isFile(one));
}

/** Lists the files whose paths are among `leaves`. Argo CD's `$values/a.yaml` starts at the top of the repository. */
export function namedFiles(tree: Tree, file: string, leaves: readonly Leaf[]): readonly string[] {
  const paths = leaves.flatMap(({ value }) => {
    const [, fromRepository] = /^\$[\w-]+\/(.+)/.exec(value) ?? [];
    if (fromRepository !== undefined) return fromTop(tree, file, fromRepository) ?? [];
    return filesNamed(tree, file, value);
  });
  return [...new Set(paths)].filter((path) => path !== file && !tree.isFolder(path));
}

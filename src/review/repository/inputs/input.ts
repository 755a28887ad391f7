/**
 * Defines inputs: what a deployment refers to, or what refers to it, such as a values file or an overlay. An input is
 * split into entries, each a single value (a leaf) with a weight that says how much its edit matters: `silent` is not
 * reported, `harmless` leaves the data where it is, and `unknown` may move it. `diff` compares the entries of the old
 * and the new side. A value that is no entry of any input does not concern the deployment.
 */

import type { Span } from "../../../base/text/source.ts";
import type { ToolObject } from "../../../view/kubernetes/tool-object.ts";
import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { entriesAt, mapNode, textAt, type YamlNode } from "../../../view/node.ts";
import { keyWeight, minWeight, type Weight } from "../../changes/harmless.ts";
import type { Tree } from "../files/tree.ts";
import type { RenderArguments } from "../session.ts";
import { withConditions } from "./variables.ts";

export interface InputEntry extends Leaf {
  readonly weight: Weight;
  /** If the entry defines a variable, this is the key that gets its value. */
  readonly usedByKey?: readonly string[];
  /** When the deployment's own comparison covers the entry: always, or only if it reads the entry as Helm values. */
  readonly coverage?: "always" | "as values" | undefined;
  /** Set if the entry is applied after Helm or Kustomize has run, as a patch of Flux is. */
  readonly isUnrendered?: boolean;
}

export interface Input {
  /** Pairs the old input with the new one. It is the same on both sides, unless something is renamed. */
  readonly id: string;
  /** The files whose effect on the deployment the entries describe. */
  readonly files: readonly string[];
  readonly entries: readonly InputEntry[];
  /** The overlays or charts to render to learn the exact effect of an edit. */
  readonly roots?: readonly Root[] | undefined;
  /** Set for one of several installations from the same files. Adding one takes no data from the others. */
  readonly isInstance?: boolean;
  /** For an installation through overlays and Applications: what deploys what, from the deployment outwards. */
  readonly links?: readonly Link[];
  readonly controllers?: readonly ToolObject[];
}

export interface Root extends RenderArguments {
  readonly tool: "kustomize" | "helm";
  readonly folder: string;
}

/** Marks the input's roots as impossible to render exactly, because the tool cannot be given `missingInput`. */
export function lacking<T extends Input>(missingInput: string, input: T): T {
  return { ...input, roots: input.roots?.map((root) => ({ ...root, missingInput })) };
}

export interface Link {
  /** The id of the kustomization or object that deploys the previous link. */
  readonly from: string;
  readonly key: string;
  readonly at: Span;
}

/** Returns the weight of the value at a key path, or undefined if the value does not concern the deployment. */
export type Weigh = (path: readonly string[]) => Weight | undefined;

/** Recognizes a value that SOPS has encrypted. Its text can change although the plain value is the same. */
export function isEncrypted({ value }: Leaf): boolean {
  return value.startsWith("ENC[");
}

export function entriesOf(leaves: readonly Leaf[], weigh: Weigh = keyWeight): InputEntry[] {
  return leaves.flatMap(withConditions).flatMap((leaf) => {
    const weight = leaf.path[0] === "sops" ? undefined : weigh(leaf.path);
    if (weight === undefined) return [];
    return { ...leaf, weight: isEncrypted(leaf) ? minWeight(weight, "harmless") : weight };
  });
}

export function entryAt(
  path: readonly string[],
  value: string,
  at: Span,
  weight: Weight,
): InputEntry {
  return { path, id: path.join("/"), value, at, weight };
}

/** Prefixes the ids, so that the entries do not pair with those of another group that has the same keys. */
export function inGroup(prefix: string, entries: readonly InputEntry[]): readonly InputEntry[] {
  return entries.map((entry) => ({ ...entry, id: `${prefix} ${entry.id}` }));
}

export function asValues(entries: readonly InputEntry[]): readonly InputEntry[] {
  return entries.map((entry) => ({ ...entry, coverage: "as values" }));
}

export function leavesOfFile(tree: Tree, path: string): readonly Leaf[] {
  return tree.documents(path).flatMap((document) => leavesIn(document));
}

/** Makes an input from all values of a configuration file. */
export function fileInput(tree: Tree, path: string, weigh?: Weigh): Input {
  const entries = entriesOf(leavesOfFile(tree, path), weigh);
  return { id: tree.idOf(path), files: [path], entries: asValues(entries) };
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

const kindsWithoutData =
  anyOf(`Service Ingress \\w*Route NetworkPolicy PodDisruptionBudget HorizontalPodAutoscaler \\w+Monitor
  PrometheusRule ServiceAccount \\w*Role \\w*RoleBinding`);

/** Weighs the keys of a Kubernetes object. Kinds such as Service hold no data, so their keys are mostly harmless. */
export function weighObject(object: YamlNode, runsMilvus = false): Weigh {
  if (runsMilvus && /^(?:Deployment|StatefulSet)$/.test(textAt(object, "kind") ?? ""))
    return (path) => keyWeight(["milvus", ...path]);
  const hasNoData = kindsWithoutData.test(textAt(object, "kind") ?? "");
  return (path) => (hasNoData && path.at(-1) !== "externalName" ? "harmless" : keyWeight(path));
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

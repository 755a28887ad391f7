/**
 * Works out the arguments that Argo CD, Flux or helmfile passes to Helm for a chart of the repository, so that `diff`
 * can render the chart in the same way. An input that cannot be reproduced is named in `missingInput`.
 */
import { entriesAt, flagAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { Tree } from "../files/tree.ts";
import { type Controller, folderOf } from "../inputs/controllers.ts";
import { fillFor } from "../inputs/helmfile.ts";
import { anyOf, filesNamed, fromTop, textOfFile } from "../inputs/input.ts";
import { procedureKeys } from "../inputs/releases.ts";
import type { RenderArguments } from "../session.ts";

/** The keys that milvusc passes to Helm, or that change no object. Any other key counts as a missing input. */
const knownKeys =
  anyOf(`values valuesObject valueFiles parameters releaseName name \\w*namespace helm chart path
  repoURL targetRevision ref version ignoreMissingValueFiles passCredentials interval suspend dependsOn
  install upgrade rollback uninstall test driftDetection maxHistory serviceAccountName kubeConfig kubeContext
  installed`);

/** A placeholder that another tool fills in, or a word that only YAML 1.1 reads as a Boolean. */
const ambiguous = /\{\{|\$\{|\$ARGOCD_|ref\+\w+:|:"(?:yes|no|on|off|y|n)"/i;

/** Lists the values files that a controller names, and that the repository has. */
export function valueFilesOf(tree: Tree, controller: Controller): readonly string[] {
  const { source, file, object } = controller;
  const chart = tree.paths.join(folderOf(tree, controller) ?? tree.top, "Chart.yaml");
  const listed = [
    ...itemsAt(source, "helm", "valueFiles"),
    ...itemsAt(source, "chart", "spec", "valuesFiles"),
    ...itemsAt(source, "values"),
    ...itemsAt(source, "secrets"),
  ];
  return listed.flatMap((item) => {
    const text = textAt(item) ?? "";
    const isFromTop = /^[$/]/.test(text) || get(source, "chart", "spec") !== undefined;
    if (isFromTop) return fromTop(tree, file, text.replace(/^\$[\w-]+\//, "")) ?? [];
    return filesNamed(tree, object ? chart : file, text);
  });
}

/** `folder` is the chart's folder. */
export function chartArgumentsOf(
  tree: Tree,
  controller: Controller,
  folder: string,
): RenderArguments {
  const { source, body, environment, isUnfilled } = controller;
  const helm = get(source, "helm") ?? source;
  const files = valueFilesOf(tree, controller);
  // Argo CD ignores `values` beside `valuesObject`.
  const values = get(helm, "valuesObject") ?? get(helm, "values");
  const layers = environment
    ? itemsAt(values).map((item) => layerOfHelmfile(tree, controller, item))
    : [values && (textAt(values) ?? JSON.stringify(values.value))].filter(Boolean);
  const inlineValues = layers.filter((text) => text !== undefined);
  const written = values ? [textAt(values) ?? JSON.stringify(values.value)] : [];
  const parameters = itemsAt(helm, "parameters").map((one) => ({
    name: textAt(one, "name") ?? "",
    value: textAt(one, "value") ?? "",
    isString: flagAt(one, "forceString") === true,
  }));
  const missing = [
    ...(isUnfilled ? ["the helmfile's template"] : []),
    ...[...entriesAt(source), ...entriesAt(helm)]
      .map(([key]) => key)
      .filter((key) => !knownKeys.test(key) && !procedureKeys.test(key)),
    ...(layers.includes(undefined) ? ["a values file"] : []),
    ...(written.some((text) => ambiguous.test(text)) ? ["values"] : []),
    ...(inlineValues.some((text) => /ref\+\w+:/.test(text)) ? ["a `ref+` value"] : []),
    ...(parameters.some(({ value }) => ambiguous.test(value)) ? ["parameters"] : []),
    ...(environment || hasAllFiles(tree, helm, files) ? [] : ["a values file"]),
    ...tree
      .list(folder)
      .map((path) => tree.paths.basename(path))
      .filter((name) => name.startsWith(".argocd-source")),
  ];
  return {
    valueFiles: files.map((path) => tree.paths.relative(folder, path)),
    areFilesInline: environment !== undefined,
    inlineValues,
    parameters,
    namespace:
      textAt(helm, "namespace") ??
      textAt(body, "spec", "destination", "namespace") ??
      textAt(source, "targetNamespace") ??
      textAt(body, "metadata", "namespace"),
    missingInput: missing[0],
  };
}

/** Returns the text of an item of helmfile's `values`, which is a map, a file or a template. */
function layerOfHelmfile(
  tree: Tree,
  { file, environment }: Controller,
  item: YamlNode,
): string | undefined {
  if (item.fields) return JSON.stringify(item.value);

  const [path = ""] = /[:*{]/.test(textAt(item) ?? "")
    ? []
    : filesNamed(tree, file, textAt(item) ?? "");
  const text = textOfFile(tree, path);
  if (!tree.isFile(path) || /^sops:/m.test(text)) return undefined;
  return path.endsWith(".gotmpl") ? environment && fillFor(environment, text) : text;
}

/** False if a file is remote, missing, encrypted or a template. */
function hasAllFiles(tree: Tree, helm: YamlNode, files: readonly string[]): boolean {
  const ofFlux = itemsAt(helm, "chart", "spec", "valuesFiles");
  const items = [...itemsAt(helm, "valueFiles"), ...ofFlux];
  const names = items.flatMap((item) => textAt(item) ?? []);
  // Flux's `valuesFiles` replace the chart's values.yaml, which Helm always reads, so the list must start with it.
  if (ofFlux.length > 0 && !/(?:^|\/)values\.yaml$/.test(names[0] ?? "")) return false;
  if (names.some((name) => /[:*{]|\.gotmpl$/.test(name))) return false;
  if (files.some((path) => /^sops:/m.test(tree.source(path)?.text ?? ""))) return false;
  const mayBeAbsent =
    flagAt(helm, "ignoreMissingValueFiles") && !names.some((name) => name.includes("$"));
  return mayBeAbsent || files.filter((path) => tree.isFile(path)).length === names.length;
}

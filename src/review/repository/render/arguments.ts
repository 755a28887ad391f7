/**
 * Works out the arguments that Argo CD, Flux or helmfile passes to Helm for a chart of the repository, so that `diff`
 * can render the chart in the same way. An input that cannot be reproduced is named in `missingInput`.
 */
import { entriesAt, flagAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { Tree } from "../files/tree.ts";
import type { Controller } from "../inputs/controllers.ts";
import { anyOf } from "../inputs/input.ts";
import type { RenderArguments } from "../session.ts";

/** The keys that milvusc passes to Helm, or that change no object. Any other key counts as a missing input. */
const knownKeys =
  anyOf(`values valuesObject valueFiles parameters releaseName name \\w*namespace helm chart path
  repoURL targetRevision ref version ignoreMissingValueFiles passCredentials skip\\w+ interval timeout suspend dependsOn
  install upgrade rollback uninstall test driftDetection maxHistory serviceAccountName kubeConfig kubeContext needs
  labels wait atomic installed`);

/** A placeholder that another tool fills in, or a word that only YAML 1.1 reads as a Boolean. */
const ambiguous = /\{\{|\$\{|\$ARGOCD_|ref\+\w+:|:"(?:yes|no|on|off|y|n)"/i;

/** `folder` is the chart's folder. `files` are the values files that the controller lists and the repository has. */
export function chartArgumentsOf(
  tree: Tree,
  { source, body }: Controller,
  folder: string,
  files: readonly string[],
): RenderArguments {
  const helm = get(source, "helm") ?? source;
  // Argo CD ignores `values` beside `valuesObject`. helmfile has a list of files and maps.
  const values = get(helm, "valuesObject") ?? get(helm, "values");
  const inline = values?.items?.filter(({ fields }) => fields) ?? (values ? [values] : []);
  const inlineValues = inline.map((node) => textAt(node) ?? JSON.stringify(node.value));
  const parameters = itemsAt(helm, "parameters").map((one) => ({
    name: textAt(one, "name") ?? "",
    value: textAt(one, "value") ?? "",
    isString: flagAt(one, "forceString") === true,
  }));
  const missing = [
    ...[...entriesAt(source), ...entriesAt(helm)]
      .map(([key]) => key)
      .filter((key) => !knownKeys.test(key)),
    ...(inlineValues.some((text) => ambiguous.test(text)) ? ["values"] : []),
    ...(parameters.some(({ value }) => ambiguous.test(value)) ? ["parameters"] : []),
    ...(hasAllFiles(tree, helm, files) ? [] : ["a values file"]),
    ...tree
      .list(folder)
      .map((path) => tree.paths.basename(path))
      .filter((name) => name.startsWith(".argocd-source")),
  ];
  return {
    valueFiles: files.map((path) => tree.paths.relative(folder, path)),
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

/** False if a file is remote, missing, encrypted or a template, or if Helm would get the files in another order. */
function hasAllFiles(tree: Tree, helm: YamlNode, files: readonly string[]): boolean {
  const ofFlux = itemsAt(helm, "chart", "spec", "valuesFiles");
  const items = [...itemsAt(helm, "valueFiles"), ...ofFlux, ...itemsAt(helm, "values")];
  const names = items.flatMap((item) => textAt(item) ?? []);
  // Flux's `valuesFiles` replace the chart's values.yaml, which Helm always reads, so the list must start with it.
  if (ofFlux.length > 0 && !/(?:^|\/)values\.yaml$/.test(names[0] ?? "")) return false;
  if (items.slice(0, names.length).some(({ fields }) => fields)) return false;
  if (names.some((name) => /[:*{]|\.gotmpl$/.test(name))) return false;
  if (files.some((path) => /^sops:/m.test(tree.source(path)?.text ?? ""))) return false;
  const mayBeAbsent =
    flagAt(helm, "ignoreMissingValueFiles") && !names.some((name) => name.includes("$"));
  return mayBeAbsent || files.filter((path) => tree.isFile(path)).length === names.length;
}

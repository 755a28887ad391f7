/**
 * The files and folders that a kustomization makes Kustomize load (kubernetes-sigs/kustomize
 * api/types/kustomization.go, and each call of `Load` and `New` below api/).
 */
import type { Span } from "../../base/text/source.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../node.ts";

export const kustomizationNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

export interface Reference {
  /** The key at the top of the kustomization. */
  readonly field: string;
  /** As it is written, so it may be a URL. */
  readonly path: string;
  readonly at: Span;
}

const generatorKeys = ["name", "namespace", "behavior", "literals", "options", "type"];

/** For each list of maps: the keys of an item that name files, and those that do not. */
const itemKeys: Readonly<Record<string, readonly [string[], string[]]>> = {
  patches: [["path"], ["patch", "target", "options"]],
  patchesJson6902: [["path"], ["patch", "target", "options"]],
  replacements: [["path"], ["source", "sourceValue", "targets"]],
  configMapGenerator: [["files", "envs", "env"], generatorKeys],
  secretGenerator: [["files", "envs", "env"], generatorKeys],
  openapi: [["path"], ["version"]],
  helmCharts: [["valuesFile", "additionalValuesFiles"], []],
};

const pathLists = ["resources", "bases", "components", "crds", "configurations"];
/** An item of these is a path, or the YAML itself. */
const mixedLists = ["patchesStrategicMerge", "generators", "transformers", "validators"];
const withoutPaths = (
  "apiVersion kind metadata namespace namePrefix nameSuffix commonLabels labels commonAnnotations images " +
  "imageTags replicas vars sortOptions generatorOptions buildMetadata"
).split(" ");

export function referencesOf(kustomization: YamlNode | undefined): readonly Reference[] {
  return entriesAt(kustomization).flatMap(([field, node]) =>
    pathsIn(field, node).flatMap((one) => {
      const text = textAt(one);
      if (!text) return [];
      // A generator can give the file another name: `KEY=PATH`.
      const path = field.endsWith("Generator") ? text.replace(/^[^=/:]*=/, "") : text;
      return { field, path, at: one.at };
    }),
  );
}

function pathsIn(field: string, node: YamlNode): readonly YamlNode[] {
  if (pathLists.includes(field)) return itemsAt(node);
  if (mixedLists.includes(field)) return itemsAt(node).filter((item) => !isInline(item));
  const [keys = []] = Object.hasOwn(itemKeys, field) ? (itemKeys[field] ?? []) : [];
  return (node.items ?? [node]).flatMap((item) =>
    keys.flatMap((key) => get(item, key)?.items ?? get(item, key) ?? []),
  );
}

/** Whether an item of a list is YAML. A path or a URL has no line break, and does not start with a brace. */
export function isInline(item: YamlNode): boolean {
  return /\n|^\s*\{/.test(textAt(item) ?? "");
}

/**
 * The first key of which it is not known whether it loads something. Kustomize takes keys in any case, so `Resources`
 * is such a key.
 */
export function unknownKeyOf(kustomization: YamlNode): Span | undefined {
  const plain = [...pathLists, ...mixedLists, ...withoutPaths];
  const [unknown] = entriesAt(kustomization).flatMap(([field, node]) => {
    if (plain.includes(field)) return [];
    if (!Object.hasOwn(itemKeys, field)) return node;
    const known = itemKeys[field]?.flat() ?? [];
    return (node.items ?? [node])
      .flatMap((item) => entriesAt(item))
      .flatMap(([key, one]) => (known.includes(key) ? [] : one));
  });
  return unknown && (unknown.keyAt ?? unknown.at);
}

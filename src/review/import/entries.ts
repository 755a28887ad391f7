/** The entries that all formats have: variables, Milvus' configuration, and the leaves of a tree. */

import { findKey, isReadBy } from "../../catalog/configuration.ts";
import { credentialVariables } from "../../catalog/products.ts";
import { isKnownSetting } from "../../catalog/public-values.ts";
import { mayHaveNewKeys } from "../../catalog/version.ts";
import { catalogVersion } from "../../view/cluster/cluster.ts";
import { belowMilvus } from "../../view/cluster/settings.ts";
import { spanOfNode, type YamlNode } from "../../view/node.ts";
import { known, type Value } from "../../view/value.ts";
import type { Setting, View, Workload } from "../../view/view.ts";
import { type Entry, entryOf } from "./ledger.ts";
import { isDefault } from "./statements/config.ts";

/** A key of Milvus is one entry, wherever it is set: moving it from a variable to a file changes nothing. */
export function commonEntries(view: View, workload: Workload): Entry[] {
  const settings = [...(view.roleSettings?.get(workload.name) ?? [])];
  const used = new Set(settings.map(([, { value }]) => value));
  const variables = [...workload.variables].filter(([, { value }]) => !used.has(value));
  return [
    entryOf("name", workload.name),
    ...settings.map(([key, one]) => settingEntry(catalogVersion(view.milvus), key, one)),
    ...variables.map(([name, { value, at, isShared }]) => ({
      name,
      key: `variable ${newerName(name, workload)}`,
      value: { ...value, at },
      // A file of variables is often shared with the application, whose passwords may have any name.
      isHidden: isShared || !isKnownSetting(name, value.text),
      idle: isShared
        ? `environment variables that ${workload.name} will no longer receive`
        : undefined,
    })),
  ];
}

function settingEntry(version: string, normalized: string, { key, value, at }: Setting): Entry {
  const found = findKey(version, key);
  const meaningOf = (one: Value): string => {
    if (isDefault(version, key, one)) return "the default";
    return found?.key.type === "bool" ? one.text.toLowerCase() : `=${one.text}`;
  };
  const isRead = found === undefined ? mayHaveNewKeys(version) : isReadBy(version, found.key);
  const usual = known(found?.isWithin ? "" : String(found?.key.default ?? ""));
  return {
    name: key.replace(belowMilvus, "milvus."),
    key: `key ${normalized}`,
    value: { ...value, at },
    meaning: meaningOf(value),
    isHidden: !isKnownSetting(key, value.text),
    standard: found && { value: usual, meaning: meaningOf(usual) },
    idle: isRead ? undefined : `settings that Milvus ${version} ignores`,
  };
}

/** MinIO reads its login from an older variable only if the newer one is not set. */
function newerName(name: string, { product, variables }: Workload): string {
  const [newer = name] = credentialVariables(product).find((names) => names[1] === name) ?? [];
  return variables.has(newer) ? name : newer;
}

export type Path = readonly string[];

/** All values below a node, with their paths. A list of maps is entered by its indexes, and any other is one value. */
export function valuesBelow(node: YamlNode | undefined, path: Path = []): [Path, YamlNode][] {
  if (node === undefined) return [];
  if (node.items?.some(({ fields }) => fields))
    return node.items.flatMap((item, index) => valuesBelow(item, [...path, String(index)]));
  if (node.fields === undefined) return [[path, node]];
  return [...node.fields].flatMap(([key, one]) => valuesBelow(one, [...path, key]));
}

export function textOfNode({ value, items }: YamlNode): string {
  return items === undefined ? String(value ?? "") : JSON.stringify(value);
}

/** One entry for each value below a node. */
export function treeEntries(
  node: YamlNode | undefined,
  path: Path,
  more: (path: Path, node: YamlNode) => Partial<Entry> = () => ({}),
): Entry[] {
  return valuesBelow(node, path).map(([own, one]) =>
    entryOf(own.join("."), textOfNode(one), spanOfNode(one), more(own, one)),
  );
}

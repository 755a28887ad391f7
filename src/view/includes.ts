/** What a Compose file and a file that it includes both define. */

import { entriesAt, get, type YamlNode } from "./node.ts";

export interface Redefinition {
  readonly section: string;
  readonly key: string;
  /** The definition in the including file. */
  readonly node: YamlNode;
}

/** Returns the definitions that differ. For Compose 2, even `web:` differs from `web: {}`. */
export function redefinitionsOf(main: YamlNode | undefined, included: YamlNode): Redefinition[] {
  return ["services", "networks", "volumes", "configs", "secrets"].flatMap((section) =>
    entriesAt(main, section).flatMap(([key, node]) => {
      const other = get(included, section)?.fields?.get(key);
      return other === undefined || isSameTree(node, other) ? [] : { section, key, node };
    }),
  );
}

/** Whether two nodes have the same values, in any order of their keys. */
export function isSameTree(one: YamlNode | undefined, other: YamlNode | undefined): boolean {
  if (one?.fields === undefined || other?.fields === undefined)
    return JSON.stringify(one?.value) === JSON.stringify(other?.value);

  const keys = new Set([...one.fields.keys(), ...other.fields.keys()]);
  return [...keys].every((key) => isSameTree(one.fields?.get(key), other.fields?.get(key)));
}

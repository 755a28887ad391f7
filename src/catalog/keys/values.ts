/** Reads the values that Milvus will use for configuration keys. */
import type { Template } from "../../model/schema.ts";
import { findKey, isReadBy, normalizeKey } from "../configuration.ts";
import { newNameOf, yieldsToOldName } from "./renamed.ts";

export interface KeyValues {
  /** Whether the cluster sets the key. Does not load the table of keys. */
  readonly has: (key: string) => boolean;
  /**
   * The value that is set, also under an old name, or else the default. For `env NAME "default"`, that default.
   * Undefined if the value is not known before the start, or if this release does not read the key.
   */
  readonly get: (key: string) => string | undefined;
}

/** `values` is keyed by `normalizeKey(name)`. */
export function keyValues(version: string, values: ReadonlyMap<string, Template>): KeyValues {
  let byNewName: ReadonlyMap<string | undefined, Template> | undefined;
  const oldValue = (key: string): Template | undefined => {
    byNewName ??= new Map([...values].map(([name, value]) => [newNameOf(version, name), value]));
    return byNewName.get(key);
  };
  return {
    has: (key) => values.has(normalizeKey(key)),
    get: (key) => {
      const known = findKey(version, key)?.key;
      if (known === undefined || !isReadBy(version, known)) return undefined;
      const own = values.get(normalizeKey(key));
      const isOpen = own === undefined || yieldsToOldName(version, key, own);
      const value =
        (isOpen ? oldValue(known.name) : undefined) ?? own ?? String(known.default ?? "");
      if (typeof value === "string") return value;
      const [part] = value;
      return typeof part === "object" && part.kind === "environment" ? part.default : undefined;
    },
  };
}

/** What Go's strconv.ParseBool reads as true. */
export function isTrue(value: string | undefined): boolean {
  return /^(?:1|t|true)$/i.test(value ?? "");
}

/**
 * Answers which value Milvus will use for a configuration key. That is the value that the cluster sets, under the
 * key's current or former name, or else the default of its Milvus release.
 */
import type { Template } from "../../ir/schema.ts";
import { findKey, isReadBy, normalizeKey } from "../configuration.ts";
import { oldNamesOf, yieldsToOldName } from "./renamed.ts";

export interface KeyValues {
  /** Whether the cluster sets the key under this name. Does not load the table of keys. */
  readonly has: (key: string) => boolean;
  /** Undefined if the value is not known before the start, or if this release does not read the key. */
  readonly get: (key: string) => string | undefined;
}

/** `setValues` has what the cluster sets, keyed by `normalizeKey(name)`. */
export function keyValues(version: string, setValues: ReadonlyMap<string, Template>): KeyValues {
  function valueUnderOldName(currentName: string): Template | undefined {
    const oldNames = oldNamesOf(version, currentName);
    return [...setValues].findLast(([name]) => oldNames.includes(name))?.[1];
  }

  function effectiveValue(key: string): string | undefined {
    const definition = findKey(version, key)?.key;
    if (definition === undefined || !isReadBy(version, definition)) return undefined;
    const setValue = setValues.get(normalizeKey(key));
    // Some releases also prefer the old name if the current one is set to its default.
    const oldNameApplies = setValue === undefined || yieldsToOldName(version, key, setValue);
    const oldValue = oldNameApplies ? valueUnderOldName(definition.name) : undefined;
    return textBeforeStart(oldValue ?? setValue ?? String(definition.default ?? ""));
  }

  return { has: (key) => setValues.has(normalizeKey(key)), get: effectiveValue };
}

/** A literal text, or the default in `env NAME "default"`. A value from a Secret is not known. */
function textBeforeStart(value: Template): string | undefined {
  if (typeof value === "string") return value;
  const [reference] = value;
  if (typeof reference !== "object" || reference.kind !== "environment") return undefined;
  return reference.default || undefined;
}

/** What Go's strconv.ParseBool reads as true. */
export function isTrue(value: string | undefined): boolean {
  return /^(?:1|t|true)$/i.test(value ?? "");
}

/**
 * Which value Milvus uses for a key that has an old and a new name (milvus-io/milvus
 * pkg/util/paramtable/param_item.go, getWithRaw).
 */
import { findKey, isReadBy, namesOfRowsWith, normalizeKey } from "../configuration.ts";
import { hasFeature, isAtLeast, lines, managementSwitchOf } from "../version.ts";

/** The new name of a key, if this release reads it. */
export function newNameOf(version: string, key: string): string | undefined {
  const name = findKey(version, key)?.key.replacedBy;
  const known = name === undefined ? undefined : findKey(version, name)?.key;
  return known !== undefined && isReadBy(version, known) ? known.name : undefined;
}

/** The old names of a key that this release reads, as `normalizeKey` writes them. */
export function oldNamesOf(version: string, key: string): readonly string[] {
  return namesOfRowsWith(key)
    .filter((name) => newNameOf(version, name) === key)
    .map(normalizeKey);
}

/** The keys that protect port 9091. Each release series ignores those of the others. */
export const managementKeys: readonly string[] = lines.flatMap(
  ({ managementSwitch }) => managementSwitch?.key ?? [],
);

/** Returns the key that protects port 9091 in this release, if `key` does that in another series. */
export function managementKeyFor(version: string, key: string): string | undefined {
  const own = managementSwitchOf(version)?.key;
  return managementKeys.includes(key) && own !== key ? own : undefined;
}

/** Whether the old name wins although the new one, `key`, is set to `value`. Milvus takes a default for "not set". */
export function yieldsToOldName(version: string, key: string, value: unknown): boolean {
  if (!hasFeature(version, "oldNameOverDefault") || typeof value === "object") return false;
  return String(value) === String(findKey(version, key)?.key.default ?? "");
}

/**
 * Whether the old name is ignored even if the new one, `key`, is not set. From 2.4.9 on, the image's milvus.yaml sets
 * the new names of the channels (milvus-io/milvus#35466, #35756).
 */
export function hidesOldName(version: string, key: string): boolean {
  const isShipped = key.startsWith("msgChannel.") && isAtLeast(version, "2.4.9");
  return isShipped && !hasFeature(version, "oldNameOverDefault");
}

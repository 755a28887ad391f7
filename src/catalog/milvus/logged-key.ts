/** Some Milvus releases write the object store's secret key to their log at the level `info`. */

import type { Template } from "../../ir/schema.ts";
import { normalizeKey } from "../configuration.ts";
import { hasFeature, isAtLeast } from "../version.ts";

export const loggedKeyCode = "logged-storage-key";

/** Returns whether this role prints the key, unless its log level is higher. */
export function logsStorageKey(version: string, role: string): boolean {
  if (!hasFeature(version, "loggedStorageKey") || hasFeature(version, "hiddenStorageKey"))
    return false;
  return role === "standalone" || role === (isAtLeast(version, "2.6.0") ? "datanode" : "indexnode");
}

/** Returns whether Milvus logs in with more than the public default. `config` is keyed by `normalizeKey(name)`. */
export function hasRealStorageKey(
  secretKey: Template | undefined,
  config: ReadonlyMap<string, Template>,
): boolean {
  const isPublic = secretKey === undefined || secretKey === "" || secretKey === "minioadmin";
  return !isPublic || config.has(normalizeKey("minio.gcpCredentialJSON"));
}

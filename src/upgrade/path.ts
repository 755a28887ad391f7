/** The versions that an upgrade goes through. */
import { compareVersions, isAtLeast, lineName, lineOf } from "../catalog/version.ts";

/**
 * The versions to upgrade to, one after the other; the last one is `to`. Undefined if the upgrade is not possible, for
 * example because `to` is older. Both versions must be of known lines.
 */
export function upgradePath(from: string, to: string): readonly string[] | undefined {
  if (compareVersions(from, to) >= 0) return undefined;
  if (lineName(from) === lineName(to)) return [to];
  const least = lineOf(to).upgrade?.from;
  if (least === undefined) return undefined;
  if (isAtLeast(from, least)) return [to];
  const before = upgradePath(from, lineOf(least).newest);
  return before && [...before, to];
}

/** Parses and compares Milvus versions, and looks up their features and vulnerabilities. */
import {
  type AdvisoryId,
  advisories,
  type Feature,
  type ManagementSwitch,
  type MilvusLine,
} from "./lines.ts";
import { line22 } from "./versions/2.2.ts";
import { line23 } from "./versions/2.3.ts";
import { line24 } from "./versions/2.4.ts";
import { line25 } from "./versions/2.5.ts";
import { line26 } from "./versions/2.6.ts";
import { line30 } from "./versions/3.0.ts";

/** All supported lines, oldest first. */
export const lines: readonly MilvusLine[] = [line22, line23, line24, line25, line26, line30];

/** The default version, for programs without `milvus`. */
export const stableVersion: string = line26.newest;

export interface ReadVersion {
  /**
   * - `version`: a full version, such as `2.4.24`
   * - `prefix`: `v2.4.15`
   * - `short`: `2.4`
   * - `prerelease`: `2.6.0-rc1`
   * - `image`: `v2.6.27-gpu` or `milvusdb/milvus:v2.6.27`
   * - `floating`: `latest`, `master` or `nightly`, which change over time
   */
  readonly kind: "version" | "prefix" | "short" | "prerelease" | "image" | "floating" | "form";
  /** The releases that the user may have meant, newest first. */
  readonly releases: readonly string[];
}

export function readVersion(text: string): ReadVersion {
  const number = "(?:0|[1-9]\\d{0,5})";
  const release = new RegExp(`^(v?)(${number}\\.${number}\\.${number})(.*)$`, "i").exec(text);
  if (release !== null) {
    const [, prefix, version, rest] = release as unknown as [string, string, string, string];
    const releases = [version];
    if (rest === "") return { kind: prefix === "" ? "version" : "prefix", releases };
    // A hardware suffix makes this an image tag, not a version. Programs set `gpu` on a role instead.
    if (/^-(?:gpu|arm64|amd64)/.test(rest)) return { kind: "image", releases };
    return /^[-.+]?[a-z]/i.test(rest)
      ? { kind: "prerelease", releases }
      : { kind: "form", releases: [] };
  }
  const tagged = new RegExp(`[/:]v?(${number}\\.${number}\\.${number})(?:-\\w+)?$`).exec(text);
  if (tagged !== null) return { kind: "image", releases: [tagged[1] as string] };
  const partial = new RegExp(`^v?(${number}(?:\\.${number})?)(?:\\.x)?$`, "i").exec(text);
  if (partial !== null) {
    const name = partial[1] as string;
    const near = lines.filter((line) => line.name === name || line.name.startsWith(`${name}.`));
    return { kind: "short", releases: near.map(({ newest }) => newest).reverse() };
  }
  const isFloating = /^[a-z]+(?:-[a-z0-9-]+)?$/i.test(text);
  return { kind: isFloating ? "floating" : "form", releases: [] };
}

/** Negative if `a` is older. Both versions must have the form `X.Y.Z`. */
export function compareVersions(a: string, b: string): number {
  const left = numbersOf(a);
  const right = numbersOf(b);
  for (let index = 0; index < 3; index += 1) {
    const difference = (left[index] as number) - (right[index] as number);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Cached, because the same few versions are compared thousands of times. */
const numbersByVersion = new Map<string, readonly number[]>();

function numbersOf(version: string): readonly number[] {
  const numbers = numbersByVersion.get(version) ?? version.split(".").map(Number);
  numbersByVersion.set(version, numbers);
  return numbers;
}

export function isAtLeast(version: string, least: string): boolean {
  return compareVersions(version, least) >= 0;
}

/** The line of a version: `2.4` for `2.4.24`. */
export function lineName(version: string): string {
  const end = version.indexOf(".", version.indexOf(".") + 1);
  return end === -1 ? version : version.slice(0, end);
}

export function lineNamed(name: string): MilvusLine | undefined {
  return lines.find((line) => line.name === name);
}

/** A newer series is built like the newest known one. Nothing is known about its upgrade or its vulnerabilities. */
const newerLine: MilvusLine = { ...(lines.at(-1) as MilvusLine), upgrade: undefined, fixes: {} };

/** Returns the line whose facts are used for a version. Undefined for a series that is too old, or never existed. */
export function findLine(version: string): MilvusLine | undefined {
  return lineNamed(lineName(version)) ?? (isNewerSeries(version) ? newerLine : undefined);
}

/** Like `findLine`, for a supported version: `readMilvusVersion` rejects all others. */
export function lineOf(version: string): MilvusLine {
  return findLine(version) as MilvusLine;
}

export function hasFeature(version: string, feature: Feature): boolean {
  const first = lineOf(version).features[feature];
  return first !== undefined && isAtLeast(version, first);
}

/** Whether this release is newer than the table of configuration keys, and so may have keys that the table lacks. */
export function mayHaveNewKeys(version: string): boolean {
  return compareVersions(version, lineOf(version).keysKnownUpTo) > 0;
}

/** Whether this release is newer than all that milvusc knows of its line. */
export function isUnknownPatch(version: string): boolean {
  return compareVersions(version, lineOf(version).newest) > 0;
}

/** Whether a version such as `3.1.0` or `3.1` is of a later series than all that milvusc knows. */
export function isNewerSeries(version: string): boolean {
  return compareVersions(`${lineName(version)}.0`, newerLine.newest) > 0;
}

export interface Prerelease {
  /** Such as `2.6.0-rc1`, without a suffix for the hardware. */
  readonly name: string;
  /** The release that it leads to. */
  readonly release: string;
}

const prereleaseTag =
  /^(\d{1,6}\.\d{1,6})(\.\d{1,6})?(?:-gpu)?[-._]?(?:rc|alpha|beta|preview|pre|dev|nightly)(?![a-z])(?:[-.]?\d+)?/i;

/** Reads a tag without its `v`, such as `2.6.0-rc1`, `2.4.0-rc.1-gpu` or `3.0-beta`. `2.4.13-hotfix` is a release. */
export function readPrerelease(tag: string): Prerelease | undefined {
  const [name, series, patch = ".0"] = prereleaseTag.exec(tag) ?? [];
  return name === undefined ? undefined : { name, release: `${series}${patch}` };
}

/** Undefined if this release cannot protect its management API. */
export function managementSwitchOf(version: string): ManagementSwitch | undefined {
  const found = findLine(version)?.managementSwitch;
  return found && isAtLeast(version, found.since) ? found : undefined;
}

/** The oldest Milvus that can protect port 9091. The first patches of a later minor version may be unable to. */
export const firstManagementSwitch = lines
  .flatMap(({ managementSwitch }) => managementSwitch?.since ?? [])
  .sort(compareVersions)[0] as string;

export interface Vulnerability {
  readonly id: string;
  readonly summary: string;
  /** The first patch of the line without the vulnerability, if any. */
  readonly fixedIn?: string;
}

/** Returns the advisories that list this release, and for which no source confirms a patch with the fix. */
export function unconfirmedFixesOf(version: string): readonly Vulnerability[] {
  return Object.entries(lineOf(version).listedUpTo ?? {})
    .filter(([, last]) => isAtLeast(last, version))
    .map(([id]) => ({ id, summary: advisories[id as AdvisoryId] }));
}

/** Without authentication there are no grants, so this is no reason to leave a minor version that has no fix. */
const inGrants: AdvisoryId = "milvus#50690";

/** A pre-release may lack the fixes that its release brings. */
export function vulnerabilitiesOf(
  version: string,
  { isPrerelease = false, hasAuthorization = false } = {},
): readonly Vulnerability[] {
  const { fixes, affectedFrom = {} } = lineOf(version);
  return Object.entries(fixes).flatMap(([id, fixedIn]) => {
    if (!isAtLeast(version, affectedFrom[id as AdvisoryId] ?? version)) return [];
    const vulnerability = { id, summary: advisories[id as AdvisoryId] };
    if (fixedIn === "none") return id === inGrants && !hasAuthorization ? [] : [vulnerability];
    const isFixed = isAtLeast(version, fixedIn) && !(isPrerelease && version === fixedIn);
    return isFixed ? [] : [{ ...vulnerability, fixedIn }];
  });
}

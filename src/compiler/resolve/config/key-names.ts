/** Looks up the keys that a program writes in `config`. Reports an unknown key, and suggests a similar one. */

import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { nearestFix } from "../../../base/diagnostics/define.ts";
import { resembling, type Suggestion, suggest } from "../../../base/diagnostics/suggest.ts";
import { listed } from "../../../base/text/lists.ts";
import { type Span, spanInFile } from "../../../base/text/source.ts";
import { type ConfigurationKey, findKey, keyNames } from "../../../catalog/configuration.ts";
import { choosesDataPlace } from "../../../catalog/data-names.ts";
import { managementKeyFor } from "../../../catalog/keys/renamed.ts";
import { isAtLeast, lines, mayHaveNewKeys } from "../../../catalog/version.ts";
import type { Bound } from "../../bind/bound.ts";
import { describeKeysWith } from "../../bind/milvus-keys.ts";
import type { DeployContext } from "../context.ts";

/**
 * The definition of a key. An unknown key is an error, and the result is undefined. But if the release is newer than
 * the table of keys, it may have that key: the key gets a warning, and is passed on to Milvus as it is written.
 * A typo of a known key is an error in any release.
 * `setting` is missing for a key from a YAML file, which gets no fix.
 */
export function knownKey(
  { line, milvusVersion, report }: DeployContext,
  written: string,
  at: Span,
  setting?: Bound,
): ConfigurationKey | undefined {
  const found = findKey(milvusVersion, written);
  if (found !== undefined) return found.isWithin ? { name: written, type: "string" } : found.key;
  const index = keyIndex(line.name);
  const similar = misspeltKey(written, index) ?? keyWithSameLastPart(written, index);
  const isSection = index.sections.has(written);
  // Milvus has corrected the spelling of a few keys, so a key of another release series is no typo.
  const isTypo = similar?.only === true && listSeriesWith(written).length === 0;
  const mayBeNew = !isSection && !isTypo && mayHaveNewKeys(milvusVersion);
  // New keys often resemble old ones, as `proxy.http.enableV1` resembles `proxy.http.enabled`.
  const suggestion = similar && { ...similar, only: similar.only && !mayBeNew };
  const params = { line: line.name, key: written };
  const fixes = setting === undefined ? [] : nearestFix(at, suggestion);
  const dataWarning =
    similar && choosesDataPlace(similar.name) ? dataWarnings.takesEffect : undefined;
  const hint = similar || setting === undefined ? undefined : searchKeys(written, line.name);

  // This type accepts any value.
  const passedOn: ConfigurationKey = { name: written, type: "string-list" };
  const managementKey = managementKeyFor(milvusVersion, written);
  if (managementKey !== undefined) {
    const rename = { name: managementKey, only: canRename(at, managementKey, line.name) };
    report("invalid-config", "management", {
      at,
      params,
      fixes: setting === undefined ? [] : nearestFix(at, rename),
      severity: "warning",
      why: "That key belongs to a different minor version of Milvus, so this version will ignore it.",
      help: `Replace it with \`${managementKey}\`, which protects the port in this version.`,
    });
    return passedOn;
  }

  if (!mayBeNew) {
    const help = isSection
      ? sectionHelp(written, line.name)
      : unknownKeyHelp(written, similar?.name, hint);
    report("invalid-config", "key", { at, params, fixes, dataWarning, help });
    return undefined;
  }

  const last = listSeriesWith(written).findLast((series) => !isAtLeast(series, line.name));
  if (last !== undefined) {
    report("invalid-config", "former", {
      at,
      params: { ...params, last },
      fixes,
      dataWarning,
      severity: "warning",
      why: "Milvus silently ignores keys that it doesn't know.",
      help: similar ? `Use \`${similar.name}\` instead, or remove the key.` : "Remove the key.",
    });
    return passedOn;
  }

  report("invalid-config", "newer", {
    at,
    params,
    fixes,
    dataWarning,
    severity: "warning",
    why:
      `milvusc only has the full list of keys up to Milvus ${line.keysKnownUpTo}. Milvus silently ignores keys ` +
      "that it doesn't know.",
    help:
      hint ??
      "Look for the key in the milvus.yaml of your Milvus version. If it's there, add `allow " +
        'invalid-config "REASON"`.',
  });
  return passedOn;
}

/** Returns a help for a name without a section, which no key of Milvus has. */
function searchKeys(written: string, line: string): string | undefined {
  if (written === "file") return 'To load a file, use `config file "FILE"` without braces.';
  return written.includes(".") ? undefined : describeKeysWith(written, line);
}

/** A file with another series, or with no version, may have clusters that still need the old key. */
function canRename(at: Span, newKey: string, series: string): boolean {
  const code = spanInFile(at).source.text.replace(/(?<!\S)\/\/.*/g, "");
  const writtenSeries = new Set(code.match(/(?<=\bmilvus\s+"?v?)\d+\.\d+/g));
  return writtenSeries.size === 1 && writtenSeries.has(series) && !code.includes(newKey);
}

function sectionHelp(section: string, line: string): string {
  const within = keyNames(line).filter((name) => name.startsWith(`${section}.`));
  const shown = within.slice(0, 3).map((name) => `\`${name}\``);
  return `This is a section, not a key. Set one of its keys: ${shown.join(", ")}${within.length > 3 ? ", …" : "."}`;
}

function listSeriesWith(key: string): readonly string[] {
  return lines.map(({ name }) => name).filter((name) => findKey(name, key)?.isWithin === false);
}

/** Names the release series that have the key, or else a similar key. */
function unknownKeyHelp(
  written: string,
  similar: string | undefined,
  hint: string | undefined,
): string {
  const names = listSeriesWith(written);
  if (names.length > 0) return `Remove this key, which only exists in Milvus ${listed(names)}.`;
  if (similar !== undefined) return `Use \`${similar}\` instead.`;
  return (
    hint ??
    "Spell the key as it appears in this Milvus version's milvus.yaml, with dots between the sections."
  );
}

interface KeyIndex {
  /** Prefixes of keys, such as `proxy.http`. */
  readonly sections: Set<string>;
  /** Keys split into segments and grouped by the first: `proxy` → `[["proxy", "http", "port"], …]`. */
  readonly bySection: Map<string, string[][]>;
  /** `port` → `["proxy.port", "proxy.http.port", …]`. */
  readonly byLastPart: Map<string, string[]>;
}

const indexByLine = new Map<string, KeyIndex>();

/** Cached per Milvus release line, because a configuration file may have thousands of unknown keys. */
function keyIndex(line: string): KeyIndex {
  const known = indexByLine.get(line);
  if (known !== undefined) return known;
  const names = keyNames(line);
  const index = {
    sections: new Set<string>(),
    bySection: Map.groupBy(
      names.map((name) => name.split(".")),
      ([section]) => section as string,
    ),
    byLastPart: Map.groupBy(names, lastPart),
  };
  indexByLine.set(line, index);
  for (const name of names)
    for (let end = name.indexOf("."); end !== -1; end = name.indexOf(".", end + 1))
      index.sections.add(name.slice(0, end));
  return index;
}

function lastPart(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1).toLowerCase();
}

/** The closest known key. Segments are compared one by one, or all keys of a long section would count as similar. */
function misspeltKey(written: string, { bySection }: KeyIndex): Suggestion | undefined {
  const segments = written.split(".");
  const tests = segments.map(resembling);
  const resemblesSegmentAt = (known: string, index: number): boolean =>
    known === segments[index] || tests[index]?.(known) === true;
  const [section = ""] = segments;
  const sections = bySection.has(section)
    ? [section]
    : [...bySection.keys()].filter((known) => resemblesSegmentAt(known, 0));
  const isSimilar = (known: readonly string[]): boolean =>
    known.length === segments.length && known.every(resemblesSegmentAt);
  // Filtered first, because `flatMap` is slow with the hundreds of keys in a section.
  const candidates = sections
    .flatMap((known) => bySection.get(known)?.filter(isSimilar) ?? [])
    .map((known) => known.join("."));
  return suggest(written, candidates);
}

/** For a key in the wrong section: the key that ends in the same segment, if exactly one does. */
function keyWithSameLastPart(written: string, { byLastPart }: KeyIndex): Suggestion | undefined {
  const [same, other] = byLastPart.get(lastPart(written)) ?? [];
  return same === undefined || other !== undefined ? undefined : { name: same, only: false };
}

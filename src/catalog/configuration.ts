/** The keys of milvus.yaml in each Milvus line: their types, their defaults, and which ones milvusc sets itself. */

import { oncePerText } from "../base/text/once.ts";
import type { Variable } from "../ir/schema.ts";
import type { ClusterContext } from "./catalog.ts";
import { configurationTable } from "./generated/configuration-table.ts";
import { portKeys } from "./milvus/roles.ts";
import { compareVersions, findLine, hasFeature, isAtLeast, lineOf, lines } from "./version.ts";

export const rootPasswordKey = "common.security.defaultRootPassword";

export const keyTypes = [
  "bool",
  "int",
  "float",
  "string",
  "duration",
  "string-list",
  "map",
  /** Bytes, with an optional unit: `64m`. */
  "size",
  /** A string that contains a JSON object. */
  "json",
] as const;
export type KeyType = (typeof keyTypes)[number];

export const units = ["ms", "s", "m", "h", "written"] as const;
type Default = string | number | boolean;

export interface ConfigurationKey {
  /** Spelled as in milvus.yaml. */
  readonly name: string;
  readonly type: KeyType;
  /** The default of the newest patch. Undefined if milvus.yaml has none. */
  readonly default?: Default;
  /** Previous defaults, oldest first. Each is keyed by the last patch that used it. */
  readonly earlier?: Readonly<Record<string, Default>>;
  /** The first patch that reads the key. Defaults to the line's oldest patch. */
  readonly since?: string;
  /** The last patch that reads the key. Undefined if the newest patch still reads it. */
  readonly until?: string;
  /** The key is in milvus.yaml, but no patch of the line reads it. */
  readonly unread?: true;
  /** The implied unit of a duration. `written` means that the value must include its unit, as in `10s`. */
  readonly unit?: (typeof units)[number];
  /** The newer name of this key, if it was renamed. */
  readonly replacedBy?: string;
}

/**
 * A key's definition, shared by the Milvus minor versions in the bit mask `lineBits` (2.2 is the lowest bit).
 * `type` and `unit` index `keyTypes` and `units`. `patches` holds patch-level differences, by minor version.
 * The table is one text with a row for each name, because most runs need only a few keys. An object literal would
 * cost 1 ms at each start, and parsing all rows 6 ms.
 */
export type TableEntry = readonly [
  lineBits: number,
  type: number,
  default_?: Default | null,
  replacedBy?: string | null,
  unit?: number | null,
  patches?: Readonly<Record<string, Patches>>,
];
export type Patches = Pick<ConfigurationKey, "earlier" | "since" | "until" | "unread">;

/** The key of a row in a line such as `2.6`, if that line has it. */
function keyIn(line: string, row: string): readonly ConfigurationKey[] {
  const [name, entries] = row.split("\t") as [string, string];
  const index = lines.findIndex((one) => one.name === line);
  const entry = (JSON.parse(entries) as TableEntry[]).find(([bits]) => (bits & (1 << index)) !== 0);
  return index === -1 || entry === undefined ? [] : [keyFrom(name, line, entry)];
}

const rowsByStart = new Map<string, ReadonlyMap<string, readonly string[]>>();

/** The rows that start with these letters, by normalized name. Most runs need only a few sections of the table. */
function rowsStartingWith(letters: string): ReadonlyMap<string, readonly string[]> {
  const known = rowsByStart.get(letters);
  if (known !== undefined) return known;
  const rows = configurationTable.match(new RegExp(`^${letters}.*`, "gim")) ?? [];
  const byName = Map.groupBy(rows, (row) => normalizeKey(row.slice(0, row.indexOf("\t"))));
  rowsByStart.set(letters, byName);
  return byName;
}

/** Each role may have the hundreds of keys of a whole milvus.yaml. */
const rowReaderOf = oncePerText((line) => oncePerText((row) => keyIn(line, row)));

/** Lines can spell one normalized name differently. */
function keyNamed(line: string, normalized: string): ConfigurationKey | undefined {
  if (!/^[a-z]{2}/.test(normalized)) return undefined;
  const rows = rowsStartingWith(normalized.slice(0, 2)).get(normalized);
  return rows?.flatMap(rowReaderOf(line))[0];
}

/** The names of the rows that quote this text, in any line. It reads none of the rows, and so is quick. */
export const namesOfRowsWith = oncePerText((text): readonly string[] =>
  configurationTable
    .split(`"${text}"`)
    .slice(0, -1)
    .map((before) => before.slice(before.lastIndexOf("\n") + 1).split("\t")[0] as string),
);

const keysByLine = new Map<string, ReadonlyMap<string, ConfigurationKey>>();

/** The configuration keys of a line such as `2.6`, keyed by `normalizeKey(name)`. Undefined for an unknown line. */
export function keysOf(line: string): ReadonlyMap<string, ConfigurationKey> | undefined {
  if (!lines.some(({ name }) => name === line)) return undefined;
  const keys = keysByLine.get(line) ?? readLine(line);
  keysByLine.set(line, keys);
  return keys;
}

function readLine(line: string): Map<string, ConfigurationKey> {
  const keys = configurationTable.split("\n").flatMap((row) => keyIn(line, row));
  return new Map(keys.map((key) => [normalizeKey(key.name), key]));
}

function keyFrom(name: string, line: string, entry: TableEntry): ConfigurationKey {
  const [, type, defaultValue, replacedBy, unit, patches] = entry;
  return {
    name,
    type: keyTypes[type] as KeyType,
    ...(defaultValue === undefined || defaultValue === null ? {} : { default: defaultValue }),
    ...(replacedBy === undefined || replacedBy === null ? {} : { replacedBy }),
    ...(unit === undefined || unit === null ? {} : { unit: units[unit] as (typeof units)[number] }),
    ...patches?.[line],
  };
}

/** Each role and each rule asks for the same few names. */
const normalizedKeys = new Map<string, string>();

/**
 * Normalizes the name of a key or variable as Milvus does before comparing it: lower case, without a leading `milvus.`,
 * and without `/`, `_` and `.` (milvus-io/milvus pkg/util/paramtable/base_table.go, pkg/config/config.go @2.4.0).
 */
export function normalizeKey(name: string): string {
  const known = normalizedKeys.get(name);
  if (known !== undefined) return known;

  const normalized = name.toLowerCase().replace(/^milvus\.|[/_.]/g, "");
  normalizedKeys.set(name, normalized);
  return normalized;
}

/**
 * The environment variable that sets a key, such as `ETCD_ENDPOINTS` for `etcd.endpoints` (pkg/config/env_source.go
 * @2.4.0).
 */
export function environmentName(key: string): string {
  return key.toUpperCase().replace(/[./]/g, "_");
}

/**
 * The environment variable for a `config` key: usually `ETCD_ENDPOINTS` for `etcd.endpoints`.
 * Keys inside a map, such as `credential.apikey1.apikey`, keep their dots, because Milvus finds them by the prefix
 * `credential.`. Such keys are lowercased unless they start with `knowhere.` (pkg/config/manager.go, config.go
 * @2.6.22).
 */
export function variableName(version: string, key: string): string {
  if (mapAbove(lineOf(version).name, key) === undefined) return environmentName(key);
  return key.startsWith("knowhere.") ? key : key.toLowerCase();
}

/** The normalized key that an environment variable sets. Strips `MILVUS_CONF_` if the release accepts that prefix. */
export function keyOfVariable(variable: string, milvusVersion: string): string {
  const isPrefixed = hasFeature(milvusVersion, "prefixedVariables");
  return normalizeKey(isPrefixed ? variable.replace(/^MILVUS_CONF_/, "") : variable);
}

export interface FoundKey {
  readonly key: ConfigurationKey;
  /** True if the name is an entry of a `map` key, as in `kafka.consumer.client.id`. `key` is then the map. */
  readonly isWithin: boolean;
}

/**
 * Finds the key for a name in any spelling that Milvus accepts. `version` is a line such as `2.6` or a release such as
 * `2.6.27`. For a release, the result has the default of that release.
 */
export function findKey(version: string, written: string): FoundKey | undefined {
  const line = findLine(version)?.name ?? version;
  const key = keyNamed(line, normalizeKey(written));
  if (key !== undefined)
    return { key: version === line ? key : atPatch(key, version), isWithin: false };
  const above = mapAbove(line, written);
  return above && { key: above, isWithin: true };
}

/** The maximum number of dot-separated segments in a known key. */
const mostParts = 8;

function mapAbove(line: string, written: string): ConfigurationKey | undefined {
  const words = written.split(".", mostParts);
  for (let count = words.length - 1; count > 0; count -= 1) {
    const above = keyNamed(line, normalizeKey(words.slice(0, count).join(".")));
    if (above?.type === "map") return above;
  }
  return undefined;
}

function atPatch(key: ConfigurationKey, version: string): ConfigurationKey {
  const earlier = Object.entries(key.earlier ?? {});
  const found = earlier.find(([last]) => compareVersions(version, last) <= 0);
  return found === undefined ? key : { ...key, default: found[1] };
}

/** All key names of a line, spelled as in milvus.yaml and in its order: for suggestions and completion. */
export function keyNames(line: string): readonly string[] {
  return [...(keysOf(line)?.values() ?? [])].map(({ name }) => name);
}

export function isReadBy(version: string, key: ConfigurationKey): boolean {
  const { since = version, until = version, unread = false } = key;
  return !unread && isAtLeast(version, since) && isAtLeast(until, version);
}

/** How this key expects a duration: as a plain number (`10`), with a unit (`10s`), or either way. */
export function durationForm({ unit, default: value }: ConfigurationKey): DurationForm {
  if (unit !== undefined) return unit === "written" ? "with unit" : "number";
  if (typeof value === "string") return "with unit";
  return typeof value === "number" && value > 0 ? "number" : "either";
}
type DurationForm = "number" | "with unit" | "either";

/** A key that a statement such as `tls` controls. Setting it to a different value in `config` is an error. */
export interface ManagedKey {
  readonly key: string;
  /** The statement that sets the key. Diagnostics point to it if the program contains it. */
  readonly statement: string;
  /** What to do instead of setting the key. */
  readonly help: string;
}

const coordinators = {
  statement: "the number of coordinators",
  help: "Remove the key. milvusc enables standby mode automatically when a coordinator has several replicas.",
};
const disk = {
  statement: "disk",
  help: "Remove the key. Milvus has to store its files in this directory, because that's where the volume is mounted.",
};
const tls = {
  statement: "tls",
  help: 'Remove the key, and use a statement such as `tls server { certificate secret "NAME" }`.',
};
const stores =
  "Remove the key. Use `storage` and `external` to choose the data stores and how Milvus connects to them.";
const objectStore =
  'Remove the key. To use your own object store, add `external s3 "HOST:PORT" { bucket BUCKET }`. See ' +
  "`milvusc explain object-stores`.";

const always: readonly ManagedKey[] = [
  ...["proxy.internalPort", ...portKeys].map((key) => ({
    key,
    statement: "milvusc (`expose` sets host ports)",
    help: "Remove the key. Use `expose` to change the host port.",
  })),
  { key: "localStorage.path", ...disk },
  { key: "rocksmq.path", ...disk },
  {
    key: "common.security.authorizationEnabled",
    statement: "authorization",
    help: 'Remove the key, and use `authorization on { root secret "NAME" }` or `authorization off` instead.',
  },
  { key: "common.security.tlsMode", ...tls },
  { key: "tls.serverPemPath", ...tls },
  { key: "tls.serverKeyPath", ...tls },
  { key: "tls.caPemPath", ...tls },
  ...["rootCoord", "dataCoord", "queryCoord", "indexCoord", "mixCoord"].map((section) => ({
    key: `${section}.enableActiveStandby`,
    ...coordinators,
  })),
  { key: "mq.type", statement: "storage", help: stores },
  { key: "common.storageType", statement: "storage", help: stores },
  { key: "etcd.use.embed", statement: "storage", help: stores },
];

/** The configuration keys that this cluster's statements control, keyed by `normalizeKey(name)`. */
export function managedKeysOf(
  context: Pick<ClusterContext, "metadata" | "objects" | "queue" | "tls" | "rootPassword">,
): ReadonlyMap<string, ManagedKey> {
  const chosen = [context.metadata, context.objects, context.queue].flatMap(
    ({ product, external }) =>
      product.managedKeys.map((key) => ({
        key,
        statement: external === undefined ? `storage ${product.name}` : `external ${external.kind}`,
        help: product.kind === "objects" ? objectStore : stores,
      })),
  );
  const conditional: ManagedKey[] = [];
  if (context.rootPassword !== undefined)
    conditional.push({
      key: rootPasswordKey,
      statement: "authorization on { root … }",
      help: "Remove the key. The `root` setting in `authorization` already sets this password.",
    });
  if (context.metadata.external !== undefined)
    conditional.push({
      key: "etcd.ssl.enabled",
      statement: "external etcd",
      help: "Remove the key, and add `tls` to the `external etcd` block.",
    });
  if (context.tls !== "off")
    conditional.push({
      key: "proxy.http.port",
      statement: "tls",
      help: "Remove the key. When you use `tls`, milvusc chooses the REST port.",
    });
  // Later entries replace earlier ones, so the most specific statement is last.
  return new Map([...always, ...conditional, ...chosen].map((one) => [normalizeKey(one.key), one]));
}

/** Finds the environment variable that sets the key `written`. Such a variable overrides configuration files. */
export function variableFor(written: string, variables: readonly Variable[]): Variable | undefined {
  const name = normalizeKey(written);
  return variables.find((variable) => normalizeKey(variable.name) === name);
}

/** Moves common fields of services into a YAML anchor, which the services merge. */

import { once } from "../../src/base/text/once.ts";
import { Noted, noted, type Yaml } from "../../src/compiler/artifact.ts";
import type { Component } from "../../src/ir/schema.ts";
import { printYaml, unwrap } from "../shared/yaml.ts";

/** Fields of a service or of its environment, without undefined values. */
export type Fields = ReadonlyMap<string, Yaml>;

export function fieldsOf(service: Readonly<Record<string, Yaml>>): Fields {
  return new Map(Object.entries(service).filter(([, value]) => value !== undefined));
}

export interface Service {
  readonly name: string;
  readonly fields: Fields;
  /** Comment above the service. */
  readonly before?: string;
  /** The component that the service runs, unless it is a helper. */
  readonly runs?: Component;
  /** Services in the same group share one `x-GROUP` block of common fields. */
  readonly group?: string;
}

/** The `x-…` blocks of common fields, and the services that merge them. */
export interface Shared {
  readonly blocks: ReadonlyMap<string, Yaml>;
  readonly services: ReadonlyMap<string, Yaml>;
}

/** With `isInPlace`, the first service of each group defines its block, so that `services` is near the top. */
export function share(all: readonly Service[], isInPlace = false): Shared {
  const blocks = new Map<string, Yaml>();
  const services = new Map<string, Yaml>(all.map(({ name, fields }) => [name, fields]));
  for (const group of new Set(all.flatMap((one) => one.group ?? []))) {
    const members = all.filter((one) => one.group === group);
    const names = members.map(({ name }) => name);
    // The groups of one role have the same command. It refers to an anchor that a later service defines.
    const own = members.some(({ runs }) => runs?.resourceGroup !== undefined) ? ["command"] : [];
    const merged = merge(
      group,
      names.map((name) => services.get(name) as Fields),
      own,
    );
    if (merged === undefined) continue;
    blocks.set(`x-${group}`, noted(merged.block, { gap: true }));
    for (const [at, name] of names.entries()) services.set(name, merged.services[at]);
  }
  const common = shareDefaults(services, blocks, all, isInPlace);
  if (isInPlace) moveIntoServices(blocks, services, all);
  for (const { name, before } of all)
    services.set(name, noted(services.get(name), { gap: true, ...(before && { before }) }));
  return { blocks: new Map([...common, ...blocks]), services };
}

function moveIntoServices(
  blocks: Map<string, Yaml>,
  services: Map<string, Yaml>,
  all: readonly Service[],
): void {
  for (const { name, group } of all) {
    if (!blocks.has(`x-${group}`)) continue;
    const [fields, { merge }] = unwrap(blocks.get(`x-${group}`));
    const mergeSource = merge === undefined ? fields : noted(fields, { merge });
    services.set(name, noted(services.get(name), { mergeSource }));
    blocks.delete(`x-${group}`);
  }
}

/** Fields that say how a container is run, not what it runs. */
const defaultKeys = [
  "restart",
  "security_opt",
  "cap_drop",
  "cap_add",
  "stop_grace_period",
  "logging",
];

/**
 * Makes the blocks of groups, and the services outside a group, merge their defaults. Returns `x-defaults` if several
 * such services exist, or if the blocks will be inside services. Otherwise the first block defines the anchor:
 * `docker compose config` would print a new key.
 */
function shareDefaults(
  services: Map<string, Yaml>,
  blocks: Map<string, Yaml>,
  all: readonly Service[],
  isInPlace: boolean,
): Fields {
  const singles = [...services]
    .filter(([, fields]) => fields instanceof Map && fields.has("logging"))
    .map(([name, fields]) => ({ section: services, name, fields: fields as Fields, notes: {} }));
  const groups = [...blocks]
    .filter(([name]) => countAliases(name, blocks.size, all) <= mostAliases)
    .map(([name, block]) => {
      const [fields, notes] = unwrap(block);
      return { section: blocks, name, fields: fields as Fields, notes };
    });

  const hasOwnKey = singles.length > 1 || (isInPlace && groups.length > 0);
  const candidates = [...groups, ...singles];
  const models = (singles.length > 1 ? singles : candidates).map(({ fields }) => fields);
  const defaults = commonFields(models, defaultKeys);
  if (defaults.size === 0) return new Map();

  // A merge cannot take a key away.
  const heirs = candidates.filter(({ fields }) =>
    [...defaults.keys()].every((key) => fields.has(key)),
  );
  for (const [index, { section, name, fields, notes }] of heirs.entries()) {
    const mergeSource = index === 0 && !hasOwnKey ? defaults : undefined;
    section.set(
      name,
      noted(inheriting(fields, defaults), { ...notes, merge: "defaults", mergeSource }),
    );
  }
  return new Map(
    hasOwnKey ? [["x-defaults", noted(defaults, { anchor: "defaults", gap: true })]] : [],
  );
}

/** The package `yaml` takes more for an attack. So the block of a large group repeats the defaults. */
const mostAliases = 100;

/** Returns at least what `yaml` counts for a block that merges the defaults: its uses, times their earlier uses. */
function countAliases(block: string, blockCount: number, all: readonly Service[]): number {
  const isMember = ({ group }: Service): boolean => `x-${group}` === block;
  return (1 + all.filter(isMember).length) * (1 + blockCount + all.findIndex(isMember));
}

interface Merged {
  readonly block: Yaml;
  /** The services, with inherited fields marked `merged` so that they are not printed again. */
  readonly services: readonly Yaml[];
}

/**
 * Extracts the keys that all services have into an anchored block, using each key's most frequent value.
 * The keys in `own` stay with the services.
 * YAML's `<<` merge is shallow, so `environment` gets its own anchor if it differs between the services.
 */
function merge(
  name: string,
  services: readonly Fields[],
  own: readonly string[],
): Merged | undefined {
  const keys = [...(services[0]?.keys() ?? [])].filter((key) => !own.includes(key));
  const environments = services.map((service) => service.get("environment"));
  const inner =
    environments.every((one) => one instanceof Map) && !areAlike(environments)
      ? split(`${name}-environment`, environments)
      : undefined;
  if (inner === undefined) return split(name, services, new Map(), keys);
  const merged = services.map((service, at) => {
    const own = inner.services[at];
    return new Map([...service, ["environment", isOnlyMerged(own) ? inner.block : own]]);
  });
  return split(name, merged, new Map([["environment", inner.block]]), keys);
}

function split(
  name: string,
  services: readonly Fields[],
  given: Fields = new Map(),
  keys: Iterable<string> = services[0]?.keys() ?? [],
): Merged | undefined {
  const block = commonFields(services, keys, given);
  if (block.size === 0) return undefined;
  return {
    block: noted(block, { anchor: name }),
    services: services.map((service) => noted(inheriting(service, block), { merge: name })),
  };
}

function commonFields(services: readonly Fields[], keys: Iterable<string>, given?: Fields): Fields {
  const block = new Map<string, Yaml>();
  for (const key of keys) {
    const value = given?.get(key) ?? mostFrequent(services.map((service) => service.get(key)));
    if (value !== undefined) block.set(key, value);
  }
  return block;
}

/** Returns the fields, with those that `block` has too marked as `merged`. */
function inheriting(fields: Fields, block: Fields): Fields {
  return new Map(
    [...fields].map(([key, value]) => {
      const isShared = block.has(key) && areAlike([block.get(key), value]);
      return [key, isShared ? noted(value, { merged: true }) : value];
    }),
  );
}

/** The most frequent value; undefined if a service has none or all values differ. */
function mostFrequent(values: readonly Yaml[]): Yaml {
  if (values.includes(undefined)) return undefined;
  if (values.length > 1 && areIdentical(values)) return values[0];
  const texts = values.map(printedYaml);
  const countOf = (text: string) => texts.filter((one) => one === text).length;
  const most = Math.max(...texts.map(countOf));
  return most < 2 ? undefined : values[texts.findIndex((text) => countOf(text) === most)];
}

function isOnlyMerged(map: Yaml): boolean {
  const fields = map instanceof Noted && map.value instanceof Map ? [...map.value.values()] : [];
  return fields.every((value) => value instanceof Noted && value.notes.merged);
}

function areAlike(all: readonly Yaml[]): boolean {
  return areIdentical(all) || new Set(all.map(printedYaml)).size < 2;
}

/** Most values are, and then need not be printed. */
function areIdentical(all: readonly Yaml[]): boolean {
  return all.every((one) => one === all[0]);
}

/** The value as YAML with its comments, to compare it with others. */
function printedYaml(value: Yaml): string {
  return typeof value === "object" && value !== null ? printedOnce(value) : printYaml([[value]]);
}

/** Each value is compared twice: to find the most frequent one, and then with that one. */
const printedOnce = once((value: Extract<Yaml, object>): string => printYaml([[value]]));

/**
 * Upper limit for the default time to stop, in seconds. Other targets give some Milvus roles longer to hand their work
 * over to other replicas. That would not help in Compose, which stops all replicas at once.
 */
export const longestStop = 60;

export function stopSecondsOf({ stopSeconds, isStopSet }: Component): number {
  return isStopSet ? stopSeconds : Math.min(stopSeconds, longestStop);
}

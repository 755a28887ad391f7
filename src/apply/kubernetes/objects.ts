/** Objects as the API server has them, and their comparison with those of the files. */

import { parseBytes, parseCpu } from "../../model/quantity.ts";
import { type Fields, fieldsOf, isSame, listOf } from "../../read/fields.ts";
import { parsed } from "../../running/output.ts";

type Texts = Readonly<Record<string, string>>;

export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly resourceVersion?: string;
    readonly generation?: number;
    readonly creationTimestamp?: string;
    readonly deletionTimestamp?: string;
    readonly labels?: Texts;
    readonly annotations?: Texts;
    readonly ownerReferences?: readonly { kind: string; name: string; uid?: string }[];
    readonly managedFields?: readonly { readonly manager?: string }[];
  };
  readonly data?: Texts;
  readonly spec?: Fields;
  readonly status?: Fields;
}

/** Such as `StatefulSet etcd`. */
export function titleOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`;
}

export function findSame(all: readonly KubeObject[], wanted: KubeObject): KubeObject | undefined {
  return all.find((object) => titleOf(object) === titleOf(wanted));
}

export function isWorkload({ kind }: KubeObject): boolean {
  return kind === "Deployment" || kind === "StatefulSet";
}

export function conditionOf({ status }: KubeObject, type: string): Fields | undefined {
  return listOf(status?.conditions)
    .map(fieldsOf)
    .find((condition) => condition.type === type);
}

export function lastAppliedOf({ metadata }: KubeObject): KubeObject | undefined {
  const text = metadata.annotations?.["kubectl.kubernetes.io/last-applied-configuration"];
  return parsed<KubeObject>(text ?? "");
}

/**
 * The live object as a file would have it: with the fields that `wanted` has, and those that `kubectl apply` would
 * remove. Applying leaves all other fields alone, such as the server's defaults.
 */
export function asWritten(live: KubeObject, wanted: KubeObject | undefined): KubeObject {
  return within(live, wanted, lastAppliedOf(live)) as KubeObject;
}

/** Whether `live` has all of `fields`. */
export function contains(live: KubeObject, fields: unknown): boolean {
  return isSame(within(live, fields), fields);
}

/** The part of `live` for which `wanted` or `earlier` has a field, spelt as `wanted` where it means the same. */
export function within(live: unknown, wanted: unknown, earlier?: unknown): unknown {
  // The server leaves empty values out.
  if (live === undefined || live === null) return isEmpty(wanted) ? wanted : undefined;
  if (wanted === null) return null;
  if (typeof live !== "object") return meansSame(live, wanted) ? wanted : live;
  if (Array.isArray(live)) return withinList(live, listOf(wanted), listOf(earlier));

  const [now, old] = [fieldsOf(wanted), fieldsOf(earlier)];
  const entries = Object.keys({ ...now, ...old }).flatMap((key) => {
    const value = within(fieldsOf(live)[key], now[key], old[key]);
    // kubectl records empty annotations and a namespace that the file did not have.
    const isNoise = now[key] === undefined && (isEmpty(value) || key === "namespace");
    return value === undefined || isNoise ? [] : [[key, value]];
  });
  return Object.fromEntries(entries);
}

function withinList(
  live: readonly unknown[],
  wanted: readonly unknown[],
  earlier: readonly unknown[],
): readonly unknown[] {
  const keyOf = (item: unknown): unknown => fieldsOf(item).mountPath ?? fieldsOf(item).name;
  const keysOf = (items: readonly unknown[]): readonly unknown[] => items.map(keyOf);
  const hasKeys = [live, wanted].every(
    (items) => !keysOf(items).includes(undefined) && new Set(keysOf(items)).size === items.length,
  );
  if (!hasKeys)
    return live.map((item, index) =>
      index < Math.max(wanted.length, earlier.length)
        ? within(item, wanted[index], earlier[index])
        : item,
    );

  // Kubernetes merges such lists by key, so an item that somebody else has added stays.
  return [...new Set(keysOf([...wanted, ...earlier]))].flatMap((key) => {
    const [item, now, old] = [live, wanted, earlier].map((items) =>
      items.find((candidate) => keyOf(candidate) === key),
    );
    return item === undefined ? [] : [within(item, now, old)];
  });
}

function isEmpty(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return value !== undefined && !value;
  return Array.isArray(value) ? value.length === 0 : Object.values(value).every(isEmpty);
}

/** The server rewrites quantities: `4096Mi` becomes `4Gi`, and `0.5` becomes `500m`. */
function meansSame(live: unknown, wanted: unknown): boolean {
  if (wanted === undefined || typeof wanted === "object") return false;
  const [one, other] = [String(live), String(wanted)];
  const hasUnit = [one, other].some((text) => /[a-z]$/i.test(text));
  const isSameAmount = [parseBytes, parseCpu].some(
    (parse) => parse(one) !== undefined && parse(one) === parse(other),
  );
  return one === other || (hasUnit && isSameAmount);
}

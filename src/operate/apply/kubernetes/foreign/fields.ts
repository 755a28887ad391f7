/** Finds the fields that a person has added to our objects. kubectl and Helm keep them, so no dry run shows them. */

import { type Fields, fieldsOf, isSame, listOf } from "../../../../base/fields.ts";
import { uniqueBy } from "../../../../base/text/lists.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  nameResource,
  titleOf,
} from "../../../cluster/kubernetes/objects.ts";
import { parseObjects } from "../../../cluster/kubernetes/reader.ts";
import { parsed } from "../../../cluster/output.ts";

/** The key of a map, or the fields that identify an item of a list. */
type Path = readonly (string | Fields)[];

/** `kubectl apply` and `create` are missing, because they also install. Plain `kubectl` is its server-side apply. */
const byHand = /^kubectl(?:-(?:edit|patch|set|label|annotate|replace))?$/;

/** These annotations change nothing in the cluster, and some are set by milvusc. */
const bookkeeping =
  /^(?:milvusc\/|kubectl\.kubernetes\.io\/|helm\.sh\/resource-policy$|kubernetes\.io\/change-cause$)/;

/** Their labels are set by hand as a rule. */
const sharedKinds = ["Namespace", "PersistentVolumeClaim"];

/**
 * Returns a line for each field that a person has set, and that none of the `written` versions of its object has.
 * It has no value, which might be a password.
 */
export async function readAddedFields(
  namespace: Namespace,
  live: readonly KubeObject[],
  written: readonly KubeObject[],
): Promise<readonly string[]> {
  const lines = live.map(async (object) => {
    const versions = written.filter((version) => findSame([version], object));
    const paths = await withoutDefaults(namespace, object, listAddedPaths(object, versions));
    return paths.map(
      (path) => `${titleOf(object)}: the field ${printPath(path)} was added manually`,
    );
  });
  return (await Promise.all(lines)).flat();
}

function listAddedPaths(object: KubeObject, versions: readonly KubeObject[]): readonly Path[] {
  if (sharedKinds.includes(object.kind)) return [];

  const isWritten = (path: Path): boolean => versions.some((version) => setsField(version, path));
  const walk = (owned: Fields, path: Path): readonly Path[] => {
    const value = valueAt(object, path);
    if (value === undefined || isHandledElsewhere(object, path)) return [];
    const isNewItem = typeof path.at(-1) === "object" && "." in owned && !isWritten(path);
    if (isNewItem) return [path];

    const children = listChildren(owned, path, value);
    if (children.length > 0) return children.flatMap(([key, inner]) => walk(inner, [...path, key]));

    // A removed field leaves its section behind. Only the operator gives an empty section a meaning.
    const isMereSection =
      isMap(value) && (object.kind !== "Milvus" || Object.keys(value).length > 0);
    return isWritten(path) || isMereSection ? [] : [path];
  };

  const paths = (object.metadata.managedFields ?? [])
    .map(fieldsOf)
    .filter(({ manager, subresource }) => byHand.test(String(manager)) && !subresource)
    .flatMap(({ fieldsV1 }) => walk(fieldsOf(fieldsV1), []));
  return uniqueBy(paths, (path) => JSON.stringify(path));
}

/** kubernetes.io/docs/reference/using-api/server-side-apply: `f:` starts a field, and `k:` the key of an item. */
function listChildren(
  owned: Fields,
  path: Path,
  value: unknown,
): readonly (readonly [string | Fields, Fields])[] {
  // The server records one owner for a whole selector, but kubectl merges its keys.
  if (Object.keys(owned).length === 0 && isMap(value) && /selector$/i.test(String(path.at(-1))))
    return Object.keys(value).map((key) => [key, {}]);

  return Object.entries(owned).flatMap(([name, inner]) => {
    const key = { "f:": name.slice(2), "k:": parsed<Fields>(name.slice(2)) }[name.slice(0, 2)];
    return key === undefined ? [] : [[key, fieldsOf(inner)] as const];
  });
}

/** An autoscaler has the count, and the steps restore the rules of a policy. */
function isHandledElsewhere(object: KubeObject, path: Path): boolean {
  const name = printPath(path);
  if (name === "spec.replicas") return isWorkload(object);
  if (name === "spec") return object.kind === "NetworkPolicy";
  return (
    name === "status" || (path.at(-2) === "annotations" && bookkeeping.test(String(path.at(-1))))
  );
}

/** A person also owns a default that they have set back. The server shows those by filling them in again. */
async function withoutDefaults(
  namespace: Namespace,
  object: KubeObject,
  paths: readonly Path[],
): Promise<readonly Path[]> {
  // Metadata, data and whole items of lists are never defaults.
  const doubtful = paths.filter((path) => path[0] === "spec" && typeof path.at(-1) === "string");
  if (doubtful.length === 0) return paths;

  const patch = JSON.stringify(
    doubtful.map((path) => ({ op: "remove", path: pointTo(object, path) })),
  );
  const options = ["--type=json", "-p", patch, "--dry-run=server", "--output=json"];
  const command = namespace.kubectl(
    "patch",
    `${nameResource(object)}/${object.metadata.name}`,
    ...options,
  );
  const ended = await namespace.tools.attempt(command);
  if (ended.status !== 0) return paths;

  const [answer] = parseObjects(command, ended.output);
  return paths.filter(
    (path) => !doubtful.includes(path) || !isSame(valueAt(answer, path), valueAt(object, path)),
  );
}

/** A patch removes a whole section with `null`. */
function setsField(version: KubeObject, path: Path): boolean {
  const isRemoved = path.some((_, depth) => valueAt(version, path.slice(0, depth)) === null);
  return isRemoved || valueAt(version, path) !== undefined;
}

function isMap(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** A file may leave the protocol of a port out. */
function findIndex(list: unknown, key: Fields): number {
  return listOf(list).findIndex((item) => {
    const fields: Fields = { protocol: "TCP", ...fieldsOf(item) };
    return Object.entries(key).every(([name, value]) => fields[name] === value);
  });
}

function valueAt(root: unknown, path: Path): unknown {
  return path.reduce<unknown>(
    (value, key) =>
      typeof key === "string" ? fieldsOf(value)[key] : listOf(value)[findIndex(value, key)],
    root,
  );
}

/** Returns a JSON pointer. */
function pointTo(root: unknown, path: Path): string {
  const parts = path.map((key, depth) =>
    typeof key === "string"
      ? key.replaceAll("~", "~0").replaceAll("/", "~1")
      : findIndex(valueAt(root, path.slice(0, depth)), key),
  );
  return `/${parts.join("/")}`;
}

function printPath(path: Path): string {
  return path.map((key) => (typeof key === "string" ? key : Object.values(key)[0])).join(".");
}

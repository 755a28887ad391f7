/** Decides which statements repeat or override each other, and merges a cluster with its parent. */

import { groupRoles, nameInGroup } from "../../catalog/milvus/groups.ts";
import { exposableEndpoints, productOf } from "../../catalog/products.ts";
import type { ParentCount } from "../../ir/origins.ts";
import {
  argumentOf,
  type Body,
  type Bound,
  type BoundValue,
  bodyOf,
  entriesOf,
  hasWord,
  kindOf,
  productName,
  type Statement,
  textArgument,
  valuesOf,
} from "./bound.ts";

/** Returns the key used to detect duplicate statements and to match a child's statement with its parent's. */
export function keyOf(bound: Statement): string {
  switch (bound.keyword) {
    case "role":
    case "configuration":
    case "variable":
      return `${bound.keyword}:${bound.name}`;
    case "storage":
    case "external":
      return dependencyKey(productName(bound));
    case "expose":
      return `expose:${exposedKey(bound)}`;
    case "config":
      return hasWord(bound, "file") ? `config:${textArgument(bound, "file")}` : "config";
    default: {
      const parts = (bound.entry.keyBy ?? []).map(
        (argument) => argumentOf(bound, argument)?.text ?? "",
      );
      return [bound.entry.inPlaceOf ?? bound.keyword, ...parts].join(":");
    }
  }
}

/** Products of the same kind, such as Kafka and Pulsar, share a key because a cluster can have only one of them. */
function dependencyKey(product: string): string {
  return `dependency:${productOf(product)?.kind ?? product}`;
}

/**
 * Normalizes the endpoint of an `expose` statement, so that different spellings get the same key. `proxy` and
 * `standalone` become `client`. Any other component defaults to its first endpoint.
 */
function exposedKey(bound: Statement): string {
  const what = kindOf("endpoint-name", argumentOf(bound, "what"));
  if (what === undefined) return "";
  const servesClients = ["client", "proxy", "standalone"].includes(what.component);
  if (servesClients && (what.endpoint === undefined || what.endpoint === "client")) return "client";
  const endpoint = what.endpoint ?? exposableEndpoints(what.component)[0] ?? "";
  return `${what.component}.${endpoint}`;
}

/** Merges a child's body into its parent's. Overridden statements keep their position, and new ones are appended. */
export function inherit(parent: Body, child: Body): Body {
  const replaced = new Set(
    [...child.values()]
      .filter(({ entry }) => entry.child === "replaces-all")
      .map(({ keyword }) => keyword),
  );
  const off = [...addedBy].filter(([, by]) => hasWord(child.get(by), "off")).map(([name]) => name);
  off.push(
    ...entriesOf(child, "group").flatMap((one) => (hasWord(one, "off") ? nodesOf(one) : [])),
  );
  const kept = off.length === 0 ? parent : without(off, parent);
  const body = new Map([...kept].filter(([, { keyword }]) => !replaced.has(keyword)));
  for (const block of entriesOf(body, "target")) body.set(block.key, inheritedPart(block));
  // A key of the child overrides the parent's, whichever `config` statement each of them is in.
  for (const { key: own, settings: keys } of entriesOf(child, "config"))
    for (const other of entriesOf(body, "config").filter(({ key }) => key !== own)) {
      const settings = new Map([...other.settings].filter(([key]) => !keys.has(key)));
      body.set(other.key, { ...other, settings });
    }
  // The child's `root-path` is for all stores, also for those that have one in the parent.
  for (const store of child.has("root-path") ? entriesOf(body, "external") : []) {
    const settings = new Map([...store.settings].filter(([key]) => key !== "root-path"));
    body.set(store.key, {
      ...store,
      settings: bodyOf(settings, store.settings.invalid ?? new Map()),
    });
  }
  for (const [key, written] of child) {
    const bound = withParentKeys(written, parent);
    const earlier = body.get(key);
    body.set(key, earlier === undefined ? bound : inheritOne(earlier, bound));
  }
  return bodyOf(body, new Map([...(parent.invalid ?? []), ...(child.invalid ?? [])]));
}

function withParentKeys(statement: Bound, parent: Body): Bound {
  if (statement.keyword !== "config" || !hasWord(statement, "file")) return statement;

  const keys = entriesOf(parent, "config").flatMap(({ settings }) => [...settings.values()]);
  return keys.length === 0
    ? statement
    : { ...statement, parentKeys: keys.map(({ words }) => words) };
}

function inheritedPart(block: Bound): Bound {
  const kept = [...block.settings].filter(([, { entry }]) => entry.child !== "not-inherited");
  if (kept.length === block.settings.size) return block;
  return { ...block, settings: bodyOf(new Map(kept), block.settings.invalid ?? new Map()) };
}

/** The names of the components that a `group` can have. */
export function nodesOf(group: Bound): string[] {
  return Object.keys(groupRoles).map((role) => nameInGroup(role, textArgument(group, "name")));
}

/** Maps each optional component to the statement that adds it. */
export const addedBy: ReadonlyMap<string, string> = new Map([
  ["attu", "attu"],
  ["backup", "backup"],
  ["grafana", "monitor"],
  ["prometheus", "monitor"],
  ["alertmanager", "monitor"],
]);

/** Takes components out of all lists, and drops the statements and settings that were only about them. */
export function without(components: readonly string[], body: Body): Body {
  const stays = (value: BoundValue) =>
    !components.includes(kindOf("endpoint-name", value)?.component ?? value.text);
  const kept = new Map<string, Bound>();
  for (const [key, bound] of body) {
    const lists = bound.form.flatMap((part) =>
      typeof part === "object" && ["member", "endpoint-name"].includes(part.type)
        ? [[part.name, valuesOf(bound, part.name).filter(stays)] as const]
        : [],
    );
    if (lists.some(([name, values]) => name !== "except" && values.length === 0)) continue;
    const settings = without(components, bound.settings);
    if (bound.settings.has("members") && !settings.has("members")) continue;
    kept.set(key, { ...bound, args: new Map([...bound.args, ...lists]), settings });
  }
  return bodyOf(kept, body.invalid ?? new Map());
}

/** Overrides one statement. Settings are merged only if the vocabulary allows it and the product is the same. */
function inheritOne(parent: Bound, child: Bound): Bound {
  const isSame = parent.keyword === child.keyword && productName(parent) === productName(child);
  if (child.entry.child !== "merges" || !isSame) return child;
  // A plain `attu` turns on what the parent has turned off. `external s3 { … }` keeps the parent's address.
  const writesArguments =
    child.keyword === "external"
      ? child.args.has("endpoints")
      : child.form.length > 0 || hasWord(parent, "off");
  const settings = inherit(inheritedSettings(parent, child), child.settings);
  const droppedCount = findDroppedCount(parent, child);
  if (writesArguments) return { ...child, settings, ...(droppedCount && { droppedCount }) };
  return { ...child, form: parent.form, args: parent.args, settings };
}

/** Running clusters rely on `storage etcd { … }` having one member in a child, so `dropped-members` only warns. */
function findDroppedCount(parent: Bound, child: Bound): ParentCount | undefined {
  const countIn = (store: Bound) => kindOf("product", argumentOf(store, "product"))?.members;
  if (countIn(child) !== undefined) return undefined;

  const count = countIn(parent);
  return count !== undefined && count > 1 ? { count, span: parent.words } : parent.droppedCount;
}

/** A backup to a folder has no use for the parent's settings of milvus-backup and of its object store. */
function inheritedSettings({ keyword, settings }: Bound, child: Bound): Body {
  if (keyword !== "backup" || !child.settings.get("to")?.args.has("folder")) return settings;
  return new Map([...settings].filter(([name]) => name === "keep" || name === "deadline"));
}

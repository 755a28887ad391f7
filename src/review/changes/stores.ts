/**
 * Recognizes a resized store, and formats stores for messages. A store holds Milvus' metadata, objects or message
 * queue. Its "members" are its replicas, and its "names" say where the data is inside it, such as a bucket.
 */

import { counted } from "../../base/text/lists.ts";
import { ignoredPulsarKeys, ignoresPulsarTenant } from "../../catalog/milvus/pulsar-tenant.ts";
import { parseQuantity } from "../../ir/quantity.ts";
import { withRegistry } from "../../ir/registry.ts";
import { changedNames, isDiskOff, isSameStore } from "../../view/compare-stores.ts";
import { textAt } from "../../view/node.ts";
import {
  isSameNormalized,
  isSameResolved,
  known,
  resolvedOf,
  type Value,
} from "../../view/value.ts";
import type { Store, View, Workload } from "../../view/view.ts";

/** Whether two names mean one image, as `milvusdb/milvus:v1` and `docker.io/milvusdb/milvus:v1` do. */
export function isSameImage(one: Value | undefined, other: Value | undefined): boolean {
  return isSameNormalized(withRegistry, one, other);
}

/** In Helm's output, a label names the chart that has made a workload. */
function isInstalled({ workloads }: View, store: Store): boolean {
  const isRendered = ({ node }: Workload): boolean =>
    ["helm.sh/chart", "chart"].some((label) =>
      /^(?:etcd|kafka|pulsar(?:v\d)?)-\d/.test(textAt(node, "metadata", "labels", label) ?? ""),
    );
  return workloads
    .filter(({ name }) => store.workloads.includes(name))
    .some((workload) => workload.isInstalled || isRendered(workload));
}

/** Whether a store that a chart installs changes only its number of members. */
export function isResized(before: Store, after: Store, old: View, now: View): boolean {
  return (
    old.target === now.target &&
    isInstalled(now, after) &&
    before.members !== after.members &&
    isSameStore(before, { ...after, members: before.members }, old, now)
  );
}

/** Whether the store only gets more members, which join the old ones. New members of a single etcd never join it. */
export function isGrown(before: Store, after: Store, old: View, now: View): boolean {
  const { product, members } = before;
  const canGrow = product === "etcd" ? members > 1 : product === "kafka" || product === "pulsar";
  return canGrow && after.members > members && isResized(before, after, old, now);
}

/** Returns the store with the names that Milvus really uses. Some releases ignore Pulsar's tenant and namespace. */
export function withNamesInUse(store: Store, { milvus }: View): Store {
  const version = resolvedOf(milvus);
  if (store.product !== "pulsar" || !version || !ignoresPulsarTenant(version)) return store;

  const inUse = Object.entries(ignoredPulsarKeys).map(([key, text]) => [key, known(text)]);
  return { ...store, names: { ...store.names, ...Object.fromEntries(inUse) } };
}

/** A value for a message, as it is written. If only `.env` makes it differ from `other`, it is shown resolved. */
export function shownValue(value: Value, other: Value | undefined): string {
  const differsOnlyByEnv = value.text === other?.text && !isSameResolved(value, other);
  return differsOnlyByEnv ? (resolvedOf(value) ?? value.text) : value.text;
}

/** Describes a store, as in `etcd (3 members, prefix "by-dev")`. Rare names appear only if they differ in `other`. */
export function shownStore(store: Store, other: Store): string {
  const { product, placement, members, addresses, names } = store;
  const usual = ["account", "bucket", "prefix"];
  const rare = changedNames(store, other).filter(
    (name) => !usual.includes(name) && product === other.product,
  );
  const details = [
    ...(placement === "deployed" ? [counted(members, replicaWord(store))] : []),
    ...(isDiskOff(store) ? ["no disk"] : []),
    ...[...usual, ...rare].flatMap((name) => {
      const value = names[name];
      return value === undefined
        ? []
        : `${labelOfName(name)} "${shownValue(value, other.names[name])}"`;
    }),
  ];

  return [
    ...(placement === "external" ? ["external"] : []),
    product,
    ...(addresses[0] ? [`at ${shownValue(addresses[0], other.addresses[0])}`] : []),
    ...(details.length > 0 ? [`(${details.join(", ")})`] : []),
  ].join(" ");
}

/** Says that no migration leads from `old` to `now`. If only one name differs, it gives just that one. */
export function describeMissingMigration(old: Store, now: Store): string {
  const [name = ""] = changedNames(old, now);
  const [from, to] = [old.names[name], now.names[name]];
  const renamed = { ...old, names: { ...old.names, ...(to && { [name]: to }) } };
  if (from && to && shownStore(renamed, now) === shownStore(now, renamed))
    return (
      `milvusc has no way to migrate ${old.product} from ${labelOfName(name)} "${shownValue(from, to)}" ` +
      `to "${shownValue(to, from)}"`
    );

  return `milvusc has no way to migrate from ${shownStore(old, now)} to ${shownStore(now, old)}`;
}

export function replicaWord({ product }: Store): string {
  return product === "etcd" ? "member" : "replica";
}

/** Returns what messages call an entry of `Store.names`. */
export function labelOfName(name: string): string {
  return name === "channels" ? "channel prefix" : name;
}

/** Returns the store for a message, with a placeholder for each value of an `env_file`, which may be a secret. */
export function withoutFileValues(store: Store, { place, workloads }: View): Store {
  // Kubernetes keeps secrets apart from the values of a ConfigMap.
  if (place.namespace !== undefined) return store;

  const fileVariables = workloads
    .flatMap(({ variables }) => [...variables])
    .filter(([, { isShared }]) => isShared);
  const hide = (value: Value): Value => {
    const [name] = fileVariables.find(([, variable]) => variable.value.at === value.at) ?? [];
    return name && value.at ? known(`<${name}>`, value.at) : value;
  };

  const names = Object.entries(store.names).map(([name, value]) => [name, value && hide(value)]);
  return {
    ...store,
    addresses: store.addresses.map(hide),
    names: Object.fromEntries(names),
    ...(store.identity && { identity: hide(store.identity) }),
  };
}

/** What a store holds, as messages call it. */
export function contentsOf({ kind }: Store): string {
  return kind === "queue" ? "messages" : kind;
}

/** The total size of the PVCs of one pod of each workload. `name` limits the sum to the matching PVCs. */
export function claimedBytes(workloads: readonly Workload[], name = /./): number {
  const claims = workloads
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind, source }) => kind === "claim" && name.test(source.text));
  return claims.reduce((sum, { size }) => sum + (parseQuantity(size?.text) ?? 0), 0);
}

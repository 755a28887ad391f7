/**
 * Decides whether the old and the new files lead Milvus to the same store, however they spell its address. A store
 * holds Milvus' metadata, objects or message queue. Its "members" are its replicas, and its "names" say where the data
 * is inside it, such as a bucket and a prefix. This file also formats stores for messages.
 */

import { counted } from "../../base/text/lists.ts";
import {
  ignoredPulsarKeys,
  ignoresPulsarTenant,
} from "../../compiler/catalog/milvus/pulsar-tenant.ts";
import { isSameFamily } from "../../compiler/catalog/products.ts";
import { amazonRegionAt, isGlobalAmazon } from "../../compiler/catalog/stores/clouds.ts";
import { parseQuantity } from "../../compiler/model/quantity.ts";
import { withRegistry } from "../../compiler/model/registry.ts";
import { textAt } from "../../compiler/read/node.ts";
import { placeOf } from "../../compiler/read/paths.ts";
import { currentText, joined, known, resolvedOf, type Value } from "../../compiler/read/value.ts";
import {
  type Disk,
  type Store,
  settingOf,
  type View,
  type Workload,
} from "../../compiler/read/view.ts";

/** Whether two values come to the same text, with `.env` and the defaults of their variables. */
export function isSameResolved(one: Value | undefined, other: Value | undefined): boolean {
  return isSameNormalized((text) => text, one, other);
}

/** Whether two names mean one image, as `milvusdb/milvus:v1` and `docker.io/milvusdb/milvus:v1` do. */
export function isSameImage(one: Value | undefined, other: Value | undefined): boolean {
  return isSameNormalized(withRegistry, one, other);
}

function isSameNormalized(
  normalized: (text: string) => string,
  one: Value | undefined,
  other: Value | undefined,
): boolean {
  if (one === undefined || other === undefined) return one === other;
  const [old, now] = [resolvedOf(one), resolvedOf(other)];
  if (old !== undefined && now !== undefined) return normalized(old) === normalized(now);
  return one.kind === other.kind && normalized(one.text) === normalized(other.text);
}

/** Whether Milvus finds its data in `after`, provided that the disks stay. */
export function isSameStore(before: Store, after: Store, old: View, now: View): boolean {
  if (before.placement !== after.placement || changedNames(before, after).length > 0) return false;
  // The product of an external object store does not count, because one server can be addressed as `s3` or `gcs`.
  const ignoresProduct = before.placement === "external" && before.kind === "objects";
  if (before.product !== after.product && !ignoresProduct && !isForkInPlace(before, after))
    return false;
  if (before.placement === "external") return sharesAddress(before, after, old, now);
  // With another number of members, a store starts empty or refuses to start.
  return before.members === after.members && isDiskOff(before) === isDiskOff(after);
}

/** Whether a fork takes over the services or the disks of a store, as Silo can with those of MinIO. */
function isForkInPlace(before: Store, after: Store): boolean {
  const keepsDisk = (disk: Disk): boolean =>
    disk.kind !== "none" && after.disks.some((other) => isSameDisk(disk, other));
  return (
    isSameFamily(before.product, after.product) &&
    (before.workloads.join() === after.workloads.join() || before.disks.every(keepsDisk))
  );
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

export function changedNames(before: Store, after: Store): readonly string[] {
  return Object.keys({ ...before.names, ...after.names }).filter(
    (name) => !isSameResolved(before.names[name], after.names[name]),
  );
}

/** The members of an external store come and go, so one address in common makes it the same store. */
function sharesAddress(before: Store, after: Store, old: View, now: View): boolean {
  if (before.addresses.length + after.addresses.length === 0) return true;
  // These ports are ignored, because switching TLS on changes them while the server stays the same.
  const port = before.kind === "queue" ? /:\d+$/ : /:(?:80|443)$/;
  const normalized = (text: string) => text.replace(port, "").replace(/\.(?=:|$)/, "");
  const [one, other] = [amazonRegionOf(before, old), amazonRegionOf(after, now)];
  if (one !== undefined && other !== undefined && areSameAmazonRegion(one, other)) return true;
  const namesMeantBy = ({ addresses }: Store, view: View): readonly Value[] =>
    addresses.flatMap((address) => resolvedNames(address, view));
  return namesMeantBy(before, old).some((one) =>
    namesMeantBy(after, now).some((other) => isSameNormalized(normalized, one, other)),
  );
}

/**
 * The region, if the address is one of Amazon S3's own endpoints: a bucket is the same behind all of those. The global
 * endpoint leads to the region that Milvus is told, or else to the region that has the bucket.
 */
function amazonRegionOf({ kind, addresses: [address] }: Store, view: View): string | undefined {
  const host = resolvedOf(address)?.replace(/\.?(?::(?:80|443))?$/, "");
  if (kind !== "objects" || host === undefined) return undefined;
  if (!isGlobalAmazon(host)) return amazonRegionAt(host);
  return resolvedOf(settingOf(view, "minio.region")) || regionOfBucket;
}

const regionOfBucket = "any";

/** China and GovCloud have bucket names of their own, which the global endpoint doesn't reach. */
function areSameAmazonRegion(...regions: readonly [string, string]): boolean {
  if (regions[0] === regions[1]) return true;
  return regions.includes(regionOfBucket) && !regions.some((name) => /^(?:cn|us-gov)-/.test(name));
}

/**
 * What an address can mean in a pod, where `etcd`, `etcd.NAMESPACE` and `etcd.NAMESPACE.svc.cluster.local` are one
 * Service (kubernetes.io/docs/concepts/services-networking/dns-pod-service).
 */
function resolvedNames(address: Value, { place: { namespace } }: View): readonly Value[] {
  const [, host, port = ""] = /^([^:]+)(:\d+)?$/.exec(resolvedOf(address) ?? "") ?? [];
  if (namespace === undefined || host === undefined || /^[\d.]+$/.test(host)) return [address];
  const service = /^(.+)\.svc(?:\.cluster\.local\.?)?$/.exec(host)?.[1];
  const local = `${host}.${currentText(namespace)}`;
  const hosts = service ? [service] : host.includes(".") ? [host, local] : [local];
  return hosts.map((one) => known(one + port));
}

export function isDiskOff({ disks }: Store): boolean {
  return disks.length > 0 && disks.every(({ kind }) => kind === "none");
}

/** Returns whether two disks are one place, by their folder, or else their device, or else their name. */
export function isSameDisk(one: Disk, other: Disk): boolean {
  const pathOf = ({ source, below }: Disk) => joined([source, below === "" ? "" : `/${below}`]);
  const [first, second] = [placeOf(one), placeOf(other)];
  if (first.kind === "folder" && second.kind === "folder")
    return isSameResolved(pathOf(first), pathOf(second));
  if (one.hasDevice && other.hasDevice)
    return one.backing === other.backing && one.below === other.below;

  // The backing of an external volume is unknown, and then counts as the same.
  const isSameBacking =
    one.backing === undefined || other.backing === undefined || one.backing === other.backing;
  return one.kind === other.kind && isSameBacking && isSameResolved(pathOf(one), pathOf(other));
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

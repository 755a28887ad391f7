/**
 * Decides whether two sets of files lead Milvus to the same store. `compareStores` lists all that differs, and each
 * caller chooses what matters to it: `diff` lets the members of an external store come and go, but `import` doesn't.
 */

import { isSameFamily } from "../catalog/products.ts";
import { amazonRegionAt, isGlobalAmazon } from "../catalog/stores/clouds.ts";
import { placeOf } from "./paths.ts";
import {
  currentText,
  isSameNormalized,
  isSameResolved,
  joined,
  known,
  resolvedOf,
  type Value,
} from "./value.ts";
import { type Disk, type Store, settingOf, type View } from "./view.ts";

export type StoreDifference =
  | { readonly kind: "placement" | "members" }
  | {
      readonly kind: "product";
      /** One product is a fork of the other, as Silo is of MinIO. */
      readonly isFork: boolean;
      /** Both are external object stores, and one server can be addressed as `s3` or `gcs`. */
      readonly isDialect: boolean;
    }
  /** `sharesServer`: the two lists of addresses have a server in common, however they spell it. */
  | { readonly kind: "address"; readonly sharesServer: boolean }
  /** `name` is a key of `Store.names`. */
  | { readonly kind: "name"; readonly name: string }
  /** `isSwitched`: only one of the two stores has a disk at all. */
  | { readonly kind: "disk"; readonly isSwitched: boolean };

/** Returns all that differs in where the data is. `old` and `now` are the views that have the two stores. */
export function compareStores(
  before: Store,
  after: Store,
  old: View,
  now: View,
): readonly StoreDifference[] {
  const differences: StoreDifference[] = [];
  const areExternal = before.placement === "external" && after.placement === "external";

  if (before.placement !== after.placement) differences.push({ kind: "placement" });
  if (before.product !== after.product)
    differences.push({
      kind: "product",
      isFork: isSameFamily(before.product, after.product),
      isDialect: areExternal && before.kind === "objects",
    });
  if (before.members !== after.members) differences.push({ kind: "members" });

  if (areExternal) {
    // The same short host name leads to another Service in another namespace.
    const sharesServer = sharesAddress(before, after, old, now);
    if (!sharesServer || !hasSameAddresses(before, after))
      differences.push({ kind: "address", sharesServer });
  }
  for (const name of changedNames(before, after)) differences.push({ kind: "name", name });

  const isSwitched = isDiskOff(before) !== isDiskOff(after);
  if (isSwitched || locateDisks(before) !== locateDisks(after))
    differences.push({ kind: "disk", isSwitched });
  return differences;
}

/** Returns whether Milvus finds its data in `after`, provided that the disks stay. */
export function isSameStore(before: Store, after: Store, old: View, now: View): boolean {
  const isExternal = before.placement === "external";
  return compareStores(before, after, old, now).every((difference) => {
    switch (difference.kind) {
      case "product":
        return difference.isDialect || (difference.isFork && takesOver(before, after));
      case "address":
        return difference.sharesServer;
      // With another number of members, a store starts empty or refuses to start.
      case "members":
        return isExternal;
      case "disk":
        return isExternal || !difference.isSwitched;
      default:
        return false;
    }
  });
}

/** Whether a fork runs in the services of the store, or on its disks. */
function takesOver(before: Store, after: Store): boolean {
  const keepsDisk = (disk: Disk): boolean =>
    disk.kind !== "none" && after.disks.some((other) => isSameDisk(disk, other));
  return before.workloads.join() === after.workloads.join() || before.disks.every(keepsDisk);
}

export function changedNames(before: Store, after: Store): readonly string[] {
  return Object.keys({ ...before.names, ...after.names }).filter(
    (name) => !isSameResolved(before.names[name], after.names[name]),
  );
}

/** The order of the addresses doesn't matter. */
function hasSameAddresses(before: Store, after: Store): boolean {
  const isIn =
    ({ addresses }: Store) =>
    (address: Value) =>
      addresses.some((other) => isSameResolved(address, other));
  return before.addresses.every(isIn(after)) && after.addresses.every(isIn(before));
}

/** Returns a key that is equal for two stores with the same paths on the same devices. */
function locateDisks({ disks }: Store): string {
  const paths = disks.map(({ source, below }) =>
    `${currentText(source)}/${below}`.replace(/\/$/, ""),
  );
  const devices = disks.map(({ backing }) => backing);
  return JSON.stringify([[...new Set(devices)], [...new Set(paths)].sort()]);
}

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

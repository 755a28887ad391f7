/**
 * Where Woodpecker's log is unsafe. While members are away, an erasure-coded store can answer 404 for an object that
 * it has, and Woodpecker takes a missing block for the end of its log (zilliztech/woodpecker
 * server/storage/objectstorage, recoverFromFullListing @0.1.35). bench/cluster/README.md has the measured losses.
 */

/** A dependency of the IR, or a store of a view. */
interface StoreFacts {
  readonly kind: string;
  readonly product: string;
  readonly members: number;
  readonly disks?: readonly unknown[];
}

/** Returns whether the queue keeps its log in the object store. Woodpecker's service keeps finished segments there. */
export function hasLogInObjects(stores: readonly StoreFacts[]): boolean {
  return stores.some(
    ({ product, members, disks = [] }) =>
      product === "woodpecker" && (members > 0 || disks.length === 0),
  );
}

/** Returns the object store if it has several members and holds Woodpecker's log. */
export function findUnsafeLogStore<Store extends StoreFacts>(
  stores: readonly Store[],
): Store | undefined {
  if (!hasLogInObjects(stores)) return undefined;
  return stores.find(({ kind, members }) => kind === "objects" && members > 1);
}

/**
 * Returns the queue to run beside an object store with several members. Kafka needs a third of Pulsar's processes. But
 * the charts' Kafka is release 3.1, has no image for arm64, and only prefers to spread its pods.
 */
export function replicatedQueueFor(targets: readonly string[]): "kafka(3)" | "pulsar(3)" {
  const hasChart = targets.includes("helm") || targets.includes("operator");
  return hasChart ? "pulsar(3)" : "kafka(3)";
}

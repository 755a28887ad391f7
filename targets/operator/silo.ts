/**
 * Newer operators install a new object store with Silo's chart, and keep the chart of an existing one. That chart runs
 * `silo server`, which MinIO's image lacks. Silo's image runs in both charts. Sources: pgsty/silo helm/silo/templates,
 * zilliztech/milvus-operator test/operator-upgrade.yaml, and the README of openeverest/provider-milvus for the version.
 */

export const firstSiloOperator = "1.3.11";

/** Returns whether an image can run `silo server`. A mirror keeps the last part of the name. */
export function isSiloImage(image: string): boolean {
  return /silo[^/]*$/.test(image);
}

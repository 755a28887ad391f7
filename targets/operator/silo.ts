/**
 * Newer operators install a new object store with Silo's chart, and keep the chart of an existing one. That chart runs
 * `silo server`, which MinIO's image lacks. Silo's image runs in both charts. Sources: pgsty/silo helm/silo/templates,
 * zilliztech/milvus-operator test/operator-upgrade.yaml, and the README of openeverest/provider-milvus for the version.
 */
import { type Installation, slotsOf } from "../../src/compiler/emit/charts/installation.ts";

export const firstSiloOperator = "1.3.11";

/** Returns whether an image can run `silo server`. A mirror keeps the last part of the name. */
export function isSiloImage(image: string): boolean {
  return /silo[^/]*$/.test(image);
}

/** Returns the warning for the header and for the end of a build, which cannot know the operator's version. */
export function warnOfSilo(layout: Installation): readonly string[] {
  if (slotsOf(layout, "objects").every(({ component }) => isSiloImage(component.image))) return [];
  return [
    `Warning: from ${firstSiloOperator}, a new object store needs Silo's image: see \`milvusc explain operator\`.`,
  ];
}

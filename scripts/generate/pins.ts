/** What the catalog pins, for scripts/catalog-age.mjs. */
import { milvusImage } from "../../src/catalog/images.ts";
import { compareVersions, lines } from "../../src/catalog/version.ts";
import { facts } from "./facts.ts";

/** The newest patch of each series, the oldest series first. */
export const milvusImages: readonly string[] = lines.map(({ newest }) =>
  milvusImage(newest, false),
);

export const otherImages: readonly string[] = [
  ...new Set(
    facts
      .filter(({ kind, name }) => kind === "image" && name !== "milvus")
      .map(({ value }) => value),
  ),
];

const operator = facts.find(({ name }) => name === "Milvus operator, newest fields known");
export const operatorImage: string = `milvusdb/milvus-operator:v${operator?.value}`;

export const newestChart: string | undefined = lines
  .map(({ charts }) => charts.last)
  .sort(compareVersions)
  .at(-1);

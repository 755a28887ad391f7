/** Finds data that is lost when a container is replaced, because the program says `disk off`. */
import type { DependencyKind } from "../../catalog/catalog.ts";
import { productOf } from "../../catalog/products.ts";
import type { Deployment } from "../../model/schema.ts";
import { milvusComponents } from "../queries.ts";

export interface Loss {
  readonly component: string;
  /** The name of the component or product with `disk off`. */
  readonly group: string;
  readonly what: string;
}

const contents: Readonly<Record<DependencyKind, string>> = {
  metadata: "every collection, index and user",
  objects: "every vector and index",
  queue: "unflushed inserts",
};

/** What a product stores; undefined for Milvus and consoles. */
function contentOf(name: string): string | undefined {
  const kind = productOf(name)?.kind;
  return kind === undefined || kind === "console" ? undefined : contents[kind];
}

/** Lists the data at risk, with one entry per component or product that has `disk off`. */
export function lossesOf(deployment: Deployment): readonly Loss[] {
  const losses = new Map<string, Loss>();
  for (const { name, group, product, volumes } of deployment.components) {
    const what = contentOf(product);
    if (what !== undefined && volumes.some((volume) => !volume.persistent) && !losses.has(group))
      losses.set(group, { component: name, group, what });
  }
  const stored = deployment.dependencies
    .filter(({ product }) => productOf(product)?.inside === "disk")
    .map(({ kind }) => contents[kind]);
  for (const { name, group, role, volumes } of milvusComponents(deployment)) {
    if (role !== "standalone" || volumes.some((volume) => volume.persistent)) continue;
    if (stored.length > 0)
      losses.set(group, { component: name, group, what: stored.join(", and ") });
  }
  return [...losses.values()];
}

/** Components that store data, with or without a disk. */
export function statefulGroups({ components }: Deployment): readonly string[] {
  const groups = components.filter(({ product }) => contentOf(product) !== undefined);
  return [...new Set(groups.map(({ group }) => group))];
}

/** Finds data that is lost when a container is replaced, because the program says `disk off` or has a tmpfs. */
import type { DependencyKind } from "../../../catalog/catalog.ts";
import { productOf } from "../../../catalog/products.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import type { RulePlace } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { backedPlacesOf } from "../../../ir/volume-options.ts";

export interface Loss {
  readonly component: string;
  /** The name of the component or product with `disk off`. */
  readonly group: string;
  readonly what: string;
  /** How a finding differs if the cause is a volume of the type tmpfs. */
  readonly inMemory: Pick<RulePlace, "at" | "help" | "fixes"> | undefined;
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
    const inMemory = findTmpfs(deployment, name);
    const isLost = inMemory !== undefined || volumes.some((volume) => !volume.persistent);
    if (what !== undefined && isLost && !losses.has(group))
      losses.set(group, { component: name, group, what, inMemory });
  }
  const stored = deployment.dependencies
    .filter(({ product }) => productOf(product)?.inside === "disk")
    .map(({ kind }) => contents[kind]);
  for (const { name, group, role, volumes } of milvusComponents(deployment)) {
    const inMemory = findTmpfs(deployment, name);
    const isLost = inMemory !== undefined || !volumes.some((volume) => volume.persistent);
    if (role === "standalone" && isLost && stored.length > 0)
      losses.set(group, { component: name, group, what: stored.join(", and "), inMemory });
  }
  return [...losses.values()];
}

function findTmpfs(deployment: Deployment, name: string): Loss["inMemory"] {
  const at = backedPlacesOf(deployment).find(
    ({ component, backing }) => component.name === name && backing?.kind === "memory",
  )?.backing?.path;

  const help =
    "A tmpfs is emptied when its container stops. Use a volume with a different `key` and without these options.";
  return at && { at, help, fixes: [] };
}

/** Components that store data, with or without a disk. */
export function statefulGroups({ components }: Deployment): readonly string[] {
  const groups = components.filter(({ product }) => contentOf(product) !== undefined);
  return [...new Set(groups.map(({ group }) => group))];
}

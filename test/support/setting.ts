/** Settings of a cluster for tests of the catalogue, with minimal products. */
import type {
  ClusterContext,
  DependencyKind,
  Plan,
  Product,
  SelectedDependency,
  Sizes,
} from "../../src/catalog/catalog.ts";
import type { Mode, RoleName } from "../../src/catalog/lines.ts";
import { planMilvus } from "../../src/catalog/milvus/milvus.ts";
import { lineOf } from "../../src/catalog/version.ts";

export const insideQueues: readonly string[] = ["rocksmq", "natsmq", "woodpecker"];

/** A product that listens on a port. Without a port, it runs inside Milvus. */
export function productStub(name: string, kind: DependencyKind, port?: number): Product {
  return {
    name,
    kind,
    summary: name,
    source: "a test",
    ...(port === undefined ? { inside: "disk" as const } : {}),
    supports: () => true,
    members: { least: 0, most: 9 },
    defaultSizes: () => ({ requirements: { cpu: {}, memory: {} }, source: "a test" }),
    plan: () => ({ components: [], jobs: [], connections: [], startDependencies: [] }),
    clientVariables: () => [
      { name: `${name.toUpperCase().replaceAll("-", "_")}_ADDRESS`, value: name },
    ],
    ...(port === undefined
      ? {}
      : { clientEndpoints: () => ({ component: name, endpoints: ["main"] }) }),
    managedKeys: [`${name}.address`],
  };
}

export function selected(
  product: Product,
  more: Partial<SelectedDependency> = {},
): SelectedDependency {
  return { product, count: product.inside ? 0 : 1, ...more };
}

export function settingOf(
  milvusVersion: string,
  mode: Mode,
  queue: string,
  more: Partial<ClusterContext> = {},
): ClusterContext {
  const line = lineOf(milvusVersion);
  if (line === undefined) throw new Error(`no line for ${milvusVersion}`);
  const port = insideQueues.includes(queue) ? undefined : 6650;
  return {
    cluster: "demo",
    mode,
    milvusVersion,
    line,
    metadata: selected(productStub("etcd", "metadata", 2379)),
    objects: selected(productStub("minio", "objects", 9000)),
    queue: selected(productStub(queue, "queue", port)),
    config: new Map(),
    authorization: false,
    tls: "off",
    ...more,
  };
}

export const gib = 2 ** 30;
export const noSizes: Sizes = { requirements: { cpu: {}, memory: {} }, isDiskOff: false };

export function plan(
  context: ClusterContext,
  counts: Partial<Record<RoleName, number>> = {},
  sizes: Partial<Record<RoleName, Sizes>> = {},
): Plan {
  const names = new Set<RoleName>(context.line.defaultRoles[context.mode]);
  for (const name of Object.keys(counts)) names.add(name as RoleName);
  return planMilvus(
    context,
    [...names].map((name) => ({
      name,
      count: counts[name] ?? 1,
      sizes: sizes[name] ?? noSizes,
    })),
  );
}

export function role(planned: Plan, name: RoleName) {
  const found = planned.components.find((component) => component.name === name);
  if (found === undefined) throw new Error(`no ${name}`);
  return found;
}

export function variable(planned: Plan, name: RoleName, key: string) {
  return role(planned, name).variables.find((each) => each.name === key)?.value;
}

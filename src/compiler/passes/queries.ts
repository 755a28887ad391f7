/** Deployment queries shared by rules. Also re-exports src/ir/queries.ts. */

import { once } from "../../base/text/once.ts";
import type { Span } from "../../base/text/source.ts";
import { findKey, isReadBy, keyOfVariable, normalizeKey } from "../../catalog/configuration.ts";
import { valuesByKey } from "../../catalog/data-names.ts";
import { releaseOf } from "../../catalog/images.ts";
import type { RoleName } from "../../catalog/lines.ts";
import { roleNames } from "../../catalog/products.ts";
import { plainText } from "../../catalog/variables.ts";
import { readPrerelease } from "../../catalog/version.ts";
import type { IrPath, Resolved } from "../../ir/origins.ts";
import {
  componentsByName,
  isLoopback,
  isMilvus,
  networksOf,
  shareNetwork,
} from "../../ir/queries.ts";
import type {
  Component,
  Connection,
  Dependency,
  Deployment,
  Publication,
  Template,
} from "../../ir/schema.ts";

export { counted, listed } from "../../base/text/lists.ts";
export { formatAmount } from "../../ir/quantity.ts";
export * from "../../ir/queries.ts";

export const milvusComponents = once(({ components }: Deployment): readonly Component[] =>
  components.filter(isMilvus),
);

/**
 * Required connections between components that share no network. Skips external services, and components that are on no
 * network at all (`isolated-component` reports those).
 */
export const blockedConnections = once((deployment: Deployment): readonly Connection[] => {
  const attached = networksOf(deployment);
  return deployment.connections.filter(
    ({ from, to }) => attached.has(from) && attached.has(to) && !shareNetwork(deployment, from, to),
  );
});

export function isRole(role: string): role is RoleName {
  return roleNames.includes(role);
}

export function publishedComponent(deployment: Deployment, { component }: Publication): Component {
  return componentsByName(deployment).get(component) as Component;
}

/** Whether other machines can reach the port: it is not bound to a loopback address. */
export function isOpen(publication: Publication): boolean {
  const { address = "" } = publication;
  return !isLoopback(address);
}

/** Whether the rules for a Docker host apply. They also do if neither `--target` nor a block names any target. */
export function isForCompose(targets: readonly string[]): boolean {
  return targets.length === 0 || targets.includes("compose");
}

/** The components of a dependency that milvusc deploys. Milvus connects to the last one. */
export function componentsOf(
  { components }: Deployment,
  { product }: Dependency,
): readonly Component[] {
  return components.filter((component) => component.product === product);
}

/** The statement that declares a component, such as `querynode` or `storage minio(4)`. */
export function statementOf({ dependencies }: Deployment, group: string): string {
  const dependency = dependencies.find(({ product }) => product === group);
  if (dependency === undefined) return group;
  const { product, members } = dependency;
  return `storage ${product}${members > 1 ? `(${members})` : ""}`;
}

/** A statement of a role as the cluster has it, which may be inside a `group`. */
export function inGroup(group: string | undefined, statement: string): string {
  return group === undefined ? statement : `group ${group} { ${statement} }`;
}

/** The component to name in a diagnostic about a deployed dependency. */
export function firstComponent(deployment: Deployment, dependency: Dependency): string {
  return componentsOf(deployment, dependency)[0]?.name ?? dependency.product;
}

const variablesOf = once(
  ({ variables }: Component): ReadonlyMap<string, Template> =>
    new Map(variables.map(({ name, value }) => [name, value])),
);

export function variableOf(component: Component, name: string): Template | undefined {
  return variablesOf(component).get(name);
}

/** The name of an image without registry, path, tag and digest: `minio` for `quay.io/minio/minio:1`. */
export function imageName(image: string): string {
  const [path = ""] = image.split("@");
  const last = path.split("/").at(-1) ?? "";
  return last.split(":")[0] ?? "";
}

/** The Milvus version in an image's tag; undefined for custom tags. */
export function imageVersion(image: string): string | undefined {
  return /^\d+\.\d+\.\d+(?=$|-)/.exec(releaseOf(image))?.[0];
}

/** Returns a name such as `2.6.0-rc1`, if an `image` gives Milvus a pre-release of its version. */
export function findPrerelease(deployment: Deployment): string | undefined {
  return milvusComponents(deployment)
    .map(({ image }) => readPrerelease(releaseOf(image)))
    .find((prerelease) => prerelease?.release === deployment.milvusVersion)?.name;
}

/** Formats two cluster names for a message: `"b" and "a"`. */
export function bothNames(later: Resolved, earlier: Resolved): string {
  return `"${later.deployment.name}" and "${earlier.deployment.name}"`;
}

/** The IR path of a resource setting. Uses `group`, because all components of a product share the setting. */
export function sizePath({ group }: Component, what: "cpu" | "memory" | "gpu"): IrPath {
  return ["components", group, "requirements", what];
}

/** Returns the two paths in reverse source order, because a conflict is reported at the later one. */
export function laterFirst(
  written: (path: IrPath) => Span | undefined,
  one: IrPath,
  other: IrPath,
): readonly [later: IrPath, earlier: IrPath] {
  const [first, second] = [written(one), written(other)];
  const isSwapped = first?.source === second?.source && (first?.start ?? 0) > (second?.start ?? 0);
  return isSwapped ? [one, other] : [other, one];
}

/** The value of a Milvus configuration key, whether set in a file or by an environment variable. */
export function valueOfKey(deployment: Deployment, key: string): string | undefined {
  const value = valuesByKey(deployment).get(normalizeKey(key));
  return value === undefined ? undefined : plainText(value);
}

/** The `config` settings that this Milvus version reads. `unavailable-config-key` reports the rest. */
export const readSettings = once(
  ({ milvusVersion, configuration }: Deployment): Deployment["configuration"]["settings"] =>
    configuration.settings.filter(({ key }) => {
      const known = findKey(milvusVersion, key)?.key;
      return known === undefined || isReadBy(milvusVersion, known);
    }),
);

/** Where a key is set: in a written variable, or else in `config`. */
export function keyPath({ deployment, origins }: Resolved, key: string): IrPath {
  const variables = milvusComponents(deployment).flatMap(({ name, variables }) =>
    variables
      .filter((one) => keyOfVariable(one.name, deployment.milvusVersion) === normalizeKey(key))
      .map((one): IrPath => ["components", name, "variables", one.name]),
  );
  return variables.find((path) => origins.spanOf(path)) ?? ["configuration", key];
}

export function isSamePlace(one: Span, other: Span): boolean {
  return one.source === other.source && one.start === other.start;
}

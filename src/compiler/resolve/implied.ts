/** Adds to components what `config` and the choice of stores imply. */
import type { ClusterContext } from "../../catalog/catalog.ts";
import { backupStore } from "../../catalog/components/backup.ts";
import { keyOfVariable, normalizeKey } from "../../catalog/configuration.ts";
import { valuesByKey } from "../../catalog/data-names.ts";
import type { Provider } from "../../catalog/keys/functions.ts";
import { withNeeds } from "../../catalog/keys/needs.ts";
import { keyValues } from "../../catalog/keys/values.ts";
import { cloudOf } from "../../catalog/stores/clouds.ts";
import type { IrPath } from "../../ir/origins.ts";
import { isMilvus } from "../../ir/queries.ts";
import type { Component, Connection } from "../../ir/schema.ts";
import type { Configured } from "./config/configure.ts";
import type { DeployContext } from "./context.ts";

/**
 * Adds variables, files and folders for `config` to a Milvus component. Skips keys that the component already has a
 * variable for, because Milvus' choice between the two would depend on their order. The rule `shadowed-config-key`
 * reports the skipped keys.
 */
export function withConfig(
  component: Component,
  { variables, files, configuration }: Configured,
  milvusVersion: string,
): Component {
  if (!isMilvus(component)) return component;
  const keys = new Set(component.variables.map(({ name }) => keyOfVariable(name, milvusVersion)));
  const added = variables.filter(({ name }) => !keys.has(normalizeKey(name)));
  const extended = {
    ...component,
    variables: [...component.variables, ...added],
    secretFiles: [...component.secretFiles, ...files],
  };
  const values = valuesByKey({ milvusVersion, configuration, components: [extended] });
  return withNeeds(extended, keyValues(milvusVersion, values));
}

/**
 * Records the origin of a service such as OpenAI or a trace collector. These have no statement of their own, so
 * the origin is the configuration key or variable that enables them.
 */
export function recordProvider(
  { record }: DeployContext,
  components: readonly Component[],
  { external, because }: Provider,
): void {
  const paths: readonly IrPath[] = [
    ["configuration", because],
    ...components.map(({ name }) => ["components", name, "variables", because] as const),
  ];
  const path = paths.find((one) => record.get(one) !== undefined) ?? [];
  record.written(["externals", external.name], record.placeOf(path));
}

/** Marks a component that connects to an external object store without credentials. */
export function withIdentity(
  component: Component,
  { objects, backup }: ClusterContext,
  connections: readonly Connection[],
): Component {
  const stores = [
    { name: objects.product.name, store: objects.external, login: objects.credentials },
    { name: backupStore, store: backup?.store, login: backup?.credentials },
  ];
  const uses = (name: string) =>
    connections.some(({ from, to }) => from === component.name && to === name);
  const clouds = stores.flatMap(({ name, store, login }) =>
    store && !login && uses(name) ? [cloudOf(store)] : [],
  );
  return clouds.length === 0
    ? component
    : { ...component, cloudIdentity: [...new Set(clouds)].sort() };
}

/** Which stores of a program can lose an acknowledged write if all their hosts lose power. */

import { findStartScriptObstacle } from "../../catalog/charts/start-script.ts";
import { productOf } from "../../catalog/products.ts";
import {
  type Durability,
  durabilityOf,
  findWrongSwitch,
  type WrongSwitch,
} from "../../catalog/stores/durability.ts";
import { hasChartDefaults } from "../../ir/own-values.ts";
import { literalOf } from "../../ir/queries.ts";
import type { Component, Dependency, Deployment } from "../../ir/schema.ts";

export interface UnsyncedStore {
  readonly store: Dependency;
  readonly durability: Durability;
  readonly server: Component;
  readonly wrongSwitch?: WrongSwitch;
  /** A clause that says why `sync on` cannot work on this target. */
  readonly obstacle?: string | undefined;
}

/** External stores are not judged, and one without a disk loses everything anyway. */
export function listUnsyncedStores(deployment: Deployment, target: string): UnsyncedStore[] {
  return deployment.dependencies.flatMap((store) =>
    listServersWithDisk(store, deployment)
      .flatMap(
        (server) =>
          judgeServer(
            store,
            withDeployedVariables(server, deployment, target),
            deployment,
            target,
          ) ?? [],
      )
      .slice(0, 1),
  );
}

export function listStoresWithoutDisk(deployment: Deployment): readonly string[] {
  return deployment.dependencies
    .filter(
      ({ placement, product }) => placement === "deployed" || productOf(product)?.inside === "disk",
    )
    .filter((store) => listServersWithDisk(store, deployment).length === 0)
    .map(({ product }) => product);
}

function listServersWithDisk(store: Dependency, { components }: Deployment): readonly Component[] {
  const group = store.placement === "inside" ? "standalone" : store.product;
  return components.filter(
    (component) =>
      component.group === group && component.volumes.some(({ persistent }) => persistent),
  );
}

/** With `defaults chart`, a store only has the variables that the cluster file asks for. */
function withDeployedVariables(
  server: Component,
  deployment: Deployment,
  target: string,
): Component {
  if (!hasChartDefaults(deployment, target)) return server;

  const stated = deployment.stated?.components[server.name]?.variables ?? [];
  return { ...server, variables: server.variables.filter(({ name }) => stated.includes(name)) };
}

function judgeServer(
  store: Dependency,
  server: Component,
  deployment: Deployment,
  target: string,
): UnsyncedStore | undefined {
  const durability = durabilityOf(store.product);
  if (durability === undefined) return undefined;

  if (durability.folder !== undefined) {
    const obstacle = findObstacle(store, deployment, target);
    return store.syncs && !obstacle ? undefined : { store, durability, server, obstacle };
  }

  const wrongSwitch = findWrongSwitch({
    product: store.product,
    // The charts run even a single Pulsar with a bookie of its own.
    isStandalone: server.role === "standalone" && !hasChart(target),
    readVariable(name) {
      const variable = server.variables.find((candidate) => candidate.name === name);
      return variable && (literalOf(variable.value) ?? "unknown");
    },
  });
  return wrongSwitch && { store, durability, server, wrongSwitch };
}

function findObstacle(
  { placement }: Dependency,
  deployment: Deployment,
  target: string,
): string | undefined {
  return placement === "inside" && hasChart(target)
    ? findStartScriptObstacle(deployment, target)
    : undefined;
}

function hasChart(target: string): boolean {
  return target === "helm" || target === "operator";
}

/** Sorts the components of a deployment into the tiers of the picture. */

import { backupStore } from "../../../catalog/components/backup.ts";
import type { RoleName } from "../../../catalog/lines.ts";
import { roleNamed } from "../../../catalog/milvus/roles.ts";
import { receiverName } from "../../../catalog/monitoring.ts";
import { products } from "../../../catalog/products.ts";
import { isMilvus } from "../../../ir/queries.ts";
import { peerName } from "../../../ir/replication.ts";
import type { Component, Dependency, Deployment } from "../../../ir/schema.ts";

/** A card below the Milvus roles. It shows a data store, external services, or the monitoring components. */
export interface Store {
  readonly kind: Dependency["kind"] | "service";
  readonly name: string;
  readonly isExternal: boolean;
  readonly purposes: readonly string[];
  /** The names of the components, jobs or external services on this card. */
  readonly members: readonly string[];
}

export interface Tiers {
  /** `proxy` or `standalone`. */
  readonly access: readonly Component[];
  readonly consoles: readonly Component[];
  readonly coordinators: readonly Component[];
  readonly workers: readonly Component[];
  /** Deployed stores first, then external ones. */
  readonly stores: readonly Store[];
  /** Products that run inside Milvus and store data on its disk. */
  readonly inside: readonly string[];
}

const purposes: Readonly<Record<Dependency["kind"], string>> = {
  metadata: "metadata",
  objects: "segments and indexes",
  queue: "write-ahead log",
};

export function tiersOf(deployment: Deployment): Tiers {
  const { components, dependencies } = deployment;
  const tiers = Map.groupBy(components, (component) => {
    if (component.hostOnly) return "monitor";
    if (!isMilvus(component))
      return dependencies.some(({ product }) => product === component.product)
        ? "store"
        : "console";
    const { kind } = roleNamed(component.role as RoleName);
    return kind === "standalone" ? "access" : kind;
  });
  const tier = (name: "access" | "console" | "coordinator" | "worker") => tiers.get(name) ?? [];
  return {
    access: tier("access"),
    consoles: tier("console"),
    coordinators: tier("coordinator"),
    workers: tier("worker"),
    ...storesOf(deployment, tiers.get("monitor") ?? []),
  };
}

function storesOf(
  deployment: Deployment,
  monitors: readonly Component[],
): Pick<Tiers, "stores" | "inside"> {
  const { dependencies, externals } = deployment;
  const [inside, separate] = split(dependencies, ({ placement }) => placement === "inside");
  const hasObjects = separate.some(({ kind }) => kind === "objects");
  const [inObjects, onDisk] = split(inside, (one) => hasObjects && storesInObjects(one));
  const further = inObjects.map(({ kind, product }) => `${purposes[kind]} of ${product}`);
  const stores = separate.map(
    ({ kind, product, placement }): Store => ({
      kind,
      name: product,
      isExternal: placement === "external",
      purposes: [purposes[kind], ...(kind === "objects" ? further : [])],
      members: membersOf(deployment, product),
    }),
  );
  const [external, deployed] = split(stores, ({ isExternal }) => isExternal);
  const services = externals.filter(({ name }) => stores.every((store) => store.name !== name));
  return {
    stores: [
      ...deployed,
      ...(monitors.length === 0 ? [] : [monitoringOf(monitors)]),
      ...external,
      ...(services.length === 0 ? [] : [servicesOf(services)]),
    ],
    inside: onDisk.map(({ product }) => product),
  };
}

/** One card for Prometheus and the other monitoring components. */
function monitoringOf(monitors: readonly Component[]): Store {
  return {
    kind: "service",
    name: "monitor",
    isExternal: false,
    purposes: [],
    members: monitors.map(({ name }) => name),
  };
}

/** One card for the remaining external services: models, the store for backups, and the receiver of alerts. */
function servicesOf(externals: Deployment["externals"]): Store {
  const members = externals.map(({ name }) => name);
  return {
    kind: "service",
    name: members.join(", "),
    isExternal: true,
    purposes: [
      ...new Set(
        members.map((name) =>
          name === peerName
            ? "replication"
            : [backupStore, receiverName].includes(name)
              ? name
              : "embeddings and ranking",
        ),
      ),
    ],
    members,
  };
}

function storesInObjects({ product }: Dependency): boolean {
  return products.find(({ name }) => name === product)?.inside === "objects";
}

function split<T>(items: readonly T[], isFirst: (item: T) => boolean): [T[], T[]] {
  return [items.filter(isFirst), items.filter((item) => !isFirst(item))];
}

function membersOf({ components, jobs, externals }: Deployment, product: string): string[] {
  const own = components.filter((component) => component.product === product);
  const names = own.map(({ name }) => name);
  return [
    ...names,
    ...jobs.filter(({ component }) => names.includes(component)).map(({ name }) => name),
    ...externals.filter(({ name }) => name === product).map(({ name }) => name),
  ];
}

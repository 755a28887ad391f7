/** All dependencies and consoles that programs can name, and queries by name. */

import type { Product } from "./catalog.ts";
import { attu } from "./components/attu.ts";
import { backup } from "./components/backup.ts";
import { azure, gcs, s3 } from "./components/cloud-stores.ts";
import { etcd } from "./components/etcd.ts";
import { embeddedEtcd, local, natsmq, rocksmq } from "./components/inside-milvus.ts";
import { kafka } from "./components/kafka.ts";
import { minio } from "./components/minio.ts";
import { alertmanager, grafana, prometheus } from "./components/monitors.ts";
import { pulsar } from "./components/pulsar.ts";
import { rustfs } from "./components/rustfs.ts";
import { seaweedfs } from "./components/seaweedfs.ts";
import { silo } from "./components/silo.ts";
import { woodpecker } from "./components/woodpecker.ts";
import type { Mode } from "./lines.ts";
import { withoutGroup } from "./milvus/groups.ts";
import { roles } from "./milvus/roles.ts";

/** Suggestions list the products in this order. */
export const products: readonly Product[] = [
  etcd,
  embeddedEtcd,
  minio,
  silo,
  rustfs,
  seaweedfs,
  local,
  s3,
  gcs,
  azure,
  rocksmq,
  natsmq,
  pulsar,
  kafka,
  woodpecker,
  attu,
  prometheus,
  grafana,
  alertmanager,
  backup,
];

/** Message queues that Milvus supports. */
export function queuesOf(version: string, mode: Mode): readonly string[] {
  return products
    .filter(({ kind }) => kind === "queue")
    .filter(({ inside, supports }) => supports({ version, mode, count: inside ? 0 : 1 }))
    .map(({ name }) => name);
}

export const roleNames: readonly string[] = roles.map(({ name }) => name);

export const productNames: readonly string[] = products.map(({ name }) => name);

/** All role and product names. In a program, each may appear without a `{ … }` block. */
export const componentNames: readonly string[] = [...roleNames, ...productNames];

/** Products that can only be used in `external`. */
const externalNames = new Set(products.filter((one) => one.externalOnly).map(({ name }) => name));

/** Whether `name` is unknown or an external-only product, so that `storage` cannot deploy it. */
export function isUndeployable(name: string): boolean {
  return externalNames.has(name) || !productNames.includes(name);
}

const productByName = new Map(products.map((product) => [product.name, product]));

export function productOf(name: string): Product | undefined {
  return productByName.get(name);
}

/** Returns the product that this one is a fork of, or else its own name. One family has the same disks and tools. */
export function familyOf<Name extends string | undefined>(product: Name): Name | string {
  return (product && productOf(product)?.forkOf) ?? product;
}

export function isSameFamily(one: string | undefined, other: string | undefined): boolean {
  return familyOf(one) === familyOf(other);
}

/** Whether a store has MinIO's disks, commands, variables and client. Ask this, and do not compare its name. */
export function isLikeMinio(product: string | undefined): boolean {
  return familyOf(product) === minio.name;
}

/** The environment variables with the user or the password of an object store's server, the newer names first. */
export function credentialVariables(product: string | undefined): readonly (readonly string[])[] {
  return Object.values(productOf(product ?? "")?.server?.login ?? {});
}

/** Endpoints that `expose` accepts, the default one first. */
export function exposableEndpoints(group: string): readonly string[] {
  if (group === "proxy" || group === "standalone") return ["client", "rest", "metrics"];
  if (roleNames.includes(withoutGroup(group))) return ["metrics"];
  return productOf(group)?.exposable ?? [];
}

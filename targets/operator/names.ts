/** Names in the operator's resource: fields, types of dependencies and labels. */
import { roleFields } from "../../src/emit/kubernetes/charts.ts";
import { isMilvus } from "../../src/model/queries.ts";
import type { Component, Dependency } from "../../src/model/schema.ts";

/** A Milvus role's field in `spec.components`. Undefined for other components. */
export function fieldOf(component: Component): string | undefined {
  return isMilvus(component) ? roleFields[component.role] : undefined;
}

/** Separate coordinators. If one of these fields is set, the operator starts all four (DefaultComponents). */
export const coordinatorFields = ["rootCoord", "dataCoord", "queryCoord", "indexCoord"] as const;

/** Products that the operator deploys with its charts. */
const chartNames = ["etcd", "minio", "kafka", "pulsar"] as const;
export type ChartName = (typeof chartNames)[number];

export function chartOf(product: string): ChartName | undefined {
  return chartNames.find((one) => one === product);
}

/** Fields of `spec.dependencies` by product. For queues, this is also the `msgStreamType`. */
export const dependencyFields: Readonly<Record<string, string>> = {
  etcd: "etcd",
  minio: "storage",
  s3: "storage",
  gcs: "storage",
  azure: "storage",
  pulsar: "pulsar",
  kafka: "kafka",
  rocksmq: "rocksmq",
  natsmq: "natsmq",
  woodpecker: "woodpecker",
};

/** `spec.dependencies.storage.type` by product. */
export const storageTypes: Readonly<Record<string, string>> = {
  minio: "MinIO",
  s3: "S3",
  gcs: "S3",
  azure: "Azure",
};

/** Whether this is an embedded queue that the operator can create a volume for. */
export function keepsQueue({ product, placement }: Dependency): boolean {
  return placement === "inside" && dependencyFields[product] !== undefined;
}

/** The Secret of the deployed MinIO. The operator always uses this name and ignores `secretRef`. */
export function objectSecret(resource: string): string {
  return `${resource}-minio`;
}
export const secretKeys = { user: "accesskey", password: "secretkey" } as const;

/** Keys of the Secret with the login for Kafka (pkg/controllers/deployments.go @1.3.8). */
export const brokerKeys = { user: "username", password: "password" } as const;

const labelKeys = {
  instance: "app.kubernetes.io/instance",
  name: "app.kubernetes.io/name",
  component: "app.kubernetes.io/component",
} as const;

/** Labels of Milvus pods (pkg/controllers/utils.go). */
export function podLabels(resource: string, field: string): Readonly<Record<string, string>> {
  return {
    [labelKeys.instance]: resource,
    [labelKeys.name]: "milvus",
    [labelKeys.component]: field.toLowerCase(),
  };
}

/** The values of `mode` in MinIO's chart. */
export const objectModes = { one: "standalone", several: "distributed" } as const;

/** Keys that the operator removes from `spec.config` (milvus_webhook.go, deleteUnsettableConf). */
export const removedKeys: readonly string[] = [
  "minio.address",
  "minio.port",
  "pulsar.address",
  "pulsar.port",
  "etcd.endpoints",
];

/** Whether the product's chart needs an image with Bitnami's start scripts. */
export function needsBitnamiScripts(product: string): boolean {
  const chart = chartOf(product);
  return chart === "etcd" || chart === "kafka";
}

export function isPulsar(product: string): boolean {
  return chartOf(product) === "pulsar";
}

export function isKafka(product: string): boolean {
  return chartOf(product) === "kafka";
}

/** Maps port variables to the kind of dependency that they refer to. */
export const dependencyPorts: Readonly<Record<string, Dependency["kind"]>> = {
  MINIO_PORT: "objects",
  PULSAR_WEBPORT: "queue",
};

/** Pod labels of a dependency. The operator installs each dependency as a Helm release named `RESOURCE-CHART`. */
export function releaseLabels(
  { product }: Component,
  resource: string,
): Readonly<Record<string, string>> {
  const chart = chartOf(product) ?? product;
  const release = `${resource}-${chart}`;
  switch (chart) {
    case "minio":
      return { app: chart, release };
    case "pulsar":
      // Clients connect to brokers through Pulsar's proxy.
      return { release, component: "proxy" };
    default:
      return { [labelKeys.name]: chart, [labelKeys.instance]: release };
  }
}

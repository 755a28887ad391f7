/** Names in the operator's resource: fields, types of dependencies and labels. */

import { pathWord } from "../../src/base/text/shell.ts";
import { isMilvus } from "../../src/ir/queries.ts";
import type { End } from "../../src/ir/reach.ts";
import type { Component, Dependency, Deployment } from "../../src/ir/schema.ts";
import { roleFields } from "../shared/charts/slots.ts";
import { applyFile, printAction } from "../shared/steps.ts";

/** A Milvus role's field in `spec.components`. Undefined for other components. */
export function fieldOf(component: Component): string | undefined {
  return isMilvus(component) ? (roleFields[component.role] ?? component.role) : undefined;
}

/** Separate coordinators. If one of these fields is set, the operator starts all four (DefaultComponents). */
export const coordinatorFields = ["rootCoord", "dataCoord", "queryCoord", "indexCoord"] as const;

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

/** The operator's own pods, in any namespace. They test the dependencies before Milvus is deployed. */
export const operatorPods: End = {
  kind: "pods",
  labels: { "app.kubernetes.io/name": "milvus-operator" },
};

/** Tells the pods of a role's `groups` apart (docs/design/deployment-groups.md). */
export const deploymentGroupLabel = "milvus.io/deployment-group";

/** Query nodes have two Deployments, which take turns at updates. An autoscaler rests while its own has no pods. */
export function deploymentSuffixes(role: string): readonly string[] {
  return role === "querynode" ? ["-0", "-1"] : [""];
}

/** Keys that the operator removes from `spec.config` (milvus_webhook.go, deleteUnsettableConf). */
export const removedKeys: readonly string[] = [
  "minio.address",
  "minio.port",
  "pulsar.address",
  "pulsar.port",
  "etcd.endpoints",
];

export function isKafka(product: string): boolean {
  return product === "kafka";
}

/**
 * Maps port variables to the kind of dependency that they refer to. MINIO_PORT is always set: before 1.3.8, the
 * operator lets a Service named `minio` in the namespace set it to `tcp://…` (zilliztech/milvus-operator#504).
 */
export const dependencyPorts: Readonly<Record<string, Dependency["kind"]>> = {
  PULSAR_WEBPORT: "queue",
};

/** A ConfigMap that does not exist. Variables that refer to it are not set. */
export const unsetSource = "milvusc-unset";

/** Variables that the operator fills from a `secretRef`. It would repeat ours, and later update only one of the two. */
export const loginVariables: readonly string[] = ["MINIO_ACCESS_KEY_ID", "MINIO_SECRET_ACCESS_KEY"];

/** The `mode` of a single Milvus, and of a single MinIO. */
export const singleMode = "standalone";

/** The `msgStreamType` of a resource that names none. */
export function usualQueue({ mode, milvusVersion }: Deployment): string {
  if (mode === "distributed") return "pulsar";
  return /^2\.[0-5]\./.test(milvusVersion) ? "rocksmq" : "woodpecker";
}

/** The command that applies the resource. kubectl merges the file of `passwords` into it, and writes no copy. */
export function applyResource(
  file: string,
  passwords: string | undefined,
  context?: string,
): string {
  if (passwords === undefined) return printAction(applyFile(file), context);
  const patch = `kubectl patch --local -f ${file} --type merge --patch-file ${pathWord(passwords)} -o yaml`;
  return `${patch} | ${printAction(applyFile("-"), context)}`;
}

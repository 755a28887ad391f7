/** Helpers that create Kubernetes objects with valid names and labels. */

import type { Yaml } from "../../../src/compiler/artifact.ts";
import { gitOpsOf } from "../../../src/ir/gitops.ts";
import { markObject, ownerKey } from "../../../src/ir/owner-mark.ts";
import type { Layout } from "./layout.ts";
import { type AddedMetadata, anyKind, type Field } from "./metadata.ts";

export type KubernetesObject = {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly [field: string]: Yaml };
  readonly [field: string]: Yaml;
};

/** All kinds that are emitted into a namespace. `apply` looks among them for what has left the program. */
export const apiVersions = {
  BackendTLSPolicy: "gateway.networking.k8s.io/v1",
  ConfigMap: "v1",
  CronJob: "batch/v1",
  Deployment: "apps/v1",
  GRPCRoute: "gateway.networking.k8s.io/v1",
  HorizontalPodAutoscaler: "autoscaling/v2",
  HTTPRoute: "gateway.networking.k8s.io/v1",
  Ingress: "networking.k8s.io/v1",
  Job: "batch/v1",
  NetworkPolicy: "networking.k8s.io/v1",
  PersistentVolumeClaim: "v1",
  PodDisruptionBudget: "policy/v1",
  PodMonitor: "monitoring.coreos.com/v1",
  PrometheusRule: "monitoring.coreos.com/v1",
  Service: "v1",
  ServiceAccount: "v1",
  StatefulSet: "apps/v1",
} as const;

/** Creates an object in the cluster's namespace. `labels` defaults to `layout.labels`. */
export function object(
  kind: keyof typeof apiVersions,
  name: string,
  { namespace, labels: shared }: Layout,
  { labels = shared, annotations, ...fields }: Readonly<Record<string, Yaml>>,
): KubernetesObject {
  const metadata = { name, namespace, labels, annotations };
  return { apiVersion: apiVersions[kind], kind, metadata, ...fields };
}

/** Annotations that stop Argo CD and Flux from deleting an object when it is removed from the repository. */
export const neverPruned = {
  "argocd.argoproj.io/sync-options": "Prune=false,Delete=false",
  "kustomize.toolkit.fluxcd.io/prune": "disabled",
};

/** Returns the annotations of an object that stays when it leaves the files. Argo CD would then report OutOfSync. */
export function keptAnnotations({ deployment, target }: Layout): Readonly<Record<string, string>> {
  if (gitOpsOf(deployment, target)?.tool !== "argo-cd") return neverPruned;
  return { ...neverPruned, "argocd.argoproj.io/compare-options": "IgnoreExtraneous" };
}

/** Annotations with which each tool deletes a Job and creates it again, because Kubernetes cannot change one. */
export const replacedWhenChanged = {
  "argo-cd": { "argocd.argoproj.io/sync-options": "Force=true,Replace=true" },
  flux: { "kustomize.toolkit.fluxcd.io/force": "enabled" },
} as const;

/** Limit for Service names and label values. */
const longest = 63;

/** Appends `suffix`, shortening `name` so that the result fits in 63 characters. */
export function truncateName(name: string, suffix = ""): string {
  const room = longest - suffix.length;
  return `${name.slice(0, room).replace(/[^a-z0-9]+$/, "")}${suffix}`;
}

/** Converts a text to a valid label value. */
export function labelValue(text: string): string {
  return text
    .replace(/[^A-Za-z0-9._-]+/g, "-")
    .slice(0, longest)
    .replace(/^[^A-Za-z0-9]+|[^A-Za-z0-9]+$/g, "");
}

/** Returns the objects with the mark by which `apply` knows them. A namespace is never removed, and gets none. */
export function withOwnerMarks(
  objects: readonly KubernetesObject[],
  { target, namespace }: Layout,
  instance: string,
): readonly KubernetesObject[] {
  return objects.map((object) => {
    const { kind, metadata } = object;
    if (kind === "Namespace") return object;

    const mark = markObject(kind, metadata.name, { target, namespace, instance });
    const others = metadata.annotations as Readonly<Record<string, Yaml>> | undefined;
    return { ...object, metadata: { ...metadata, annotations: { ...others, [ownerKey]: mark } } };
  });
}

/** Applies the program's `annotate` and `label` settings to the objects. */
export function withMetadata(
  objects: readonly KubernetesObject[],
  layout: Layout,
): readonly KubernetesObject[] {
  const { metadata: added } = layout.options;
  if (added.length === 0) return objects;
  return objects.map((object) => {
    const own = added.filter((one) => isAbout(one, object, layout) || isOnObject(one, object));
    const merged = (field: Field): Yaml => {
      const pairs = own.filter((one) => one.field === field).map(({ key, value }) => [key, value]);
      const old = object.metadata[field] as Readonly<Record<string, Yaml>> | undefined;
      return pairs.length === 0 ? old : { ...old, ...Object.fromEntries(pairs) };
    };
    const metadata = { ...object.metadata, labels: merged("labels") };
    return { ...object, metadata: { ...metadata, annotations: merged("annotations") } };
  });
}

/** The Service for clients of an installer comes with its own settings, which must win over those for all kinds. */
function isOnObject({ kind, field, key, value }: AddedMetadata, object: KubernetesObject): boolean {
  const pairs = object.metadata[field] as Readonly<Record<string, Yaml>> | undefined;
  return (
    kind === "service" &&
    object.kind === "Service" &&
    object.metadata.name.endsWith("-client") &&
    pairs?.[key] === value
  );
}

/** Annotations that make cert-manager issue a certificate. */
const certificateKeys = /^(?:acme\.)?cert-manager\.io\/|^kubernetes\.io\/tls-acme$/;

/**
 * Whether an `annotate` or `label` setting applies to this object. Objects that belong to no component, such as the
 * Namespace, match only settings for `all`.
 */
export function isAbout(
  { kind, components, key }: AddedMetadata,
  object: KubernetesObject,
  { deployment, componentByName }: Layout,
): boolean {
  if (kind !== anyKind && object.kind.toLowerCase() !== kind) return false;
  const { name, labels } = object.metadata;
  // A certificate has one owner: the gRPC Ingress, which lists both host names.
  if (kind === "ingress" && name.endsWith("-rest") && certificateKeys.test(key)) return false;
  const label = (labels as Readonly<Record<string, string>>)["app.kubernetes.io/component"];
  const owner =
    deployment.jobs.find((job) => job.name === label)?.component ??
    label ??
    (componentByName.has(name) ? name : undefined) ??
    // With Helm and the operator, its name starts with the release.
    (object.kind === "PodMonitor"
      ? deployment.components.find((one) => name.endsWith(`-${one.name}`))?.name
      : undefined);
  if (owner === undefined || (kind === anyKind && !componentByName.has(owner)))
    return deployment.components.every(({ name: one }) => components.includes(one));
  // If a component has several Services, match only the client-facing one, which has the component's name.
  return components.includes(owner) && (kind !== "service" || name === owner);
}

/** Reads manifests as `kubectl apply` does: it updates objects in place, and refuses to change some fields. */
import { productOf } from "../../catalog/products.ts";
import type { Emitted } from "../../emit/emitted.ts";
import { type Fields, fieldsOf, listOf, type View, type Workload, without } from "../view.ts";

const workloadKinds = ["StatefulSet", "Deployment", "Job"];

/**
 * Fields in `spec` that can be changed in an existing object. For a StatefulSet, Kubernetes rejects all other changes
 * (kubernetes/kubernetes pkg/apis/apps/validation).
 */
const changeable = [
  "replicas",
  "ordinals",
  "template",
  "updateStrategy",
  "strategy",
  "revisionHistoryLimit",
  "minReadySeconds",
  "persistentVolumeClaimRetentionPolicy",
  "progressDeadlineSeconds",
];

export function viewKubernetes(emitted: Emitted): View {
  const objects = emitted.documents.map(fieldsOf).filter(({ kind }) => kind !== "Kustomization");
  const workloads = objects.filter(({ kind }) => workloadKinds.includes(String(kind)));
  const namespaces = objects.flatMap(({ metadata }) => fieldsOf(metadata).namespace ?? []);
  return {
    emitted,
    place: String(namespaces[0] ?? ""),
    workloads: workloads.map(workload),
    ...objectsView(objects),
  };
}

/** Builds the non-workload parts of a view. Also used for the extra manifests of the Helm and operator targets. */
export function objectsView(
  objects: readonly Fields[],
): Pick<View, "addresses" | "required" | "others"> {
  return {
    addresses: objects.flatMap(addressesOf),
    required: [...new Set(objects.flatMap(secretsIn))],
    others: Object.fromEntries(
      objects.map((object) => [
        nameOf(object),
        workloadKinds.includes(String(object.kind)) ? frameOf(object) : object,
      ]),
    ),
  };
}

function nameOf({ kind, metadata }: Fields): string {
  return `${kind} ${fieldsOf(metadata).name}`;
}

/** Fields of a workload that can change without new pods. */
function frameOf(object: Fields): Fields {
  const spec = fieldsOf(object.spec);
  const kept = changeable.filter((name) => name !== "replicas" && name !== "template");
  return { ...object, spec: Object.fromEntries(kept.map((name) => [name, spec[name]])) };
}

function workload(object: Fields): Workload {
  const spec = fieldsOf(object.spec);
  const template = fieldsOf(spec.template);
  const labels = fieldsOf(fieldsOf(object.metadata).labels);
  const name = String(fieldsOf(object.metadata).name);
  const count = Number(spec.replicas ?? 1);
  const isTask = object.kind === "Job";
  return {
    name: nameOf(object),
    component: String(labels["app.kubernetes.io/component"] ?? name),
    count,
    definition: template,
    // A StatefulSet replaces pods one at a time, so it needs at least three members to keep a quorum.
    isRolling:
      object.kind === "StatefulSet" ? count > 2 : fieldsOf(spec.strategy).type === "RollingUpdate",
    ...(isTask ? { isTask } : {}),
    // Jobs have no fixed fields: Kubernetes deletes a finished Job after a few minutes, and the next `kubectl apply`
    // creates a new one.
    ...(isTask ? {} : { fixed: without(spec, ...changeable) }),
    volumes: volumesOf(name, spec, template),
  };
}

/** Maps mount paths to PVC names. The names omit the pod ordinal, so scaling does not change them. */
function volumesOf(name: string, spec: Fields, template: Fields): Readonly<Record<string, string>> {
  const claims = listOf(spec.volumeClaimTemplates).map(
    (claim) => fieldsOf(fieldsOf(claim).metadata).name,
  );
  const mounts = listOf(fieldsOf(template.spec).containers).flatMap((container) =>
    listOf(fieldsOf(container).volumeMounts).map(fieldsOf),
  );
  return Object.fromEntries(
    mounts
      .filter((mount) => claims.includes(mount.name))
      .map((mount) => [String(mount.mountPath), `${mount.name}-${name}`]),
  );
}

function addressesOf(object: Fields): readonly string[] {
  const spec = fieldsOf(object.spec);
  if (object.kind === "Ingress")
    return listOf(spec.rules).map((rule) => `Ingress ${fieldsOf(rule).host}`);
  if (object.kind === "GRPCRoute" || object.kind === "HTTPRoute")
    return listOf(spec.hostnames).map((host) => `Gateway ${host}`);
  const isConsole = productOf(String(fieldsOf(object.metadata).name))?.kind === "console";
  if (object.kind !== "Service" || spec.clusterIP === "None" || isConsole) return [];
  return listOf(spec.ports).map((port) => {
    const { port: number, nodePort } = fieldsOf(port);
    return `${nameOf(object)}, port ${nodePort ?? number}`;
  });
}

/** Secrets that pods refer to. */
function secretsIn(value: unknown): readonly string[] {
  if (typeof value !== "object" || value === null) return [];
  const { secretName, secretKeyRef, imagePullSecrets } = fieldsOf(value);
  const own = [
    secretName,
    ...[secretKeyRef, ...listOf(imagePullSecrets)].map((one) => fieldsOf(one).name),
  ];
  return [
    ...own.flatMap((name) => (name === undefined ? [] : [`Secret ${name}`])),
    ...Object.values(value).flatMap(secretsIn),
  ];
}

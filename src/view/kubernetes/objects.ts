/** Kubernetes objects in files: finds them, and reads those that are no workloads. */

import { type Fields, fieldsOf, listOf, without } from "../../base/fields.ts";
import { once } from "../../base/text/once.ts";
import { productOf } from "../../catalog/products.ts";
import { ownerKey } from "../../ir/owner-mark.ts";
import { get, itemsAt, textAt, type YamlFile, type YamlNode } from "../node.ts";
import { known, symbolic, type Value } from "../value.ts";
import type { Given, Group, Port, View, Workload } from "../view.ts";

/** Also with a misspelt or missing `apiVersion`, so that `check` can report that. */
export function isObject(document: YamlNode): boolean {
  const isShaped = get(document, "metadata", "name") && get(document, "spec");
  return (
    Boolean(textAt(document, "apiVersion") ?? isShaped) && textAt(document, "kind") !== undefined
  );
}

/** `kubectl get -o yaml` wraps several objects in a list. */
export function objectsIn(files: readonly YamlFile[]): readonly YamlNode[] {
  return files
    .flatMap(({ documents }) => documents)
    .flatMap((one) => (textAt(one, "kind")?.endsWith("List") ? itemsAt(one, "items") : one))
    .filter(isObject);
}

const byKind = once((objects: readonly YamlNode[]) =>
  Map.groupBy(objects, (one) => textAt(one, "kind")),
);

export function ofKind(objects: readonly YamlNode[], kind: string): readonly YamlNode[] {
  return byKind(objects).get(kind) ?? [];
}

/** Also with a guessed group, such as zilliztech.com, so that `check` can report that. */
export function isMilvusResource(object: YamlNode): boolean {
  return (
    /^Milvus(?:Cluster)?$/.test(textAt(object, "kind") ?? "") &&
    /^(?:milvus\.\w+\/|(?:milvus\.)?zilliz)/.test(textAt(object, "apiVersion") ?? "milvus.io/")
  );
}

/** Such as `StatefulSet etcd`. */
export function titleOf(object: YamlNode): string {
  return nameOf(fieldsOf(object.value));
}

export function knownAt(node: YamlNode | undefined, ...path: readonly string[]): Value | undefined {
  const text = textAt(node, ...path);
  return text === undefined ? undefined : known(text, get(node, ...path)?.at);
}

export function placeNamed(
  name: "namespace" | "release",
  written: Value | undefined,
  given: Given,
): Value {
  const flag = given.place?.[name];
  return flag ? known(flag) : (written ?? symbolic({ kind: "place", name }));
}

/** The ports that a Service of this type opens to the outside. */
export function exposed(
  type: Value | undefined,
  target: number,
  port?: Value,
  nodePort?: Value,
): readonly Port[] {
  if (type?.at === undefined) return [];
  if (type.text === "LoadBalancer")
    return [
      { target, published: port ?? known(String(target)), via: "load-balancer", at: type.at },
    ];
  const published = nodePort?.text ? nodePort : undefined;
  return type.text === "NodePort" ? [{ target, published, via: "node-port", at: type.at }] : [];
}

/** The fewest replicas that an autoscaler gives to a workload whose name ends like this. */
export function leastReplicas(objects: readonly YamlNode[], name: string): Value | undefined {
  const scaler = ofKind(objects, "HorizontalPodAutoscaler").find((one) =>
    `-${textAt(one, "spec", "scaleTargetRef", "name")}-`.includes(`-${name}-`),
  );
  return knownAt(scaler, "spec", "minReplicas");
}

/** A count that is not a number, or the -1 that leaves it to an autoscaler, counts as 1. */
export function countOf(...candidates: readonly (Value | undefined)[]): {
  count: number;
  countAt: Value["at"];
} {
  const value = candidates.find((one) => /^\d+$/.test(one?.text ?? ""));
  return { count: Number(value?.text ?? 1), countAt: value?.at };
}

/** The count of a workload that is split into groups. Without groups, its own count holds. */
export function splitInto(groups: readonly Group[]): Partial<Pick<Workload, "count" | "groups">> {
  const count = groups.reduce((sum, one) => sum + one.count, 0);
  return groups.length === 0 ? {} : { groups, count };
}

export const workloadKinds: readonly string[] = ["StatefulSet", "Deployment", "DaemonSet", "Job"];

/**
 * Fields in `spec` that can be changed in an existing object. For a StatefulSet, Kubernetes rejects all other changes
 * (kubernetes/kubernetes pkg/apis/apps/validation).
 */
export const changeable: readonly string[] = [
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

/** Builds the non-workload parts of a view. `installer` is the values or the resource, which name Secrets too. */
export function objectsView(
  nodes: readonly YamlNode[],
  installer?: YamlNode,
): Pick<View, "addresses" | "required" | "others"> {
  const objects = nodes.map(({ value }) => withoutOwnerMark(withoutCiphertext(fieldsOf(value))));
  return {
    addresses: objects.flatMap(addressesOf),
    required: listRequiredSecrets(objects, installer?.value).map((name) => `Secret ${name}`),
    others: Object.fromEntries(
      objects.map((object) => [
        nameOf(object),
        workloadKinds.includes(String(object.kind)) ? frameOf(object) : object,
      ]),
    ),
  };
}

/** Returns the names of the Secrets that the objects or the installer refer to, and that are not among the objects. */
export function listRequiredSecrets(
  objects: readonly Fields[],
  installer?: unknown,
): readonly string[] {
  // cert-manager creates the Secret of a Certificate.
  const present = objects.map((object) =>
    object.kind === "Certificate" ? `Secret ${fieldsOf(object.spec).secretName}` : nameOf(object),
  );
  const names = new Set<string>();
  addSecrets(names, [installer, ...objects]);
  return [...names].filter((name) => !present.includes(`Secret ${name}`));
}

/** Returns the document without what no container waits for. cert-manager may create the Secret of an Ingress. */
export function withoutOptional(document: unknown): unknown {
  const keep = (key: string, value: unknown): unknown => {
    const { kind, optional } = fieldsOf(value);
    return key === "ingress" || kind === "Ingress" || optional === true ? {} : value;
  };
  return JSON.parse(JSON.stringify(document, keep));
}

function nameOf({ kind, metadata }: Fields): string {
  const { name } = fieldsOf(metadata);
  const isNamed = name !== undefined && typeof name !== "object";
  return `${kind} ${isNamed ? name : "without a name"}`;
}

/** Fields of a workload that can change without new pods. */
function frameOf(object: Fields): Fields {
  const spec = fieldsOf(object.spec);
  const kept = changeable.filter((name) => name !== "replicas" && name !== "template");
  return { ...object, spec: Object.fromEntries(kept.map((name) => [name, spec[name]])) };
}

export function addressesOf(object: Fields): readonly string[] {
  const spec = fieldsOf(object.spec);
  if (object.kind === "Ingress")
    // A rule without a host matches all of them.
    return listOf(spec.rules).flatMap((rule) => labelled("Ingress", fieldsOf(rule).host ?? "*"));
  if (object.kind === "GRPCRoute" || object.kind === "HTTPRoute")
    return listOf(spec.hostnames).flatMap((host) => labelled("Gateway", host));
  const isConsole = productOf(String(fieldsOf(object.metadata).name))?.kind === "console";
  if (object.kind !== "Service" || spec.clusterIP === "None" || isConsole) return [];

  const ports = listOf(spec.ports).flatMap((entry) => {
    const { port, nodePort } = fieldsOf(entry);
    // The server gives each port of a load balancer a node port, which no client is told.
    const hasNodePort = spec.type === "NodePort" && nodePort !== undefined;
    return [...labelled("port", port), ...(hasNodePort ? labelled("node port", nodePort) : [])];
  });
  const balancer = spec.type === "LoadBalancer" ? ["load balancer"] : [];
  return [...ports, ...balancer].map((address) => `${nameOf(object)}, ${address}`);
}

/** Returns nothing for a value that is missing or has the wrong type. The check of the fields reports that. */
function labelled(label: string, value: unknown): readonly string[] {
  return value === undefined || typeof value === "object" ? [] : [`${label} ${value}`];
}

/** Returns the addresses of an installer's Service. Each type also has the name and the port of a ClusterIP. */
export function listServiceAddresses(
  type: string | undefined,
  port = "19530",
  nodePort?: string,
): readonly string[] {
  return [
    `Service, port ${port}`,
    ...(type === "NodePort" && nodePort !== undefined ? [`Service, node port ${nodePort}`] : []),
    ...(type === "LoadBalancer" ? ["Service, load balancer"] : []),
  ];
}

/** Adds the Secrets that pods refer to. It visits every value of every manifest, so it allocates little. */
function addSecrets(names: Set<string>, value: unknown): void {
  if (typeof value !== "object" || value === null) return;
  const add = (name: unknown): unknown =>
    name && typeof name !== "object" && names.add(String(name));
  const fields = fieldsOf(value);
  const { external, secretRef, secretKeyRef, secret, nodePublishSecretRef } = fields;

  add(fields.secretName);
  add(fields.existingSecret);
  // The operator creates the Secret of a store that it deploys.
  if (external === true && typeof secretRef === "string") add(secretRef);
  // `secret` is a source of a projected volume, and `secretRef` with a name one of `envFrom`.
  for (const one of [secretKeyRef, secret, secretRef, nodePublishSecretRef])
    if (one) add(fieldsOf(one).name);
  for (const one of listOf(fields.imagePullSecrets)) add(fieldsOf(one).name);
  // The charts list the names themselves.
  for (const one of listOf(fields.pullSecrets)) add(fieldsOf(one).name ?? one);

  for (const part of Object.values(value)) addSecrets(names, part);
}

/** SOPS encrypts the same value differently each time, so only the keys of such an object tell anything. */
function withoutCiphertext(object: Fields): Fields {
  if (object.sops === undefined) return object;
  const hide = (_: string, value: unknown) =>
    typeof value === "string" && value.startsWith("ENC[") ? "" : value;
  return JSON.parse(JSON.stringify({ ...object, sops: undefined }, hide));
}

/** The mark changes nothing that runs, and the files of earlier releases lack it. */
function withoutOwnerMark(object: Fields): Fields {
  const { annotations, ...metadata } = fieldsOf(object.metadata);
  if (!Object.hasOwn(fieldsOf(annotations), ownerKey)) return object;

  const others = without(fieldsOf(annotations), ownerKey);
  const hasOthers = Object.keys(others).length > 0;
  return { ...object, metadata: hasOthers ? { ...metadata, annotations: others } : metadata };
}

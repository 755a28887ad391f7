/** Reads the settings that all Kubernetes targets have in common from the IR. */
import type { IrPath } from "../../model/origins.ts";
import type { Component, Deployment, TargetSetting } from "../../model/schema.ts";
import { nonEmpty, type Yaml } from "../artifact.ts";

interface IngressSettings {
  readonly host: string;
  readonly class: string | undefined;
  /** Name of the Secret with the certificate. */
  readonly tls: string | undefined;
  /** Host name for REST. */
  readonly rest: string | undefined;
}

export interface GatewaySettings {
  /** Host name for gRPC. */
  readonly host: string;
  /** Host name for REST. */
  readonly rest: string | undefined;
  /** The Gateway that the routes attach to. */
  readonly parent: { readonly name: string; readonly namespace: string | undefined };
}

type Pairs = readonly (readonly [key: string, value: string])[];

/** A `place` setting. */
interface Placement {
  readonly components: readonly string[];
  readonly nodeLabels: Pairs;
  readonly tolerations: readonly Yaml[];
}

export interface KubernetesSettings {
  readonly storageClass: string | undefined;
  /** Type of the Service for clients. */
  readonly serviceType: "ClusterIP" | "LoadBalancer" | "NodePort";
  readonly nodePort: number | undefined;
  readonly ingress: IngressSettings | undefined;
  readonly gateway: GatewaySettings | undefined;
  readonly placements: readonly Placement[];
  readonly metadata: readonly AddedMetadata[];
  /** Names of the Secrets that hold registry credentials. */
  readonly pullSecrets: readonly string[];
  /** The value of a setting with one argument, such as `namespace` or `release`. */
  readonly textOf: (setting: string) => string | undefined;
}

/**
 * Reads `target NAME { … }`, using `target k8s { … }` for defaults. If a setting is repeated, the last one wins. Only
 * `place`, `annotate`, `label` and `pull-secret` accumulate.
 */
export function readSettings(deployment: Deployment, target: string): KubernetesSettings {
  const names = [...new Set(["k8s", target])];
  const settings = names.flatMap((name) => deployment.targets[name] ?? []);
  const last = (wanted: string) => settings.findLast(({ name }) => name === wanted);
  const { choice, port } = last("service")?.arguments ?? {};
  return {
    storageClass: textOf(last("storage-class")),
    serviceType: serviceTypes[String(choice)] ?? "ClusterIP",
    nodePort: typeof port === "number" ? port : undefined,
    ingress: readIngress(last("ingress")),
    gateway: readGateway(last("gateway")),
    placements: settings.flatMap(readPlacement),
    metadata: readMetadata(deployment, names),
    pullSecrets: [
      ...new Set(
        settings.flatMap((one) => (one.name === "pull-secret" ? (textOf(one) ?? []) : [])),
      ),
    ],
    textOf: (setting) => textOf(last(setting)),
  };
}

const serviceTypes: Readonly<Record<string, KubernetesSettings["serviceType"]>> = {
  "load-balancer": "LoadBalancer",
  "node-port": "NodePort",
};

/** `imagePullSecrets` of a pod, a ServiceAccount or the operator's resource. */
export function imagePullSecrets({ pullSecrets }: KubernetesSettings): Yaml {
  return nonEmpty(pullSecrets.map((name) => ({ name })));
}

/** Returns a setting's last argument, such as NAME in `tls secret NAME`. */
function textOf(setting: TargetSetting | undefined): string | undefined {
  const value = Object.values(setting?.arguments ?? {}).at(-1);
  return typeof value === "string" ? value : undefined;
}

function readIngress(setting: TargetSetting | undefined): IngressSettings | undefined {
  const host = textOf(setting);
  if (setting === undefined || host === undefined) return undefined;
  const inner = (wanted: string) =>
    textOf(setting.settings.findLast(({ name }) => name === wanted));
  return { host, class: inner("class"), tls: inner("tls"), rest: inner("rest") };
}

function readGateway(setting: TargetSetting | undefined): GatewaySettings | undefined {
  const host = textOf(setting);
  const inner = (wanted: string) => setting?.settings.findLast(({ name }) => name === wanted);
  const { gateway, namespace } = inner("parent")?.arguments ?? {};
  if (host === undefined || gateway === undefined) return undefined;
  const parent = {
    name: String(gateway),
    namespace: namespace === undefined ? undefined : String(namespace),
  };
  return { host, rest: textOf(inner("rest")), parent };
}

function readPlacement(setting: TargetSetting): readonly Placement[] {
  const { name, settings } = setting;
  if (name !== "place") return [];
  const inner = (wanted: string) => settings.filter((one) => one.name === wanted);
  return [
    {
      components: [setting.arguments.component ?? []].flat().map(String),
      nodeLabels: inner("node-label").map(pairOf),
      tolerations: inner("tolerate").map(({ arguments: { key, value } }) =>
        value === undefined ? { key, operator: "Exists" } : { key, operator: "Equal", value },
      ),
    },
  ];
}

function pairOf({ arguments: { key, value } }: TargetSetting): Pairs[number] {
  return [String(key), String(value)];
}

export function placementsOf({ name, group }: Component, { placements }: KubernetesSettings) {
  return placements.filter(({ components }) =>
    components.some((one) => one === name || one === group),
  );
}

/** `nodeSelector`, `tolerations`, annotations and labels of a component's pods. */
export function placement(component: Component, settings: KubernetesSettings) {
  const own = placementsOf(component, settings);
  const mapOf = (pairs: Pairs) => (pairs.length === 0 ? undefined : new Map(pairs));
  const tolerations = own.flatMap((one) => one.tolerations);
  return {
    nodeSelector: mapOf(own.flatMap(({ nodeLabels }) => nodeLabels)),
    tolerations: nonEmpty(tolerations),
    annotations: metadataOf(component, settings, "pod", "annotations"),
    labels: metadataOf(component, settings, "pod", "labels"),
  };
}

export type Field = "annotations" | "labels";

export interface AddedMetadata {
  readonly field: Field;
  /** The kind of object in lower case, such as `statefulset`, or `pod`. */
  readonly kind: string;
  readonly components: readonly string[];
  readonly key: string;
  readonly value: string;
  /** IR paths to try when a diagnostic needs the setting's source location. */
  readonly at: readonly IrPath[];
}

const fields: Readonly<Record<string, Field>> = { annotate: "annotations", label: "labels" };

/** Reads the `annotate` and `label` settings of each target in `names`, in order. */
function readMetadata(
  { targets, components }: Deployment,
  names: readonly string[],
): readonly AddedMetadata[] {
  return names.flatMap((target) =>
    (targets[target] ?? []).flatMap((setting) => {
      const field = fields[setting.name];
      return field === undefined ? [] : [readOne(setting, field, target, components)];
    }),
  );
}

function readOne(
  { name, arguments: given }: TargetSetting,
  field: Field,
  target: string,
  all: readonly Component[],
): AddedMetadata {
  const components = [given.component ?? []].flat().map(String);
  const groups = all.filter((one) => components.includes(one.name)).map(({ group }) => group);
  const { kind, key, value } = given;
  return {
    field,
    kind: String(kind ?? "service"),
    components,
    key: String(key),
    value: String(value),
    at: [...components, ...groups, "all"].map(
      (word) => ["targets", target, [name, kind ?? "", word, key].join(":")] as const,
    ),
  };
}

/** The user's annotations or labels for a component's objects of one kind. Undefined if there are none. */
export function metadataOf(
  { name }: Component,
  { metadata }: { readonly metadata: readonly AddedMetadata[] },
  kind: string,
  field: Field,
): ReadonlyMap<string, string> | undefined {
  const own = metadata.filter(
    (one) => one.kind === kind && one.field === field && one.components.includes(name),
  );
  return own.length === 0 ? undefined : new Map(own.map(({ key, value }) => [key, value]));
}

/** Reads the settings that all Kubernetes targets have in common from the IR. */

import type { Spelt } from "../../../grammar/entry.ts";
import { podSettings } from "../../../grammar/pod-fields.ts";
import type { TargetKeyword } from "../../../grammar/vocabulary.ts";
import { once } from "../../../src/base/text/once.ts";
import { nonEmpty, type Yaml } from "../../../src/compiler/artifact.ts";
import { type ClientGroup, clientGroupsOf } from "../../../src/ir/clients.ts";
import type { IrPath } from "../../../src/ir/origins.ts";
import type { Component, Deployment, TargetSetting } from "../../../src/ir/schema.ts";
import { hasNetworkPolicies } from "../../../src/ir/target-settings.ts";
import type { Identity } from "./identity.ts";
import {
  type AddedMetadata,
  anyKind,
  type Field,
  identityMetadata,
  readMetadata,
  wordsFor,
} from "./metadata.ts";

export type { AddedMetadata, Field };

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
  /** Who signed the certificate of Milvus. Without a ConfigMap, it is a public CA. */
  readonly authority: { readonly configMap: string | undefined } | undefined;
}

/** An `egress` setting. Without components, it applies to Milvus. Without range and namespace, it leads anywhere. */
interface Egress {
  readonly components: readonly string[] | undefined;
  readonly range: string | undefined;
  readonly namespace: string | undefined;
  readonly port: number | undefined;
}

type Pairs = readonly (readonly [key: string, value: string])[];

type Toleration = {
  readonly key: string;
  readonly operator: string;
  readonly value?: string;
  readonly effect?: string;
};

/** The words of `effect`, and what Kubernetes calls them. */
export const taintEffects: ReadonlyMap<string, string> = new Map([
  ["no-schedule", "NoSchedule"],
  ["prefer-no-schedule", "PreferNoSchedule"],
  ["no-execute", "NoExecute"],
]);

type PodValues = Readonly<Record<string, string | undefined>>;

/** A `place` setting. */
interface Placement {
  readonly components: readonly string[];
  readonly nodeLabels: Pairs;
  readonly tolerations: readonly Toleration[];
  /** The values of `podSettings`, by the field of the pod. */
  readonly fields: PodValues;
  /** IR paths to try when a diagnostic needs the setting's source location. */
  readonly at: readonly (readonly ["targets", block: string, setting: string])[];
}

export interface KubernetesSettings {
  /** The class of components that have none of their own: see `storageClassOf`. */
  readonly storageClass: string | undefined;
  readonly storageClasses: ReadonlyMap<string, string>;
  readonly hasPolicies: boolean;
  /** Without any, everybody may connect to exposed ports. */
  readonly clients: readonly ClientGroup[];
  readonly egress: readonly Egress[];
  readonly identity: Identity | undefined;
  /** The platform assigns user and group IDs, so pods must name none. */
  readonly assignedIds: boolean;
  /** Type of the Service for clients. */
  readonly serviceType: "ClusterIP" | "LoadBalancer" | "NodePort";
  readonly nodePort: number | undefined;
  /** `loadBalancerSourceRanges`. Undefined without a load balancer, or if it accepts all addresses. */
  readonly sourceRanges: readonly string[] | undefined;
  readonly ingress: IngressSettings | undefined;
  readonly gateway: GatewaySettings | undefined;
  readonly placements: readonly Placement[];
  readonly metadata: readonly AddedMetadata[];
  /** Names of the Secrets that hold registry credentials. */
  readonly pullSecrets: readonly string[];
  /** The value of a setting with one argument, such as `namespace` or `release`. */
  readonly lastArgumentOf: (setting: TargetKeyword) => string | undefined;
  /** The fixed word of a setting, such as `off`. */
  readonly choiceOf: <Name extends string>(
    setting: Spelt<Name, TargetKeyword>,
  ) => string | undefined;
  /** Where a setting without a key is written: in the target's own block, or in `target k8s`. */
  readonly pathOf: (setting: TargetKeyword) => IrPath;
}

/**
 * Reads `target NAME { … }`, using `target k8s { … }` for defaults. If a setting is repeated, the last one wins. Only
 * `place`, `annotate`, `label`, `egress` and `pull-secret` accumulate, and `clients` within one block.
 */
export function readSettings(deployment: Deployment, target: string): KubernetesSettings {
  const names = [...new Set(["k8s", target])];
  const settings = names.flatMap((name) => deployment.targets[name] ?? []);
  const last = <Name extends string>(wanted: Spelt<Name, TargetKeyword>) =>
    settings.findLast(({ name }) => name === wanted);
  const { choice, port } = last("service")?.arguments ?? {};
  const all = (wanted: TargetKeyword) => settings.filter(({ name }) => name === wanted);
  const choiceOf = (setting: string) => last(setting)?.arguments.choice as string | undefined;
  const pathOf = (setting: TargetKeyword): IrPath => {
    const isOwn = deployment.targets[target]?.some(({ name }) => name === setting);
    return ["targets", isOwn ? target : "k8s", setting];
  };
  const identity = readIdentity(last("identity"));
  return {
    ...readStorageClasses(all("storage-class")),
    hasPolicies: hasNetworkPolicies(deployment, target),
    clients: clientGroupsOf(deployment, target),
    egress: all("egress").map(readEgress),
    identity,
    assignedIds: choiceOf("user-ids") === "assigned",
    serviceType: serviceTypes[String(choice)] ?? "ClusterIP",
    nodePort: typeof port === "number" ? port : undefined,
    sourceRanges: choice === "load-balancer" ? readSourceRanges(all("service")) : undefined,
    ingress: readIngress(last("ingress")),
    gateway: readGateway(last("gateway")),
    placements: names.flatMap((block) =>
      (deployment.targets[block] ?? []).flatMap((one) => readPlacement(one, block, deployment)),
    ),
    metadata: [
      ...(identity ? identityMetadata(identity, deployment, pathOf("identity")) : []),
      // A child that turns its Ingress off still inherits its annotations.
      ...readMetadata(deployment, names).filter(
        ({ kind }) => choiceOf(settingOfKind[kind] ?? "") !== "off",
      ),
    ],
    pullSecrets: [
      ...new Set(
        settings.flatMap((one) => (one.name === "pull-secret" ? (lastArgumentOf(one) ?? []) : [])),
      ),
    ],
    lastArgumentOf: (setting) => lastArgumentOf(last(setting)),
    choiceOf,
    pathOf,
  };
}

function componentsOf({ arguments: { component } }: TargetSetting): readonly string[] | undefined {
  return Array.isArray(component) ? component : undefined;
}

/** The narrower setting wins in any order: `bookie` over `pulsar` over `all`. */
function readStorageClasses(settings: readonly TargetSetting[]) {
  const named = settings
    .map((one) => ({ components: componentsOf(one) ?? [], name: String(lastArgumentOf(one)) }))
    .sort((a, b) => b.components.length - a.components.length);
  return {
    storageClass: lastArgumentOf(settings.findLast((one) => componentsOf(one) === undefined)),
    storageClasses: new Map(
      named.flatMap(({ components, name }) => components.map((one) => [one, name] as const)),
    ),
  };
}

export function storageClassOf(
  { name }: Pick<Component, "name">,
  { storageClasses, storageClass }: KubernetesSettings,
): string | undefined {
  return storageClasses.get(name) ?? storageClass;
}

function readEgress(setting: TargetSetting): Egress {
  const { range, namespace, port } = setting.arguments;
  return {
    components: componentsOf(setting),
    range: range === undefined ? undefined : String(range),
    namespace: namespace === undefined ? undefined : String(namespace),
    port: port === undefined ? undefined : Number(port),
  };
}

/** A `service` in `target helm` keeps the ranges of the one in `target k8s`, as that of a child does. */
function readSourceRanges(services: readonly TargetSetting[]): readonly string[] | undefined {
  const ranges = services.flatMap(({ settings }) => settings).at(-1)?.arguments.ranges;
  return Array.isArray(ranges) ? [...new Set(ranges)] : undefined;
}

function readIdentity(setting: TargetSetting | undefined): Identity | undefined {
  const name = lastArgumentOf(setting);
  const cloud = setting?.arguments.choice as Identity["cloud"];
  return name === undefined ? undefined : { cloud, name };
}

/** The setting that turns a kind of object off. */
const settingOfKind: Readonly<Record<string, string>> = {
  ingress: "ingress",
  grpcroute: "gateway",
  httproute: "gateway",
  backendtlspolicy: "gateway",
  networkpolicy: "network-policies",
};

const serviceTypes: Readonly<Record<string, KubernetesSettings["serviceType"]>> = {
  "load-balancer": "LoadBalancer",
  "node-port": "NodePort",
};

/** `imagePullSecrets` of a pod, a ServiceAccount or the operator's resource. */
export function imagePullSecrets({ pullSecrets }: KubernetesSettings): Yaml {
  return nonEmpty(pullSecrets.map((name) => ({ name })));
}

/** Returns a setting's last argument that is no fixed word, such as NAME in `tls secret NAME`. */
function lastArgumentOf(setting: TargetSetting | undefined): string | undefined {
  const { choice, ...values } = setting?.arguments ?? {};
  const value = Object.values(values).at(-1);
  return typeof value === "string" ? value : undefined;
}

function readIngress(setting: TargetSetting | undefined): IngressSettings | undefined {
  const host = lastArgumentOf(setting);
  if (setting === undefined || host === undefined) return undefined;
  const inner = (wanted: TargetKeyword) =>
    lastArgumentOf(setting.settings.findLast(({ name }) => name === wanted));
  return { host, class: inner("class"), tls: inner("tls"), rest: inner("rest") };
}

function readGateway(setting: TargetSetting | undefined): GatewaySettings | undefined {
  const host = lastArgumentOf(setting);
  const inner = (wanted: TargetKeyword) =>
    setting?.settings.findLast(({ name }) => name === wanted);
  const { gateway, namespace } = inner("parent")?.arguments ?? {};
  if (host === undefined || gateway === undefined) return undefined;
  const parent = {
    name: String(gateway),
    namespace: namespace === undefined ? undefined : String(namespace),
  };
  const authority = inner("ca") && { configMap: lastArgumentOf(inner("ca")) };
  return { host, rest: lastArgumentOf(inner("rest")), parent, authority };
}

function readPlacement(
  setting: TargetSetting,
  block: string,
  deployment: Deployment,
): readonly Placement[] {
  const { name, settings } = setting;
  if (name !== "place") return [];
  const inner = <Name extends string>(wanted: Spelt<Name, TargetKeyword>) =>
    settings.filter((one) => one.name === wanted);
  const components = componentsOf(setting) ?? [];
  return [
    {
      components,
      at: wordsFor(components, deployment.components).map((word) => [
        "targets",
        block,
        `place:${word}`,
      ]),
      nodeLabels: inner("node-label").map(pairOf),
      tolerations: inner("tolerate").map(tolerationOf),
      fields: Object.fromEntries(
        podSettings.map(({ field, keyword }) => [field, lastArgumentOf(inner(keyword)[0])]),
      ),
    },
  ];
}

function tolerationOf({ arguments: { key, value }, settings }: TargetSetting): Toleration {
  const effect = taintEffects.get(String(settings[0]?.arguments.choice));
  return {
    key: String(key),
    ...(value === undefined ? { operator: "Exists" } : { operator: "Equal", value: String(value) }),
    ...(effect && { effect }),
  };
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

/** The values of `podSettings` for a component. The narrower `place` wins in any order: `querynode` over `all`. */
export function podValues(component: Component, settings: KubernetesSettings): PodValues {
  const widestFirst = placementsOf(component, settings).sort(
    (a, b) => b.components.length - a.components.length,
  );

  return Object.fromEntries(
    podSettings.map(({ field }) => [
      field,
      widestFirst.findLast(({ fields }) => fields[field])?.fields[field],
    ]),
  );
}

/** Each `label` and `annotate` asks for the result of all of them, which would take quadratic time. */
const knownMetadata = once(
  (_: readonly AddedMetadata[]) => new Map<string, ReadonlyMap<string, string> | undefined>(),
);

/** The user's annotations or labels for a component's objects of one kind. Undefined if there are none. */
export function metadataOf(
  { name }: Component,
  { metadata }: { readonly metadata: readonly AddedMetadata[] },
  kind: string,
  field: Field,
): ReadonlyMap<string, string> | undefined {
  const [known, id] = [knownMetadata(metadata), `${name} ${kind} ${field}`];
  if (known.has(id)) return known.get(id);
  // Metadata makes an installer create a ServiceAccount, which would replace the one that the pods have.
  const kinds = kind === "serviceaccount" ? [kind] : [kind, anyKind];
  const own = metadata.filter(
    (one) => kinds.includes(one.kind) && one.field === field && one.components.includes(name),
  );
  known.set(id, nonEmpty(new Map(own.map(({ key, value }) => [key, value]))));
  return known.get(id);
}

/** Decides whether an object is of this cluster. Labels and annotations get copied, so they alone prove nothing. */

import {
  pulsarJobs,
  pulsarLabels,
  pulsarSections,
} from "../../../../targets/shared/charts/slots.ts";
import { truncateName } from "../../../../targets/shared/kubernetes/objects.ts";
import { fieldsOf, listOf } from "../../../base/fields.ts";
import { withoutGroup } from "../../../catalog/milvus/groups.ts";
import { componentNames } from "../../../catalog/products.ts";
import { componentLabel as metricLabel } from "../../../ir/monitoring.ts";
import { isSameMark, markObject, ownerKey } from "../../../ir/owner-mark.ts";
import { type KubeObject, lastAppliedOf } from "./objects.ts";

export const managerLabel = "app.kubernetes.io/managed-by";
export const instanceLabel = "app.kubernetes.io/instance";
export const componentLabel = "app.kubernetes.io/component";

export interface Owner {
  readonly target: string;
  readonly namespace: string;
  /** The Helm release, the operator's resource or the cluster. */
  readonly instance: string;
  /** What the names of the chart's or the operator's own objects start with. */
  readonly fullName: string;
}

/** A doubtful object has this cluster's labels, and no proof. It is named in the plan, and never changed. */
export type Ownership = "own" | "doubtful" | "foreign";

/** Returns `own` only for an object with its own mark, or with labels, a kind and a name that milvusc emits. */
export function decideOwnership(object: KubeObject, owner: Owner): Ownership {
  const { name, labels = {}, annotations = {}, ownerReferences = [] } = object.metadata;
  // A controller has made it, as a CronJob makes Jobs.
  if (ownerReferences.length > 0 || labels[managerLabel] !== "milvusc") return "foreign";

  const mark = annotations[ownerKey];
  if (mark !== undefined)
    return isSameMark(mark, markObject(object.kind, name, owner)) ? "own" : "foreign";

  // Most objects beside the operator's resource have no label for the instance. An alias shows it in its selector.
  const hints = [name, ...Object.values(fieldsOf(object.spec?.selector))];
  const hasOurLabels =
    owner.target === "operator" && labels[instanceLabel] === undefined
      ? hints.some((hint) => `${hint}-`.startsWith(`${owner.instance}-`))
      : labels[instanceLabel] === owner.instance;
  if (!hasOurLabels) return "foreign";

  const isCopy = (lastAppliedOf(object)?.metadata.name ?? name) !== name;
  return !isCopy && hasEmittedName(object, owner) ? "own" : "doubtful";
}

/** The components that are a part of a product. */
const productParts = [
  "zookeeper",
  "pulsar-zookeeper",
  "pulsar-bookie",
  "pulsar-broker",
  "pulsar-init",
];

/** Returns whether a program can have a component of this name. */
export function isComponent(name: string): boolean {
  return componentNames.includes(withoutGroup(name)) || productParts.includes(name);
}

type NamesByKind = Readonly<Record<string, readonly string[]>>;

/** These are the names of the releases that set no marks, so the lists never grow. An alias can have any name. */
function hasEmittedName({ kind, metadata, spec }: KubeObject, owner: Owner): boolean {
  const { name, labels } = metadata;

  const component = kind === "PodMonitor" ? readMonitored(spec) : labels?.[componentLabel];
  if (component === undefined) return listClusterNames(owner)[kind]?.includes(name) ?? false;
  if (!isComponent(component)) return false;

  const names =
    owner.target === "k8s" ? listManifestNames(component) : listChartNames(component, owner);
  return names[kind]?.includes(name) ?? false;
}

/** A PodMonitor has no label for its component, but gives one to each metric. */
function readMonitored(spec: KubeObject["spec"]): string | undefined {
  const relabeling = listOf(spec?.podMetricsEndpoints)
    .flatMap((endpoint) => listOf(fieldsOf(endpoint).relabelings).map(fieldsOf))
    .find(({ targetLabel }) => targetLabel === metricLabel);
  return relabeling && String(relabeling.replacement);
}

function addSuffixes(name: string, ...suffixes: readonly string[]): readonly string[] {
  return suffixes.map((suffix) => truncateName(name, suffix));
}

function listClusterNames({ target, instance, fullName }: Owner): NamesByKind {
  const monitoring = {
    PrometheusRule: addSuffixes(instance, "-alerts"),
    ConfigMap: addSuffixes(instance, "-board"),
  };
  if (target !== "k8s") return { ...monitoring, ServiceAccount: [fullName] };

  return {
    ...monitoring,
    ConfigMap: [...monitoring.ConfigMap, "configuration", "data-check", "data-check-script"],
    NetworkPolicy: ["default-deny", "dns", `${instance}-default-deny`, `${instance}-dns`],
  };
}

function listManifestNames(component: string): NamesByKind {
  const services = addSuffixes(component, "", "-inside", "-rest", "-headless");
  const routes = addSuffixes(component, "-grpc", "-rest");
  const namesakes = [
    ...["Deployment", "StatefulSet", "Job", "CronJob", "ServiceAccount", "NetworkPolicy"],
    ...["PodDisruptionBudget", "HorizontalPodAutoscaler", "PodMonitor"],
  ];
  return {
    ...Object.fromEntries(namesakes.map((kind) => [kind, [component]])),
    Service: services,
    BackendTLSPolicy: services,
    Ingress: routes,
    GRPCRoute: routes,
    HTTPRoute: routes,
  };
}

/** The pods into which the subcharts split a queue. */
const subchartPods = [
  "kafka-keeper",
  ...pulsarSections.flatMap((section) =>
    [...Object.values(pulsarLabels), ...pulsarJobs].map((part) => `${section}-${part}`),
  ),
];

function listChartNames(component: string, { instance, fullName }: Owner): NamesByKind {
  const parts = subchartPods.filter((pod) => pod.startsWith(component.replace(/-.*/, "")));
  const pods = [component, ...parts].map((pod) => truncateName(`${instance}-${pod}`));
  const services = [
    ...addSuffixes(fullName, "-client", "-inside", "-rest"),
    truncateName(`${instance}-${component}-exposed`),
  ];
  const deployments = [`${fullName}-${component}`, `${fullName}-${component}-default`];

  return {
    NetworkPolicy: pods,
    PodDisruptionBudget: pods,
    PodMonitor: pods,
    HorizontalPodAutoscaler: deployments.flatMap((name) => [name, `${name}-0`, `${name}-1`]),
    Service: services,
    BackendTLSPolicy: [fullName, ...services],
    Ingress: addSuffixes(fullName, "-rest"),
    GRPCRoute: addSuffixes(fullName, "-grpc"),
    HTTPRoute: addSuffixes(fullName, "-rest"),
    ...(component === "backup" && { CronJob: [component], ServiceAccount: [component] }),
  };
}

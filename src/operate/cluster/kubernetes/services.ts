/** Finds the Services of Milvus and of its stores, and the pods and the port to which each leads. */

import { clientPort } from "../../../catalog/milvus/roles.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import type { View } from "../../../view/view.ts";
import type { Container, Route, StoreProbe } from "../observations/observations.ts";
import { identityOf, isDialled, servesClients } from "../system.ts";
import type { Pod, Service } from "./kinds.ts";
import { containersOf, instanceOf } from "./pods.ts";

type ServicePort = NonNullable<NonNullable<Service["spec"]>["ports"]>[number];

/** `own` are the pods of the cluster, and `all` those of the namespace. Headless Services come last. */
export function routesOf(
  services: readonly Service[],
  own: readonly Pod[],
  all: readonly Pod[],
  namespace: string,
): Route[] {
  const fronts = own.filter((pod) => containersOf(pod, 0).map(identityOf).some(servesClients));
  const instances = fronts.map(instanceOf);
  const routes = services.flatMap((service): Route[] => {
    const { selector = {}, ports = [], clusterIP } = service.spec ?? {};
    const labels = Object.entries(selector);
    const port = ports.find(isForClients);
    // Without a selector, somebody else writes its endpoints.
    if (port === undefined || labels.length === 0) return [];
    const selected = selectedBy(selector, all);
    const front = selected.find((pod) => fronts.includes(pod));
    const instance = instanceOf(service);
    // It leads to another Milvus, or to a balancer.
    if (front === undefined && selected.some((pod) => !own.includes(pod))) return [];
    // It belongs to another release, or to one that is gone.
    if (front === undefined && instance !== undefined && !instances.includes(instance)) return [];
    const strangers = selected.filter(
      (pod) => own.includes(pod) && !fronts.includes(pod) && targetIn(pod, port) !== undefined,
    );
    return [
      {
        service: service.metadata.name,
        address: `${service.metadata.name}.${namespace}:${port.port}`,
        isHeadless: clusterIP === "None" || undefined,
        isLabelled: instance !== undefined || undefined,
        pods: selected.filter((pod) => fronts.includes(pod)).length,
        strangers: strangers.map(({ metadata }) => metadata.name),
        target: front && targetIn(front, port),
      },
    ];
  });
  return routes.sort((one, other) => Number(one.isHeadless ?? 0) - Number(other.isHeadless ?? 0));
}

type Selector = Readonly<Record<string, unknown>>;

function selectedBy(selector: Selector, pods: readonly Pod[]): readonly Pod[] {
  const labels = Object.entries(selector);
  return pods.filter(({ metadata }) =>
    labels.every(([key, value]) => metadata.labels?.[key] === value),
  );
}

/** The objects of a namespace, and the containers of the cluster in it. */
export interface Namespace {
  readonly name: string;
  readonly services: readonly Service[];
  readonly pods: readonly Pod[];
  readonly containers: readonly Container[];
}

/** Undefined if the address is not that of a Service in this namespace, or of one that chooses its pods itself. */
export function serviceAt(
  { address = "", kind, outcome }: StoreProbe,
  namespace: Namespace,
): StoreProbe["service"] {
  const labels = hostOf(address).split(".");
  const isQualified = labels.length > 1 && labels.at(-1) === namespace.name;
  if (isQualified) labels.pop();
  // A pod of a StatefulSet is POD.SERVICE.
  const [name = "", pod, ...more] = labels.toReversed();
  if (name === "" || more.length > 0) return undefined;
  const service = namespace.services.find(({ metadata }) => metadata.name === name);
  // The name may also come from `hostAliases`, or be that of another namespace.
  if (service === undefined)
    return outcome === "unresolved" &&
      (pod === undefined || isQualified || name.endsWith("-headless"))
      ? { name, ports: [] }
      : undefined;
  const { selector = {}, ports = [], clusterIP } = service.spec ?? {};
  const isHeadless = clusterIP === "None" || undefined;
  if (Object.keys(selector).length === 0 || (pod !== undefined && !isHeadless)) return undefined;
  const selected = selectedBy(selector, namespace.pods);
  return {
    name,
    pods: selected.map(({ metadata }) => metadata.name),
    ports: ports.map((one) => ({
      port: one.port ?? 0,
      target: selected[0] && targetIn(selected[0], one),
    })),
    isHeadless,
    correction: correctionOf(selector, kind, namespace),
  };
}

/** Undefined unless the cluster has one store of this kind, so that Milvus is never led to other data. */
function correctionOf(
  selector: Selector,
  kind: StoreProbe["kind"],
  { pods, containers }: Namespace,
): Record<string, string | null> | undefined {
  const servers = containers.filter(
    (one) => identityOf(one).role === kind && isDialled(identityOf(one)),
  );
  if (new Set(servers.map(({ service }) => service)).size !== 1) return undefined;
  const own = pods.filter(({ metadata }) => servers.some(({ name }) => name === metadata.name));
  const labels = own[0]?.metadata.labels ?? {};
  const keys = Object.keys(selector);
  const corrected = Object.fromEntries(
    keys.flatMap((key) => (key in labels ? [[key, labels[key]]] : [])),
  );
  const selected = selectedBy(corrected, pods);
  const wrong = keys.filter((key) => labels[key] !== selector[key]);
  const isExact = selected.length === own.length && selected.every((pod) => own.includes(pod));
  if (!isExact || wrong.length === 0 || Object.keys(corrected).length === 0) return undefined;
  return Object.fromEntries(wrong.map((key) => [key, labels[key] ?? null]));
}

/** The chart and the operator name the port `milvus`, whichever number it has. */
function isForClients({ name, port, targetPort }: ServicePort): boolean {
  return port === clientPort || targetPort === clientPort || name === "milvus";
}

/** Undefined if the target is a name that the pod does not declare. */
function targetIn(pod: Pod, { port, targetPort = port }: ServicePort): number | undefined {
  if (typeof targetPort !== "string") return targetPort;
  const declared = pod.spec?.containers?.flatMap(({ ports = [] }) => ports);
  return declared?.find(({ name }) => name === targetPort)?.containerPort;
}

/** Returns the Services with those of the files first. Beside the operator's own, they have the exposed port. */
export function writtenFirst(
  services: readonly Service[],
  view: View | undefined,
): readonly Service[] {
  const isWritten = ({ metadata }: Service): boolean =>
    view?.others[`Service ${metadata.name}`] !== undefined;
  return [...services.filter(isWritten), ...services.filter((service) => !isWritten(service))];
}

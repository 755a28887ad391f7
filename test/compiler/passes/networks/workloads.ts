/** Reduces Kubernetes objects to what decides their traffic. For the chart, this is what the record keeps. */
import { parse } from "yaml";
import type { Tree } from "../../../targets/k8s/manifests.ts";
import {
  type Address,
  callsFunctions,
  dialledBy,
  needsLogin,
  roleIn,
  settingsOf,
} from "./settings.ts";

type Labels = Readonly<Record<string, string>>;

export interface Pod {
  readonly name: string;
  readonly labels: Labels;
  readonly image: string;
  /** By name, or by number for a port without one. */
  readonly ports: Readonly<Record<string, number>>;
  readonly dials: readonly Address[];
  readonly role?: string;
  readonly needsLogin?: boolean;
}

export interface Service {
  readonly name: string;
  readonly type: string;
  readonly labels: Labels;
  readonly selector: Labels;
  readonly ports: readonly (readonly [name: string, port: number, target: number | string])[];
}

export interface Workloads {
  readonly pods: readonly Pod[];
  readonly services: readonly Service[];
  /** The Services to which an Ingress forwards. */
  readonly routed: readonly (readonly [service: string, port: number | string])[];
  readonly monitors: readonly { kind: string; selector: Labels; port: string }[];
}

const ofKind = (objects: readonly Tree[], ...kinds: string[]) =>
  objects.filter(({ kind }) => kinds.includes(kind));

function textsIn(node: unknown): string[] {
  return node instanceof Object ? Object.values(node).flatMap(textsIn) : [String(node)];
}

/** Without the labels that name versions. */
function labelsOf(labels: Labels = {}): Labels {
  return Object.fromEntries(
    Object.entries(labels).filter(([key]) => !/chart|version|heritage/.test(key)),
  );
}

export function workloadsOf(objects: readonly Tree[]): Workloads {
  const services = ofKind(objects, "Service").map(({ metadata, spec }) => ({
    name: metadata.name,
    type: spec.type ?? "ClusterIP",
    labels: labelsOf(metadata.labels),
    selector: spec.selector,
    ports: (spec.ports ?? []).map(({ name = "", port, targetPort = port }: Tree) => [
      name,
      port,
      targetPort,
    ]),
  }));
  const backends = ofKind(objects, "Ingress")
    .flatMap(({ spec }) => spec.rules ?? [])
    .flatMap(({ http }) => http.paths.map(({ backend }: Tree) => backend));

  return {
    pods: ofKind(objects, "Deployment", "StatefulSet", "Job", "CronJob").map((object) =>
      podOf(object, objects, services),
    ),
    services,
    routed: backends.map(({ service, serviceName, servicePort }) =>
      service
        ? [service.name, service.port.number ?? service.port.name]
        : [serviceName, servicePort],
    ),
    monitors: ofKind(objects, "PodMonitor", "ServiceMonitor").flatMap(({ kind, spec }) =>
      (spec.endpoints ?? spec.podMetricsEndpoints).map(({ port, relabelings = [] }: Tree) => ({
        kind,
        selector: spec.selector.matchLabels,
        port: /^\$1:(\d+)$/.exec(relabelings[0]?.replacement)?.[1] ?? port,
      })),
    ),
  };
}

function podOf(object: Tree, objects: readonly Tree[], services: readonly Service[]): Pod {
  const { name } = object.metadata;
  const { metadata, spec } = (object.spec.jobTemplate ?? object).spec.template;
  const [main] = spec.containers;
  const declared = spec.containers.flatMap(({ ports }: Tree) => ports ?? []);
  const pod = {
    name,
    labels: { ...labelsOf(metadata?.labels), ...(object.kind === "Job" && { "job-name": name }) },
    image: main.image.replace(/:[^/]*$/, "").replace(/.*\//, ""),
    ports: Object.fromEntries(
      declared.map((port: Tree) => [port.name ?? port.containerPort, port.containerPort]),
    ),
  };

  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  const used = textsIn([spec.volumes, containers.map(({ envFrom }) => envFrom)]);
  const maps = ofKind(objects, "ConfigMap").filter((map) => used.includes(map.metadata.name));
  const role = roleIn(textsIn([main.command, main.args]).join(" "));
  if (role === undefined) {
    const words = containers.map(({ command, args, env }) => [
      command,
      args,
      env?.map(({ value }: Tree) => value),
    ]);
    return { ...pod, dials: servicesIn(textsIn([words, maps.map(({ data }) => data)]), services) };
  }

  const files = ["default.yaml", "user.yaml"].flatMap((file) =>
    maps.map(({ data }) => parse(data[file] ?? "", { uniqueKeys: false })),
  );
  const variables = main.env.map(({ name: key, value = "from a Secret" }: Tree) => ({
    [key]: value,
  }));
  const settings = settingsOf(...files, ...variables);
  const servers = services
    .filter((service) => service.name.endsWith("-tei") && callsFunctions(role))
    .map((service) => ({
      host: service.name,
      port: service.ports[0]?.[1] ?? 0,
      product: "text-embeddings",
    }));
  return {
    ...pod,
    role,
    needsLogin: needsLogin(settings),
    dials: [...dialledBy(role, settings), ...servers],
  };
}

/** The Services that texts name with a port. A text that is only the name means the first port. */
function servicesIn(texts: readonly string[], services: readonly Service[]): readonly Address[] {
  return services.flatMap(({ name: host, ports: [first] }) => {
    const withPort = new RegExp(`(?<![\\w-])${host}(?:\\.[\\w.-]+)?:(\\d{2,5})\\b`, "g");
    const ports = [...texts.join("\n").matchAll(withPort)].map(([, port]) => Number(port));
    const isNamed =
      host.includes("-") &&
      texts.some((text) => text === host || text.startsWith(`${host}.prod.svc`));
    return [...new Set(ports.length === 0 && isNamed && first ? [first[1]] : ports)].map(
      (port) => ({ host, port }),
    );
  });
}

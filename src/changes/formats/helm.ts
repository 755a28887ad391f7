/**
 * Builds a `View` from Helm values or the operator's resource. It works on their sections, because the actual
 * Kubernetes objects are created later, by the chart or the operator.
 */
import { productNames, roleNames } from "../../catalog/products.ts";
import type { Emitted } from "../../emit/emitted.ts";
import { type Fields, fieldsOf, type View, type Workload, without } from "../view.ts";
import { objectsView } from "./kubernetes.ts";

/** Values that only decide how clients reach Milvus. */
const access = ["service", "ingress"];

export function viewHelm(emitted: Emitted): View {
  const values = fieldsOf(emitted.documents.find((document) => !isObject(document)));
  const objects = objectsView(emitted.documents.filter(isObject).map(fieldsOf));
  const [, release = "", namespace = ""] =
    /--install (\S+) .*--namespace (\S+)/.exec(emitted.header.join("\n")) ?? [];
  const isCluster = fieldsOf(values.cluster).enabled === true;
  const own = Object.keys(values).filter((name) => isRole(name) || isProduct(name));
  const running = own
    .map((name) => [name, fieldsOf(values[name])] as const)
    .filter(([, section]) => section.enabled !== false);
  const roles = running.filter(([name]) => isRole(name) && isCluster !== (name === "standalone"));
  // A section with a single key starts no container: it only switches something on inside Milvus.
  const stores = running.filter(
    ([name, section]) => isProduct(name) && Object.keys(section).length > 1,
  );
  const shared = without(values, ...own, ...access);
  const started = [...roles, ...stores].map(([name]) => name);
  const switches = own.filter((name) => !started.includes(name));
  const { type, port, nodePort } = fieldsOf(values.service);
  return {
    emitted,
    place: `${release} in ${namespace}`,
    workloads: [
      ...roles.map(([name, section]) => roleOf(name, section, shared)),
      ...stores.map(([name, section]) => storeOf(name, productOf(name), section)),
    ],
    ...objects,
    addresses: [...objects.addresses, `${type} service, port ${nodePort ?? port}`],
    others: {
      ...objects.others,
      service: values.service,
      ingress: values.ingress,
      switches: switches.map((name) => [name, values[name]]),
    },
  };
}

export function viewOperator(emitted: Emitted): View {
  const documents = emitted.documents.map(fieldsOf);
  const resource = documents.find(({ kind }) => kind === "Milvus") ?? {};
  const objects = objectsView(documents.filter((document) => document !== resource));
  const spec = fieldsOf(resource.spec);
  const components = fieldsOf(spec.components);
  const roles = Object.keys(components).filter(isRole);
  const shared = {
    ...without(spec, "components", "dependencies"),
    ...without(components, ...roles),
  };
  const stores = Object.entries(fieldsOf(spec.dependencies)).flatMap(([name, value]) => {
    const { inCluster, type } = fieldsOf(value);
    if (inCluster === undefined) return [];
    return [
      storeOf(name, String(type ?? name).toLowerCase(), fieldsOf(fieldsOf(inCluster).values)),
    ];
  });
  const { name, namespace } = fieldsOf(resource.metadata);
  const client = fieldsOf(components.proxy ?? components.standalone);
  return {
    emitted,
    place: `${name} in ${namespace}`,
    workloads: [
      ...roles.map((role) => roleOf(role, fieldsOf(components[role]), shared)),
      ...stores,
    ],
    ...objects,
    addresses: [...objects.addresses, `${client.serviceType} service, port ${client.port}`],
    others: { ...objects.others, dependencies: spec.dependencies, metadata: resource.metadata },
  };
}

function isObject(document: unknown): boolean {
  return Object.hasOwn(fieldsOf(document), "apiVersion");
}

/** Whether a section configures a Milvus role, such as `queryNode` or `queryCoordinator`. */
function isRole(section: string): boolean {
  return roleNames.includes(componentOf(section));
}

function componentOf(section: string): string {
  return section.toLowerCase().replace("coordinator", "coord");
}

/** Whether a section configures a product, such as `minio` or `pulsarv3`. */
function isProduct(section: string): boolean {
  return productNames.includes(productOf(section));
}

function productOf(section: string): string {
  return section.replace(/v\d$/, "");
}

function roleOf(name: string, section: Fields, shared: Fields): Workload {
  return {
    name,
    component: componentOf(name),
    count: Number(section.replicas ?? 1),
    definition: { ...without(section, "replicas", "serviceType", "port", "ingress"), shared },
    isRolling: name !== "standalone",
    volumes: volumesOf(name, section),
  };
}

function storeOf(name: string, component: string, section: Fields): Workload {
  const count = Number(section.replicaCount ?? section.replicas ?? 1);
  return {
    name,
    component,
    count,
    definition: without(section, "replicaCount", "replicas"),
    isRolling: count > 2,
    // Storage settings end up in a StatefulSet's `volumeClaimTemplates`, which are immutable.
    fixed: storageIn(section),
    volumes: volumesOf(name, section),
  };
}

/** Identifies a volume by its section, because charts name PVCs after it: `pulsar` and `pulsarv3` do not share PVCs. */
function volumesOf(name: string, section: Fields): Readonly<Record<string, string>> {
  const isPersistent =
    fieldsOf(section.persistence).enabled === true ||
    Object.values(section).some((part) => fieldsOf(fieldsOf(part).volumes).persistence === true);
  return isPersistent ? { data: name } : {};
}

/** Keeps only the `persistence` and `volumes` subtrees of a section, at any depth. */
function storageIn(section: Fields): Fields {
  return Object.fromEntries(
    Object.entries(section).flatMap(([name, value]) => {
      if (name === "persistence" || name === "volumes") return [[name, value]];
      const inner = Array.isArray(value) ? {} : storageIn(fieldsOf(value));
      return Object.keys(inner).length === 0 ? [] : [[name, inner]];
    }),
  );
}

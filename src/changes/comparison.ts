/** Two views side by side, with the differences that several kinds of changes need. */
import { productOf, roleNames } from "../catalog/products.ts";
import { differences, isSame, type View, type Workload } from "./view.ts";

export interface Comparison {
  readonly before: View;
  readonly after: View;
  /** Whether the new files start another project, namespace or release, so that the running one is not changed. */
  readonly isElsewhere: boolean;
  /** Components whose containers change, by name. */
  readonly components: readonly ComponentChange[];
  /** The parts of the `Data:` lines in the file headers that differ. */
  readonly stores: readonly StoreChange[];
}

export interface ComponentChange {
  readonly name: string;
  readonly before: readonly Workload[];
  readonly after: readonly Workload[];
  /** Earlier workloads whose containers are replaced or stopped. */
  readonly replaced: readonly Workload[];
  /** The differences between their definitions, in a few words. */
  readonly what: readonly string[];
  /** Whether clients can do without the component: a console, or a task that runs once. */
  readonly isOptional: boolean;
}

export const storeKinds = ["metadata", "objects", "queue"] as const;

export interface StoreChange {
  readonly kind: (typeof storeKinds)[number];
  readonly before: Store;
  readonly after: Store;
}

/** One store in the `Data:` line of a file header, such as `etcd(3)/by-dev`. */
export interface Store {
  readonly text: string;
  readonly product: string;
  /** The number of members. Undefined if the store is external or runs inside Milvus. */
  readonly members?: number;
  /** The rest of the text, which names the data: `/by-dev`. */
  readonly names: string;
}

export function compareViews(before: View, after: View): Comparison {
  const isElsewhere = before.place !== after.place;
  const all = isElsewhere ? [] : [...before.workloads, ...after.workloads];
  const names = new Set(all.map(({ component }) => component));
  return {
    before,
    after,
    isElsewhere,
    components: [...names].flatMap((name) => compareComponent(name, before, after)),
    stores: compareStores(before.emitted.data, after.emitted.data),
  };
}

function compareComponent(name: string, before: View, after: View): readonly ComponentChange[] {
  const of = ({ workloads }: View) => workloads.filter(({ component }) => component === name);
  const [old, now] = [of(before), of(after)];
  const pairs = old.map((one) => [one, now.find((other) => other.name === one.name)] as const);
  const replaced = pairs.filter(([one, other]) => !isSame(one.definition, other?.definition));
  const counts = (all: readonly Workload[]) => all.map((one) => [one.name, one.count]);
  if (replaced.length === 0 && isSame(counts(old), counts(now))) return [];
  const what = replaced.flatMap(([one, other]) =>
    other === undefined ? [] : differences(one.definition, other.definition).map(wordOf),
  );
  return [
    {
      name,
      before: old,
      after: now,
      replaced: replaced.map(([one]) => one),
      what: [...new Set(what)],
      isOptional:
        productOf(name)?.kind === "console" || [...old, ...now].every(({ isTask }) => isTask),
    },
  ];
}

/** What messages call the sections of a definition. If a path contains several sections, the first one is named. */
const sections: Readonly<Record<string, string>> = {
  initContainers: "init containers",
  affinity: "placement",
  topologySpreadConstraints: "placement",
  nodeSelector: "placement",
  tolerations: "placement",
  securityContext: "privileges",
  healthcheck: "health check",
  probes: "health check",
  startupProbe: "health check",
  livenessProbe: "health check",
  readinessProbe: "health check",
  networkDefinitions: "networks",
  args: "command",
  command: "command",
  ports: "ports",
  image: "image",
  logging: "logging",
  "checksum/configuration": "configuration",
  extraConfigFiles: "configuration",
  config: "configuration",
  "app.kubernetes.io/version": "image",
};
const variables = ["environment", "env", "extraEnv", "extraEnvVars"];

/** What differs, in a word: `LOG_LEVEL`, `memory`, `image`. */
function wordOf(path: readonly string[]): string {
  // Init containers have the same image and resources as the main container. So a change of these is not called a
  // change of init containers.
  const isCopy = path.includes("image") || path.includes("resources");
  for (const [index, level] of path.entries()) {
    if (level === "initContainers" && isCopy) continue;
    if (variables.includes(level)) return path[index + 1] ?? "environment";
    const word = Object.hasOwn(sections, level) ? sections[level] : undefined;
    if (word !== undefined) return word;
  }
  return path.findLast((level) => !/^\d+$/.test(level)) ?? "definition";
}

function compareStores(before: string | undefined, after: string | undefined): StoreChange[] {
  if (before === undefined || after === undefined) return [];
  const [old, now] = [storesOf(before), storesOf(after)];
  return storeKinds.flatMap((kind, index) => {
    const [one, other] = [old[index], now[index]];
    if (one === undefined || other === undefined || one.text === other.text) return [];
    return [{ kind, before: one, after: other }];
  });
}

export function storesOf(data: string): readonly Store[] {
  return data.split(" ").map((text) => {
    const [, product = text, members, names = ""] =
      /^([\w-]+)(?:\((\d+)[^)]*\))?(.*)$/.exec(text) ?? [];
    return { text, product, ...(members === undefined ? {} : { members: Number(members) }), names };
  });
}

/**
 * Whether a component stores data that exists nowhere else. Roles of a distributed Milvus can load their data again.
 */
export function holdsData(component: string, { emitted }: View): boolean {
  if (!roleNames.includes(component)) return productOf(component)?.kind !== "console";
  if (component !== "standalone") return false;
  const [metadata, objects, queue] = storesOf(emitted.data ?? "");
  return [metadata, objects, queue].some(
    (store) =>
      store === undefined ||
      (store.members === undefined &&
        !store.names.startsWith("@") &&
        productOf(store.product)?.inside !== "objects"),
  );
}

/** `etcd-0, etcd-1`. */
export function namesOf(workloads: readonly Workload[]): string {
  return workloads.map(({ name }) => name).join(", ");
}

/** Whether the cluster checks at startup that the new files use the same data. */
export function checksData({ workloads, others }: View): boolean {
  const names = [...workloads.map(({ name }) => name), ...Object.keys(others)];
  return names.some((name) => /^(?:ConfigMap )?data-check/.test(name));
}

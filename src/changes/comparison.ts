/** Computes the differences between the old and the new `View`, for the checks in kinds/. */
import { productOf, roleNames } from "../catalog/products.ts";
import { differences, isSame, type View, type Workload } from "./view.ts";

export interface Comparison {
  readonly before: View;
  readonly after: View;
  /** Whether the project, namespace or release changed. The new files then leave the running cluster untouched. */
  readonly isElsewhere: boolean;
  /** The components whose containers change. */
  readonly components: readonly ComponentChange[];
  /** The stores that changed, according to the `Data:` line in the file headers. */
  readonly stores: readonly StoreChange[];
}

export interface ComponentChange {
  readonly name: string;
  readonly before: readonly Workload[];
  readonly after: readonly Workload[];
  /** The workloads in `before` whose containers are replaced or stopped. */
  readonly replaced: readonly Workload[];
  /** Short labels for what changed, such as `image` or `memory`. */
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
  /** The text after the product and member count, which locates the data: `/by-dev`. */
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

/** Maps YAML keys to their labels in messages. If several keys in a path match, the outermost wins. */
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

/** Returns a short label for a changed path, such as `LOG_LEVEL`, `memory` or `image`. */
function wordOf(path: readonly string[]): string {
  // Init containers copy the main container's image and resources, so do not label those changes "init containers".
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

/** Whether a component holds the only copy of some data. Distributed Milvus roles do not: they can reload theirs. */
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

export function namesOf(workloads: readonly Workload[]): string {
  return workloads.map(({ name }) => name).join(", ");
}

/** Whether the files include `data-check`, which keeps Milvus from starting if its data location has changed. */
export function checksData({ workloads, others }: View): boolean {
  const names = [...workloads.map(({ name }) => name), ...Object.keys(others)];
  return names.some((name) => /^(?:ConfigMap )?data-check/.test(name));
}

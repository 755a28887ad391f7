/** Takes the operator's resource apart into entries. */
import { longDefaultOf, storeVariables } from "../../../src/catalog/charts/long-defaults.ts";
import { type Path, treeEntries } from "../../../src/import/entries.ts";
import {
  defaultVariables,
  inherited,
  installerEntries,
} from "../../../src/import/installer-entries.ts";
import type { Entry } from "../../../src/import/ledger.ts";
import { get, itemsAt, textAt, type YamlNode } from "../../../src/read/node.ts";
import { currentText } from "../../../src/read/value.ts";
import type { View, Workload } from "../../../src/read/view.ts";
import { storeDefaults } from "../read/dependencies.ts";

const sharedFields = ["image", "resources", "nodeSelector", "tolerations", "priorityClassName"];

/** By the last key of a path (zilliztech/milvus-operator apis/milvus.io/v1beta1, its CRD and webhook). */
const defaults: ReadonlyMap<string, string | number | boolean> = new Map(
  Object.entries({
    mode: "standalone",
    replicas: 1,
    serviceType: "ClusterIP",
    port: 19530,
    disableMetric: false,
    external: false,
    type: "MinIO",
    deletionPolicy: "Retain",
    pvcDeletion: false,
    imageUpdateMode: "rollingUpgrade",
    rollingMode: 2,
    updateConfigMapOnly: true,
    targetPortType: "string",
    paused: false,
  }),
);

/** The defaults that depend on the rest of the resource, by their path in `spec` (the same webhook). */
function derivedDefaults({ place, stores: [etcd, , queue] }: View): ReadonlyMap<string, string> {
  const [name, namespace] = [place.release, place.namespace].map(currentText);
  const endpoints = Array.from(
    { length: etcd?.members ?? 0 },
    (_, index) => `${name}-etcd-${index}.${name}-etcd-headless.${namespace}:2379`,
  );
  const isInside = queue?.product === "rocksmq" || queue?.product === "natsmq";
  return new Map([
    ["components.enableRollingUpdate", String(!isInside)],
    ["dependencies.msgStreamType", queue?.product ?? ""],
    ["dependencies.etcd.endpoints", JSON.stringify(endpoints)],
    ["dependencies.etcd.inCluster.chartVersion", "etcd-v8"],
    ["dependencies.pulsar.inCluster.chartVersion", "pulsar-v3"],
  ]);
}

/** What `kubectl get` shows, but nobody wrote. */
const recorded = [
  /^status\.|^metadata\.(?:uid|resourceVersion|generation|creationTimestamp|managedFields|finalizers)/,
  /^metadata\.(?:labels|annotations)\.(?:milvus\.io|kubectl\.kubernetes\.io)\//,
];

export function entriesOf(view: View, workload?: Workload): Entry[] {
  const { root, workloads, mode } = view;
  const components = get(root, "spec", "components");
  if (workload !== undefined)
    return workload.product === "milvus"
      ? sharedFields.flatMap((field) =>
          treeEntries(inherited(workload.node, components, field), [field]),
        )
      : defaultVariables(workload, storeVariables);
  const roles = workloads
    .filter(({ product }) => product === "milvus")
    .map(({ name }) => `${name}.`);
  const isShared = ({ name }: Entry): boolean =>
    ["", ...roles].some((role) =>
      sharedFields.some((field) => `${name}.`.startsWith(`spec.components.${role}${field}.`)),
    );
  const isRun = (name: string | undefined): boolean => workloads.some((one) => one.name === name);
  const derived = derivedDefaults(view);
  const defaultOf = (path: Path) => {
    const [, , store = "", , values, ...rest] = path;
    if (values !== "values")
      return derived.get(path.slice(1).join(".")) ?? defaults.get(path.at(-1) ?? "");
    const version = get(root, "spec", "dependencies", store, "inCluster", "chartVersion");
    const isV3 = store === "pulsar" && version?.value !== "pulsar-v2";
    return (
      storeDefaults(store, mode === "distributed", version?.value)(...rest) ??
      longDefaultOf(isV3 ? "pulsarv3" : store.replace("storage", "minio"), ...rest)
    );
  };
  return installerEntries(view, {
    isChart: (path) => path[4] === "values",
    defaultOf,
    idle: ([, section, name, field]) =>
      section === "dependencies" && field === "inCluster" && !isRun(name)
        ? `values of ${name}, which the operator does not install`
        : undefined,
    onlyConfigures: ([, section, name, field, , value]) =>
      section === "config" ||
      (value === "extraEnvVars" && isRun(name)) ||
      name === "env" ||
      (field === "groups" && value === "extraEnv" && workloads.some((one) => one.groupNode)) ||
      (field === "env" && isRun(name)),
  })
    .filter((one) => !isShared(one))
    .map((one) => byGroupName(one, components))
    .map((one) =>
      recorded.some((pattern) => pattern.test(one.name))
        ? {
            ...one,
            covered:
              "status, and the metadata of Kubernetes and the operator: they write these themselves",
          }
        : one,
    );
}

/** A program writes the groups of a role in another order, so their names pair them. */
function byGroupName(entry: Entry, components: YamlNode | undefined): Entry {
  const key = entry.name.replace(/^spec\.components\.(\w+)\.groups\.(\d+)/, (_, role, index) => {
    const group = itemsAt(get(components, role, "groups"))[Number(index)];
    return `${role} group ${textAt(group, "name")}`;
  });
  return key === entry.name ? entry : { ...entry, key };
}

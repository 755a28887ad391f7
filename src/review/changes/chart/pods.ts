/**
 * Gives each workload of a chart the edits that reach its pods, and splits Pulsar and Kafka into their
 * StatefulSets.
 */
import { countOf } from "../../../view/kubernetes/objects.ts";
import type { Section } from "../../../view/kubernetes/section.ts";
import { imageOf, withDefaultRequests } from "../../../view/kubernetes/subcharts.ts";
import { known } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import type { ChartEdit } from "./edits.ts";

interface Part {
  /** In the names of the table, and of the section unless `key` is set. */
  readonly name: string;
  readonly key?: string;
  readonly component: string;
  /** Its key below `images`. */
  readonly image: string;
  /** With fewer replicas, it does not serve while one of them is replaced. */
  readonly leastToRoll: number;
}

const pulsarParts: readonly Part[] = [
  { name: "zookeeper", component: "pulsar-zookeeper", image: "zookeeper", leastToRoll: 3 },
  { name: "bookkeeper", component: "pulsar-bookie", image: "bookie", leastToRoll: 3 },
  { name: "broker", component: "pulsar-broker", image: "broker", leastToRoll: 2 },
  { name: "proxy", component: "pulsar-proxy", image: "proxy", leastToRoll: 2 },
  { name: "autorecovery", component: "pulsar-autorecovery", image: "autorecovery", leastToRoll: 1 },
  { name: "toolset", component: "pulsar-toolset", image: "broker", leastToRoll: 1 },
  {
    name: "pulsar-manager",
    key: "pulsar_manager",
    component: "pulsar-manager",
    image: "pulsar_manager",
    leastToRoll: 1,
  },
];

/** The parts without which Milvus still has its message queue. */
export const optionalParts: readonly string[] = [
  "pulsar-autorecovery",
  "pulsar-toolset",
  "pulsar-manager",
  "kafka-exporter",
];

/** Returns the name of a workload's pods in the table of effects. Undefined if no chart makes them. */
export function podOf({ section, component }: Workload, { chart }: View): string | undefined {
  return section ?? (chart && component);
}

/**
 * Returns both views, in which the `definition` of a chart's workload has only the edits that reach its pods. A store
 * that comes or goes stays whole.
 */
export function withChartPods(
  before: View,
  after: View,
  edits: readonly ChartEdit[],
): readonly [View, View] {
  const convert = (view: View, other: View, side: "before" | "after"): View => {
    const workloads = view.workloads
      .flatMap((whole) =>
        other.workloads.some(({ name }) => name === whole.name) ? splitIntoParts(whole) : whole,
      )
      .map((workload) => {
        const pod = podOf(workload, view);
        if (pod === undefined) return workload;

        const own = edits.filter(({ targets }) => targets?.includes(`pod:${pod}`));
        // With `chartVersion`, the operator installs another chart under the same name.
        const definition: Tree = workload.section ? { subchart: workload.section } : {};
        for (const edit of own) setValue(definition, edit.path, edit[side]);
        return { ...workload, definition };
      });
    return { ...view, workloads };
  };
  return [convert(before, after, "before"), convert(after, before, "after")];
}

interface Tree {
  [key: string]: unknown;
}

/** No edit's path lies below that of another, so each section on the way is one that this function has made. */
function setValue(tree: Tree, [key = "", ...rest]: readonly string[], value: unknown): void {
  if (value === undefined) return;
  if (rest.length === 0) tree[key] = value;
  else {
    if (!Object.hasOwn(tree, key))
      Object.defineProperty(tree, key, { value: {}, enumerable: true });
    setValue(tree[key] as Tree, rest, value);
  }
}

export function splitIntoParts(whole: Workload): readonly Workload[] {
  const { product, values, section } = whole;
  if (values === undefined || section === undefined) return [whole];
  if (product === "pulsar") return listPulsarParts(whole, values);
  return product === "kafka" ? listKafkaParts(whole, values) : [whole];
}

function listPulsarParts(whole: Workload, values: Section): readonly Workload[] {
  return pulsarParts
    .filter(({ name, key = name }) => values.isOn("components", key))
    .map((part) => ({
      ...partOf(whole, part, values.part(part.key ?? part.name)),
      image: imageOf(values.part("images", part.image)),
    }));
}

function listKafkaParts(whole: Workload, values: Section): readonly Workload[] {
  const zookeeper = { name: "zookeeper", component: "kafka-zookeeper", leastToRoll: 3 };
  const exporter = { name: "kafka-metrics", component: "kafka-exporter", leastToRoll: 1 };
  const [keeper, metrics] = [values.part("zookeeper"), values.part("metrics", "kafka")];
  return [
    {
      ...whole,
      mounts: whole.mounts.filter(({ path }) => !path.includes("/zookeeper")),
      partOf: whole.name,
    },
    ...(keeper.isOn("enabled") ? [partOf(whole, zookeeper, keeper)] : []),
    ...(metrics.isOn("enabled") ? [partOf(whole, exporter, metrics)] : []),
  ];
}

function partOf(
  whole: Workload,
  { name, component, leastToRoll }: Omit<Part, "image">,
  values: Section,
): Workload {
  const scaled = values.isOn("autoscaling", "enabled")
    ? values.value("autoscaling", "minReplicas")
    : undefined;
  const { count, countAt } = countOf(scaled ?? values.value("replicaCount"), known("1"));
  return {
    ...whole,
    name: `${whole.name}.${name}`,
    section: `${whole.section}.${name}`,
    partOf: whole.name,
    component,
    values,
    node: values.node,
    at: values.at,
    count,
    countAt,
    image: imageOf(values.part("image")),
    variables: new Map(),
    mounts: whole.mounts.filter(({ path }) => path.includes(`/${name}`)),
    ...withDefaultRequests(values),
    isRolling: count >= leastToRoll,
  };
}

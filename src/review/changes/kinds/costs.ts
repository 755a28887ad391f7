/** Finds the further costs of a change: less memory or CPU, and the unknown templates of another chart. */
import { javaSizes, longDefaultOf } from "../../../compiler/catalog/stores/java.ts";
import { formatBytes, formatCpu, parseQuantity } from "../../../compiler/model/quantity.ts";
import type { Section } from "../../../compiler/read/kubernetes/section.ts";
import { resolvedOf, type Value } from "../../../compiler/read/value.ts";
import type { Workload } from "../../../compiler/read/view.ts";
import { namesOf } from "../components.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { causesOf } from "./causes.ts";
import { isInterrupted } from "./outage.ts";

type Resource = "memory" | "cpu";

/** What the containers of one kind get, in bytes and cores. NaN is an amount that the files do not show. */
interface Amounts {
  readonly limits: Readonly<Record<Resource, number>>;
  readonly requests: Readonly<Record<Resource, number>>;
  readonly heap: number;
}

function amountsFrom(
  amountOf: (side: "limits" | "requests", resource: Resource) => number | undefined,
  javaOptions: string | undefined,
): Amounts {
  const limit = (resource: Resource) => amountOf("limits", resource) ?? Number.POSITIVE_INFINITY;
  // Kubernetes takes the limit for a missing request.
  const request = (resource: Resource) =>
    amountOf("requests", resource) ?? amountOf("limits", resource) ?? 0;
  return {
    limits: { memory: limit("memory"), cpu: limit("cpu") },
    requests: { memory: request("memory"), cpu: request("cpu") },
    heap: javaSizes(javaOptions ?? "").heap || Number.NaN,
  };
}

/** On a bookie, BOOKIE_MEM overrides PULSAR_MEM. */
const heapVariables = ["BOOKIE_MEM", "PULSAR_MEM", "KAFKA_HEAP_OPTS"];

function amountsOfWorkload(workload: Workload): Amounts {
  const numberOf = (value: Value | undefined) => value && Number(resolvedOf(value));
  const [options] = heapVariables.flatMap((name) => workload.variables.get(name)?.value ?? []);
  return amountsFrom(
    (side, resource) => numberOf(workload[side][resource]),
    resolvedOf(options ?? workload.values?.value("heapOpts")),
  );
}

function amountsOfSection(section: Section, usualOptions: string | undefined): Amounts {
  const [options] = heapVariables.flatMap((name) => section.value("configData", name) ?? []);
  return amountsFrom((side, resource) => {
    const value = section.value("resources", side, resource);
    return value && parseQuantity(value.text);
  }, options?.text ?? usualOptions);
}

const pulsarParts = ["zookeeper", "bookkeeper", "broker", "proxy", "autorecovery"];

/** By the name in messages. One section of Pulsar's chart has several kinds of pods. */
function amountsOf(workload: Workload): ReadonlyMap<string, Amounts> {
  const { name, product, values } = workload;
  if (values === undefined || product !== "pulsar")
    return new Map([[name, amountsOfWorkload(workload)]]);

  const parts = pulsarParts.filter((part) => values.value("components", part)?.text !== "false");
  return new Map(
    parts.map((part) => {
      const usualOptions = longDefaultOf(name, part, "configData", "PULSAR_MEM");
      return [`${name}.${part}`, amountsOfSection(values.part(part), usualOptions)];
    }),
  );
}

function shown(amount: number, resource: Resource): string {
  if (amount === 0 || amount === Number.POSITIVE_INFINITY) return "none";
  return resource === "cpu" ? formatCpu(Math.round(amount * 1000)) : formatBytes(Math.ceil(amount));
}

/** Clauses such as `memory limit from 8Gi to 4Gi`. */
function reductions(old: Amounts, now: Amounts): readonly string[] {
  const clause = (what: string, resource: Resource, from: number, to: number): string[] =>
    to < from ? [`${what} from ${shown(from, resource)} to ${shown(to, resource)}`] : [];

  const ofResource = (resource: Resource, what: string): string[] => {
    const limits = [old.limits[resource], now.limits[resource]] as const;
    const requests = [old.requests[resource], now.requests[resource]] as const;
    // A request that only follows its limit needs no words of its own.
    const isCopy = requests[0] === limits[0] && (requests[1] === limits[1] || requests[1] === 0);
    return [
      ...clause(`${what} limit`, resource, ...limits),
      ...(isCopy ? [] : clause(`${what} request`, resource, ...requests)),
    ];
  };
  return [
    ...ofResource("memory", "memory"),
    ...clause("heap", "memory", old.heap, now.heap),
    ...ofResource("cpu", "CPU"),
  ];
}

const reducedResources = defineChange({
  code: "reduced-resources",
  rank: "restart",
  summary: "a component gets less memory, CPU or heap",
  why: "A container that needs more than it gets is killed or slowed down.",
  source: "kubernetes.io/docs/concepts/configuration/manage-resources-containers",
  example: {
    target: "k8s",
    before: "distributed < milvus 2.6.27; querynode x2 { memory 16Gi } >",
    after: "distributed < milvus 2.6.27; querynode x2 { memory 8Gi } >",
  },
  find: (comparison) =>
    comparison.components.flatMap((change) =>
      change.replaced.flatMap((old) => {
        const now = change.after.find(({ name }) => name === old.name);
        if (now === undefined || now.isTask) return [];

        const earlier = amountsOf(old);
        return [...amountsOf(now)].flatMap(([object, amounts]): FoundChange[] => {
          const clauses = reductions(earlier.get(object) ?? amounts, amounts);
          if (clauses.length === 0) return [];

          const resource = clauses[0]?.startsWith("CPU") ? "cpu" : "memory";
          const rank = isInterrupted(change, comparison) ? "outage" : "restart";
          const causes = causesOf(change.name, [resource]);
          const consequence = "fewer resources than before";
          const isOfContainer = object === now.name && !clauses.join().includes("heap");
          const restates = (change.values ?? [])
            .filter(
              ({ labels: [label] }) => isOfContainer && ["cpu", "memory"].includes(label ?? ""),
            )
            .map(({ text }) => text);
          const at = now.limits[resource]?.at ?? now.at;
          return [{ object, message: clauses.join(", "), consequence, rank, causes, restates, at }];
        });
      }),
    ),
});

export function chartChange(from: string, to: string): Pick<FoundChange, "message" | "causes"> {
  return {
    message: `may be replaced, because chart ${from} becomes ${to}`,
    causes: [["targets", "helm", "chart"], ["milvusVersion"]],
  };
}

export const changedChart = defineChange({
  code: "changed-chart",
  rank: "outage",
  summary: "a release gets another version of the chart",
  why: "The templates of the two charts are not compared. Most new versions change those of some pods.",
  help: "To see which, compare the output of `helm template` for both versions.",
  source: "zilliztech/milvus-helm charts/milvus/templates, from 4.2.2 to 5.0.19",
  example: {
    target: "helm",
    before: "standalone < milvus 2.5.27; target helm { chart 4.2.57 } >",
    after: "standalone < milvus 2.5.27; target helm { chart 4.2.58 } >",
  },
  find(comparison) {
    const { before, after, isOtherInstallation } = comparison;
    const [from, to] = [before, after].map(({ chart, isChartAssumed }) =>
      isChartAssumed ? undefined : chart?.text,
    );
    if (isOtherInstallation || !from || !to || from === to) return [];

    const kept = keptWorkloads(comparison);
    const stops = ({ isRolling, product }: Workload): boolean => !isRolling && product !== "attu";
    const byRank = [
      ["outage", kept.filter(stops)],
      ["restart", kept.filter((workload) => !stops(workload))],
    ] as const;
    return byRank
      .filter(([, workloads]) => workloads.length > 0)
      .map(([rank, workloads]) => ({
        ...chartChange(from, to),
        object: namesOf(workloads),
        objects: workloads.map(({ name }) => name),
        rank,
        replacesContainers: true,
        at: after.chart?.at,
      }));
  },
});

/** The workloads that no value replaces. The others are reported anyway. */
function keptWorkloads({ before, after, components }: Comparison): readonly Workload[] {
  const replaced = components.flatMap((change) => change.replaced);
  return after.workloads.filter(({ name, count }) => {
    const old = before.workloads.find((workload) => workload.name === name);
    return count > 0 && old !== undefined && replaced.every((workload) => workload.name !== name);
  });
}

export const costs = [reducedResources, changedChart];

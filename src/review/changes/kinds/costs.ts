/** Finds the further costs of a change: less memory or CPU, and the unknown templates of another chart. */

import { javaSizes, longDefaultOf } from "../../../catalog/stores/java.ts";
import { formatBytes, formatCpu, parseQuantity } from "../../../ir/quantity.ts";
import type { Section } from "../../../view/kubernetes/section.ts";
import { resolvedOf, type Value } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { splitIntoParts } from "../chart/pods.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { about } from "../sentences.ts";
import { topic } from "../subject.ts";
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

function amountsOf(workload: Workload): Amounts {
  const { product, section = "", values, partOf } = workload;
  if (values === undefined || partOf === undefined || product !== "pulsar")
    return amountsOfWorkload(workload);
  return amountsOfSection(values, longDefaultOf(section, "configData", "PULSAR_MEM"));
}

function shown(amount: number, resource: Resource): string {
  if (amount === Number.POSITIVE_INFINITY) return "unlimited";
  if (amount === 0) return "none";
  return resource === "cpu" ? formatCpu(Math.round(amount * 1000)) : formatBytes(Math.ceil(amount));
}

/** Returns clauses such as `memory limit from 8Gi to 4Gi`, by what is reduced. */
function reductions(old: Amounts, now: Amounts): Record<Resource | "heap", readonly string[]> {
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
  return {
    memory: ofResource("memory", "memory"),
    heap: clause("heap", "memory", old.heap, now.heap),
    cpu: ofResource("cpu", "CPU"),
  };
}

const reducedResources = defineChange({
  code: "reduced-resources",
  rank: "restart",
  summary: "a component gets less memory, CPU or heap",
  why: "A container that needs more than its new allocation will be killed (memory) or slowed down (CPU).",
  source: "kubernetes.io/docs/concepts/configuration/manage-resources-containers",
  example: {
    target: "k8s",
    before: "distributed < milvus 2.6.27; querynode x2 { memory 16Gi } >",
    after: "distributed < milvus 2.6.27; querynode x2 { memory 8Gi } >",
  },
  find: (comparison) =>
    comparison.components.flatMap((change) =>
      change.replaced.flatMap((old): FoundChange | FoundChange[] => {
        const now = change.after.find(({ name }) => name === old.name);
        if (now === undefined || now.isTask) return [];

        const { memory, heap, cpu } = reductions(amountsOf(old), amountsOf(now));
        const clauses = [...memory, ...heap, ...cpu];
        if (clauses.length === 0) return [];

        const resource = memory.length + heap.length > 0 ? "memory" : "cpu";
        const isOfContainer = heap.length === 0;
        return {
          ...about(now.name, `will have fewer resources (${clauses.join(", ")})`),
          consequence: about(now.name, "will have fewer resources than before").message,
          rank: isInterrupted(change, comparison) ? "outage" : "restart",
          causes: causesOf(change.name, [resource]),
          restates: (change.values ?? [])
            .filter(
              ({ labels: [label] }) => isOfContainer && ["cpu", "memory"].includes(label ?? ""),
            )
            .map(({ text }) => text),
          at: now.limits[resource]?.at ?? now.at,
        };
      }),
    ),
});

export function chartChange(from: string, to: string): Pick<FoundChange, "message" | "causes"> {
  return {
    message: `the Helm chart will change from version ${from} to ${to}, which may restart any pod`,
    causes: [["targets", "helm", "chart"], ["milvusVersion"]],
  };
}

export const changedChart = defineChange({
  code: "changed-chart",
  rank: "outage",
  summary: "the chart's version changes, and milvusc doesn't know how the two versions differ",
  why: "milvusc doesn't know how these chart versions differ, so it assumes that every pod will restart.",
  help: "To see what changes, compare the output of `helm template` for both versions.",
  source: "zilliztech/milvus-helm charts/milvus/templates, from 4.2.2 to 5.0.38",
  example: {
    target: "helm",
    before: "standalone < milvus 2.6.27; target helm { chart 5.0.38 } >",
    after: "standalone < milvus 2.6.27; target helm { chart 5.0.99 } >",
  },
  find(comparison) {
    const step = comparison.chartEdits.find(({ isStep, targets }) => isStep && !targets);
    const kept = step ? keptWorkloads(comparison) : [];
    if (step === undefined || kept.length === 0) return [];

    const mayStop = ({ isRolling, component }: Workload): boolean =>
      !isRolling && component !== "attu" && component !== "cdc";
    return [
      {
        ...chartChange(String(step.before), String(step.after)),
        subjects: topic("chart"),
        objects: kept.map(({ name }) => name),
        rank: kept.some(mayStop) ? "outage" : "restart",
        replacesContainers: true,
        at: step.at,
      },
    ];
  },
});

/** The workloads that no value replaces. The others are reported anyway. */
function keptWorkloads({ before, after, components }: Comparison): readonly Workload[] {
  const replaced = components.flatMap((change) => change.replaced);
  return after.workloads.flatMap(splitIntoParts).filter(({ name, partOf = name, count }) => {
    const old = before.workloads.find((workload) => workload.name === partOf);
    return count > 0 && old !== undefined && replaced.every((workload) => workload.name !== name);
  });
}

export const costs = [reducedResources, changedChart];

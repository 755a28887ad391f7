/** Objects that decide how many pods of a component run: autoscalers and disruption budgets. */

import { allowedEvictions, restartPause } from "../../../src/catalog/stores/spare-members.ts";
import { noted, type Yaml } from "../../../src/compiler/artifact.ts";
import { formatBytes } from "../../../src/ir/quantity.ts";
import type { Component } from "../../../src/ir/schema.ts";
import type { Labels, Layout } from "./layout.ts";
import { type KubernetesObject, object } from "./objects.ts";

/** Limits how many pods drains evict at once. A single pod gets no budget, so that its node can still be drained. */
export function disruptionBudget(
  name: string,
  { product, count, maxCount = count }: Pick<Component, "product" | "count" | "maxCount">,
  matchLabels: Labels,
  layout: Layout,
  labels?: Labels,
): readonly KubernetesObject[] {
  if (maxCount < 2) return [];
  const spec = {
    maxUnavailable: allowedEvictions(product, count),
    unhealthyPodEvictionPolicy: "AlwaysAllow",
    selector: { matchLabels },
  };
  return [object("PodDisruptionBudget", name, layout, { labels, spec })];
}

/** The autoscaler of a component with a range of replicas. Its workload must then have no `replicas`. */
export function autoscaler(
  name: string,
  component: Component,
  scaleTargetRef: Readonly<Record<"apiVersion" | "kind" | "name", string>>,
  layout: Layout,
  labels?: Labels,
): readonly KubernetesObject[] {
  if (component.maxCount === undefined) return [];
  const spec = { scaleTargetRef, ...autoscalerSpec(component) };
  return [object("HorizontalPodAutoscaler", name, layout, { labels, spec })];
}

/** Leaves room until a new pod is ready. Query nodes refuse to load data above 90 % of their memory. */
const targetPercent = 70;

const mebibyte = 2 ** 20;

/** By CPU alone, an idle cluster would lose query nodes whose data does not fit on the others. So memory counts too. */
function autoscalerSpec(component: Component): Readonly<Record<string, Yaml>> {
  const { count, maxCount, requirements } = component;
  const metric = (name: string, target: Yaml) => ({ type: "Resource", resource: { name, target } });
  const metrics = [metric("cpu", { type: "Utilization", averageUtilization: targetPercent })];
  // `Utilization` is a share of the request, but Milvus fills its memory up to the limit.
  const memory = requirements.memory.limit ?? requirements.memory.request;
  if (memory !== undefined) {
    const bytes = Math.ceil((memory * targetPercent) / 100 / mebibyte) * mebibyte;
    metrics.push(metric("memory", { type: "AverageValue", averageValue: formatBytes(bytes) }));
  }
  const scaleDown = noted(
    {
      stabilizationWindowSeconds: 1800,
      policies: [{ type: "Pods", value: 1, periodSeconds: 900 }],
    },
    { before: "Removes one pod at a time, so that the remaining pods can take over its work." },
  );
  return { minReplicas: count, maxReplicas: maxCount, metrics, behavior: { scaleDown } };
}

/** Returns the `minReadySeconds` of a StatefulSet. */
export function minReadySecondsOf({ product, count }: Component): number | undefined {
  return restartPause(product, count);
}

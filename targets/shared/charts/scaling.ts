/** Disruption budgets and autoscalers for the workloads of a chart or of the operator. */

import type { Component } from "../../../src/ir/schema.ts";
import { valueAt } from "../../../src/ir/value-keys.ts";
import { type KubernetesObject, truncateName } from "../kubernetes/objects.ts";
import { autoscaler, disruptionBudget } from "../kubernetes/scaling.ts";
import { deploymentOf } from "./groups.ts";
import { type Installation, objectLabels, slotsOf } from "./installation.ts";
import { planPods } from "./pods.ts";
import { hasOwnBudgets } from "./pulsar.ts";
import { isPulsar } from "./slots.ts";

export function budgets(layout: Installation): readonly KubernetesObject[] {
  if (layout.hasChartDefaults) return [];
  return planPods(layout).pods.flatMap(({ name, labels, owner, count = owner.count }) => {
    // A pod with two budgets cannot be evicted at all.
    if (isPulsar(owner) && hasOwnBudgets(layout)) return [];
    const own = valueAt(
      layout.deployment.ownValues?.[layout.target]?.values,
      layout.outputPath([name]),
    );
    if (valueAt(own, ["pdb", "create"]) || valueAt(own, ["podDisruptionBudget", "enabled"]))
      return [];
    const full = truncateName(`${layout.name}-${name}`);
    return disruptionBudget(full, { ...owner, count }, labels, layout, objectLabels(owner, layout));
  });
}

/** With -1, both installers leave the number of replicas to the autoscaler. */
export function replicasOf({ count, maxCount }: Component): number {
  return maxCount === undefined ? count : -1;
}

/**
 * One autoscaler for each Deployment of a role with a range of replicas. The chart's own autoscalers cannot be told to
 * scale down slowly. `suffixesOf` tells the Deployments of a role apart, if it has several.
 */
export function autoscalers(
  layout: Installation,
  suffixesOf: (role: string) => readonly string[] = () => [""],
): readonly KubernetesObject[] {
  return slotsOf(layout, "role").flatMap(({ component, slot }) =>
    suffixesOf(slot.label).flatMap((suffix) => {
      const name = `${layout.fullName}-${deploymentOf(slot)}${suffix}`;
      const workload = { apiVersion: "apps/v1", kind: "Deployment", name };
      return autoscaler(name, component, workload, layout, objectLabels(component, layout));
    }),
  );
}

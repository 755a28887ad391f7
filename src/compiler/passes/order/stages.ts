/** The start order, from the `startDependencies` that the catalog and `after` give each component. */

import { compareText } from "../../../base/text/lists.ts";
import type { Deployment } from "../../../ir/schema.ts";

/**
 * Components and jobs in stages; each stage only waits for earlier ones. Components that wait for each other in a cycle
 * share the last stage.
 */
export function startOrder({ components, jobs, startDependencies }: Deployment): string[][] {
  const started = components.filter(({ schedule }) => schedule === undefined);
  const names = [...started, ...jobs].map(({ name }) => name);
  const waiting = new Map(names.map((name) => [name, new Set<string>()]));
  for (const wait of startDependencies)
    if (waiting.has(wait.for)) waiting.get(wait.component)?.add(wait.for);
  const stages: string[][] = [];
  while (waiting.size > 0) {
    const ready = [...waiting].filter(([, open]) => open.size === 0).map(([name]) => name);
    const stage = (ready.length > 0 ? ready : [...waiting.keys()]).sort(compareText);
    stages.push(stage);
    for (const name of stage) waiting.delete(name);
    for (const open of waiting.values()) for (const name of stage) open.delete(name);
  }
  return stages;
}

/** The components and jobs that never start, because some of them wait for each other. Empty without a cycle. */
export function blockedByCycle(deployment: Deployment): readonly string[] {
  const lastStage = startOrder(deployment).at(-1) ?? [];
  const hasCycle = deployment.startDependencies.some(
    (wait) => lastStage.includes(wait.component) && lastStage.includes(wait.for),
  );
  return hasCycle ? lastStage : [];
}

/** Refuses a program that would run less than the files do. A line in the report is too easy to overlook. */

import { listed } from "../../base/text/lists.ts";
import { isGroupRole } from "../../catalog/milvus/groups.ts";
import { groupVariable } from "../../ir/groups.ts";
import { resolvedOf } from "../../view/value.ts";
import type { View, Workload } from "../../view/view.ts";
import type { Obstacle } from "./draft.ts";
import { successorOf } from "./ledger.ts";

const asGroups =
  `Or give each its own value for ${groupVariable}, using lower-case letters, digits and \`-\`. ` +
  "That requires Milvus 2.6.8 or later (2.6.16 for streaming nodes).";

function withGroupHelp(help: string, component: string): string {
  return isGroupRole(component) ? `${help} ${asGroups}` : help;
}

const sizes = ["memory", "cpu", "gpu"] as const;

/** A program gives all containers of a component the same image and size. */
export function unevenComponents({ workloads }: View): Obstacle[] {
  const running = workloads.filter(({ count, isTask, product }) => product && count > 0 && !isTask);
  return [...Map.groupBy(running, ({ component }) => component)].flatMap(([component, all]) => {
    const fields = unevenFields(all);
    if (fields.length === 0) return [];
    const names = listed(all.map(({ name }) => name));
    return {
      what: `${names} differ in ${listed(fields)}, but in a cluster file all ${component} replicas are identical`,
      span: all[1]?.at,
      help: withGroupHelp("Give them the same values first.", component),
    };
  });
}

function unevenFields(all: readonly Workload[]): string[] {
  const differs = (field: (one: Workload) => unknown) => new Set(all.map(field)).size > 1;
  return [
    ...(differs(({ image }) => resolvedOf(image)) ? ["image"] : []),
    ...sizes.filter((size) =>
      differs(({ limits, requests }) => [limits[size], requests[size]].map(resolvedOf).join()),
    ),
    ...(differs(({ variables }) => resolvedOf(variables.get(groupVariable)?.value))
      ? ["resource group"]
      : []),
  ];
}

/** Limits that the files write, and that the emitted files lower. */
export function lostCapacity(before: View, after: View): Obstacle[] {
  return before.workloads.flatMap((old) => {
    const now = old.count > 0 ? successorOf(old, before, after) : undefined;
    return sizes
      .filter((size) => now && amountOf(now, size) < Number(resolvedOf(old.limits[size])))
      .map((size) => ({
        what: `the cluster file would give "${old.name}" less ${size} than it has now`,
        span: old.limits[size]?.at,
        help: "Lower the limit in your file first. After you switch, you can raise it again in a file of your own.",
      }));
  });
}

/** No limit means no GPU, but all memory and cores. */
function amountOf({ limits }: Workload, size: (typeof sizes)[number]): number {
  return Number(resolvedOf(limits[size]) ?? (size === "gpu" ? 0 : Infinity));
}

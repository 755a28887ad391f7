import { type Sizing, sizeWorkload } from "../../catalog/sizing/roles.ts";
import type { Fix } from "../../diagnostics/diagnostic.ts";
import type { Component, Deployment } from "../../model/schema.ts";
import { type FixMaker, fixAt, write } from "../fixes.ts";
import { mayHaveReplicas } from "../ports/shared-host-port.ts";
import { formatAmount, milvusComponents, sizePath, totalBytes } from "../queries.ts";
import { type DeploymentContext, defineRule, message } from "../rule.ts";
import { memoryWhenIdle } from "./insufficient-memory.ts";

const messages = {
  memory: message`${"role"} has ${"total"} of memory in total, but ${"because"}`,
  disk: message`${"role"} has ${"total"} of disk in total, but the index needs ${"needed"}`,
};

export const workloadExceedsMemory = defineRule({
  code: "workload-exceeds-memory",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "the query nodes or the standalone are too small for the workload",
  why: "Milvus refuses to load a collection that does not fit, or its query nodes are killed.",
  help: "Add memory or replicas, or use a smaller index type. Or remove the sizes and let milvusc derive them.",
  source: "milvus-io/milvus.io src/utils/sizingTool.ts (memoryAndDiskCalculator)",
  messages,
  examples: {
    wrong: "distributed < workload { vectors 10M; dim 768 }; querynode x2 { memory 8Gi } >",
    right: "distributed < workload { vectors 10M; dim 768 }; querynode x4 { memory 16Gi } >",
  },
  check({ deployment, written, report }) {
    const sizing = sizingOf(deployment);
    if (sizing === undefined) return;
    const { loadingBytes, diskBytes, because } = sizing.footprint;
    for (const component of milvusComponents(deployment)) {
      const { name, role, count, volumes } = component;
      if (role !== "querynode" && role !== "standalone") continue;
      // `workload-exceeds-standalone` reports workloads that are too large for any standalone.
      if (role === "standalone" && sizing.scale.standalone === "is-too-small") continue;
      const see = [{ at: ["workload"] as const, message: "the workload" }];
      const memory = memoryIfTooSmall(sizing, component);
      if (memory !== undefined) {
        const params = { role: count > 1 ? `${role} x${count}` : role, because };
        // Points at the `memory` setting, or at the role if it has no such setting.
        report("memory", {
          at: sizePath(component, "memory"),
          component: name,
          params: { ...params, total: formatAmount(count * memory) },
          see,
          fixes: fixesFor({ deployment, written }, component, { memory, loadingBytes }),
        });
      }
      const disk = totalBytes(volumes);
      if (disk === 0 || count * disk >= diskBytes) continue;
      report("disk", {
        at: ["components", component.group, "volumes"],
        component: name,
        params: {
          role: count > 1 ? `${role} x${count}` : role,
          total: formatAmount(count * disk),
          needed: formatAmount(diskBytes),
        },
        see,
        why: "Milvus downloads the index to this disk, and cannot load a collection that does not fit.",
        help: "Add disk or replicas, or remove `disk` and let milvusc derive it.",
        fixes: [write(`disk ${Math.ceil(diskBytes / count / 2 ** 30)}Gi`)],
      });
    }
  },
});

/** Whether all replicas together have too little memory for the workload. */
export function lacksMemory(deployment: Deployment, component: Component): boolean {
  const sizing = sizingOf(deployment);
  return sizing !== undefined && memoryIfTooSmall(sizing, component) !== undefined;
}

/**
 * Returns the memory per replica if the workload does not fit. Ignores limits that are too low even to start, which
 * `insufficient-memory` reports.
 */
function memoryIfTooSmall({ footprint }: Sizing, component: Component): number | undefined {
  const { role, count, requirements } = component;
  if (role !== "querynode" && role !== "standalone") return undefined;
  const { limit, request } = requirements.memory;
  const memory = limit ?? request ?? Number.POSITIVE_INFINITY;
  if (limit !== undefined && limit < memoryWhenIdle(role)) return undefined;
  return count * memory < footprint.loadingBytes ? memory : undefined;
}

export function sizingOf({ workload, milvusVersion, mode }: Deployment): Sizing | undefined {
  return workload === undefined ? undefined : sizeWorkload(workload, milvusVersion, mode);
}

/** Suggests more memory. Also suggests more replicas if the count is explicit and the role can be scaled out. */
function fixesFor(
  { deployment, written }: Pick<DeploymentContext<typeof messages>, "deployment" | "written">,
  component: Component,
  { memory, loadingBytes }: { readonly memory: number; readonly loadingBytes: number },
): (Fix | FixMaker)[] {
  const { name, role, group, count } = component;
  const larger = `memory ${Math.ceil(loadingBytes / count / 2 ** 30)}Gi`;
  const needed = Math.ceil(loadingBytes / memory);
  // Do not suggest a dozen replicas to somebody who planned two.
  const isReasonable =
    needed <= 4 * count && role !== "standalone" && mayHaveReplicas(deployment, group);
  return [
    write(larger),
    ...(isReasonable
      ? fixAt(written(["components", name, "count"]), write(`${role} x${needed}`))
      : []),
  ];
}

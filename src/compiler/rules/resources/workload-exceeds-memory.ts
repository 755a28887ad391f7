import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import { isTrue } from "../../catalog/keys/values.ts";
import { formatGib } from "../../catalog/sizing/footprint.ts";
import {
  cachedShare,
  loadedCopies,
  type Mapped,
  mappedOf,
  usableDisk,
} from "../../catalog/sizing/mapped.ts";
import { type Sizing, sizeWorkload } from "../../catalog/sizing/roles.ts";
import type { Component, Deployment } from "../../model/schema.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { type FixMaker, fixAt, write } from "../fixes.ts";
import { mayHaveReplicas } from "../ports/shared-host-port.ts";
import { formatAmount, inGroup, milvusComponents, sizePath, totalBytes } from "../queries.ts";
import { type DeploymentContext, defineRule, message } from "../rule.ts";
import { memoryWhenIdle } from "./insufficient-memory.ts";

const messages = {
  memory: message`${"role"} has ${"total"} of memory in total, but ${"because"}`,
  disk: message`${"role"} has ${"total"} of disk in total, but the index needs ${"needed"}`,
  mapped: message`${"role"} has ${"total"} of disk in total, but mapped data needs ${"needed"}`,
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
  check(context) {
    const { deployment } = context;
    const needs = needsOf(deployment);
    const [component] = searchersOf(deployment);
    if (needs === undefined || component === undefined) return;
    // `workload-exceeds-standalone` reports workloads that are too large for any standalone.
    if (component.role === "standalone" && needs.scale.standalone === "is-too-small") return;
    checkMemory(context, component, needs);
    checkDisk(context, component, needs);
  },
  yaml: {
    via: "never",
    reason:
      "It needs the statement `workload`, and YAML files do not say how many vectors there are.",
  },
});

interface Needs extends Sizing {
  readonly mapped: Mapped;
  readonly copies: number;
  /** The memory for all copies, with a page cache for mapped data. */
  readonly memoryBytes: number;
}

/** Undefined with tiered storage, which keeps only what fits and fetches the rest when it is searched. */
function needsOf(deployment: Deployment): Needs | undefined {
  const sizing = sizingOf(deployment);
  if (sizing === undefined || deployment.workload === undefined) return undefined;
  const values = keyValuesOf(deployment);
  if (isTrue(values.get("queryNode.segcore.tieredStorage.evictionEnabled"))) return undefined;
  const [mapped, copies] = [mappedOf(deployment.workload, values), loadedCopies(values)];
  const memoryBytes =
    copies * (sizing.footprint.loadingBytes - mapped.savedBytes * (1 - cachedShare));
  return { ...sizing, mapped, copies, memoryBytes };
}

type Context = DeploymentContext<typeof messages>;

const see = [{ at: ["workload"] as const, message: "the workload" }];
const counted = ({ name, count }: Component) => (count > 1 ? `${name} x${count}` : name);

/** The components that hold loaded collections, the one with the most memory first. */
function searchersOf(deployment: Deployment): readonly Component[] {
  return milvusComponents(deployment)
    .filter(({ role }) => role === "querynode" || role === "standalone")
    .sort((a, b) => b.count * memoryOf(b) - a.count * memoryOf(a));
}

function memoryOf({ requirements: { memory } }: Component): number {
  return memory.limit ?? memory.request ?? Number.POSITIVE_INFINITY;
}

/** What the other resource groups have. Clients may spread their collections over all groups. */
function inOtherGroups(
  deployment: Deployment,
  component: Component,
  amountOf: (one: Component) => number,
): number {
  const others = searchersOf(deployment).filter(({ name }) => name !== component.name);
  return others.reduce((sum, one) => sum + one.count * amountOf(one), 0);
}

function subjectOf(deployment: Deployment, component: Component): string {
  const hasOthers = searchersOf(deployment).length > 1;
  return hasOthers ? `${counted(component)} with the other groups` : counted(component);
}

function checkMemory(context: Context, component: Component, needs: Needs): void {
  const { footprint, mapped, copies, memoryBytes } = needs;
  const memory = memoryIfTooSmall(context.deployment, needs, component);
  if (memory === undefined) return;
  const others = inOtherGroups(context.deployment, component, memoryOf);
  const total = component.count * memory + others;
  const settings = [
    ...(mapped.savedBytes > 0 ? ["mmap"] : []),
    ...(copies > 1 ? [`${copies} replicas`] : []),
  ];
  const adjusted =
    settings.length === 0 ? "" : `, or ${formatGib(memoryBytes)} with ${settings.join(" and ")}`;
  // Points at the `memory` setting, or at the role if it has no such setting.
  context.report("memory", {
    at: sizePath(component, "memory"),
    component: component.name,
    params: {
      role: subjectOf(context.deployment, component),
      because: footprint.because + adjusted,
      total: formatAmount(total),
    },
    see,
    fixes: fixesFor(context, component, { memory, loadingBytes: memoryBytes - others }),
    ...(total >= footprint.loadingBytes - mapped.savedBytes && {
      severity: "warning",
      why:
        copies > 1
          ? "Each replica loads the whole collection."
          : "Most searches wait for the disk.",
      help: "Add memory or replicas.",
    }),
  });
}

function checkDisk(
  { deployment, report }: Context,
  component: Component,
  { footprint, mapped }: Needs,
): void {
  const { name, group, count, volumes } = component;
  const others = inOtherGroups(
    deployment,
    component,
    (one) => totalBytes(one.volumes) || Number.POSITIVE_INFINITY,
  );
  const total = count * totalBytes(volumes) + others;
  const needed = footprint.diskBytes + mapped.diskBytes / usableDisk;
  if (total === others || total >= needed) return;
  const larger = `disk ${Math.ceil((needed - others) / count / 2 ** 30)}Gi`;
  const place = {
    at: ["components", group, "volumes"] as const,
    component: name,
    params: {
      role: subjectOf(deployment, component),
      total: formatAmount(total),
      needed: formatAmount(needed),
    },
    see,
    fixes: [write(larger)],
  };
  if (total < footprint.diskBytes)
    report("disk", {
      ...place,
      why: "Milvus downloads the index to this disk, and cannot load a collection that does not fit.",
      help: "Add disk or replicas, or remove `disk` and let milvusc derive it.",
    });
  else
    report("mapped", {
      ...place,
      severity: "warning",
      why: "Milvus maps files on this disk (`queryNode.mmap`). Loads and searches fail when it is full.",
      help: `Write \`${inGroup(component.resourceGroup, `${component.role} { ${larger} }`)}\`.`,
    });
}

/** Whether all replicas together have too little memory for the workload. */
export function lacksMemory(deployment: Deployment, component: Component): boolean {
  const needs = needsOf(deployment);
  return needs !== undefined && memoryIfTooSmall(deployment, needs, component) !== undefined;
}

/**
 * Returns the memory per replica if the workload does not fit. Ignores limits that are too low even to start, which
 * `insufficient-memory` reports.
 */
function memoryIfTooSmall(
  deployment: Deployment,
  { memoryBytes }: Needs,
  component: Component,
): number | undefined {
  const { role, count, requirements } = component;
  if (role !== "querynode" && role !== "standalone") return undefined;
  const { limit } = requirements.memory;
  const memory = memoryOf(component);
  if (limit !== undefined && limit < memoryWhenIdle(role)) return undefined;
  return count * memory + inOtherGroups(deployment, component, memoryOf) < memoryBytes
    ? memory
    : undefined;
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

import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import {
  type CopySize,
  copySizeOf,
  diskOfNode,
  memoryOfNode,
  type Room,
  roomForCopy,
  searchersOf,
} from "../../catalog/sizing/copies.ts";
import { formatGib } from "../../catalog/sizing/footprint.ts";
import { loadedCopies, type Mapped, mappedOf } from "../../catalog/sizing/mapped.ts";
import { type Sizing, sizeWorkload } from "../../catalog/sizing/roles.ts";
import type { Component, Deployment } from "../../model/schema.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { type FixMaker, fixAt, replicasText, write } from "../fixes.ts";
import { mayHaveReplicas } from "../ports/shared-host-port.ts";
import { formatAmount, inGroup, sizePath } from "../queries.ts";
import { type DeploymentContext, defineRule, message } from "../rule.ts";
import { memoryWhenIdle } from "./insufficient-memory.ts";

const messages = {
  memory: message`${"role"} has ${"total"} of memory ${"scope"}, but ${"because"}`,
  disk: message`${"role"} has ${"total"} of disk ${"scope"}, but the index needs ${"needed"}`,
  mapped: message`${"role"} has ${"total"} of disk ${"scope"}, but mapped data needs ${"needed"}`,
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
    wrong:
      "distributed < workload { vectors 10M; dim 768 }; querynode x2 { memory 8Gi }; storage minio { disk 1Ti } >",
    right:
      "distributed < workload { vectors 10M; dim 768 }; querynode x4 { memory 16Gi }; storage minio { disk 1Ti } >",
  },
  check(context) {
    const { deployment } = context;
    const needs = needsOf(deployment);
    if (needs === undefined) return;
    // `workload-exceeds-standalone` reports workloads that are too large for any standalone.
    if (deployment.mode === "standalone" && needs.scale.standalone === "is-too-small") return;
    checkMemory(context, needs);
    checkDisk(context, needs);
  },
  yaml: {
    via: "never",
    reason:
      "It needs the statement `workload`, and YAML files do not say how many vectors there are.",
  },
});

/** All sizes are those of one copy. */
interface Needs extends Sizing, CopySize {
  readonly mapped: Mapped;
  readonly copies: number;
}

function needsOf(deployment: Deployment): Needs | undefined {
  const { workload } = deployment;
  const [sizing, size] = [sizingOf(deployment), workload && copySizeOf(deployment, workload)];
  if (workload === undefined || sizing === undefined || size === undefined) return undefined;

  const values = keyValuesOf(deployment);
  return { ...sizing, ...size, mapped: mappedOf(workload, values), copies: loadedCopies(values) };
}

type Context = DeploymentContext<typeof messages>;

const see = [{ at: ["workload"] as const, message: "the workload" }];

function roomParams({ component: { name, count }, otherBytes, bytes }: Room, { copies }: Needs) {
  const role = count > 1 ? `${name} x${count}` : name;
  return {
    role: otherBytes > 0 ? `${role} with the other groups` : role,
    total: formatAmount(bytes),
    scope: copies > 1 ? `for one of ${copies} loaded copies` : "in total",
  };
}

/** Returns what all nodes have together. If that holds the data, a client can still load a single copy. */
function totalOf(deployment: Deployment, bytesOfNode: (component: Component) => number): number {
  return searchersOf(deployment).reduce(
    (sum, { component }) => sum + component.count * bytesOfNode(component),
    0,
  );
}

function checkMemory(context: Context, needs: Needs): void {
  const { footprint, mapped, copies, memoryBytes } = needs;
  const room = memoryIfTooSmall(context.deployment, needs);
  if (room === undefined) return;

  const adjusted = mapped.savedBytes > 0 ? `, or ${formatGib(memoryBytes)} with mmap` : "";
  // Points at the `memory` setting, or at the role if it has no such setting.
  context.report("memory", {
    at: sizePath(room.component, "memory"),
    component: room.component.name,
    params: { ...roomParams(room, needs), because: footprint.because + adjusted },
    see,
    fixes: fixesFor(context, room, memoryBytes - room.otherBytes),
    ...(totalOf(context.deployment, memoryOfNode) >= footprint.loadingBytes - mapped.savedBytes && {
      severity: "warning",
      why:
        copies > 1
          ? "Milvus divides the query nodes among the copies, and each copy holds the whole collection."
          : "Most searches wait for the disk.",
      help: "Add memory or replicas.",
    }),
  });
}

function checkDisk({ deployment, report }: Context, needs: Needs): void {
  const { footprint, diskBytes } = needs;
  const room = roomForCopy(deployment, diskOfNode);
  if (room === undefined || room.bytes >= diskBytes) return;

  const { component } = room;
  const larger = `disk ${Math.ceil((diskBytes - room.otherBytes) / room.nodes / 2 ** 30)}Gi`;
  const place = {
    at: ["components", component.group, "volumes"] as const,
    component: component.name,
    params: { ...roomParams(room, needs), needed: formatAmount(diskBytes) },
    see,
    fixes: [write(larger)],
  };
  if (room.bytes < footprint.diskBytes)
    report("disk", {
      ...place,
      ...(totalOf(deployment, diskOfNode) >= footprint.diskBytes && { severity: "warning" }),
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

/** Whether the component holds collections, and a copy has too little memory for the workload. */
export function lacksMemory(deployment: Deployment, { role }: Pick<Component, "role">): boolean {
  const needs = needsOf(deployment);
  if (needs === undefined) return false;

  const room = roomForCopy(deployment, memoryOfNode);
  return room?.component.role === role && room.bytes < needs.memoryBytes;
}

/** Ignores limits that are too low even to start, which `insufficient-memory` reports. */
function memoryIfTooSmall(deployment: Deployment, { memoryBytes }: Needs): Room | undefined {
  const room = roomForCopy(deployment, memoryOfNode);
  if (room === undefined || room.bytes >= memoryBytes) return undefined;

  const { role, requirements } = room.component;
  const { limit } = requirements.memory;
  return limit !== undefined && limit < memoryWhenIdle(role) ? undefined : room;
}

export function sizingOf({ workload, milvusVersion, mode }: Deployment): Sizing | undefined {
  return workload === undefined ? undefined : sizeWorkload(workload, milvusVersion, mode);
}

/** Suggests more memory. Also suggests more replicas if the count is explicit and the role can be scaled out. */
function fixesFor(
  { deployment, written }: Pick<DeploymentContext<typeof messages>, "deployment" | "written">,
  { component, nodes, copies }: Room,
  loadingBytes: number,
): (Fix | FixMaker)[] {
  const { name, role, group, count } = component;
  const larger = `memory ${Math.ceil(loadingBytes / nodes / 2 ** 30)}Gi`;
  const needed = Math.ceil(loadingBytes / memoryOfNode(component)) * Math.max(1, copies);
  // Do not suggest a dozen replicas to somebody who planned two.
  const isReasonable =
    needed <= 4 * count && role !== "standalone" && mayHaveReplicas(deployment, group);
  return [
    write(larger),
    ...(isReasonable
      ? fixAt(
          written(["components", name, "count"]),
          write(`${role} ${replicasText(component, needed)}`),
        )
      : []),
  ];
}

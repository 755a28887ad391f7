import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import {
  deploymentLoadOf,
  loadedCopies,
  memoryOfNode,
  nodesFor,
  type Room,
  roomForCopy,
  searchersOf,
} from "../../../catalog/sizing/copies.ts";
import { describeData, formatGib } from "../../../catalog/sizing/footprint.ts";
import { cachedShare, type Load, memoryFor, roomOfNode } from "../../../catalog/sizing/load.ts";
import { type Sizing, sizeWorkloads } from "../../../catalog/sizing/roles.ts";
import { type FixMaker, fixAt, replicasText, write } from "../../../compiler/passes/fixes.ts";
import { mayHaveReplicas } from "../../../compiler/passes/ports/shared-host-port.ts";
import { formatAmount, sizePath } from "../../../compiler/passes/queries.ts";
import { type DeploymentContext, defineRule, message } from "../../../compiler/passes/rule.ts";
import { workloadsOf } from "../../../ir/queries.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { memoryWhenIdle } from "./insufficient-memory.ts";

const messages = {
  memory: message`${"role"} has ${"total"} of memory ${"scope"}, but ${"because"}`,
};

export const workloadExceedsMemory = defineRule({
  code: "workload-exceeds-memory",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "the query nodes or the standalone instance have too little memory for the workload",
  why: "Milvus will refuse to load a collection that doesn't fit, or its query nodes will be killed.",
  help:
    "Raise `memory`, which is the amount for each replica, or add replicas, or use a smaller index type. " +
    "If you remove `memory` and the replica count, milvusc will calculate them.",
  source: "milvus-io/milvus internal/querynodev2/segments/segment_loader.go @2.6.11",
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
  },
  yaml: {
    via: "never",
    reason: "It needs a `workload` statement, and YAML files don't say how many vectors you have.",
  },
});

/** All sizes are those of one copy. */
export interface Needs extends Sizing {
  readonly load: Load;
  readonly copies: number;
}

export function needsOf(deployment: Deployment): Needs | undefined {
  const [sizing, load] = [sizingOf(deployment), deploymentLoadOf(deployment)];
  return sizing && load && { ...sizing, load, copies: loadedCopies(keyValuesOf(deployment)) };
}

/** The estimate of Milvus' sizing tool, without the mapped data. */
function toolMemory({ footprint, load }: Needs): number {
  return footprint.loadingBytes - (1.15 * load.cacheBytes) / cachedShare;
}

function neededMemory({ load }: Needs, { nodes }: Room): number {
  return memoryFor(load, nodes) + load.cacheBytes;
}

type Context = DeploymentContext<typeof messages>;

const see = [{ at: ["workload"] as const, message: "for this workload" }];

export function roomParams(
  { component: { name, count }, otherBytes, bytes }: Room,
  { copies }: Needs,
) {
  const role = count > 1 ? `${name} x${count}` : name;
  return {
    role: otherBytes > 0 ? `${role} together with the other groups` : role,
    total: formatAmount(bytes),
    scope: copies > 1 ? `for one of the ${copies} in-memory replicas` : "in total",
  };
}

/** Returns what all nodes have together. If that holds the data, a client can still load a single copy. */
export function totalOf(
  deployment: Deployment,
  bytesOfNode: (component: Component) => number,
): number {
  return searchersOf(deployment).reduce(
    (sum, { component }) => sum + component.count * bytesOfNode(component),
    0,
  );
}

/** Our estimate is an upper bound, so a size is only an error if Milvus' sizing tool rejects it too. */
function checkMemory(context: Context, needs: Needs): void {
  const { deployment } = context;
  const { load, copies } = needs;
  const room = memoryIfTooSmall(deployment, needs);
  if (room === undefined) return;

  const total = totalOf(deployment, memoryOfNode);
  const loadsOnce =
    total >=
    memoryFor(
      load,
      totalOf(deployment, () => 1),
    );
  const suitsTool = total >= toolMemory(needs);
  const needed = `${formatGib(neededMemory(needs, room))} of memory${describeCause(room, load)}`;

  // Points at the `memory` setting, or at the role if it has no such setting.
  context.report("memory", {
    at: sizePath(room.component, "memory"),
    component: room.component.name,
    params: {
      ...roomParams(room, needs),
      because: `${describeData(workloadsOf(deployment))} need ${needed}`,
    },
    see,
    fixes: fixesFor(context, room, needs),
    ...((loadsOnce || suitsTool) && { severity: "warning" }),
    ...(loadsOnce && {
      why:
        copies > 1
          ? "Milvus divides the query nodes between the in-memory replicas, and each in-memory replica contains " +
            "the whole collection."
          : "Most searches will have to wait for disk reads.",
      help: "Raise `memory`, which is the amount for each replica, or add replicas.",
    }),
    ...(room.component.role === "standalone" && {
      help: "Raise `memory`, or use a smaller index type. If you remove `memory`, milvusc will calculate it.",
    }),
  });
}

function describeCause({ component }: Room, load: Load): string {
  if (roomOfNode(load, memoryOfNode(component)) === 0)
    return `, because each node must fit two copies of a ${formatGib(load.segmentBytes)} segment`;
  return load.cacheBytes > 0 ? " with mmap" : "";
}

/** Whether the component holds collections, and a copy has too little memory for the workload. */
export function lacksMemory(deployment: Deployment, { role }: Pick<Component, "role">): boolean {
  const needs = needsOf(deployment);
  if (needs === undefined) return false;

  const room = roomForCopy(deployment, memoryOfNode);
  return room?.component.role === role && room.bytes < neededMemory(needs, room);
}

/** Ignores limits that are too low even to start, which `insufficient-memory` reports. */
function memoryIfTooSmall(deployment: Deployment, needs: Needs): Room | undefined {
  const room = roomForCopy(deployment, memoryOfNode);
  if (room === undefined || room.bytes >= neededMemory(needs, room)) return undefined;

  const { role, requirements } = room.component;
  const { limit } = requirements.memory;
  return limit !== undefined && limit < memoryWhenIdle(role) ? undefined : room;
}

export function sizingOf(deployment: Deployment): Sizing | undefined {
  const { workload, milvusVersion, mode } = deployment;
  return workload && sizeWorkloads(workloadsOf(deployment), milvusVersion, mode);
}

/** Suggests more memory. Also suggests more replicas if the count is explicit and the role can be scaled out. */
function fixesFor(
  { deployment, written }: Pick<DeploymentContext<typeof messages>, "deployment" | "written">,
  room: Room,
  needs: Needs,
): (Fix | FixMaker)[] {
  const { component, nodes, copies, otherBytes } = room;
  const { name, role, group, count } = component;
  const wantedBytes = Math.max(neededMemory(needs, room), toolMemory(needs));
  const larger = `memory ${Math.ceil((wantedBytes - otherBytes) / nodes / 2 ** 30)}Gi`;
  const needed = nodesFor({ ...needs.load, diskBytes: 0 }, component) * Math.max(1, copies);
  // Do not suggest a dozen replicas to somebody who planned two.
  const isReasonable =
    needed <= 4 * count &&
    roomOfNode(needs.load, memoryOfNode(component)) > 0 &&
    role !== "standalone" &&
    mayHaveReplicas(deployment, group);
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

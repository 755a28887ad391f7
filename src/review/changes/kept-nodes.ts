/** Finds the statements that keep the running nodes, if another `workload` would change their number or size. */

import { isSame } from "../../base/fields.ts";
import { listed } from "../../base/text/lists.ts";
import { isGroupRole } from "../../catalog/milvus/groups.ts";
import { indexBuilder } from "../../catalog/milvus/roles.ts";
import { gibibyte } from "../../catalog/processes.ts";
import {
  deploymentLoadOf,
  loadedCopies,
  nodesFor,
  searchersOf,
  valuesOf,
} from "../../catalog/sizing/copies.ts";
import { buildBytesOf, roomOfNode } from "../../catalog/sizing/load.ts";
import { lineOf } from "../../catalog/version.ts";
import { inGroup } from "../../compiler/passes/queries.ts";
import type { ComponentValue, Resolved } from "../../ir/origins.ts";
import { formatBytes, formatCpu, parseQuantity } from "../../ir/quantity.ts";
import { isMilvus, totalBytes, workloadsOf } from "../../ir/queries.ts";
import type { Component, Deployment } from "../../ir/schema.ts";
import { resolvedOf } from "../../view/value.ts";
import type { Workload } from "../../view/view.ts";
import type { ComponentChange } from "./components.ts";
import type { KeptNodes } from "./reported.ts";

/** The nodes of one role, in millicores and bytes. */
interface Nodes {
  readonly count: number;
  readonly cpu: number;
  readonly memory: number;
  readonly disk: number;
}

const pathsByField: Readonly<Record<keyof Nodes, ComponentValue>> = {
  count: ["count"],
  cpu: ["requirements", "cpu"],
  memory: ["requirements", "memory"],
  disk: ["volumes"],
};

/** Beyond this many times the present nodes, larger nodes are the better remedy. */
const mostGrowth = 4;

/** Returns undefined if no `workload` changes any nodes. Without the old program, any derived size may be the cause. */
export function findKeptNodes(
  changes: readonly ComponentChange[],
  program: Resolved | undefined,
  oldProgram: Resolved | undefined,
): KeptNodes | undefined {
  if (program?.deployment.workload === undefined) return undefined;

  const { deployment } = program;
  const oldWorkloads = oldProgram && workloadsOf(oldProgram.deployment);
  if (oldWorkloads?.length === 0 || isSame(oldWorkloads, workloadsOf(deployment))) return undefined;

  const roles = deployment.components.filter(isMilvus).flatMap((component) => {
    const change = changes.find(({ name }) => name === component.name);
    return (change && keepRole(change, component, program)) ?? [];
  });
  if (roles.length === 0) return undefined;

  return {
    statements: roles.map(({ statement }) => statement),
    outgrown: roles.flatMap(({ name, isOutgrown }) => (isOutgrown ? name : [])),
  };
}

/** Returns the lines that offer the statements. */
export function describeKeptNodes(kept: KeptNodes | undefined): readonly string[] {
  if (kept === undefined) return [];

  const ofOutgrown =
    `This adds nodes to ${listed(kept.outgrown)}, ` +
    "because the current ones don't have enough capacity for the data.";
  return [
    "To keep the current nodes instead, add these lines to your cluster, or merge them into the existing blocks:",
    ...kept.statements.map((statement) => `  ${statement}`),
    ...(kept.outgrown.length > 0 ? [ofOutgrown] : []),
    "milvusc will then stop sizing these roles from `workload`, so monitor their memory, " +
      "request latency and index build times.",
  ];
}

/** Returns undefined if the nodes stay anyway, or if nodes of their size cannot hold the data. */
function keepRole(
  change: ComponentChange,
  component: Component,
  program: Resolved,
): { name: string; statement: string; isOutgrown: boolean } | undefined {
  const [old, now] = [readNodes(change.before), readNodes(change.after)];
  if (old === undefined || now === undefined) return undefined;

  const fields = derivedFields(component, program).filter((field) => old[field] > 0);
  const wanted = { ...now, ...Object.fromEntries(fields.map((field) => [field, old[field]])) };
  const count = Math.max(wanted.count, fewestNodes(wanted, component, program.deployment));
  const kept = { ...wanted, count };

  const mayAddNodes = fields.includes("count") && component.role !== "standalone";
  const mostNodes = wanted.count * (mayAddNodes ? mostGrowth : 1);
  if (count > mostNodes || isSame(wanted, now) || isSame(kept, now)) return undefined;

  const statement = printStatement(component, kept, fields);
  return { name: component.name, statement, isOutgrown: count > wanted.count };
}

/** Returns undefined without limits, which each derived size has. */
function readNodes(workloads: readonly Workload[]): Nodes | undefined {
  const [first] = workloads;
  const cpu = Math.round(Number(resolvedOf(first?.limits.cpu)) * 1000);
  const memory = Number(resolvedOf(first?.limits.memory));
  if (first === undefined || !(cpu > 0 || memory > 0)) return undefined;

  const sizes = first.mounts.flatMap(({ size }) => parseQuantity(resolvedOf(size)) ?? []);
  // Compose and the chart have the disk of a query node only in this variable.
  const localGib = Number(resolvedOf(first.variables.get("LOCAL_STORAGE_SIZE")?.value)) || 0;
  return {
    count: workloads.reduce((sum, { count }) => sum + count, 0),
    cpu: cpu || 0,
    memory: memory || 0,
    disk: sizes[0] ?? localGib * gibibyte,
  };
}

/** A written value needs no second statement. */
function derivedFields(
  { name, volumes }: Component,
  { origins }: Resolved,
): readonly (keyof Nodes)[] {
  const fields = Object.keys(pathsByField) as (keyof Nodes)[];
  return fields
    .filter((field) => field !== "disk" || volumes.length > 0)
    .filter(
      (field) => origins.get(["components", name, ...pathsByField[field]])?.kind === "derived",
    );
}

/** Returns how many nodes of this size the data needs. Infinite if no number of them suffices. */
function fewestNodes(nodes: Nodes, component: Component, deployment: Deployment): number {
  const { role, requirements, volumes } = component;
  const values = valuesOf(deployment);
  const memory = nodes.memory || Number.POSITIVE_INFINITY;

  const buildsIndexes = [indexBuilder(lineOf(deployment.milvusVersion)), "standalone"].includes(
    role,
  );
  if (buildsIndexes && memory < buildBytesOf(workloadsOf(deployment), values))
    return Number.POSITIVE_INFINITY;

  const searcher = searchersOf(deployment).find((candidate) => candidate.component === component);
  if (searcher === undefined)
    return isGroupRole(role) ? Math.min(loadedCopies(values), component.count) : 1;

  const copies = Math.max(1, searcher.copies);
  const load = deploymentLoadOf(deployment);
  if (load === undefined) return copies;
  if (roomOfNode(load, memory) === 0) return Number.POSITIVE_INFINITY;

  const sizeBytes = nodes.disk || totalBytes(volumes);
  const node: Component = {
    ...component,
    requirements: { ...requirements, memory: { limit: memory } },
    volumes: volumes.slice(0, 1).map((volume) => ({ ...volume, sizeBytes })),
  };
  return nodesFor(load, node) * copies;
}

/** It has all derived values, because one that is written changes the others. */
function printStatement(
  { role, resourceGroup }: Component,
  { count, cpu, memory, disk }: Nodes,
  fields: readonly (keyof Nodes)[],
): string {
  const hasCount = fields.includes("count") && role !== "standalone";
  const settings = [
    ...(fields.includes("cpu") ? [`cpu ${formatCpu(cpu)}`] : []),
    ...(fields.includes("memory") ? [`memory ${formatBytes(memory)}`] : []),
    ...(fields.includes("disk") ? [`disk ${formatBytes(disk)}`] : []),
  ];

  const block = settings.length > 0 ? ` { ${settings.join("; ")} }` : "";
  return inGroup(resourceGroup, `${role}${hasCount ? ` x${count}` : ""}${block}`);
}

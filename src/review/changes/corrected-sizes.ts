/** Announces the derived sizes that milvusc 0.17 raised, because the former ones could not load the workloads. */

import { listed } from "../../base/text/lists.ts";
import { localFolderBytes } from "../../compiler/catalog/milvus/milvus.ts";
import { gibibyte } from "../../compiler/catalog/processes.ts";
import { deploymentLoadOf } from "../../compiler/catalog/sizing/copies.ts";
import { isKnownToTool } from "../../compiler/catalog/sizing/estimate.ts";
import type { ComponentValue, Resolved } from "../../compiler/model/origins.ts";
import { formatBytes, formatCpu } from "../../compiler/model/quantity.ts";
import { workloadsOf } from "../../compiler/model/queries.ts";
import type { Component } from "../../compiler/model/schema.ts";
import { inGroup } from "../../compiler/rules/queries.ts";
import type { ComponentChange } from "./components.ts";

/** The labels of `ComponentChange.what` that follow from a size, on any target. */
const labels = [
  ...["memory", "cpu", "cpus", "stop timeout", "volumes"],
  ...["LOCAL_STORAGE_SIZE", "storage", "sizeLimit", "ephemeral-storage"],
];

export interface CorrectedSize {
  readonly since: string;
  readonly text: string;
  readonly labels: readonly string[];
  readonly components: readonly ComponentChange[];
}

export function findCorrectedSizes(
  changes: readonly ComponentChange[],
  program: Resolved,
): readonly CorrectedSize[] {
  const { deployment } = program;
  // Earlier releases had no words for other data.
  if (!workloadsOf(deployment).every(isKnownToTool)) return [];

  const corrections = changes.flatMap((change) => {
    const component = deployment.components.find(({ name }) => name === change.name);
    const text = component && describeCorrection(change, component, program);
    return text === undefined ? [] : { since: "0.17.0", text, labels, components: [change] };
  });

  // The nodes for less data can be the very ones that the sizing tool gives to more data.
  const isWorkloadEdited = changes
    .filter((change) => corrections.every(({ components }) => !components.includes(change)))
    .some((change) => followsWorkload(change, program));
  return isWorkloadEdited ? [] : corrections;
}

function followsWorkload({ name, before, after }: ComponentChange, { origins }: Resolved): boolean {
  const [old, now] = [sizeOf(before).memory, sizeOf(after).memory];
  const origin = origins.get(["components", name, "requirements", "memory"]);
  return origin?.kind === "derived" && old > 0 && old !== now;
}

/** Returns undefined unless the old files have a size that was raised. Otherwise an edit is the cause. */
function describeCorrection(
  change: ComponentChange,
  component: Component,
  program: Resolved,
): string | undefined {
  const formerOf = (...value: ComponentValue): number | undefined => {
    const origin = program.origins.get(["components", component.name, ...value]);
    return origin?.kind === "derived" ? origin.raisedFrom : undefined;
  };
  const [old, now] = [sizeOf(change.before), sizeOf(change.after)];
  const former = {
    count: formerOf("count"),
    memory: formerOf("requirements", "memory"),
    disk: formerOf("volumes") ?? (component.volumes.length === 0 ? localFolderBytes : undefined),
  };
  const isRaised = (field: keyof typeof former): boolean =>
    old[field] === former[field] && now[field] !== old[field];

  const differences = [
    isRaised("count") && `${now.count} replicas in place of ${old.count}`,
    isRaised("memory") &&
      `${formatBytes(now.memory)} of memory in place of ${formatBytes(old.memory)}`,
    isRaised("disk") &&
      now.disk > old.disk &&
      `${formatBytes(now.disk)} for local files in place of ${formatBytes(old.disk)}`,
  ].filter((difference) => difference !== false);
  if (differences.length === 0) return undefined;

  const cpu = formerOf("requirements", "cpu");
  const hasFiles =
    component.role === "querynode" && deploymentLoadOf(program.deployment)?.diskBytes;
  const isDiskWritten = program.origins.spanOf(["components", component.name, "volumes"]);
  const settings = [
    cpu !== undefined && cpu !== component.requirements.cpu.limit && `cpu ${formatCpu(cpu)}`,
    isRaised("memory") && `memory ${formatBytes(old.memory)}`,
    hasFiles &&
      !isDiskWritten &&
      `disk ${component.volumes.length > 0 ? formatBytes(old.disk) : "off"}`,
  ].filter(Boolean);
  const head = isRaised("count") ? `${component.role} x${old.count}` : component.role;
  const statement = settings.length > 0 ? `${head} { ${settings.join("; ")} }` : head;

  return (
    `it gets ${listed(differences)}, because the former size cannot load the workload. ` +
    `To keep the old size, write \`${inGroup(component.resourceGroup, statement)}\`.`
  );
}

/** A size that the files do not have is NaN. */
function sizeOf(workloads: ComponentChange["before"]) {
  const [first] = workloads;
  return {
    count: workloads.reduce((sum, { count }) => sum + count, 0),
    memory: Number(first?.limits.memory?.text),
    disk: Number(first?.variables.get("LOCAL_STORAGE_SIZE")?.value.text) * gibibyte,
  };
}

/** The calculation that `milvusc explain` shows below a workload, and below a size that follows from it. */
import { type PrettyStyle, wrap } from "../../base/diagnostics/render/style.ts";
import { describeSaving, spareBuildersOf } from "../../catalog/sizing/builders.ts";
import {
  deploymentLoadOf,
  memoryOfNode,
  roomForCopy,
  valuesOf,
} from "../../catalog/sizing/copies.ts";
import { footprintOf, formatCount, formatGib, toolMargin } from "../../catalog/sizing/footprint.ts";
import { loaderLimits, loadOf, memoryFor, overheadBytes } from "../../catalog/sizing/load.ts";
import type { Resolved } from "../../ir/origins.ts";
import { formatAmount } from "../../ir/quantity.ts";
import { workloadsOf } from "../../ir/queries.ts";
import type { Deployment } from "../../ir/schema.ts";

const sizeSettings = [undefined, "replicas", "cpu", "memory"];

/** Returns the paragraphs for a path such as `querynode.memory`. Empty if no workload decides that value. */
export function calculationText(
  { deployment }: Resolved,
  [subject, setting]: readonly string[],
  { columns }: PrettyStyle,
): string {
  const isAbout = (role: string | undefined): boolean =>
    subject === "workload" ||
    (role !== undefined && subject === role && sizeSettings.includes(setting));

  const holder = roomForCopy(deployment, memoryOfNode)?.component.name;
  const paragraphs = [
    isAbout(holder) ? describeHolders(deployment) : [],
    isAbout(spareBuildersOf(deployment)?.role) ? describeBuilders(deployment) : [],
  ];
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map(([title, ...lines]) => {
      const wrapped = lines.flatMap((line) => wrap(line, (columns ?? Infinity) - 4).join("\n    "));
      return `\n${[title, ...wrapped].join("\n  ")}\n`;
    })
    .join("");
}

function describeHolders(deployment: Deployment): readonly string[] {
  const load = deploymentLoadOf(deployment);
  const room = roomForCopy(deployment, memoryOfNode);
  if (load === undefined || room === undefined) return [];

  const { milvusVersion } = deployment;
  const workloads = workloadsOf(deployment);
  const rows = workloads.map((workload) => {
    const { heldBytes } = loadOf([workload], milvusVersion, valuesOf(deployment));
    const rowBytes = Math.round(heldBytes / workload.vectors);
    const product = `${formatCount(workload.vectors)} rows × ${rowBytes} bytes for each row`;
    return `${workload.name ?? "data"}: ${product} = ${formatGib(heldBytes)}`;
  });

  const { component, nodes, copies } = room;
  const held = formatGib(Math.max(load.heldBytes, nodes * load.segmentBytes));
  const reserve = `${nodes} × ${formatGib(overheadBytes + load.segmentBytes)}`;
  const least = `(${held} + ${reserve}) ÷ ${loaderLimits.memory} = ${formatGib(memoryFor(load, nodes))}`;

  const { indexBytes, segmentsBytes, scalarBytes, loadingBytes } = footprintOf(
    workloads,
    milvusVersion,
  );
  const margin = `(${formatGib(indexBytes)} of indexes + ${formatGib(segmentsBytes)} of segments) × ${toolMargin}`;
  const scalars = scalarBytes > 0 ? ` + ${formatGib(scalarBytes)} of scalars` : "";

  const memory = memoryOfNode(component);
  const size = Number.isFinite(memory)
    ? `${nodes} × ${formatAmount(memory)} = ${formatAmount(nodes * memory)}`
    : `${nodes} with no memory limit`;
  return [
    "Memory needed to load the data:",
    ...rows,
    `minimum: ${least}, because each node also needs spare memory to load a segment, and Milvus stops loading ` +
      "at 90%",
    `the Milvus sizing tool recommends: ${margin}${scalars} = ${formatGib(loadingBytes)}`,
    `${component.name} has: ${size}${copies > 1 ? `, for each of ${copies} in-memory replicas` : ""}`,
  ];
}

function describeBuilders(deployment: Deployment): readonly string[] {
  const builders = spareBuildersOf(deployment);
  if (builders === undefined) return [];

  return [
    "Resources that only speed up index builds:",
    `${builders.role} doesn't keep loaded data in memory. To save ${describeSaving(builders)}, use ` +
      `\`${builders.statement}\`.`,
    "Indexes will then take longer to build after a bulk load.",
  ];
}

/** Sums up the cores, memory and disks of a cluster before and after a change. */

import { parseQuantity } from "../../ir/quantity.ts";
import { type Sized, sizeLine, sizeOf, spellOutSize } from "../../ir/size.ts";
import { resolvedOf, type Value } from "../../view/value.ts";
import type { View, Workload } from "../../view/view.ts";
import { type Snapshot, sideOf, sourcesOf } from "./files/snapshot.ts";
import type { ReportedSize } from "./reported.ts";

/**
 * Returns both totals. Undefined if the cores, the memory, the disks and the GPUs stay. `stated` are the totals of
 * `findStatedSize`, which count only if both sides have one.
 */
export function compareTotals(
  before: View,
  after: View,
  [oldStated, newStated]: readonly (string | undefined)[] = [],
): ReportedSize | undefined {
  const size =
    oldStated && newStated
      ? { before: oldStated, after: newStated }
      : { before: sumUp(before), after: sumUp(after) };

  const amountsIn = (line: string): string =>
    line.replace(/^\d+ containers?| \(\d+ without a limit\)|, not counting \w+/g, "");
  return amountsIn(size.before) === amountsIn(size.after) ? undefined : size;
}

/** Returns the lines with both totals. */
export function describeTotals(size: ReportedSize | undefined): readonly string[] {
  return size ? [`size before: ${size.before}`, `size after:  ${size.after}`].map(spellOut) : [];
}

/** If no container has a limit, the memory is a sum of requests. */
function spellOut(line: string): string {
  return spellOutSize(
    line.replace(
      / (\d+)( containers.* of memory) \(\1 without a limit\)/,
      " $1$2 requested (no limits)",
    ),
  );
}

/** Returns the total in the header of files for Helm or the operator. It has the pods that a view does not list. */
export async function findStatedSize(snapshot: Snapshot): Promise<string | undefined> {
  const { entry, resolved } = snapshot;
  const hasInstaller = (await sideOf(snapshot)).value?.values !== undefined;
  if (!hasInstaller) return undefined;

  const texts = sourcesOf(snapshot).map(({ text }) => text);
  const line = resolved
    ? (await entry.load()).size?.(resolved)
    : /^# Size: +(.*\S)/m.exec(texts.join("\n"))?.[1];
  // With own values, the header says why it has no total.
  return line !== undefined && /^\d/.test(line) ? line : undefined;
}

function sumUp({ workloads, place }: View): string {
  const running = workloads.filter(({ isTask, count }) => !isTask && count > 0);
  // One section of Pulsar's or Kafka's chart stands for several kinds of pods.
  const queue = running.find(
    ({ product = "", values }) => values !== undefined && ["pulsar", "kafka"].includes(product),
  );

  // Docker sets nothing aside for a reservation.
  const isCompose = place.project !== undefined;
  const components = running
    .filter((workload) => workload !== queue)
    .map((workload) => sizeOfWorkload(isCompose ? { ...workload, requests: {} } : workload));
  return sizeLine(sizeOf({ components })) + (queue ? `, not counting ${queue.product}` : "");
}

function sizeOfWorkload({ count, limits, requests, mounts }: Workload): Sized {
  const amountOf = (value: Value | undefined, unit = 1): number | undefined =>
    Number(resolvedOf(value)) * unit || undefined;
  const gpus = amountOf(limits.gpu ?? requests.gpu);
  // A claim may be mounted several times.
  const claims = new Map(
    mounts.flatMap(({ source, size }) => (size ? [[source.text, resolvedOf(size)] as const] : [])),
  );

  return {
    count,
    requirements: {
      cpu: { request: amountOf(requests.cpu, 1000), limit: amountOf(limits.cpu, 1000) },
      memory: { request: amountOf(requests.memory), limit: amountOf(limits.memory) },
      gpu: gpus === undefined ? undefined : { count: gpus },
    },
    volumes: [...claims.values()].map((size) => ({ sizeBytes: parseQuantity(size) ?? 0 })),
  };
}

/** The resources of a whole cluster: the sum over its containers. */
import { formatAmount } from "./quantity.ts";
import { totalBytes } from "./queries.ts";
import type { Component, Requirements } from "./schema.ts";

export interface Amount {
  /** The sum of the requests. As in Kubernetes, a missing request defaults to the limit. */
  readonly request: number;
  /** The sum of the limits. A container without a limit contributes its request. */
  readonly limit: number;
  /** The number of containers without a limit. */
  readonly unlimited: number;
}

/** The resources of all components, without load balancers and jobs. */
export interface ClusterSize {
  readonly containers: number;
  readonly cpuMillicores: Amount;
  readonly memoryBytes: Amount;
  readonly diskBytes: number;
  readonly gpus: number;
}

/** Identical containers: a component, or pods that a chart adds. */
export interface Sized extends Pick<Component, "count"> {
  readonly requirements: Pick<Requirements, "cpu" | "memory" | "gpu">;
  readonly volumes: readonly { readonly sizeBytes: number }[];
}

export function sizeOf({ components }: { readonly components: readonly Sized[] }): ClusterSize {
  const sum = (amount: (component: Sized) => number) =>
    components.reduce((total, one) => total + one.count * amount(one), 0);
  const amountOf = (what: "cpu" | "memory"): Amount => ({
    request: sum(({ requirements: { [what]: range } }) => range.request ?? range.limit ?? 0),
    limit: sum(({ requirements: { [what]: range } }) => range.limit ?? range.request ?? 0),
    unlimited: sum(({ requirements }) => (requirements[what].limit === undefined ? 1 : 0)),
  });
  return {
    containers: sum(() => 1),
    cpuMillicores: amountOf("cpu"),
    memoryBytes: amountOf("memory"),
    diskBytes: sum(({ volumes }) => totalBytes(volumes)),
    gpus: sum(({ requirements: { gpu } }) => {
      if (gpu === undefined) return 0;
      return "count" in gpu ? gpu.count : gpu.devices.length;
    }),
  };
}

/** `8 containers, 4 to 8 cores, 12Gi of memory (3 without a limit), 100Gi of disk`. */
export function sizeLine(size: ClusterSize): string {
  const { containers, cpuMillicores, memoryBytes, diskBytes, gpus } = size;
  const part = (amount: Amount, text: string, unit: string) => {
    if (amount.limit === 0) return [];
    const open = amount.unlimited === 0 ? "" : ` (${amount.unlimited} without a limit)`;
    return [`${text} ${unit}${open}`];
  };
  return [
    `${containers} ${containers === 1 ? "container" : "containers"}`,
    ...part(cpuMillicores, rangeText(cpuMillicores, formatCores), "cores"),
    ...part(memoryBytes, rangeText(memoryBytes, formatAmount), "of memory"),
    ...(diskBytes === 0 ? [] : [`${formatAmount(diskBytes)} of disk`]),
    ...(gpus === 0 ? [] : [`${gpus} GPU${gpus === 1 ? "" : "s"}`]),
  ].join(", ");
}

/** Spells out a `sizeLine` for a report. The headers of generated files store the short form. */
export function spellOutSize(line: string): string {
  return line.replace(
    /(cores|memory) \((\d+) without a limit\)/g,
    (_, unit: string, count: string) =>
      `${unit} (${count} ${count === "1" ? "container has" : "containers have"} ` +
      `no ${unit === "cores" ? "CPU" : unit} limit)`,
  );
}

export function rangeText({ request, limit }: Amount, format: (amount: number) => string): string {
  const [least, most] = [format(request), format(limit)];
  return least === most ? most : `${least} to ${most}`;
}

export function formatCores(millicores: number): string {
  return String(Math.round(millicores / 100) / 10);
}

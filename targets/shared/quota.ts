/** The lines that say what a ResourceQuota must allow. */
import { formatBytes, formatCpu } from "../../src/ir/quantity.ts";
import type { Component, Deployment, Requirements } from "../../src/ir/schema.ts";
import { type Sized, sizeLine, sizeOf } from "../../src/ir/size.ts";

/** Identical pods, at the upper end of their range. */
export interface SizedPods {
  readonly name: string;
  readonly count: number;
  readonly requirements: Pick<Requirements, "cpu" | "memory">;
}

export function mostPods({ name, count, maxCount = count, requirements }: Component): SizedPods {
  return { name, count: maxCount, requirements };
}

/** The pods of plain manifests. A Job has the size of its component. */
export function manifestPods({ components, jobs }: Deployment): readonly SizedPods[] {
  return components.flatMap((component) => [
    mostPods(component),
    ...jobs
      .filter((job) => job.component === component.name)
      .map(() => ({ ...mostPods(component), count: 1 })),
  ]);
}

const mebibyte = 2 ** 20;

const formats = {
  cpu: (millicores: number) => formatCpu(Math.ceil(millicores)),
  memory: (bytes: number) => formatBytes(Math.ceil(bytes / mebibyte) * mebibyte),
};

/** The sums have the form that `kubectl create quota --hard` takes. */
export function quotaLines(
  deployment: Deployment,
  pods: readonly SizedPods[],
  scaled: readonly Scaled[] = deployment.components,
): readonly string[] {
  const sums = (["requests", "limits"] as const).flatMap((kind) =>
    (["cpu", "memory"] as const).flatMap((what) => {
      const sum = pods.reduce((total, { count, requirements: { [what]: range } }) => {
        const amount = kind === "requests" ? (range.request ?? range.limit) : range.limit;
        return total + count * (amount ?? 0);
      }, 0);
      return sum === 0 ? [] : [`${kind}.${what}=${formats[what](sum)}`];
    }),
  );
  if (sums.length === 0) return autoscaledSize(scaled);
  const open = pods.filter(({ requirements: { cpu, memory } }) => !cpu.limit || !memory.limit);
  const names = [...new Set(open.map(({ name }) => name))].join(", ");
  return [
    ...autoscaledSize(scaled),
    `Quota:  ${sums.join(",")}, plus one more pod during an update, must fit in any ResourceQuota`,
    ...(names === ""
      ? []
      : [
          `        These pods are missing a CPU or memory limit, so add your LimitRange's defaults for them: ${names}`,
        ]),
  ];
}

export type Scaled = Sized & Pick<Component, "maxCount">;

function autoscaledSize(scaled: readonly Scaled[]): readonly string[] {
  if (scaled.every(({ maxCount }) => maxCount === undefined)) return [];
  const components = scaled.map((pods) => ({ ...pods, count: pods.maxCount ?? pods.count }));
  return [`Size:   with autoscaling, up to ${sizeLine(sizeOf({ components }))}`];
}

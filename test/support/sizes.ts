import type { Deployment } from "../../src/ir/schema.ts";

const gib = 2 ** 30;

/** Returns one line for each component: its name, replicas, cores, and GiB of memory and of local files. */
export function sizesOf({ components }: Deployment): string[] {
  return components.map(({ name, count, requirements: { cpu, memory }, volumes, confinement }) => {
    const disk = volumes[0] ?? confinement.writable?.find(({ sizeVariable }) => sizeVariable);
    return [name, count, cpu.limit / 1000, memory.limit / gib, (disk?.sizeBytes ?? 0) / gib].join(
      " ",
    );
  });
}

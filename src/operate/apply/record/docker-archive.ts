/** Keeps the archive in labels of empty volumes, named `PROJECT-milvusc-revisions-GENERATION-PART`. */

import type { Engine } from "../../cluster/docker/engine.ts";
import { failureOf } from "../../cluster/tools.ts";

/** Windows limits a command line to 32,767 characters, and a label can't be passed in any other way. */
const partLength = 24_000;

const [ownerLabel, partsLabel, contentLabel] = [
  "milvusc.revisions",
  "milvusc.parts",
  "milvusc.archive",
] as const;

interface Part {
  readonly name: string;
  readonly generation: number;
  readonly index: number;
}

/** Returns those of the engine's volumes that have a part of this project's archive, in order. */
export function selectParts(volumes: readonly string[], project: string): readonly Part[] {
  return volumes
    .flatMap((name): readonly Part[] => {
      const [, owner, generation, index] = /^(.+)-milvusc-revisions-(\d+)-(\d+)$/.exec(name) ?? [];
      return owner === project
        ? [{ name, generation: Number(generation), index: Number(index) }]
        : [];
    })
    .sort((first, second) => first.generation - second.generation || first.index - second.index);
}

/** Returns the newest generation that is complete. A run may have been killed while it wrote the next one. */
export async function readParts(engine: Engine, project: string): Promise<string | undefined> {
  const parts = selectParts(await engine.volumeNames(), project);
  const volumes = await engine.volumes(parts.map(({ name }) => name));
  const labelsOf = ({ name }: Part) => volumes.find(({ Name }) => Name === name)?.Labels;

  return [...Map.groupBy(parts, ({ generation }) => generation).values()]
    .findLast((all) => all.every((part) => Number(labelsOf(part)?.[partsLabel]) === all.length))
    ?.map((part) => labelsOf(part)?.[contentLabel])
    .join("");
}

/** Writes the next generation, and then removes the others. `labels` are options that each volume gets too. */
export async function writeParts(
  engine: Engine,
  project: string,
  packed: string,
  labels: readonly string[],
): Promise<void> {
  const { tools, program } = engine;
  const earlier = selectParts(await engine.volumeNames(), project);
  const generation = (earlier.at(-1)?.generation ?? 0) + 1;
  const count = Math.ceil(packed.length / partLength);

  for (let index = 0; index < count; index += 1) {
    const volume = `${project}-milvusc-revisions-${generation}-${index + 1}`;
    const content = packed.slice(index * partLength, (index + 1) * partLength);
    const own = [
      `${ownerLabel}=${project}`,
      `${partsLabel}=${count}`,
      `${contentLabel}=${content}`,
    ];
    const create = [program, "volume", "create"];
    const options = [...labels, ...own.map((label) => `--label=${label}`)];
    const ended = await tools.attempt([...create, ...options, volume]);
    if (ended.status !== 0) throw failureOf([...create, volume], ended);
  }
  if (earlier.length > 0)
    await tools.read([program, "volume", "rm", ...earlier.map(({ name }) => name)]);
}

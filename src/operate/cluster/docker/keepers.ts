/**
 * `docker volume prune` deletes each volume that no container mounts. A keeper is a container that never starts, and
 * mounts volumes read-only, so that they stay.
 */

import type { Command } from "../tools.ts";
import type { Engine } from "./engine.ts";
import type { Inspected } from "./objects.ts";

const keeperLabel = "milvusc.keeper";

/** Returns the command that creates a keeper. `subject` is a stopped project, or the volume of a rollback copy. */
export function createKeeper(
  { program }: Engine,
  subject: string,
  volumes: readonly string[],
  image: string,
): Command {
  return [
    ...[program, "create", `--name=${subject}-keeper`, `--label=${keeperLabel}=${subject}`],
    ...volumes.map((volume) => `--volume=${volume}:/kept/${volume}:ro`),
    ...["--network=none", "--entrypoint=true", image, "marker"],
  ];
}

/** Returns undefined for any other container. */
export function subjectOfKeeper({ Config }: Inspected): string | undefined {
  return Config?.Labels?.[keeperLabel];
}

export function findKeepers(engine: Engine, subject: string): Promise<readonly Inspected[]> {
  return engine.containers(`${keeperLabel}=${subject}`);
}

/** Returns the commands that remove these keepers, but not the named volumes that they mount. */
export function removeKeepers({ program }: Engine, keepers: readonly Inspected[]): Command[] {
  return keepers.map(({ Id }) => [program, "rm", "--volumes", Id.slice(0, 12)]);
}

/** Finds what a kill at each step of a command would leave behind, in one run instead of one run for each step. */
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { type Team, writeFiles } from "./team.ts";

export interface Kill {
  /** Such as `after: delete --raw …`. */
  readonly name: string;
  /** Gives the cluster, the Compose project and the checkout the state in which the kill has left them. */
  restore(): void;
}

/** Runs the command, and returns the kills before and after each step. Of those that leave the same state, one is kept. */
export async function recordKills(
  team: Team,
  folder: string,
  command: string,
  isStep: (request: string) => boolean,
): Promise<Kill[]> {
  const kills = new Map<string, Kill>();
  function record(name: string): void {
    const { rows, cluster, docker } = team;
    const restoreCluster = cluster.save();
    const project = docker && structuredClone({ ...docker, world: undefined });
    const files = readFiles(folder);
    function restore(): void {
      restoreCluster();
      team.rows = rows;
      if (docker) Object.assign(docker, structuredClone(project), { world: docker.world });
      rmSync(folder, { recursive: true });
      writeFiles(folder, files);
    }

    // The lock's signs of life, and the version that they give it, make no other state.
    const state = JSON.stringify(
      [[...cluster.objects], cluster.release, project, files],
      (key, value) =>
        ["seen", "changing", "resourceVersion"].includes(key)
          ? undefined
          : value instanceof Map
            ? [...value]
            : value,
    );
    kills.set(state, { name: name.slice(0, 200), restore });
  }

  let step: string | undefined;
  await team.succeed(folder, command, (request) => {
    if (step !== undefined) record(`after: ${step}`);
    step = isStep(request) ? request : undefined;
    if (step !== undefined) record(`before: ${step}`);
  });
  if (step !== undefined) record(`after: ${step}`);
  return [...kills.values()];
}

function readFiles(folder: string): Record<string, string> {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    paths.map((path) => [relative(folder, path), readFileSync(path, "utf8")]),
  );
}

/**
 * Chooses between Docker and Podman. `choose_engine` in targets/shared/scripts/backup/folder-engine.sh does the
 * same, and test/operate/scripts/backup/engine-choice.test.ts holds both against one table.
 */
import type { Ended, Machine } from "../../../base/host/machine.ts";
import { projectLabel } from "./objects.ts";

export const programs = ["docker", "podman"] as const;
export type Program = (typeof programs)[number];

/** The commands that list what a project has on an engine. A filter follows. */
export const listings = {
  containers: ["ps", "--all", "--quiet"],
  volumes: ["volume", "ls", "--quiet"],
} as const;

/**
 * Returns the engine that has containers of the project, or its volumes, or else the first that is installed. A Docker
 * that does not answer is not passed over: it may have the data, and Podman would start an empty Milvus in its place.
 */
export async function chooseProgram(
  project: string,
  run: (program: Program, words: readonly string[]) => Promise<Ended>,
): Promise<Program> {
  const filter = `--filter=label=${projectLabel}=${project}`;
  const installed = new Set(programs);

  for (const listing of [listings.containers, listings.volumes])
    for (const program of installed) {
      if (listing === listings.volumes && installed.size === 1) return program;

      const { status, output } = await run(program, [...listing, filter]);
      if (status === 0 && output.trim() !== "") return program;
      if (status === "missing") installed.delete(program);
    }
  return [...installed][0] ?? "docker";
}

/** Returns a text with the version of the engine that `apply` would choose, or would suggest in its place. */
export async function readChosenVersion(machine: Machine, project: string): Promise<string> {
  const run = (program: Program, words: readonly string[]): Promise<Ended> =>
    machine.run(program, words, { seconds: 3, bytes: 10_000 });

  if ((await chooseProgram(project, run)) === "docker") {
    const server = await run("docker", ["version", "--format={{.Server.Version}}"]);
    if (server.status === 0) return server.output;
  }

  // A starter for Podman also works on Docker. An engine that does not answer is probably as old as its client.
  const podman = await run("podman", ["--version"]);
  return podman.status === 0 ? podman.output : (await run("docker", ["--version"])).output;
}

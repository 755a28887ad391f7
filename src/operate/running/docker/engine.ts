/** Asks Docker or Podman, whichever has the project. */
import * as z from "zod/mini";
import { type Environment, failureOf, parseOutput, Tools } from "../tools.ts";
import { Info } from "./info.ts";
import { hasName, Image, Inspected, Network, projectLabel, Volume } from "./objects.ts";

const programs = ["docker", "podman"] as const;

/** So many IDs fit into one command line, also on Windows. */
export const idsAtOnce = 200;

export class Engine {
  readonly program: (typeof programs)[number];
  readonly tools: Tools;

  constructor(program: Engine["program"], environment: Environment) {
    const option = program === "docker" ? "--context" : "--connection";
    const { context } = environment;
    this.program = program;
    this.tools = new Tools(environment, context ? { [program]: [`${option}=${context}`] } : {});
  }

  info(): Promise<Info> {
    return this.tools.readAs(Info, [this.program, "info", "--format", "{{json .}}"]);
  }

  /** Returns all containers, or those with a label, whether they run or not. */
  async containers(label?: string): Promise<readonly Inspected[]> {
    const filter = label === undefined ? [] : [`--filter=label=${label}`];
    const ids = await this.#list("ps", "--all", "--quiet", "--no-trunc", ...filter);
    return (await this.#inspect("container", Inspected, ids)).map(sortMounts);
  }

  async networks(): Promise<readonly Network[]> {
    return await this.#inspect("network", Network, await this.#list("network", "ls", "--quiet"));
  }

  volumeNames(): Promise<readonly string[]> {
    return this.#list("volume", "ls", "--quiet");
  }

  /** Returns those of the volumes that exist. */
  volumes(names: readonly string[]): Promise<readonly Volume[]> {
    return this.#inspect("volume", Volume, names);
  }

  /** Returns those of the images that the engine has. */
  images(references: readonly string[]): Promise<readonly Image[]> {
    return this.#inspect("image", Image, references);
  }

  /** Returns those of the names for which the engine has no image. It asks no registry. */
  async findMissingImages(names: readonly string[]): Promise<readonly string[]> {
    const images = await this.images(names);
    if (images.length === names.length) return [];
    return names.filter((name) => !images.some((image) => hasName(image, name)));
  }

  /** Returns the last lines that a container has printed, on both streams. */
  async readLog(id: string, count: number): Promise<readonly string[]> {
    const command = [this.program, "logs", "--timestamps", `--tail=${count}`, id];
    const ended = await this.tools.attempt(command);
    if (ended.status !== 0) throw failureOf(command, ended);

    const lines = [...`${ended.output}\n${ended.errors}`.matchAll(/^(\d\S+) (.*\S.*)$/gm)];
    const time = (line: RegExpExecArray): number => Date.parse(String(line[1]));
    return lines
      .sort((first, second) => time(first) - time(second))
      .flatMap((line) => line.slice(2));
  }

  async #list(...words: readonly string[]): Promise<readonly string[]> {
    return (await this.tools.read([this.program, ...words])).split(/\s+/).filter(Boolean);
  }

  /** An object may have been removed since it was listed, and is then left out. */
  async #inspect<T>(
    kind: string,
    schema: z.ZodMiniType<T>,
    ids: readonly string[],
  ): Promise<readonly T[]> {
    const objects: T[] = [];
    for (let start = 0; start < ids.length; start += idsAtOnce) {
      const command = [this.program, kind, "inspect", ...ids.slice(start, start + idsAtOnce)];
      const ended = await this.tools.attempt(command);
      const isFailed = ended.status !== 0;
      if (isFailed && !reportsOnlyAbsence(ended.errors.split("\n")))
        throw failureOf(command, ended);
      if (!isFailed || ended.output.trim() !== "")
        objects.push(...parseOutput(z.array(schema), command, ended.output));
    }
    return objects;
  }
}

/** Returns whether each error of an engine says that an object does not exist. */
export function reportsOnlyAbsence(lines: readonly string[]): boolean {
  const remark = /^\s*$|^exit status \d+$|^Emulate Docker CLI|^WARN|level=warning/;
  const absence =
    /no such (?:container|image|network|volume|object)|image not known|network (?:\S+ )?not found/i;
  const errors = lines.filter((line) => !remark.test(line));
  return errors.length > 0 && errors.every((line) => absence.test(line));
}

/** Returns the engine that is named, or has containers of the project, or its volumes, or else the first installed. */
export async function chooseEngine(
  named: string | undefined,
  project: string,
  environment: Environment,
): Promise<Engine> {
  const namedProgram = programs.find((program) => program === named);
  if (namedProgram !== undefined) return new Engine(namedProgram, environment);

  const installed = new Set(programs.map((program) => new Engine(program, environment)));
  for (const list of [
    ["ps", "--all"],
    ["volume", "ls"],
  ])
    for (const engine of installed) {
      if (list[0] === "volume" && installed.size === 1) return engine;
      const command = [
        engine.program,
        ...list,
        "--quiet",
        `--filter=label=${projectLabel}=${project}`,
      ];
      const { status, output } = await engine.tools.attempt(command);
      if (status === 0 && output.trim() !== "") return engine;
      if (status === "missing") installed.delete(engine);
    }
  return [...installed][0] ?? new Engine("docker", environment);
}

/** Docker lists the mounts in another order each time, and two plans for the same containers must be equal. */
function sortMounts(container: Inspected): Inspected {
  const mounts = container.Mounts?.toSorted((one, other) =>
    String(one.Destination) < String(other.Destination) ? -1 : 1,
  );
  return { ...container, Mounts: mounts };
}

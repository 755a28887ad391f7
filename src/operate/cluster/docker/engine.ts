/** Asks Docker or Podman, whichever has the project. */

import * as z from "zod/mini";
import { contextOptions } from "../context.ts";
import { type Environment, failureOf, parseOutput, Tools } from "../tools.ts";
import { chooseProgram, type Program, programs } from "./choice.ts";
import { readToEnd, timeOfLine } from "./damaged-log.ts";
import { Info } from "./info.ts";
import { hasName, Image, Inspected, Network, Volume } from "./objects.ts";

/** So many IDs fit into one command line, also on Windows. */
export const idsAtOnce = 200;

export class Engine {
  readonly program: Program;
  readonly tools: Tools;

  constructor(program: Engine["program"], environment: Environment) {
    this.program = program;
    this.tools = new Tools(environment, {
      [program]: contextOptions(program, environment.context),
    });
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
  async readLog(id: string, count: number, startedAt?: number): Promise<readonly string[]> {
    const readTail = async (length: number) => {
      const command = [this.program, "logs", "--timestamps", `--tail=${length}`, id];
      const ended = await this.tools.attempt(command);
      const lines = [...`${ended.output}\n${ended.errors}`.matchAll(/^\d\S+ (.*\S.*)$/gm)].sort(
        ([first], [second]) => timeOfLine(first) - timeOfLine(second),
      );
      return { command, ended, lines, newest: timeOfLine(lines.at(-1)?.[0] ?? "") };
    };

    const { command, ended, lines } = await readToEnd(readTail, count, startedAt);
    if (ended.status !== 0) throw failureOf(command, ended);
    return lines.flatMap((line) => line.slice(1));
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

/** Returns the engine that is named, or else the one for the project. */
export async function chooseEngine(
  named: string | undefined,
  project: string,
  environment: Environment,
): Promise<Engine> {
  const chosen =
    programs.find((program) => program === named) ??
    (await chooseProgram(project, (program, words) =>
      new Engine(program, environment).tools.attempt([program, ...words]),
    ));
  return new Engine(chosen, environment);
}

/** Docker lists the mounts in another order each time, and two plans for the same containers must be equal. */
function sortMounts(container: Inspected): Inspected {
  const mounts = container.Mounts?.toSorted((one, other) =>
    String(one.Destination) < String(other.Destination) ? -1 : 1,
  );
  return { ...container, Mounts: mounts };
}

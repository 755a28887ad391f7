/** Lets Docker Compose read emitted projects, and compares the result with the intended values. */

import { rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { Resolved } from "../../src/ir/origins.ts";
import { command, type Ended, lastOf } from "../support/command.ts";
import {
  type ComposeProject,
  composeFiles,
  withExtended,
  writeComposeProject,
} from "../support/compose-project.ts";
import { differences, losses, readOutput, type Tree } from "./compose-reading.ts";
import type { ComposeTool } from "./compose-tool.ts";

/** Describes all differences; empty if there are none. */
export type Problems = readonly string[];

export class ComposeChecker {
  readonly #tool: ComposeTool;
  readonly #work: string;
  #folders = 0;

  constructor(tool: ComposeTool, work: string) {
    this.#tool = tool;
    this.#work = work;
  }

  /** Compares what Compose reads with the intended values. `change` can damage the files before, to test this check. */
  async check(one: Resolved, change = (text: string) => text): Promise<Problems> {
    const project = this.#write(one, change);
    const asked = await this.#ask(project, "--format", "json");
    rmSync(project.folder, { recursive: true });
    if (!asked.isGood || asked.errors !== "") return [lastOf(asked, 5).slice(-2000)];
    const read = readOutput(asked.output);
    return [
      ...differences(project, read),
      ...losses(one.deployment, read),
      ...lostSettings(one, read),
    ];
  }

  /** Expects no output at all: `config -q` only prints errors and warnings. */
  async accepts(one: Resolved): Promise<Problems> {
    const project = this.#write(one);
    const { isGood, output, errors } = await this.#ask(project, "-q");
    rmSync(project.folder, { recursive: true });
    return isGood && output + errors === "" ? [] : [`${output}${errors}` || "config -q fails"];
  }

  /** The images that Compose would download, sorted. */
  async images(one: Resolved): Promise<readonly string[]> {
    const project = this.#write(one);
    const { words } = this.#tool;
    const asked = [...words, "-f", project.file, "--profile", "*", "config", "--images"];
    const { output } = await command(asked);
    rmSync(project.folder, { recursive: true });
    return [...new Set(output.trim().split("\n"))].sort();
  }

  #write(one: Resolved, change = (text: string) => text): ComposeProject {
    this.#folders += 1;
    const files = composeFiles(one).map(({ path, text }) => ({ path, text: change(text) }));
    const project = writeComposeProject(join(this.#work, String(this.#folders)), files);
    const services = withExtended(project.content.services, files);
    const { include: [included] = [], ...main } = project.content;
    const part = files.find(({ path }) => path === included);
    const configs = part ? { ...main.configs, ...parse(part.text).configs } : main.configs;
    return { ...project, content: { ...main, services, configs } };
  }

  #ask({ file }: ComposeProject, ...flags: string[]): Promise<Ended> {
    return command([...this.#tool.words, "-f", file, "--profile", "*", "config", ...flags]);
  }
}

/** Finds a section in any spelling: the file spells each section in one way, but some releases of Milvus use two. */
function within(section: Tree, word: string): Tree {
  const spelled = Object.keys(section ?? {}).find(
    (one) => one.toLowerCase() === word.toLowerCase(),
  );
  return spelled === undefined ? undefined : section[spelled];
}

/** Settings that the configuration file does not contain as they were written. */
function lostSettings({ deployment: { configuration } }: Resolved, read: Tree): readonly string[] {
  const { file, settings } = configuration;
  if (file === undefined || settings.length === 0) return [];
  const [content] = Object.entries<Tree>(read.configs)
    .filter(([name]) => file.endsWith(name))
    .map(([, one]) => parse(one.content));
  return settings.flatMap(({ key, value }) => {
    const found = key.split(".").reduce(within, content);
    const [left, right] = [JSON.stringify(value), JSON.stringify(found)];
    return left === right ? [] : [`${key}: ${left} was read as ${right}`];
  });
}

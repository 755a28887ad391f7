/** Docker or Podman, whichever has the project. */
import { subjectOf } from "../../doctor/analyse.ts";
import type { Inspected } from "../../doctor/collect/inspect.ts";
import { type Environment, failureOf, jsonOf, Tools } from "../../running/tools.ts";

const programs = ["docker", "podman"] as const;

export const projectLabel = "com.docker.compose.project";

export class Engine {
  readonly program: (typeof programs)[number];
  readonly tools: Tools;

  constructor(program: Engine["program"], environment: Environment) {
    const option = program === "docker" ? "--context" : "--connection";
    const { context } = environment;
    this.program = program;
    this.tools = new Tools(environment, context ? { [program]: [`${option}=${context}`] } : {});
  }

  /** The containers with this label, whether they run or not. */
  async containers(label: string): Promise<readonly Inspected[]> {
    const list = [this.program, "ps", "--all", "--quiet", "--no-trunc", `--filter=label=${label}`];
    const ids = (await this.tools.read(list)).split(/\s+/).filter(Boolean);
    if (ids.length === 0) return [];

    const inspect = [this.program, "container", "inspect", ...ids];
    const ended = await this.tools.attempt(inspect);
    // A container may have been removed since it was listed.
    const complaints = ended.errors.trim().split("\n");
    if (ended.status !== 0 && !complaints.every((line) => /no such container/i.test(line)))
      throw failureOf(inspect, ended);
    return jsonOf(inspect, ended.output);
  }

  async subject(project: string): Promise<string> {
    type Info = { ServerVersion?: string; Name?: string; ClientInfo?: { Context?: string } };
    const info = await this.tools.readJson<Info>([this.program, "info", "--format", "{{json .}}"]);
    const context = this.tools.environment.context ?? (info.ClientInfo?.Context || undefined);
    const platform = { tool: this.program, context };
    return subjectOf({ platform, place: project, files: undefined });
  }
}

/** Without `named`, the engine that has containers of the project, or else the first that is installed. */
export async function chooseEngine(
  named: string | undefined,
  project: string,
  environment: Environment,
): Promise<Engine> {
  const engines = programs
    .filter((program) => program === (named ?? program))
    .map((program) => new Engine(program, environment));

  const installed: Engine[] = [];
  for (const engine of engines) {
    const filter = `--filter=label=${projectLabel}=${project}`;
    const { status, output } = await engine.tools.attempt([
      engine.program,
      "ps",
      "--all",
      "--quiet",
      filter,
    ]);
    if (status === 0 && output.trim() !== "") return engine;
    if (status !== "missing") installed.push(engine);
  }
  return installed[0] ?? (engines[0] as Engine);
}

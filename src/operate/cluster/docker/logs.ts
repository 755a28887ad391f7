/** Chooses the commands that print the logs of a Compose project's containers. */

import { formatExactTime } from "../../../base/host/machine.ts";
import type { LogCommand, LogOptions } from "../components.ts";
import type { Container } from "../observations/observations.ts";
import { labelOf } from "./objects.ts";
import { composeWords, type EngineContainer, nameServices, type Project } from "./project.ts";

/** Returns one command if `chosen` are whole services of `all`, and otherwise one for each container. */
export function listLogCommands(
  project: Project,
  all: readonly EngineContainer[],
  chosen: readonly Container[],
  options: LogOptions,
): readonly LogCommand[] {
  const services = nameServices(chosen);
  const replicas = all.filter(({ service }) => services.includes(service));
  if (replicas.length === chosen.length && !options.isPrevious)
    return [askCompose(project, [...listFlags(options), ...services])];

  return replicas
    .filter(({ name }) => chosen.some((container) => container.name === name))
    .map((container) => askForContainer(project, container, options));
}

/** Docker has one log for all runs of a container, so the earlier runs are the lines before its last start. */
function askForContainer(
  project: Project,
  { name, service, state, startedAt, raw }: EngineContainer,
  options: LogOptions,
): LogCommand {
  const isRunning = state === "running" || state === "paused";
  const until = options.isPrevious && isRunning ? startedAt : undefined;
  // Docker takes the tail first, and would then drop all of it for being too new.
  const flags =
    until === undefined
      ? listFlags(options)
      : [...listFlags({ ...options, tail: undefined }), `--until=${formatExactTime(until)}`];

  // Unlike Docker itself, Compose prints standard error with the other lines. podman-compose has no `--index`.
  const index = labelOf(raw, "container-number");
  const command =
    project.hasDockerCompose && index !== undefined
      ? askCompose(project, [...flags, `--index=${index}`, service])
      : { command: [project.engine.program, "logs", ...flags, name] };
  return { ...command, lastLines: until === undefined ? undefined : options.tail };
}

function listFlags({ follows, tail, since }: LogOptions): readonly string[] {
  return [
    ...(follows ? ["--follow"] : []),
    ...(tail === undefined ? [] : [`--tail=${tail}`]),
    ...(since === undefined ? [] : [`--since=${typeof since === "number" ? `${since}s` : since}`]),
  ];
}

/** Docker Compose finds the containers by the project's name, so it needs neither the files nor their passwords. */
function askCompose(project: Project, words: readonly string[]): LogCommand {
  const { hasDockerCompose, engine, name, folder } = project;
  return hasDockerCompose
    ? { command: [engine.program, "compose", `--project-name=${name}`, "logs", ...words] }
    : { command: [...composeWords(project), "logs", ...words], cwd: folder };
}

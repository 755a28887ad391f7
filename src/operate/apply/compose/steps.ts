/** The commands that change a Compose project. None of them deletes a volume. */
import { composeUp } from "../../../compiler/emit/steps.ts";
import { reportsOnlyAbsence } from "../../running/docker/engine.ts";
import type { Network } from "../../running/docker/objects.ts";
import { commandText, Failure } from "../../running/tools.ts";
import { type Step, stepOf } from "../installer.ts";
import { isStore } from "./leftovers.ts";
import { type EngineContainer, type Project, selectServices } from "./project.ts";

const retrySeconds = 5;
const idLength = 12;

/** Returns the steps that stop containers. Milvus stops before its stores, so that it can still write to them. */
export function stopContainers(
  project: Project,
  containers: readonly EngineContainer[],
): readonly Step[] {
  return [
    containers.filter((container) => !isStore(container)),
    containers.filter(isStore),
  ].flatMap((stage) =>
    runOnIds(
      project,
      ["stop"],
      stage.map(({ raw }) => raw.Id),
    ),
  );
}

/** Returns the steps that stop and remove containers. */
export function removeContainers(
  project: Project,
  containers: readonly EngineContainer[],
): readonly Step[] {
  return [...stopContainers(project, containers), ...removeDependentsFirst(project, containers)];
}

function removeDependentsFirst(
  project: Project,
  containers: readonly EngineContainer[],
): readonly Step[] {
  const needed = containers.filter((container) =>
    containers.some((other) => requires(other, container)),
  );
  const ids = containers
    .filter((container) => !needed.includes(container))
    .map(({ raw }) => raw.Id);
  return ids.length === 0
    ? []
    : [...runOnIds(project, ["rm"], ids), ...removeDependentsFirst(project, needed)];
}

function requires(dependent: EngineContainer, { raw }: EngineContainer): boolean {
  return dependent.raw.Dependencies?.includes(raw.Id) === true;
}

/** Returns these containers with those of `candidates` without which Podman does not remove them. */
export function addDependents(
  containers: readonly EngineContainer[],
  candidates: readonly EngineContainer[],
): readonly EngineContainer[] {
  const dependents = candidates.filter(
    (candidate) =>
      !containers.includes(candidate) &&
      containers.some((container) => requires(candidate, container)),
  );
  return dependents.length === 0
    ? containers
    : addDependents([...containers, ...dependents], candidates);
}

/** Returns the step that removes networks. The engine refuses one on which a container runs. */
export function removeNetworks(project: Project, networks: readonly Network[]): readonly Step[] {
  return runOnIds(
    project,
    ["network", "rm"],
    networks.map(({ id }) => id),
  );
}

/** An ID is never used twice, so the command reaches only what the plan saw. An object that is gone is no error. */
function runOnIds(
  { engine }: Project,
  verb: readonly string[],
  ids: readonly string[],
): readonly Step[] {
  const shortIds = ids.map((id) => id.slice(0, idLength));
  const step = stepOf(engine.tools, [engine.program, ...verb, ...shortIds]);
  const run = async (): Promise<void> => {
    try {
      await step.run();
    } catch (error) {
      const isGone =
        error instanceof Failure &&
        reportsOnlyAbsence(error.details.filter((line) => !shortIds.includes(line)));
      if (!isGone) throw error;
    }
  };
  return ids.length === 0 ? [] : [{ ...step, run }];
}

/** Returns the step that gives services new containers, although Compose sees no reason. */
export function recreateServices(
  { engine, folder }: Project,
  services: readonly string[],
): readonly Step[] {
  const command = [
    engine.program,
    "compose",
    "up",
    "--no-start",
    "--force-recreate",
    "--no-deps",
    ...services,
  ];
  return services.length === 0 ? [] : [stepOf(engine.tools, command, folder)];
}

/**
 * Returns the step that runs `up`. Compose gives up as soon as a container restarts or is unhealthy, and does not start
 * those that depend on it. That is normal on a busy machine and after an undo, so the step tries again.
 */
export function startServices(project: Project): Step {
  const { engine, folder: cwd, hasDockerCompose } = project;
  const { tools, program } = engine;
  const { machine, seconds } = tools.environment;
  const up = composeUp.slice(1).filter((word) => hasDockerCompose || word !== "--wait");
  const command = [program, ...up, ...selectServices(project)];

  const run = async (signal?: AbortSignal): Promise<void> => {
    const deadline = machine.now() + seconds;
    for (;;) {
      try {
        return await tools.change(command, {
          cwd,
          signal,
          seconds: Math.ceil(deadline - machine.now()),
        });
      } catch (error) {
        const mayHeal =
          error instanceof Failure && error.details.some((line) => line.endsWith(" is unhealthy"));
        if (!mayHeal) throw error;

        await machine.wait(retrySeconds);
        tools.stopIfInterrupted();
        if (signal?.aborted || machine.now() >= deadline) throw error;
      }
    }
  };
  return { text: commandText(command), isWatched: true, run };
}

/** The commands that change a Compose project. None of them deletes a volume. */

import { composeUp, finalStopSeconds } from "../../../../targets/shared/steps.ts";
import type { Network } from "../../cluster/docker/objects.ts";
import {
  composeWords,
  type EngineContainer,
  type Project,
  selectServices,
} from "../../cluster/docker/project.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { isStore } from "./leftovers.ts";

const idLength = 12;

/** `final`: no Milvus is left that could take their work over. */
type Stop = "usual" | "final";

/** Returns the steps that stop containers. Milvus stops before its stores, so that it can still write to them. */
export function stopContainers(
  project: Project,
  containers: readonly EngineContainer[],
  stop: Stop,
): readonly Step[] {
  const limit = stop === "final" ? ["-t", String(finalStopSeconds)] : [];
  const others = containers.filter((container) => !isStore(container));
  return [
    ...runOnIds(project, ["stop", ...limit], others.map(identify)),
    ...runOnIds(project, ["stop"], containers.filter(isStore).map(identify)),
  ];
}

/** Returns the steps that stop and remove containers. */
export function removeContainers(
  project: Project,
  containers: readonly EngineContainer[],
  stop: Stop = "usual",
): readonly Step[] {
  return [
    ...stopContainers(project, containers, stop),
    ...removeDependentsFirst(project, containers),
  ];
}

function removeDependentsFirst(
  project: Project,
  containers: readonly EngineContainer[],
): readonly Step[] {
  const needed = containers.filter((container) =>
    containers.some((other) => requires(other, container)),
  );
  const free = containers.filter((container) => !needed.includes(container)).map(identify);
  return free.length === 0
    ? []
    : [...runOnIds(project, ["rm"], free), ...removeDependentsFirst(project, needed)];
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
  return runOnIds(project, ["network", "rm"], networks);
}

type Identity = Pick<Network, "id" | "name">;

function identify({ raw, name }: EngineContainer): Identity {
  return { id: raw.Id, name };
}

function runOnIds(
  { engine }: Project,
  verb: readonly string[],
  objects: readonly Identity[],
): readonly Step[] {
  const ids = objects.map(({ id }) => id.slice(0, idLength));
  const names = objects.map(({ name }) => name);
  const command = [engine.program, ...verb];
  return ids.length === 0 ? [] : [{ action: "run-on-ids", command, ids, names }];
}

/** Returns the step that gives services new containers, although Compose sees no reason. */
export function recreateServices(project: Project, services: readonly string[]): readonly Step[] {
  const command = [
    ...composeWords(project),
    "up",
    "--no-start",
    "--force-recreate",
    "--no-deps",
    ...services,
  ];
  return services.length === 0 ? [] : [commandStep(command, project.folder)];
}

/** Returns the step that runs `up`. */
export function startServices(project: Project): Step {
  const { folder: cwd, hasDockerCompose } = project;
  const up = composeUp.slice(2).filter((word) => hasDockerCompose || word !== "--wait");
  const command = [...composeWords(project), ...up, ...selectServices(project)];
  return { action: "start-services", command, cwd };
}

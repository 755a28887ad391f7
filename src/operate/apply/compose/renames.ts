/** Compose takes a renamed service for a new one, and would start it beside its predecessor, on the same disk. */

import { fieldsOf, isSame } from "../../../base/fields.ts";
import { toolText } from "../../../base/text/shell.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import {
  type EngineContainer,
  type Inventory,
  isActive,
  listStartedServices,
  type Project,
} from "../../cluster/docker/project.ts";
import { identityOf } from "../../cluster/system.ts";
import type { Refusal } from "../installer.ts";
import { resolveFolder } from "../record/docker.ts";
import { isStore, type Leftovers } from "./leftovers.ts";

/** Returns the containers of other services of the project that have the disk or the name of an emitted one. */
export function findPredecessors(
  project: Project,
  { containers }: Inventory,
): readonly EngineContainer[] {
  const services = listStartedServices(project, project.built.view);
  const isNew = ({ name }: Workload): boolean =>
    !containers.some(({ service }) => service === name);

  const precedes = (container: EngineContainer, service: Workload): boolean => {
    if (container.name === readContainerName(service)) return true;

    // The nodes of several resource groups share the volume of their log files.
    const isSameRole = identityOf(container).component === service.component && isNew(service);
    return (isStore(container) || isSameRole) && sharesDisk(project, container, service);
  };
  return containers
    .filter(({ service }) => !project.emitted.includes(service))
    .filter((container) => services.some((service) => precedes(container, service)));
}

/** Returns whether a plain `up` has created the same server again. The two are then no members of one store. */
export function hasSuccessor(
  predecessor: EngineContainer,
  containers: readonly EngineContainer[],
): boolean {
  const describe = (container: EngineContainer) => [
    identityOf(container).component,
    container.image,
    container.mounts
      .filter(({ kind }) => kind !== "none")
      .map(({ source }) => source)
      .sort(),
  ];
  return containers.some((container) => isSame(describe(container), describe(predecessor)));
}

export function readContainerName({ definition }: Workload): unknown {
  return fieldsOf(definition).container_name;
}

function sharesDisk(project: Project, container: EngineContainer, service: Workload): boolean {
  const locate = (kind: string, source: string): string =>
    kind === "folder" ? resolveFolder(project, source) : source;
  const wanted = service.mounts
    .filter(({ kind, isReadOnly }) => (kind === "volume" || kind === "folder") && !isReadOnly)
    .map(({ kind, source }) => locate(kind, currentText(source)));

  return container.mounts.some(
    ({ kind, source, isReadOnly }) => !isReadOnly && wanted.includes(locate(kind, source)),
  );
}

/** Returns a refusal if a container that `apply` may not remove has the disk or the name of a service. */
export function refuseRivals(
  project: Project,
  inventory: Inventory,
  { removedFirst }: Leftovers,
): readonly Refusal[] {
  const { program, tools } = project.engine;
  const tool = toolText(program, tools.environment.context);
  const services = listStartedServices(project, project.built.view);

  const writer = findPredecessors(project, inventory)
    .filter(
      (container) => isActive(container) && isStore(container) && !removedFirst.includes(container),
    )
    .find((container) => services.some((service) => sharesDisk(project, container, service)));
  if (writer !== undefined)
    return [
      {
        code: "data-in-use",
        reason:
          `container "${writer.name}" isn't defined in the cluster file, but it's using a volume or ` +
          "folder that this Milvus cluster needs for its data",
        remedy: [
          "If this Milvus cluster replaces that container, stop the container first:",
          `  ${tool} stop ${writer.name}`,
        ],
      },
    ];

  const isInTheWay = (container: EngineContainer, service: Workload): boolean =>
    container.name === readContainerName(service) &&
    !(container.project === project.name && container.service === service.name);
  return [...inventory.containers, ...inventory.outsiders]
    .filter((container) => !removedFirst.includes(container))
    .filter((container) => services.some((service) => isInTheWay(container, service)))
    .map(({ name }) => ({
      code: "occupied-container-name",
      reason: `the container name "${name}" is already taken`,
      remedy: [
        "Change `container-name` in the cluster file, or rename the existing container:",
        `  ${tool} rename ${name} ${name}-old`,
      ],
    }));
}

/** Compares what the engine has with the files, and sorts each container and network by what happens to it. */

import { type Fields, fieldsOf, isSame, without } from "../../../base/fields.ts";
import { sideOf } from "../../../review/changes/files/snapshot.ts";
import { roleOf } from "../../../view/cluster/commands.ts";
import { fileOf, type YamlFile } from "../../../view/node.ts";
import { known } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { followMove, isMilvus } from "../../cluster/docker/containers.ts";
import { runsOn } from "../../cluster/docker/info.ts";
import { hasLostFiles } from "../../cluster/docker/origin.ts";
import { hasComposeName, isProvablyOurs } from "../../cluster/docker/ownership.ts";
import {
  type EngineContainer,
  type Inventory,
  isActive,
  listServices,
  listStartedServices,
  nameServices,
  type Project,
  readServices,
} from "../../cluster/docker/project.ts";
import { needsNewContainers } from "./differences.ts";
import { askCompose, type Forecast } from "./dry-run.ts";
import {
  findHalfMade,
  findServicesWithoutDisk,
  isStore,
  type Leftovers,
  sortLeftovers,
} from "./leftovers.ts";
import { findNetworkChanges, isAttached, type NetworkChange } from "./networks.ts";
import { findPredecessors, hasSuccessor } from "./renames.ts";
import { writeRunningFile } from "./running-file.ts";
import type { Wanted } from "./wanted.ts";

export interface ProjectComparison {
  readonly wanted: Wanted;
  readonly inventory: Inventory;
  /** The emitted services that `up` starts, and their containers. */
  readonly services: readonly Workload[];
  readonly containers: readonly EngineContainer[];
  /** Undefined if they have no containers. */
  readonly forecast: Forecast | undefined;
  /** The services that get new containers, and those of them for which Compose must be forced. */
  readonly replaced: readonly string[];
  readonly forced: readonly string[];
  readonly networkChanges: readonly NetworkChange[];
  readonly leftovers: Leftovers;
  /** The containers of Milvus that run in the project, and are neither in its files nor provably ours. */
  readonly strangers: readonly EngineContainer[];
  /** Undefined if nothing is installed. */
  readonly running: Running | undefined;
}

interface Running {
  readonly file: YamlFile;
  readonly view: View | undefined;
}

/** Returns the containers whose service is in none of the project's files, or now belongs to the application. */
export function findOrphans(project: Project, inventory: Inventory): readonly EngineContainer[] {
  const renamed = findPredecessors(project, inventory).filter(isProvablyOurs);
  const services = listServices(project.whole).map(({ name }) => name);
  return inventory.containers.filter(
    (container) => !services.includes(container.service) || renamed.includes(container),
  );
}

/** Returns a document of running containers as a file, and what it deploys. */
export async function readRunning({ built }: Project, document: Fields): Promise<Running> {
  const file = fileOf({ name: "the running containers", text: "" }, [document]);
  return { file, view: (await sideOf({ ...built.snapshot, files: [file] })).view };
}

/** Returns how the engine differs from the files. It changes nothing. */
export async function compareProject(
  project: Project,
  wanted: Wanted,
  inventory: Inventory,
): Promise<ProjectComparison> {
  const { view } = wanted;
  const services = listStartedServices(project, view);
  const named = inventory.containers.filter(({ service }) =>
    services.some(({ name }) => name === service),
  );
  const halfMade = findHalfMade(named);
  const containers = named.filter((container) => !halfMade.includes(container));
  for (const container of inventory.containers) followRename(project, container);
  const orphans = findOrphans(project, inventory);

  const forecast =
    containers.length === 0
      ? undefined
      : await askCompose(project, wanted.invocation, containers, halfMade);
  const networkChanges = findNetworkChanges(
    view,
    services,
    inventory.networks,
    forecast?.removedNetworks ?? [],
  );

  // A role that was stopped for its successor says nothing about the cluster any more.
  const hasMilvus = containers.some(({ raw }) => isMilvus(raw));
  const isPart = (orphan: EngineContainer): boolean =>
    runsRole(orphan) ? isActive(orphan) || !hasMilvus : isStore(orphan) || isProvablyOurs(orphan);
  const predecessors = findPredecessors(project, inventory);
  const parts = [...containers, ...orphans.filter(hasComposeName).filter(isPart)].filter(
    (part) => !(predecessors.includes(part) && hasSuccessor(part, containers)),
  );
  const document = writeRunningFile(project, view, parts, inventory);
  const actual = (await readRunning(project, document)).view;
  const leftovers = sortLeftovers(orphans, {
    prunes: project.engine.tools.environment.prunes,
    mode: view.mode,
    withoutDisk: findServicesWithoutDisk(actual, orphans),
    predecessors,
  });

  const detached = nameServices(
    containers.filter((container) =>
      networkChanges.some(({ network }) => isAttached(container, network)),
    ),
  );
  const byCompose = forecast?.replaced ?? findDiffering(document, view, containers);
  const forced = services.flatMap((service) => {
    const { name } = service;
    const own = containers.filter((container) => container.service === name);
    const isCovered = own.length === 0 || detached.includes(name) || byCompose.includes(name);
    const mayBeForced = forecast?.replaced !== undefined && !isCovered;
    return mayBeForced && needsNewContainers(service, fieldsOf(readServices(document)[name]), own)
      ? name
      : [];
  });

  const comparison = {
    wanted,
    inventory,
    services,
    containers,
    forecast,
    forced,
    networkChanges,
    leftovers: { ...leftovers, removedFirst: [...halfMade, ...leftovers.removedFirst] },
    replaced: [...new Set([...byCompose, ...detached, ...forced])],
    strangers: orphans.filter(
      (orphan) => runsRole(orphan) && isActive(orphan) && !isProvablyOurs(orphan),
    ),
  };
  const isInstalled = containers.length > 0 || parts.some(runsRole);
  const running = isInstalled
    ? await readRunning(project, alignWithSteps(document, actual, comparison))
    : undefined;
  return { ...comparison, running };
}

function runsRole({ command }: EngineContainer): boolean {
  return roleOf(command.map((word) => known(word))) !== undefined;
}

/** After a checkout was renamed with its data folders inside, the mounts still name the former path. */
function followRename({ engine, info, paths, folder }: Project, container: EngineContainer): void {
  const { machine } = engine.tools.environment;
  if (runsOn(info, machine.name) && hasLostFiles(container.raw, machine))
    followMove(container, paths.resolve(folder), machine);
}

function findDiffering(
  document: Fields,
  view: View,
  containers: readonly EngineContainer[],
): readonly string[] {
  const define = (file: unknown, name: string): Fields =>
    without(fieldsOf(readServices(file)[name]), "scale");
  return nameServices(containers).filter(
    (name) => !isSame(define(document, name), define(view.root.value, name)),
  );
}

/**
 * Returns the document of the containers so that it differs from the files exactly where the steps change something.
 * The ranks of the plan come from that difference.
 */
function alignWithSteps(
  document: Fields,
  actual: View | undefined,
  comparison: Omit<ProjectComparison, "running">,
): Fields {
  const { wanted, replaced, networkChanges, leftovers, containers } = comparison;
  const written = readServices(wanted.view.root.value);
  const going = nameServices([
    ...leftovers.removedFirst,
    ...leftovers.removedLast,
    ...leftovers.stopped,
  ]);
  const hasMilvus = containers.some(({ raw }) => isMilvus(raw));
  const findDefinition = (view: View | undefined, name: string): unknown =>
    view && listServices(view).find((service) => service.name === name)?.definition;

  const services = Object.entries(readServices(document)).flatMap(([name, service]) => {
    const isOurs = comparison.services.some((other) => other.name === name);
    if (!Object.hasOwn(written, name) || (going.includes(name) && !isOurs)) {
      const workload = actual?.workloads.find((other) => other.name === name);
      const isInUse = actual?.stores.some(({ workloads }) => workloads.includes(name));
      const counts =
        going.includes(name) || isInUse || (workload?.product === "milvus" && !hasMilvus);
      return workload && counts ? [[name, service]] : [];
    }
    if (!replaced.includes(name))
      return [
        [name, { ...written[name], ...(service.scale !== undefined && { scale: service.scale }) }],
      ];

    // The engine does not show each field of a service.
    const isOnChangedNetwork = networkChanges.some(
      ({ key, before, after }) => key in fieldsOf(service.networks) && !isSame(before, after),
    );
    const isExplained =
      isOnChangedNetwork ||
      !isSame(findDefinition(actual, name), findDefinition(wanted.view, name));
    return [[name, isExplained ? service : { ...service, definition: "earlier" }]];
  });

  const networks = Object.fromEntries(networkChanges.map(({ key, before }) => [key, before]));
  return {
    ...document,
    services: Object.fromEntries(services),
    networks: { ...fieldsOf(document.networks), ...networks },
  };
}

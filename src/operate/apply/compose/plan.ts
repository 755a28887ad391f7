/** Turns the comparison of a Compose project into the lines, refusals and steps of a plan. */

import { renderNotice } from "../../../base/diagnostics/notice.ts";
import { fieldsOf } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { toolText } from "../../../base/text/shell.ts";
import { currentText } from "../../../view/value.ts";
import { isMilvus } from "../../cluster/docker/containers.ts";
import type { Network } from "../../cluster/docker/objects.ts";
import {
  type EngineContainer,
  listServices,
  nameServices,
  type Project,
  readServices,
} from "../../cluster/docker/project.ts";
import { changedFields, type FieldChange, inObject, objectEffect } from "../fields.ts";
import { type Installed, objectChange, type Refusal } from "../installer.ts";
import type { Step } from "../steps/step.ts";
import { describeTakeOver } from "./checkouts.ts";
import type { ProjectComparison } from "./comparison.ts";
import { describeDifferences } from "./differences.ts";
import { describeContainer } from "./leftovers.ts";
import { findOtherUsers, isAttached, sortLeftoverNetworks } from "./networks.ts";
import { isStarted } from "./progress.ts";
import {
  addDependents,
  recreateServices,
  removeContainers,
  removeNetworks,
  startServices,
  stopContainers,
} from "./steps.ts";

/** Returns what is installed, and the steps that make it what the files say. */
export function planProject(project: Project, comparison: ProjectComparison): Installed {
  const { wanted, inventory, containers, forecast, leftovers, running, replaced } = comparison;
  const { prunes } = project.engine.tools.environment;
  const removed = [...leftovers.removedFirst, ...leftovers.removedLast];
  const ours = [...containers, ...removed];
  const remaining = [project.whole, wanted.view].flatMap(listServices);
  const networks = sortLeftoverNetworks(project.name, inventory, ours, remaining, prunes);

  const steps = listSteps(project, comparison, networks.removed);
  const documents = [running?.file, wanted.merged].flatMap((file) => file ?? []);
  return {
    missing: findMissing(comparison),
    unstarted: findUnstarted(comparison),
    before: running && [running.file],
    ...(wanted.merged && { after: [wanted.merged] }),
    changes: findStopped(comparison).map((name) => ({
      ...objectChange(name, "will be started"),
      why: "It isn't running at the moment.",
    })),
    fields:
      running === undefined || steps.length === 0
        ? []
        : [...describeServices(project, comparison), ...describeNetworks(comparison)],
    notes:
      steps.length === 0 ? [] : describeTakeOver(project, containers, replaced).map(renderNotice),
    refusals:
      steps.length === 0
        ? []
        : [
            ...refuseStrangers(project, comparison),
            ...refuseSharedNetworks(project, comparison, ours),
          ],
    removed: [
      ...removed.map(describeContainer),
      ...networks.removed.map(({ name }) => `Network ${name}`),
    ],
    kept: [...leftovers.kept, ...networks.kept],
    unchecked: forecast?.unchecked ?? [],
    steps,
    sources: documents.map(({ source, documents: [root] }) => ({
      name: source.name,
      text: JSON.stringify(root?.value, null, 1),
    })),
    isSettled: ({ code }) =>
      code === "left-in-place" || (code === "older-patch" && !hasOtherMilvusRun(comparison)),
  };
}

function listSteps(
  project: Project,
  comparison: ProjectComparison,
  leftoverNetworks: readonly Network[],
): readonly Step[] {
  const { services, containers, forecast, replaced, forced, networkChanges, leftovers } =
    comparison;
  const changedNetworks = networkChanges.map(({ network }) => network);
  const isInTheWay = (container: EngineContainer): boolean =>
    changedNetworks.some((network) => isAttached(container, network));
  const isCurrent =
    forecast?.isIdle === true &&
    replaced.length + changedNetworks.length === 0 &&
    services.every((service) => isStarted(service, containers));

  const others = [...containers, ...leftovers.removedLast];
  const first = addDependents([...leftovers.removedFirst, ...others.filter(isInTheWay)], others);
  const last = [
    ...removeContainers(
      project,
      leftovers.removedLast.filter((container) => !first.includes(container)),
    ),
    ...removeNetworks(project, leftoverNetworks),
  ];
  return [
    ...stopContainers(project, leftovers.stopped, "final"),
    ...removeContainers(project, first),
    ...removeNetworks(project, changedNetworks),
    ...recreateServices(project, forced),
    ...(isCurrent ? [] : [startServices(project)]),
    ...last.map((step, index): Step => (index === 0 ? { ...step, needsReadyCluster: true } : step)),
  ];
}

function findMissing({ running, inventory: { containers } }: ProjectComparison): readonly string[] {
  const names = running?.view?.workloads.map(({ name }) => name) ?? [];
  return names.filter((name) => !containers.some(({ service }) => service === name));
}

function findUnstarted({ inventory: { containers } }: ProjectComparison): readonly string[] {
  const started = nameServices(containers.filter(({ startedAt }) => startedAt !== undefined));
  return nameServices(containers).filter((name) => !started.includes(name));
}

/** The installed services that are only started. */
function findStopped({
  services,
  containers,
  replaced,
  running,
}: ProjectComparison): readonly string[] {
  return (running?.view?.workloads ?? [])
    .filter(
      ({ name }) => services.some((service) => service.name === name) && !replaced.includes(name),
    )
    .filter((service) => !isStarted(service, containers))
    .map(({ name }) => name);
}

function describeServices(
  { built }: Project,
  { services, running, replaced, forecast }: ProjectComparison,
): readonly FieldChange[] {
  const emitted = readServices(built.view.files[0]?.documents[0]?.value);
  const installed = running?.view === undefined ? [] : listServices(running.view);

  return services.flatMap((service) => {
    const { name } = service;
    const before = installed.find((other) => other.name === name);
    if (before === undefined) return objectEffect(name, "new", "+");

    const lines = describeDifferences(before, service, fieldsOf(emitted[name]));
    if (replaced.includes(name))
      return lines.length > 0 ? lines : objectEffect(name, "container will be recreated");
    return forecast?.restarted.includes(name)
      ? [...lines, objectEffect(name, "may restart along with its dependencies")]
      : lines;
  });
}

function describeNetworks({
  services,
  inventory,
  networkChanges,
}: ProjectComparison): readonly FieldChange[] {
  const wanted = services
    .flatMap(({ networks }) => networks)
    .filter(({ isExternal }) => !isExternal);
  const added = [...new Set(wanted.map(({ name }) => currentText(name)))].filter(
    (name) => !inventory.networks.some((network) => network.name === name),
  );
  const changed = networkChanges.flatMap(({ network: { name }, before, after }) => {
    const lines = changedFields({ internal: false, ...before }, { internal: false, ...after });
    return lines.length > 0
      ? inObject(`Network ${name}`, lines)
      : objectEffect(`Network ${name}`, "will be recreated");
  });
  return [...added.map((name) => objectEffect(`Network ${name}`, "created", "+")), ...changed];
}

/** Whether a container of Milvus with another image than that of the files has ever started. */
function hasOtherMilvusRun({ services, inventory }: ProjectComparison): boolean {
  const images = services.map(({ image }) => currentText(image));
  return inventory.containers.some(
    ({ raw, image, startedAt }) =>
      isMilvus(raw) && startedAt !== undefined && !images.some((wanted) => image.endsWith(wanted)),
  );
}

function printCommand(
  { engine }: Project,
  verb: string,
  containers: readonly EngineContainer[],
): string {
  const program = toolText(engine.program, engine.tools.environment.context);
  return `  ${program} ${verb} ${containers.map(({ name }) => name).join(" ")}`;
}

function refuseStrangers(project: Project, { strangers }: ProjectComparison): readonly Refusal[] {
  if (strangers.length === 0) return [];
  return [
    {
      code: "second-milvus",
      reason:
        "the Compose project has a Milvus container that isn't in its Compose files " +
        `(${listed(strangers.map(({ name }) => name))})`,
      remedy: [
        "Two Milvus instances that use the same data stores will corrupt the data. If this Milvus cluster " +
          "replaces that container, stop the container first:",
        printCommand(project, "stop", strangers),
      ],
    },
  ];
}

/** Compose would stop Milvus, and then fail to remove the network. */
function refuseSharedNetworks(
  project: Project,
  { networkChanges, inventory }: ProjectComparison,
  ours: readonly EngineContainer[],
): readonly Refusal[] {
  return networkChanges.flatMap(({ network }) => {
    const users = findOtherUsers(network, inventory, ours);
    if (users.length === 0) return [];

    const names = listed(users.map(({ name }) => name));
    return {
      code: "network-in-use",
      reason: `network "${network.name}" has to be recreated, but other containers are connected to it (${names})`,
      remedy: [
        "Disconnect those containers as shown below and run `milvusc apply`. Then recreate them, " +
          "so that they join the new network:",
        ...users.map((user) => printCommand(project, `network disconnect ${network.name}`, [user])),
      ],
    };
  });
}

/** Finds what would stop `up` halfway, from what the engine and this machine tell. It pulls and creates nothing. */

import { checkFileName } from "../../../../targets/compose/names.ts";
import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { fieldsOf, listOf } from "../../../base/fields.ts";
import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { formatAmount } from "../../../ir/quantity.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { isPodman, isSnap, runsOn, sharesFiles } from "../../cluster/docker/info.ts";
import { forbidsNewPrivileges, isNoNewPrivileges } from "../../cluster/docker/ownership.ts";
import {
  type EngineContainer,
  isActive,
  listServices,
  type Project,
  readServices,
} from "../../cluster/docker/project.ts";
import type { Findings, Refusal } from "../installer.ts";
import type { ProjectComparison } from "./comparison.ts";
import { isShortName, listImages, shortNameRemedy } from "./images.ts";
import { isStarted } from "./progress.ts";
import { warnOfQuickStart } from "./quick-start.ts";
import { refuseRivals } from "./renames.ts";

const notice = defineNotices({
  "short-image-names": {
    effect: "none",
    text: message`Podman may not know which registry to use for ${"images"}. ${"remedy"}`,
  },
  "remote-mounts": {
    effect: "none",
    text: message`Docker or Podman runs on another host or in a virtual machine, so it may not be able to mount
      ${"paths"}. ${"advice"}`,
  },
  "untried-pull": {
    effect: "none",
    text: message`whether ${"images"} can be pulled`,
    why: message`milvusc will try that before it changes anything`,
  },
  "included-paths": {
    effect: "none",
    text: message`podman-compose resolves ${"paths"} relative to the including file, not to the \`out\` folder.
      Unless your Milvus data is already there, use absolute paths in the cluster file.`,
  },
  "limit-above-engine-memory": {
    effect: "none",
    text: message`the containers' memory limits add up to ${"limit"}, but the container host only has ${"available"}.
      They will start, but may be killed under load.`,
  },
});

export interface HostPort {
  readonly port: number;
  /** Undefined for all addresses. */
  readonly address: string | undefined;
}

export const portRemedy =
  "Free that port, or choose another host port in the cluster file's `expose` line, " +
  "such as `expose client 127.0.0.1:19531`.";

/** Returns the next step for mounted files that the engine's host may lack. */
export function adviseOnMounts(mounted: readonly string[]): string {
  return mounted.some((path) => path.endsWith(checkFileName))
    ? "Remove `data-check-script file` from the cluster file, so that the script is embedded in compose.yaml."
    : "Copy these files to the host where the containers run, and use their absolute paths in the cluster file.";
}

/** Returns the services for which the steps create or start a container. */
export function findStarting({
  services,
  containers,
  replaced,
}: ProjectComparison): readonly Workload[] {
  return services.filter(
    (service) => replaced.includes(service.name) || !isStarted(service, containers),
  );
}

/** Returns what speaks against the steps of a comparison. */
export async function checkHost(
  project: Project,
  comparison: ProjectComparison,
): Promise<Findings> {
  const starting = findStarting(comparison);
  const [missingImages, missingObjects] = await Promise.all([
    project.engine.findMissingImages(listImages(starting)),
    refuseMissingObjects(project, comparison),
  ]);
  const { machine } = project.engine.tools.environment;
  const listeners = runsOn(project.info, machine.name) ? machine.listeners() : undefined;

  const shortNames = isPodman(project.info) ? missingImages.filter(isShortName) : [];
  const mounted = findRemoteMounts(project, starting);
  return {
    refusals: [
      ...refuseRivals(project, comparison.inventory, comparison.leftovers),
      ...refuseTakenPorts(comparison, listeners ?? []),
      ...missingObjects,
      ...refuseProcessors(project, starting),
      ...refuseSnap(project, comparison),
    ],
    warnings: [
      ...(starting.length > 0 ? warnOfMemory(project, comparison.services) : []),
      ...warnOfIncludedPaths(project),
      ...warnOfQuickStart(project),
      ...(shortNames.length > 0
        ? [notice("short-image-names", { images: listed(shortNames), remedy: shortNameRemedy })]
        : []),
      ...(mounted.length > 0
        ? [notice("remote-mounts", { paths: listed(mounted), advice: adviseOnMounts(mounted) })]
        : []),
    ],
    unchecked:
      missingImages.length > 0 ? [notice("untried-pull", { images: listed(missingImages) })] : [],
  };
}

/** Returns a warning if podman-compose would mount other folders than Docker Compose, and than the program means. */
export function warnOfIncludedPaths({ hasDockerCompose, built }: Project): readonly Notice[] {
  if (hasDockerCompose || built.view.includer === undefined) return [];

  const paths = Object.values(readServices(built.view.files[0]?.documents[0]?.value))
    .flatMap(({ volumes }) => listOf(volumes))
    .map((volume) => String(typeof volume === "string" ? volume : fieldsOf(volume).source))
    .flatMap((text) => /^(?:\$\{\w+:?-)?\.[^:]*/.exec(text)?.[0] ?? []);
  if (paths.length === 0) return [];

  return [notice("included-paths", { paths: listed([...new Set(paths)]) })];
}

function overlaps(first: HostPort, second: HostPort): boolean {
  const isAny = ({ address }: HostPort): boolean =>
    address === undefined || address === "0.0.0.0" || address === "::";
  return (
    first.port === second.port &&
    (isAny(first) || isAny(second) || first.address === second.address)
  );
}

function publishes(container: EngineContainer, wanted: HostPort): boolean {
  const ports = isActive(container) ? (container.boundPorts ?? container.ports) : [];
  return ports.some(
    ({ published: port, address }) => port !== undefined && overlaps({ port, address }, wanted),
  );
}

function listWantedPorts(comparison: ProjectComparison): readonly HostPort[] {
  const ports = findStarting(comparison)
    .flatMap((service) => service.ports)
    .map(({ published, address }) => ({
      port: Number(currentText(published)),
      address: currentText(address).replace(/^\[|\]$/g, "") || undefined,
    }));
  return ports.filter(({ port }) => port > 0);
}

/** These containers keep their ports, or give them up before the new ones start. */
function listOwnHolders({ containers, leftovers }: ProjectComparison): readonly EngineContainer[] {
  return [...containers, ...leftovers.removedFirst, ...leftovers.stopped];
}

/** Returns the host ports that the steps publish, and that no container of ours has at present. */
export function findNewPorts(comparison: ProjectComparison): readonly HostPort[] {
  return listWantedPorts(comparison).filter(
    (port) => !listOwnHolders(comparison).some((container) => publishes(container, port)),
  );
}

function refuseTakenPorts(
  comparison: ProjectComparison,
  listeners: readonly HostPort[],
): readonly Refusal[] {
  const { containers, outsiders } = comparison.inventory;
  const own = listOwnHolders(comparison);
  const others = [...containers, ...outsiders].filter((container) => !own.includes(container));
  // The kernel's table does not spell an IPv6 address as the engine does, so those are left to the trial.
  const programs = listeners.filter(
    (listener) =>
      !listener.address?.startsWith("[") &&
      !own.some((container) => publishes(container, listener)),
  );

  return listWantedPorts(comparison).flatMap((wanted) => {
    const holder = others.find((container) => publishes(container, wanted));
    if (holder === undefined && !programs.some((listener) => overlaps(listener, wanted))) return [];

    const user = holder ? `container "${holder.name}"` : "another process on this host";
    return {
      code: "occupied-host-port",
      reason: `host port ${wanted.port} is already in use by ${user}`,
      remedy: [portRemedy],
    };
  });
}

async function refuseMissingObjects(
  { engine }: Project,
  comparison: ProjectComparison,
): Promise<readonly Refusal[]> {
  const starting = findStarting(comparison);
  const networks = starting
    .flatMap((service) => service.networks)
    .filter(({ isExternal }) => isExternal)
    .map(({ name }) => currentText(name))
    .filter(
      (name) =>
        name !== "host" && !comparison.inventory.networks.some((network) => network.name === name),
    );

  const wanted = starting
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind, isExternal }) => kind === "volume" && isExternal);
  const existing = wanted.length > 0 ? await engine.volumeNames() : [];
  const volumes = wanted
    .map(({ source }) => currentText(source))
    .filter((name) => !existing.includes(name));

  const refusals = [
    ...networks.map((name) => ({
      code: "missing-network" as const,
      reason: `network "${name}" doesn't exist`,
      remedy: [
        `The cluster file joins this network, but doesn't create it. ` +
          "Start the Compose project that creates it, then try again.",
      ],
    })),
    ...volumes.map((name) => ({
      code: "missing-volume" as const,
      reason: `external volume "${name}" doesn't exist`,
      remedy: [
        "Correct the name after `external` in the cluster file's `data` line. " +
          "To list the existing volumes, run `docker volume ls` (or `podman volume ls`).",
      ],
    })),
  ];
  return uniqueBy(refusals, ({ reason }) => reason);
}

/** Docker creates no container with a limit above its number of processors. */
function refuseProcessors(
  { info: { NCPU: most } }: Project,
  services: readonly Workload[],
): readonly Refusal[] {
  return services
    .filter(({ limits }) => most && Number(limits.cpu?.text) > most)
    .map(({ name, limits }) => ({
      code: "too-few-processors",
      reason: `service "${name}" has a limit of ${limits.cpu?.text} CPUs, but the container host only has ${most}`,
      remedy: [
        `In the cluster file, lower its CPU limit to ${most} or less, for example with \`cpu ..${most}\`.`,
      ],
    }));
}

/** The kernel keeps some memory for itself, so a host with 8 GB reports less. */
function warnOfMemory({ info }: Project, services: readonly Workload[]): readonly Notice[] {
  const total = info.MemTotal ?? info.host?.memTotal;
  const bytes = services
    .filter(({ isTask }) => !isTask)
    .map(({ count, limits, requests }) => count * Number((limits.memory ?? requests.memory)?.text))
    .reduce((sum, amount) => sum + (amount || 0), 0);
  if (!total || bytes <= 1.1 * total) return [];

  const available = `${(total / 2 ** 30).toFixed(1)}Gi`;
  return [notice("limit-above-engine-memory", { limit: formatAmount(bytes), available })];
}

/** The snap's AppArmor profile denies the first `exec` of such a container (bugs.launchpad.net/snapd/+bug/1908448). */
function refuseSnap(project: Project, comparison: ProjectComparison): readonly Refusal[] {
  const listOptions = ({ node }: Workload): readonly unknown[] =>
    listOf(fieldsOf(node?.value).security_opt);
  const isAffected = (service: Workload): boolean => listOptions(service).some(isNoNewPrivileges);
  const isKnownToWork = comparison.inventory.containers.some(
    (container) => forbidsNewPrivileges(container) && container.health === "healthy",
  );
  if (!isSnap(project.info) || isKnownToWork || !findStarting(comparison).some(isAffected))
    return [];

  const affected = listServices(project.whole)
    .filter(({ name }) => project.emitted.includes(name))
    .filter(isAffected);
  const overrides = affected.map((service) => {
    const others = listOptions(service).filter((option) => !isNoNewPrivileges(option));
    const init = fieldsOf(service.node?.value).init ? ", init: false" : "";
    return `    ${service.name}: {security_opt: !override ${JSON.stringify(others)}${init}}`;
  });
  return [
    {
      code: "docker-snap",
      reason:
        "Docker is installed as a snap, which can't start containers that use no-new-privileges",
      remedy: [
        "To run without that protection, add this to " +
          `${project.paths.join(project.folder, "compose.override.yaml")}:`,
        "  services:",
        ...overrides,
      ],
    },
  ];
}

/** Returns the absolute paths of the files that these services mount from the checkout, if the engine is not here. */
export function findRemoteMounts(
  { info, engine, paths, built }: Project,
  services: readonly Workload[],
): readonly string[] {
  if (sharesFiles(info, engine.tools.environment.machine.name)) return [];

  const written = readServices(built.view.root.value);
  const secrets = Object.values(fieldsOf(fieldsOf(built.view.root.value).secrets)).map(
    (secret) => fieldsOf(secret).file,
  );
  const sources = services.flatMap(({ name }) => [
    ...(listOf(written[name]?.secrets).length > 0 ? secrets : []),
    // The engine creates a missing folder for data. A file that is only read must be there.
    ...listOf(written[name]?.volumes).map((volume) =>
      typeof volume === "string"
        ? /^([^:]+):[^:]+:ro\b/.exec(volume)?.[1]
        : fieldsOf(volume).read_only && fieldsOf(volume).source,
    ),
  ]);
  const relative = sources.filter(
    (source): source is string => typeof source === "string" && source.startsWith("."),
  );
  return [...new Set(relative.map((source) => paths.resolve(built.folder, source)))];
}

/** Asks Compose what `up` would do to the containers and networks that exist. */
import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import type { Workload } from "../../../view/view.ts";
import { labelOf } from "../../cluster/docker/objects.ts";
import {
  type EngineContainer,
  isActive,
  listStartedServices,
  nameServices,
  type Project,
  selectServices,
} from "../../cluster/docker/project.ts";
import type { Invocation } from "./wanted.ts";

const notice = defineNotices({
  "no-dry-run": {
    effect: "none",
    text: message`what \`compose up\` will change`,
    why: message`${"why"}, so that step will run anyway`,
  },
  "unfinished-dry-run": {
    effect: "none",
    text: message`whether \`compose up\` will change more than is listed here`,
    why: message`Compose couldn't finish its dry run, so that step will run anyway`,
  },
});

export interface Forecast {
  /** The services that get new containers. Undefined if Compose cannot be asked. */
  readonly replaced: readonly string[] | undefined;
  /** The services that start again because one that they depend on is replaced. */
  readonly restarted: readonly string[];
  readonly removedNetworks: readonly string[];
  /** Compose has confirmed that it would create, stop and remove nothing. */
  readonly isIdle: boolean;
  readonly unchecked: readonly Notice[];
}

const dryRun = [
  "--ansi=never",
  "--progress=plain",
  "--dry-run",
  "up",
  "-d",
  "--no-start",
  "--no-build",
  "--pull=never",
];

/** Returns what Compose would do. Throws a `Failure` if it rejects the files. */
export async function askCompose(
  project: Project,
  invocation: Invocation | undefined,
  containers: readonly EngineContainer[],
  halfMade: readonly EngineContainer[],
): Promise<Forecast> {
  const { tools } = project.engine;
  const unknown = { restarted: [], removedNetworks: [], isIdle: false };
  if (invocation === undefined) {
    const why = project.hasDockerCompose
      ? `${project.built.view.includer} doesn't include ${project.main.path} directly`
      : "podman-compose has no dry run";
    return {
      ...unknown,
      replaced: undefined,
      unchecked: [notice("no-dry-run", { why })],
    };
  }

  const { command, ...options } = invocation;
  const ended = await tools.attempt([...command, ...dryRun, ...selectServices(project)], options);
  const forecast =
    ended.status === 0 && parseDryRun(`${ended.output}\n${ended.errors}`, containers);
  // Half-made containers are removed before `up`, but the dry run counts on them.
  if (forecast && halfMade.length === 0) return forecast;

  // The dry run ends early at an image that is not pulled yet, and in Compose 2.26 at a new container with `configs`.
  // What it has printed by then differs from run to run.
  const hashes = (await tools.read([...command, "config", "--hash=*"], options)).split(/\r?\n/);
  const isOutdated = ({ service, raw }: EngineContainer): boolean =>
    !hashes.includes(`${service} ${labelOf(raw, "config-hash")}`);
  const replaced = nameServices(containers.filter(isOutdated));
  return {
    ...unknown,
    replaced,
    restarted: findDependents(listStartedServices(project), replaced),
    unchecked: [notice("unfinished-dry-run")],
  };
}

/** Returns the services that depend on these, also through others. Compose 2.26 replaces them all. */
export function findDependents(
  services: readonly Workload[],
  names: readonly string[],
): readonly string[] {
  const direct = services
    .filter(({ waitsFor }) => waitsFor?.some(({ workload }) => names.includes(workload)))
    .map(({ name }) => name)
    .filter((name) => !names.includes(name));
  return direct.length === 0 ? [] : [...direct, ...findDependents(services, [...names, ...direct])];
}

/**
 * Returns the meaning of the events that a dry run has printed, or undefined if they leave out a running container.
 * Compose before 2.29 cannot print them as JSON.
 */
export function parseDryRun(
  output: string,
  containers: readonly EngineContainer[],
): Forecast | undefined {
  const events = [
    ...output.matchAll(/\b(Container|Network|Volume) +"?([\w.-]+)"? +([A-Z]\w+) *$/gm),
  ].map(([, kind, name, action]) => ({ kind, name: String(name), action }));
  const listNames = (kind: string, action: string): readonly string[] =>
    events
      .filter((event) => event.kind === kind && event.action === action)
      .map(({ name }) => name);
  const findServices = (names: readonly string[]): readonly string[] => [
    ...new Set(containers.filter(({ name }) => names.includes(name)).map(({ service }) => service)),
  ];

  // Compose is silent about an unchanged container that is between two restarts.
  const running = containers.filter(({ state, restarts }) => state === "running" && restarts === 0);
  if (events.length === 0 && containers.some(isActive)) return undefined;
  if (!running.every(({ name }) => events.some((event) => event.name === name))) return undefined;

  const removed = listNames("Container", "Removing");
  return {
    replaced: findServices(listNames("Container", "Recreate")),
    restarted: findServices(
      listNames("Container", "Stopping").filter((name) => !removed.includes(name)),
    ),
    removedNetworks: listNames("Network", "Removing"),
    // A new object is "Creating" first. By itself, "Created" stands for a container that has exited.
    isIdle: events.every(({ action }) => action === "Running" || action === "Created"),
    unchecked: [],
  };
}

/** Rules about what Compose needs to start a project: variables, names and host ports. */
import { leavesOf } from "../../read/node.ts";
import { currentText } from "../../read/value.ts";
import type { Port } from "../../read/view.ts";
import { groupBy, listed, uniqueBy } from "../../text/lists.ts";
import { shellWord } from "../../text/shell.ts";
import { hasSignature } from "../evidence.ts";
import { environmentOf } from "../files.ts";
import type { Container } from "../observations.ts";
import { apply, compose, edit, onEach, tool } from "../remedies.ts";
import { defineSystemRule, message } from "../rule.ts";
import type { System } from "../system.ts";

export const unsetVariable = defineSystemRule({
  code: "unset-variable",
  severity: "error",
  summary: "a variable of the Compose file has no value",
  symptoms: [
    "`required variable NAME is missing a value`",
    "`variable is not set. Defaulting to a blank string`",
  ],
  why: "Compose refuses every command while a required variable has no value.",
  help: "Set the value in `.env`, beside the Compose file.",
  source: "docs.docker.com/reference/compose-file/interpolation",
  messages: { unset: message`no value is set for ${"names"}` },
  check({ file, files, members }, report) {
    if (file?.target !== "compose") return;
    const environment = environmentOf(files);
    const references = leavesOf(file.root).flatMap(([path, { value, at }]) => {
      const text = JSON.stringify(value).replaceAll("$$", "");
      const isOurs = file.workloads.some(({ name, count }) => name === path[1] && count > 0);
      return [...text.matchAll(/\$(?:\{(\w+)(:?\?|\})|([A-Za-z_]\w*))/g)].flatMap(
        ([, braced, sign, bare]) => {
          const name = braced ?? bare ?? "";
          const written = environment.get(name)?.value;
          const isRequired = sign?.endsWith("?") === true;
          const isUnset = written === undefined || (sign === ":?" && currentText(written) === "");
          return isUnset && (isRequired || isOurs) && name !== "COMPOSE_PROJECT_NAME"
            ? { name, at, isRequired }
            : [];
        },
      );
    });
    for (const [isRequired, all] of groupBy(references, (one) => one.isRequired))
      report("unset", {
        at: all[0]?.at,
        seen: [
          `neither the shell nor .env has a value${files?.loaded[".env"] ? "" : ": there is no .env"}`,
        ],
        // What runs already was started with the value, and keeps running.
        severity: isRequired && members.length === 0 ? "error" : "warning",
        why: isRequired ? undefined : "Compose puts an empty text in its place.",
        params: { names: listed([...new Set(all.map(({ name }) => name))]) },
      });
  },
});

export const foreignProject = defineSystemRule({
  code: "foreign-project",
  severity: "error",
  summary: "containers from another folder have this project's name, or one of its container names",
  symptoms: [
    "`Conflict. The container name is already in use`",
    "`docker compose up` replaces the containers of another folder",
  ],
  why:
    "Compose knows containers by their project. It would replace those of the other folder, and take " +
    "over their volumes.",
  help: "Give this project another name.",
  source: "docs.docker.com/compose/how-tos/project-name",
  messages: {
    project: message`the project ${"name"} has containers from another folder`,
    container: message`another container is named ${"name"}`,
  },
  check(system, report) {
    const { file, outsiders = [], place = "" } = system;
    const namesakes = outsiders.filter(({ project }) => project === place);
    const [first] = namesakes;
    if (first !== undefined)
      report("project", {
        at: file?.place.project?.at,
        seen: [`${listed(namesakes.map(({ name }) => name))}: started from ${first.folder}`],
        help:
          "Give this project another name: " +
          `${edit(system, "write `target compose { project NAME }`", "add `name: NAME`")}. ` +
          `If those containers are this deployment, run \`milvusc doctor --project ${shellWord(place)}\`.`,
        params: { name: place },
      });
    for (const { node } of first ? [] : (file?.workloads ?? [])) {
      const written = node?.fields?.get("container_name");
      const other = outsiders.find(({ name }) => name === written?.value);
      if (other !== undefined)
        report("container", {
          at: written?.at,
          seen: [
            `${other.name} is ${other.state}${other.folder ? `, and was started from ${other.folder}` : ""}`,
          ],
          why: "The engine allows each name once, also for a container that has ended.",
          help: "Remove `container_name`, or remove the other container if nobody needs it.",
          params: { name: other.name },
        });
    }
  },
});

function overlaps(one: string | undefined, other: string | undefined): boolean {
  const isAny = (address = ""): boolean => ["", "0.0.0.0", "::"].includes(address);
  return isAny(one) || isAny(other) || one === other;
}

interface Wanted {
  readonly port: number;
  readonly address: string | undefined;
  readonly at?: Port["at"];
  readonly container: Container | undefined;
}

/** The host ports of all services that do not run. */
function wantedPorts({ file, containers = [] }: System): readonly Wanted[] {
  const isUp = ({ state }: Container): boolean => state !== "created" && state !== "exited";
  if (file === undefined)
    return containers
      .filter((one) => !isUp(one))
      .flatMap((container) =>
        container.ports.map(({ published = 0, address }) => ({
          port: published,
          address,
          container,
        })),
      );
  return [...file.workloads, ...file.neighbours].flatMap(({ name, ports, count }) => {
    const own = containers.filter(({ service }) => service === name);
    if (count === 0 || own.some(isUp)) return [];
    return ports.map(({ published, address, at }) => {
      return {
        port: Number(currentText(published)),
        address: currentText(address),
        at,
        container: own[0],
      };
    });
  });
}

export const occupiedHostPort = defineSystemRule({
  code: "occupied-host-port",
  severity: "error",
  summary: "another container or program has a host port that the cluster publishes",
  symptoms: ["the container stays in the state `created`"],
  why: "The engine does not start a container whose host port is in use.",
  help: "Stop what has the port, or publish another port.",
  source: "milvus-io/milvus#29469",
  messages: { taken: message`host port ${"port"} is in use` },
  check(system, report) {
    if (system.platform.tool === "kubectl") return;
    const others = [...(system.outsiders ?? []), ...(system.containers ?? [])];
    // Ports of another folder's containers in this project are part of `foreign-project`.
    if (system.outsiders?.some(({ project }) => project === system.place)) return;
    for (const { port, address, at, container } of uniqueBy(
      wantedPorts(system),
      (one) => one.port,
    )) {
      const holder = others.find(
        ({ state, ports }) =>
          state === "running" &&
          ports.some((one) => one.published === port && overlaps(one.address, address)),
      );
      const listeners = system.machine?.listeners;
      const isListened = listeners?.some(
        (one) => one.port === port && overlaps(one.address, address),
      );
      const { error = "" } = container ?? {};
      const isRefused =
        hasSignature(error, "occupied-host-port", "engine") && error.includes(`:${port}`);
      // A refusal is past if the port is seen to be free.
      const isTaken = isListened ?? isRefused;
      // While the engine starts a container, it listens for it already.
      const mayBeOwn =
        container !== undefined && !isRefused && system.at - (container.endedAt ?? system.at) < 30;
      if (!port || !(holder || (isTaken && !mayBeOwn))) continue;
      const by = holder
        ? `the container ${holder.name} publishes it`
        : "a program on this machine listens on it";
      const change = edit(
        system,
        "change the port of `expose`",
        "change the first number of the port",
      );
      report("taken", {
        at,
        seen: [
          by,
          ...(isRefused ? [`${tool(system)} did not start ${container?.name}: ${error}`] : []),
        ],
        help: `Stop ${holder ? "that container" : "that program"}, or ${change}. Then start again.`,
        commands: [
          ...(holder ? onEach(system, "stop", [holder]) : [`ss -ltnp 'sport = :${port}'`]),
          // After a refusal, some engines start the same container without its network.
          ...(container
            ? compose(system, `up -d --force-recreate ${shellWord(container.service)}`)
            : apply(system)),
        ],
        params: { port },
      });
    }
  },
});

import { uniqueBy } from "../../../../base/text/lists.ts";
import { currentText } from "../../../../view/value.ts";
import type { Port } from "../../../../view/view.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import type { System } from "../../../cluster/system.ts";
import { hasSignature } from "../../evidence/evidence.ts";
import { apply, editAndBuild, onEach, plainStep, tool } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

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
  effect: "replaces",
  summary: "another container or process is using a host port that the cluster publishes",
  symptoms: ["the container stays in the `created` state"],
  why: "A container can't start while its host port is in use.",
  help: "Stop whatever is using the port, or publish a different port.",
  source: "milvus-io/milvus#29469",
  messages: { taken: message`host port ${"port"} is already in use` },
  check(system, report) {
    if (system.platform.tool === "kubectl") return;
    // Without the list of containers, a listener may be the cluster itself.
    if (system.containers === undefined) return;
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
        ? `container "${holder.name}" publishes this port`
        : "a process on this host is listening on this port";
      const change = editAndBuild(
        system,
        "change the port in `expose`",
        "change the host port (the first number in the port mapping)",
      );
      report("taken", {
        at,
        seen: [
          by,
          ...(isRefused ? [`${tool(system)} couldn't start ${container?.name}: ${error}`] : []),
        ],
        help: `Stop ${holder ? "that container" : "that process"}, or ${change}. Then start the cluster again.`,
        commands: [
          ...(holder
            ? onEach(system, "stop", [holder])
            : [plainStep(`ss -ltnp 'sport = :${port}'`)]),
          // After a refusal, some engines start the same container without its network.
          ...(container ? apply(system, "--force-recreate", container.service) : apply(system)),
        ],
        params: { port },
      });
    }
  },
});

/** Finds the applications of a Milvus on Docker or Podman, and reads their logs. It runs nothing in them. */

import { clientPort } from "../../../catalog/milvus/roles.ts";
import { engineCommands } from "../../cluster/commands.ts";
import { readToEnd, timeOfLine } from "../../cluster/docker/damaged-log.ts";
import { type Inspected, isOneOff, labelOf } from "../../cluster/docker/objects.ts";
import type { ApplicationFacts } from "../../cluster/observations/applications.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { subject } from "../../cluster/observations/skipped-checks.ts";
import type { ReadSession } from "../../cluster/session.ts";
import { identityOf, isBalancer, servesClients } from "../../cluster/system.ts";
import { hasCrashed } from "../applications/failure.ts";
import { applicationLines, createApplicationLog } from "../applications/log.ts";
import {
  asApplication,
  dialsOf,
  isServer,
  passwordsOf,
  reachesHost,
  selectMentioned,
  variablesOf,
} from "../applications/variables.ts";
import { namesOf } from "../evidence/clients.ts";

/** The logs of so many containers are read, those that name Milvus and those that have crashed first. */
export const mostApplications = 60;
/** How many of them may be containers whose variables do not name Milvus. */
const mostUnnamed = 20;

/** Other projects leave crashed containers behind. */
const rememberedSeconds = 7 * 86_400;

/**
 * Returns the containers of other projects that are meant to use this Milvus. An address such as `milvus:19530` or
 * `localhost:19530` is no evidence of that, because the other project may have a Milvus of its own that is stopped.
 */
export function selectOutsideApplications(
  others: readonly Container[],
  own: readonly Container[],
  now: number,
): readonly Container[] {
  const fronts = own.filter((one) => servesClients(identityOf(one)) || isBalancer(identityOf(one)));
  const otherMilvus = others.filter((one) => identityOf(one).role === "milvus");
  const isPublished = (port = clientPort): boolean =>
    fronts.some(({ ports }) => ports.some(({ published }) => published === port));

  const dialsUs = (client: Container): boolean =>
    dialsOf(client).some((dial) => {
      const { host, port } = dial;
      if (reachesHost(client, dial)) return isPublished(port);

      const isTaken = others.some((one) => namesOf(one).includes(host));
      return !isTaken && fronts.some((front) => isUniqueName(host, front));
    });
  const isBesideUs = ({ networks }: Container): boolean =>
    networks.some(
      ({ name }) =>
        !["bridge", "podman", "host"].includes(name) &&
        fronts.some((front) => front.networks.some((network) => network.name === name)),
    );
  const hasOwnMilvus = ({ project }: Container): boolean =>
    project !== undefined && otherMilvus.some((milvus) => milvus.project === project);

  return others.filter((other) => {
    const isRecent = hasCrashed(other) && now - (other.endedAt ?? now) < rememberedSeconds;
    if (other.state !== "running" && !isRecent) return false;
    if (hasOwnMilvus(other) || isServer(other)) return false;
    return dialsUs(other) || isBesideUs(other);
  });
}

/** Whether only this container can have the name: it is the container's own, or an alias with its project's name. */
function isUniqueName(host: string, container: Container): boolean {
  const isQualified =
    host === container.name.toLowerCase() || host.startsWith(`${container.project}-`);
  return isQualified && namesOf(container).includes(host);
}

/** Returns the containers whose logs are read in any case, and those that can wait for a doubt about the cluster. */
export function chooseLogs(candidates: readonly Container[]): {
  readonly suspects: readonly Container[];
  readonly others: readonly Container[];
} {
  const started = candidates.filter((one) => one.startedAt !== undefined && !isServer(one));
  const crashedFirst = started.toSorted((one, other) => +hasCrashed(other) - +hasCrashed(one));
  const named = crashedFirst.filter((one) => dialsOf(one).length > 0);
  const unnamed = crashedFirst.filter((one) => !named.includes(one)).slice(0, mostUnnamed);

  const chosen = [...named, ...unnamed].slice(0, mostApplications);
  const suspects = chosen.filter((one) => named.includes(one) || hasCrashed(one));
  return { suspects, others: chosen.filter((one) => !suspects.includes(one)) };
}

/** Sets the container's `log`, and its library. */
export async function readApplicationLog(
  container: Container,
  raw: Inspected,
  session: ReadSession,
): Promise<void> {
  // What `compose run` has left behind is no longer the application.
  if (isOneOff(raw) && container.state !== "running") return;

  const readTail = async (count: number) => {
    const reader = createApplicationLog(dialsOf(container));
    let newest: number | undefined;
    const onLine = (line: string): void => {
      newest = Math.max(newest ?? 0, timeOfLine(line));
      reader.add(line);
    };
    const ended = await session.run(engineCommands.logs, [count, raw.Id], { onLine });
    // Many containers log nothing, and a second look at each would double the time.
    return { ended, newest: newest ?? Infinity, reader };
  };

  const { ended, reader } = await readToEnd(readTail, applicationLines, container.startedAt);
  session.note(subject("log", { member: container.service }), ended);
  if (ended.status !== 0) return;

  const { log, ...facts } = reader.result();
  container.log = log;
  container.application = { hiddenVariables: [], ...facts };
}

/** Returns what the observations keep of a container outside the cluster. `neighbours` are all but Milvus' own. */
export function reduceApplication(
  container: Container,
  raw: Inspected,
  neighbours: readonly Container[],
  rootPassword: string | undefined,
): Container {
  const { ExtraHosts, Links } = raw.HostConfig ?? {};
  const hosts = [
    ...neighbours.flatMap((neighbour) => namesOf(neighbour, container)),
    ...(ExtraHosts ?? []).map((entry) => entry.replace(/[:=].*/, "").toLowerCase()),
    ...(Links ?? []).map((link) => link.replace(/.*[/:]/, "").toLowerCase()),
  ];
  const pathsIn = (label: string) => labelOf(raw, `project.${label}`)?.split(",").filter(Boolean);
  const facts: Omit<ApplicationFacts, "hiddenVariables"> = {
    library: container.application?.library,
    lastLineAt: container.application?.lastLineAt,
    composeFiles: pathsIn("config_files"),
    envFiles: pathsIn("environment_file"),
  };

  const isLeftOver = isOneOff(raw) && container.state !== "running";
  const variables = isLeftOver ? new Map() : variablesOf(container);
  const otherHosts = selectMentioned(hosts, container);
  return asApplication(container, variables, rootPassword, { ...facts, otherHosts });
}

export function listPasswords(applications: readonly Container[]): readonly string[] {
  return applications.flatMap((container) => passwordsOf(variablesOf(container)));
}

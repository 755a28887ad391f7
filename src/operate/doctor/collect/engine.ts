/** Collects observations of one deployment on Docker or Podman. */

import { compareText } from "../../../base/text/lists.ts";
import { rootPasswordKey } from "../../../catalog/configuration.ts";
import { readUsers } from "../../../ir/users.ts";
import { textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { engineCommands } from "../../cluster/commands.ts";
import { killedCode } from "../../cluster/condition.ts";
import { containerOf } from "../../cluster/docker/containers.ts";
import { readToEnd, timeOfLine } from "../../cluster/docker/damaged-log.ts";
import type { FoundProject } from "../../cluster/docker/find.ts";
import {
  findImage,
  type Image,
  ImageList,
  type Inspected,
  readImages,
} from "../../cluster/docker/objects.ts";
import { runningView } from "../../cluster/docker/running-view.ts";
import type { Survey } from "../../cluster/docker/survey.ts";
import { givenOf } from "../../cluster/files.ts";
import type {
  Container,
  Files,
  MachineFacts,
  Observations,
} from "../../cluster/observations/observations.ts";
import { subject } from "../../cluster/observations/skipped-checks.ts";
import { parsed } from "../../cluster/output.ts";
import { procedureOnEngine } from "../../cluster/procedures.ts";
import { type RootPassword, readRootPassword } from "../../cluster/root-password.ts";
import { limits, type ReadSession } from "../../cluster/session.ts";
import { settingIn } from "../../cluster/settings.ts";
import { identityOf, isBalancer, servesClients, systemOf } from "../../cluster/system.ts";
import type { LogChoice } from "../diagnosis.ts";
import { createDigest, linesFor } from "../logs.ts";
import {
  chooseLogs,
  listPasswords,
  readApplicationLog,
  reduceApplication,
  selectOutsideApplications,
} from "./applications.ts";
import { type Collected, lookInside } from "./inside/inside.ts";
import { isFromProgram } from "./inside/login.ts";
import { factsOf, knockAtPorts, publishedBy, readLocal } from "./local.ts";
import { givesDoubt, splitLogs } from "./needed-logs.ts";

export async function observeEngine(
  survey: Survey,
  { place, own }: FoundProject,
  files: Files | undefined,
  view: View | undefined,
  token: string | undefined,
  logs: LogChoice = "all",
): Promise<Collected> {
  const { session, all, localRoot } = survey;
  // Requests may take many seconds, and must not make the lines of the logs look old.
  const at = session.machine.now() + survey.ahead;
  const images = await readImages(own, (references) => inspectImages(references, session));
  const raws = new Map<Container, Inspected>(
    own.map((raw) => {
      const image = findImage(raw, images);
      const container = containerOf(raw, image && (image.Config ?? {}));
      return [{ ...container, architecture: image?.Architecture }, raw];
    }),
  );
  const containers = [...raws.keys()].sort((one, other) => compareText(one.name, other.name));
  const idOf = (container: Container): string => raws.get(container)?.Id ?? "";
  const isMember = (one: Container): boolean =>
    identityOf(one).product !== undefined ||
    view?.workloads.some(({ name }) => name === one.service) === true;
  const members = containers.filter(isMember);
  const others = (all ?? [])
    .filter((raw) => !own.includes(raw))
    .map((raw) => {
      const container = containerOf(raw);
      raws.set(container, raw);
      return container;
    });
  const rawOf = (container: Container): Inspected => raws.get(container) as Inspected;
  const outside = selectOutsideApplications(others, members, at);
  const applications = [...containers.filter((one) => !isMember(one)), ...outside];

  if (localRoot !== undefined)
    for (const one of members) readLocal(one, rawOf(one), survey, files, view);
  const running = runningView({ containers, files }, view, givenOf(files, place));

  const rootPassword =
    view && isFromProgram(files) ? await findRootPassword(view, place, members) : undefined;

  const readLog = async (container: Container): Promise<void> => {
    if (!members.includes(container))
      return await readApplicationLog(container, rawOf(container), session);

    const readTail = async (count: number) => {
      const digest = createDigest();
      let newest = 0;
      const onLine = (line: string): void => {
        newest = Math.max(newest, timeOfLine(line));
        digest.add(line);
      };
      const ended = await session.run(engineCommands.logs, [count, idOf(container)], { onLine });
      return { ended, newest, digest };
    };

    const { ended, digest } = await readToEnd(readTail, linesFor(container), container.startedAt);
    session.note(subject("log", { member: container.service }), ended);
    Object.assign(container, digest.result(container));
  };
  const readMemory = async (container: Container): Promise<void> => {
    const { output } = await session.run(engineCommands.memory, [idOf(container)]);
    container.memoryShare = Number(/[\d.]+(?=%)/.exec(output)?.[0]) / 100 || undefined;
  };
  const hasStarted = ({ startedAt }: Container): boolean => startedAt !== undefined;
  const { suspects, others: unsuspected } = chooseLogs(applications);
  const { always, onDoubt } = splitLogs([...members.filter(hasStarted), ...unsuspected], logs);
  const [composeVersion, volumes, absentImages, client] = await Promise.all([
    view && all && (survey.composeVersion || composeVersionOf(session)),
    all && volumesOf(view, session),
    absentImagesOf(view, members, session),
    lookInside(
      members,
      running,
      {
        exec: (container, words, options) =>
          session.run(
            options?.input ? engineCommands.execWithInput : engineCommands.exec,
            [idOf(container), words],
            options,
          ),
        session,
        token,
        rootPasswordOf: () => rootPassword,
      },
      readUsers(view?.files ?? []),
    ),
    members.some(({ restarts }) => restarts > 0) && readEnds(members, idOf, session),
    ...members
      .filter(
        ({ state, health, memoryLimit }) =>
          state === "running" && health !== "healthy" && memoryLimit,
      )
      .map(readMemory),
    ...[...always, ...suspects].map(readLog),
  ]);
  if (localRoot !== undefined) await knockAtPorts(members, session);
  const seen: Observations = {
    observationsVersion: 2,
    at,
    platform: { ...survey.platform, composeVersion },
    place,
    files,
    containers: all && containers,
    machine: {
      ...factsOf(survey, files, view, members, running?.mode ? running : view),
      volumes,
      absentImages,
    },
    procedure: procedureOnEngine(survey, place, files),
    notLookedAt: session.gaps,
  };

  if (onDoubt.length > 0 && givesDoubt(systemOf(seen, view, running))) {
    session.extend(limits.allSeconds);
    await Promise.all(onDoubt.map(readLog));
  }

  const isFront = (one: Container) => servesClients(identityOf(one)) || isBalancer(identityOf(one));
  const neighbours = [...containers.filter((one) => !isFront(one)), ...others];
  const rootValue = members.map((one) => settingIn(one, running, rootPasswordKey)).find(Boolean);
  const reduce = (container: Container): Container =>
    reduceApplication(container, rawOf(container), neighbours, rootValue);
  const near = selectNear(others, containers, place, view).filter((one) => !outside.includes(one));
  const secrets = listPasswords(applications).concat(rootPassword?.value ?? []);
  seen.containers &&= containers.map((one) => (isMember(one) ? one : reduce(one)));
  seen.outsiders = [...outside, ...near.map((one) => Object.assign(one, { variables: {} }))].map(
    reduce,
  );
  return { seen, secrets, client, session };
}

/**
 * Returns the password of the files for their own project. A new clone has no `.env`, and `--project` may name another
 * cluster, so there the containers get only the value with which they were started.
 */
async function findRootPassword(
  view: View,
  project: string | undefined,
  members: readonly Container[],
): Promise<RootPassword | undefined> {
  const password = await readRootPassword(view);
  const isOwnProject = project === currentText(view.place.project);
  if (password === undefined || (isOwnProject && password.value !== undefined)) return password;

  const value = members
    .map((member) => settingIn(member, undefined, rootPasswordKey))
    .find(Boolean);
  if (value !== undefined) return { source: password.source, value };
  return isOwnProject ? password : undefined;
}

async function inspectImages(
  references: string[],
  session: ReadSession,
): Promise<readonly Image[]> {
  return (
    (await session.read(ImageList, subject("images"), engineCommands.images, [references])) ?? []
  );
}

async function composeVersionOf(session: ReadSession): Promise<string | undefined> {
  const { status, output } = await session.run(engineCommands.composeVersion);
  if (status === 0) return output.trim().split("\n").at(-1);
  return typeof status === "number" ? "none" : undefined;
}

async function volumesOf(
  view: View | undefined,
  session: ReadSession,
): Promise<MachineFacts["volumes"]> {
  const disks =
    view?.stores.flatMap((one) => one.disks).filter(({ kind }) => kind === "volume") ?? [];
  if (disks.length === 0) return undefined;
  const ended = await session.run(engineCommands.volumes);
  session.note(subject("volumes"), ended);
  if (ended.status !== 0) return undefined;
  const existing = ended.output.split(/\s+/);
  const names = disks.map(({ source }) => currentText(source));
  return Object.fromEntries(names.map((name) => [name, existing.includes(name)]));
}

/** Of the services that have no container although others have one: the images that the engine lacks. */
async function absentImagesOf(
  view: View | undefined,
  members: readonly Container[],
  session: ReadSession,
): Promise<string[] | undefined> {
  if (members.length === 0) return undefined;
  const lacking = view?.workloads.filter(
    ({ name, count }) => count > 0 && !members.some(({ service }) => service === name),
  );
  const names = new Set(lacking?.map(({ image }) => currentText(image)));
  const absent: string[] = [];
  // A name that starts otherwise could be taken for an option.
  for (const name of [...names].filter((image) => /^\w/.test(image))) {
    const { status, output } = await session.run(engineCommands.images, [name]);
    if (status !== 0 && output.trim() === "[]") absent.push(name);
  }
  return absent.length > 0 ? absent : undefined;
}

/** The fields in lower case are Podman's. */
interface Event {
  readonly Action?: string;
  readonly Actor?: { readonly ID?: string; readonly Attributes?: { readonly exitCode?: string } };
  readonly ID?: string;
  readonly ContainerExitCode?: number;
  readonly time?: number;
}

/** An engine forgets why a container ended when it starts it again. Its latest events still tell. */
async function readEnds(
  members: readonly Container[],
  idOf: (one: Container) => string,
  session: ReadSession,
): Promise<void> {
  const ended = await session.run(engineCommands.events);
  session.note(subject("engine-events"), ended);
  const events = ended.output.split("\n").flatMap((line) => parsed<Event>(line) ?? []);
  for (const member of members.filter(({ restarts }) => restarts > 0)) {
    const own = events.filter(({ Actor, ID }) => (Actor?.ID ?? ID) === idOf(member));
    const end = own.findLast(({ Action }) => Action !== "oom");
    member.exitCode ??=
      end && Number(end.Actor?.Attributes?.exitCode ?? end.ContainerExitCode ?? 0);
    const isKilled = ({ Action, time = 0 }: Event): boolean =>
      Action === "oom" && Math.abs(time - (member.endedAt ?? 0)) < 10;
    // Podman has no such event. It restarts no container that was killed by hand.
    const isLikely =
      end?.Actor === undefined &&
      member.exitCode === killedCode &&
      member.memoryLimit !== undefined;
    if (own.some(isKilled) || isLikely) member.wasOutOfMemory = true;
  }
}

/** Returns the containers of other projects that share a name, a host port or a network with the cluster. */
function selectNear(
  others: readonly Container[],
  own: readonly Container[],
  place: string | undefined,
  view: View | undefined,
): readonly Container[] {
  const ports = publishedBy(view, own);
  const names = view?.workloads.map(({ node }) => textAt(node, "container_name")) ?? [];
  const milvus = own.filter((one) => identityOf(one).role === "milvus");
  return others.filter(
    (other) =>
      other.project === place ||
      names.includes(other.name) ||
      (other.state === "running" && other.ports.some(({ published }) => ports.has(published))) ||
      other.networks.some(
        ({ name }) =>
          !["bridge", "host"].includes(name) &&
          milvus.some(({ networks }) => networks.some((one) => one.name === name)),
      ),
  );
}

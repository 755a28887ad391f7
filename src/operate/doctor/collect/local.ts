/** What only the engine's own machine can tell: its folders, its disks, and whether a published port answers. */

import { placeOf } from "../../../view/paths.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { followMove } from "../../cluster/docker/containers.ts";
import type { Inspected } from "../../cluster/docker/objects.ts";
import { hasLostFiles } from "../../cluster/docker/origin.ts";
import { absolutePath } from "../../cluster/docker/running-view.ts";
import type { Survey } from "../../cluster/docker/survey.ts";
import type { Container, Files, MachineFacts } from "../../cluster/observations/observations.ts";
import { skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import type { ReadSession } from "../../cluster/session.ts";
import { identityOf, isBalancer } from "../../cluster/system.ts";
import { holdsData } from "./inside/inside.ts";

/** Fills in `answers` of the ports that the proxies and balancers of a working Milvus publish. */
export async function knockAtPorts(
  members: readonly Container[],
  { machine }: ReadSession,
): Promise<void> {
  const proxies = members.filter(({ clientPort }) => clientPort !== undefined);
  if (proxies.length === 0) return;
  const balancers = members.filter((member) => isBalancer(identityOf(member)));
  const ports = [...proxies, ...balancers].flatMap(({ boundPorts = [] }) => boundPorts);
  await Promise.all(
    ports.map(async (port) => {
      const host = port.address === "::" ? "::1" : (port.address ?? "127.0.0.1");
      port.answers = await machine.answers(host, port.published);
    }),
  );
}

/** Fills in the size of its log, and corrects its mounts. */
export function readLocal(
  container: Container,
  raw: Inspected,
  { session: { machine } }: Survey,
  files: Files | undefined,
  view: View | undefined,
): void {
  const log = raw.LogPath || raw.HostConfig?.LogConfig?.Path;
  if (log && container.hasUnlimitedLog) container.logSize = machine.statusOf(log)?.size;
  if (files && hasLostFiles(raw, machine)) followMove(container, files.folder, machine);
  const written = view?.workloads.find(({ name }) => name === container.service)?.mounts;
  for (const mount of container.mounts) {
    const source = raw.Mounts?.find(({ Destination }) => Destination === mount.path)?.Source;
    if (source && holdsData(mount) && machine.statusOf(source))
      mount.space ??= machine.spaceAt(source);
    // A link makes two spellings of one folder.
    const wanted = absolutePath(
      currentText(written?.find(({ path }) => path === mount.path)?.source),
      files?.folder ?? "",
    );
    if (mount.kind === "folder" && machine.realPath(wanted) === machine.realPath(mount.source))
      mount.source = wanted;
  }
}

export function publishedBy(
  view: View | undefined,
  containers: readonly Container[],
): ReadonlySet<number | undefined> {
  const written = [...(view?.workloads ?? []), ...(view?.neighbours ?? [])].flatMap(
    ({ ports }) => ports,
  );
  const actual = containers.flatMap(({ ports }) =>
    ports.flatMap(({ published }) => published ?? []),
  );
  return new Set([...written.map(({ published }) => Number(currentText(published))), ...actual]);
}

export function factsOf(
  { machine: facts, localRoot, session, all, listeners }: Survey,
  files: Files | undefined,
  view: View | undefined,
  members: readonly Container[],
  actual: View | undefined,
): MachineFacts {
  const { machine, gaps } = session;
  if (localRoot === undefined) {
    if (all && !members.some((one) => identityOf(one).role === "milvus" && one.state === "running"))
      gaps.push(
        skipped(
          subject("host"),
          "the container engine runs on another host or in a virtual machine",
        ),
      );
    return facts;
  }
  const ports = publishedBy(view, members);
  const mounts = view?.workloads.flatMap((one) => one.mounts.map(placeOf)) ?? [];
  const mounted = members
    .flatMap((one) => one.mounts)
    .filter((one) => one.kind === "folder" && holdsData(one))
    .map(({ source }) => source);
  const paths = mounts
    .filter(({ kind, path, isReadOnly }) => kind === "folder" && !isReadOnly && holdsData({ path }))
    .map(({ source }) => absolutePath(currentText(source), files?.folder ?? ""));
  const inner = (actual?.stores ?? [])
    .flatMap(({ kind, disks }) => (kind === "queue" ? [] : disks.map(placeOf)))
    .filter(({ kind, below }) => kind === "folder" && below !== "")
    .map(
      ({ source, below }) => `${absolutePath(currentText(source), files?.folder ?? "")}/${below}`,
    );
  return {
    ...facts,
    instructions: machine.flags()?.filter((one) => ["sse4_2", "avx", "avx2"].includes(one)),
    pageSize: machine.pageSize(),
    space: machine.spaceAt(localRoot),
    listeners: listeners?.filter(({ port }) => ports.has(port)),
    folders: [...new Set([...paths, ...mounted, ...inner])].flatMap((path) => {
      const status = path.startsWith("/") ? machine.statusOf(path) : undefined;
      if (status === undefined && !inner.includes(path))
        gaps.push(skipped(subject("folder", { path }), "milvusc can't read it"));
      if (status === undefined) return [];
      const owner = status
        ? { user: status.user, group: status.group, mode: status.mode }
        : undefined;
      return {
        path,
        owner,
        hasFiles: owner && machine.hasFiles(path),
        space: machine.spaceAt(path),
        filledSince: owner && machine.filledSince(path),
      };
    }),
  };
}

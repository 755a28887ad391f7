/** Asks the running containers of a cluster, by `exec`. The answers are written into the containers. */

import type { Ended } from "../../../../base/host/machine.ts";
import type { Access } from "../../../../ir/users.ts";
import type { View } from "../../../../view/view.ts";
import { filled, insideCommands } from "../../../cluster/commands.ts";
import { databasesIn } from "../../../cluster/inside/etcd-keys.ts";
import type { Inside } from "../../../cluster/inside/fetch.ts";
import type { Client } from "../../../cluster/inside/rest-api.ts";
import type { Container, Observations } from "../../../cluster/observations/observations.ts";
import { subject } from "../../../cluster/observations/skipped-checks.ts";
import type { ReadSession } from "../../../cluster/session.ts";
import { identityOf, nameOf, servesClients, storeOf } from "../../../cluster/system.ts";
import { loadingRoleOf } from "../../evidence/room.ts";
import { askClientPort, askCollections, askMetricsPort, type FindDatabases } from "./ask-milvus.ts";
import { askEmbeddedEtcd, askEtcd, askObjectStore, askPort } from "./ask-stores.ts";
import { inBatches } from "./batch.ts";
import { compareContents } from "./contents.ts";
import { readFolderSync } from "./folder-sync.ts";
import { compareDisks, readHealStatus } from "./object-parts.ts";
import { probeStores } from "./probe-stores.ts";
import { readGrants } from "./read-grants.ts";
import { readLocalDisk, readMemory } from "./read-room.ts";
import { readStartScript } from "./start-script.ts";

/** What a collector returns. */
export interface Collected {
  /** With the passwords. */
  readonly seen: Observations;
  /** Further values that must be removed from the observations. */
  readonly secrets: readonly string[];
  /** Missing if Milvus has answered no request. */
  readonly client: Client | undefined;
  readonly session: ReadSession;
}

/** A further process in a container with less memory than this could make the kernel end it. */
const leastMemory = 128 * 2 ** 20;

export function canRunCommands({ state, memoryLimit = leastMemory }: Container): boolean {
  return state === "running" && memoryLimit >= leastMemory;
}

/** `view` tells under which names Milvus keeps its data. Returns a client of Milvus, if one was answered. */
export async function lookInside(
  members: readonly Container[],
  view: View | undefined,
  access: Omit<Inside, "running">,
  users: readonly Access[],
): Promise<Client | undefined> {
  const running = members.filter(canRunCommands);
  const inside: Inside = { ...access, exec: inBatches(access.exec), running };
  const withRole = (...roles: readonly string[]): Container[] =>
    running.filter((one) => roles.includes(identityOf(one).role));
  const embedsEtcd = ({ variables }: Container): boolean =>
    /^true$/i.test(variables.ETCD_USE_EMBED ?? "") ||
    storeOf(view, "metadata")?.product === "embedded-etcd";
  const etcd = withRole("metadata").find(
    ({ pod, service }) => pod || storeOf(view, "metadata")?.workloads.includes(service),
  );
  // The commands run in this order, so the evidence of health comes first if time runs out.
  const askedMilvus = askMilvus(inside, withRole("milvus"), view, users, () =>
    databasesIn(inside, etcd, view),
  );
  const asked = [
    probeStores(
      inside,
      members.filter((one) => identityOf(one).role === "milvus" && one.reason !== "Evicted"),
      view,
    ),
    ...withRole("milvus")
      .filter(embedsEtcd)
      .map((one) => askEmbeddedEtcd(inside, one, view)),
    ...withRole("metadata").map((one) => askEtcd(inside, one)),
    ...withRole("objects").map((one) => askObjectStore(inside, one)),
    ...withRole("objects").map((member) => readHealStatus(inside, member)),
    ...running
      .filter(loadingRoleOf)
      .flatMap((node) => [readMemory(inside, node), readLocalDisk(inside, node, view)]),
    ...withRole("queue", "other").map((one) => askPort(inside, one)),
  ];
  const [client, keys] = await Promise.all([
    askedMilvus,
    compareContents(inside, etcd, view),
    ...withRole("milvus", "objects", "queue").map((one) => readDisks(inside, one)),
    ...withRole("milvus", "objects").map((server) => readFolderSync(inside, server, view)),
    ...withRole("milvus").map((milvus) => readStartScript(inside, milvus)),
    ...asked,
  ]);
  if (etcd) etcd.etcd = { ...etcd.etcd, ...keys };
  await compareDisks(inside);
  return client;
}

/** Each proxy must list the collections. They share everything behind them, so only one is asked for more. */
async function askMilvus(
  inside: Inside,
  all: readonly Container[],
  view: View | undefined,
  users: readonly Access[],
  findDatabases: FindDatabases,
): Promise<Client | undefined> {
  const connecting = all.map(async (milvus) => {
    await askMetricsPort(inside, milvus);
    // A Milvus that says that it is not well needs no request to prove it.
    if (milvus.answer?.isGood === false || !servesClients(identityOf(milvus))) return undefined;
    return await askClientPort(inside, milvus, view);
  });
  const connection = (await Promise.all(connecting)).find(Boolean);
  if (connection === undefined) return undefined;

  await askCollections(inside, connection, findDatabases);
  await readGrants(inside, connection, users);
  return connection.client;
}

/** Fills in `space` and `isReadOnly` of its mounts. */
async function readDisks({ exec, session }: Inside, container: Container): Promise<void> {
  const mounts = container.mounts.filter(holdsData);
  if (mounts.length === 0) return;
  // A process starts slowly in a busy container, so none measures what the engine's machine has told already.
  const paths = mounts.filter(({ space }) => space === undefined).map(({ path }) => path);
  const measure = (command: readonly string[]): Promise<Ended> | undefined =>
    paths.length > 0 ? exec(container, filled(command, [paths])) : undefined;
  const [blocks, inodes, table] = await Promise.all([
    measure(insideCommands.space),
    measure(insideCommands.inodes),
    // Milvus itself ends if it cannot write.
    identityOf(container).role === "milvus" ? undefined : exec(container, insideCommands.mounts),
  ]);
  for (const mount of mounts) {
    const [kibibytes, files] = [blocks, inodes].map((ended) =>
      countsIn(ended?.output ?? "", mount.path),
    );
    if (kibibytes)
      mount.space = {
        size: kibibytes.all * 1024,
        free: kibibytes.free * 1024,
        // Some file systems have no fixed number of inodes, and print 0.
        freeInodes: files?.all ? files.free : undefined,
      };
    // A line has the device, the path, the type and the options. The kernel sets `ro` after errors of a disk too.
    const lines = (table?.output ?? "").split("\n").map((line) => line.split(" "));
    const options = lines.findLast(([, path]) => path === mount.path)?.[3];
    if (options?.split(",").includes("ro")) mount.isReadOnly = true;
  }
  if (blocks && mounts.some((one) => one.space === undefined))
    session.note(subject("free-space", { member: nameOf(container) }), blocks);
}

/** Reads the line of a mount in what `df -P` prints. */
function countsIn(output: string, path: string): { all: number; free: number } | undefined {
  const rows = [...output.matchAll(/ (\d+) +\d+ +(\d+) +\d+% (.*)/g)];
  const [, all, free] = rows.find((row) => row[3] === path) ?? [];
  return all === undefined ? undefined : { all: Number(all), free: Number(free) };
}

export function holdsData({ path }: { readonly path: string }): boolean {
  return (
    /^\/(?!(?:milvus\/(?:configs|tls|tools)|etc|run|dev|tmp)(?:\/|$))/.test(path) &&
    !/\.\w+$/.test(path)
  );
}

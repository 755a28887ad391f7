/** Asks the running containers of a cluster, by `exec`. The answers are written into the containers. */
import type { Container } from "../../doctor/observations.ts";
import { identityOf, nameOf, storeOf } from "../../doctor/system.ts";
import type { View } from "../../read/view.ts";
import { askMilvus } from "./ask-milvus.ts";
import { askEmbeddedEtcd, askEtcd, askObjectStore, askPort } from "./ask-stores.ts";
import { filled, insideCommands } from "./commands.ts";
import { listCollections, readKeys } from "./contents.ts";
import type { Exec, Inside } from "./fetch.ts";
import type { Session } from "./session.ts";

/** A further process in a container with less memory than this could make the kernel end it. */
const leastMemory = 128 * 2 ** 20;

/** `view` tells under which names Milvus keeps its data. */
export async function lookInside(
  members: readonly Container[],
  view: View | undefined,
  exec: Exec,
  session: Session,
): Promise<void> {
  const running = members.filter(
    ({ state, memoryLimit = leastMemory }) => state === "running" && memoryLimit >= leastMemory,
  );
  const inside: Inside = { exec, session, running };
  const withRole = (...roles: readonly string[]): Container[] =>
    running.filter((one) => roles.includes(identityOf(one).role));
  const embedsEtcd = ({ variables }: Container): boolean =>
    /^true$/i.test(variables.ETCD_USE_EMBED ?? "") ||
    storeOf(view, "metadata")?.product === "embedded-etcd";
  const etcd = withRole("metadata").find(
    ({ pod, service }) => pod || storeOf(view, "metadata")?.workloads.includes(service),
  );
  // The commands run in this order, so the evidence of health comes first if time runs out.
  const asked = [
    ...withRole("milvus").map((one) => askMilvus(inside, one)),
    ...withRole("milvus")
      .filter(embedsEtcd)
      .map((one) => askEmbeddedEtcd(inside, one, view)),
    ...withRole("metadata").map((one) => askEtcd(inside, one)),
    ...withRole("objects").map((one) => askObjectStore(inside, one)),
    ...withRole("queue", "other").map((one) => askPort(inside, one)),
  ];
  const [keys] = await Promise.all([
    etcd && readKeys(inside, etcd, view),
    listCollections(inside, view),
    ...withRole("milvus", "objects", "queue").map((one) => readSpace(inside, one)),
    ...asked,
  ]);
  if (etcd) etcd.etcd = { ...etcd.etcd, ...keys };
}

async function readSpace({ exec, session }: Inside, container: Container): Promise<void> {
  const mounts = container.mounts.filter(holdsData);
  if (mounts.length === 0) return;
  const ended = await exec(
    container,
    filled(insideCommands.space, [mounts.map(({ path }) => path)]),
  );
  for (const [, size, free, path] of ended.output.matchAll(/ (\d+) +\d+ +(\d+) +\d+% (.*)/g))
    for (const mount of mounts)
      if (mount.path === path)
        mount.space = { size: Number(size) * 1024, free: Number(free) * 1024 };
  if (mounts.some((one) => one.space === undefined))
    session.note(`the free space of ${nameOf(container)}`, ended);
}

export function holdsData({ path }: { readonly path: string }): boolean {
  return (
    /^\/(?!(?:milvus\/(?:configs|tls|tools)|etc|run|dev|tmp)(?:\/|$))/.test(path) &&
    !/\.\w+$/.test(path)
  );
}

/** Asks running containers, by `exec`: Milvus for its health, etcd for its status, and each for its free space. */
import type { Container, Etcd } from "../../doctor/observations.ts";
import { identityOf, nameOf } from "../../doctor/system.ts";
import type { Ended } from "../machine.ts";
import { filled, insideCommands } from "./commands.ts";
import type { Session } from "./session.ts";

export type Exec = (container: Container, words: readonly string[]) => Promise<Ended>;

/** A further process in a container with less memory than this could make the kernel end it. */
const leastMemory = 128 * 2 ** 20;

/** Fills in `answer`, `etcd` and the `space` of mounts. */
export async function lookInside(
  members: readonly Container[],
  exec: Exec,
  session: Session,
): Promise<void> {
  const running = members.filter(
    ({ state, memoryLimit = leastMemory }) => state === "running" && memoryLimit >= leastMemory,
  );
  const withRole = (...roles: readonly string[]): Container[] =>
    running.filter((one) => roles.includes(identityOf(one).role));
  const fetch = (from: Container, urls: readonly string[]): Promise<Ended> =>
    exec(from, filled(insideCommands.fetch, [urls]));

  const health = async (milvus: Container): Promise<void> => {
    const ended = await fetch(milvus, [
      `http://localhost:${Number(milvus.variables.METRICS_PORT) || 9091}/healthz`,
    ]);
    const [, text = "", code] = /^(.*)\n(\d{3})$/s.exec(ended.output) ?? [];
    if (code === "200" || code === "500")
      milvus.answer = { isGood: code === "200", text: text.trim().slice(0, 200) };
    else if (milvus.health !== undefined) return;
    // Exit codes of curl: 7 if nothing listens, 28 after the time limit.
    else if (ended.status === 7 || ended.status === 28)
      milvus.answer = { isGood: false, text: "/healthz does not answer" };
    else session.note(`the health of ${nameOf(milvus)}`, ended);
  };

  const space = async (container: Container): Promise<void> => {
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
  };

  // The image of etcd has no curl, so a container on one of its networks reads its metrics.
  const status = async (etcd: Container): Promise<void> => {
    const [reader] = [...withRole("milvus"), ...withRole("objects")].flatMap((from) => {
      const network = etcd.networks.find(({ name }) =>
        from.networks.some((one) => one.name === name),
      );
      const host = network?.name === "host" ? "localhost" : network?.address;
      return host ? { from, host: host.includes(":") ? `[${host}]` : host } : [];
    });
    const [metrics, alarms] = await Promise.all([
      reader && fetch(reader.from, [`http://${reader.host}:${clientPort(etcd)}/metrics`]),
      exec(etcd, insideCommands.alarms),
    ]);
    etcd.etcd = etcdOf(metrics?.output ?? "");
    if (alarms.status === 0) etcd.etcd.alarms = alarms.output.match(/(?<=alarm:)\w+/g) ?? [];
    session.note(
      `the alarms of ${nameOf(etcd)}`,
      alarms.status === 1 ? { ...alarms, errors: "etcdctl got no answer" } : alarms,
    );
    const why = reader
      ? "they could not be fetched"
      : "no container with curl runs on its networks";
    if (etcd.etcd.size === undefined)
      session.gaps.push({ what: `the metrics of ${nameOf(etcd)}`, why });
  };

  const embedded = async (milvus: Container): Promise<void> => {
    const { output } = await fetch(milvus, [
      "http://localhost:2379/metrics",
      "http://localhost:2379/health",
    ]);
    if (!output.includes('"health"'))
      session.gaps.push({ what: "the embedded etcd", why: "it does not answer on port 2379" });
    else milvus.etcd = { ...etcdOf(output), alarms: output.match(/(?<=ALARM )\w+/g) ?? [] };
  };

  const milvus = withRole("milvus");
  await Promise.all([
    // On Kubernetes, the readiness probe has just asked.
    ...milvus.filter((one) => !(one.pod && one.health === "healthy")).map(health),
    ...milvus
      .filter(({ variables }) => /^true$/i.test(variables.ETCD_USE_EMBED ?? ""))
      .map(embedded),
    ...withRole("metadata").map(status),
    ...withRole("milvus", "objects", "queue").map(space),
  ]);
}

export function holdsData({ path }: { readonly path: string }): boolean {
  return (
    /^\/(?!(?:milvus\/(?:configs|tls|tools)|etc|run|dev|tmp)(?:\/|$))/.test(path) &&
    !/\.\w+$/.test(path)
  );
}

function clientPort({ command, variables }: Container): number {
  const [, urls = variables.ETCD_LISTEN_CLIENT_URLS] =
    /listen-client-urls[= ](\S+)/.exec(command.join(" ")) ?? [];
  return Number(/:(\d+)(?:,|$)/.exec(urls ?? "")?.[1] ?? 2379);
}

function etcdOf(metrics: string): Etcd {
  const value = (name: string): number | undefined => {
    const start = metrics.indexOf(`\netcd_${name} `);
    return start === -1
      ? undefined
      : Number.parseFloat(metrics.slice(start + name.length + 7, start + name.length + 40));
  };
  const syncs = value("disk_wal_fsync_duration_seconds_count");
  const fast = value('disk_wal_fsync_duration_seconds_bucket{le="0.128"}');
  const [, member] = /^etcd_server_id\{server_id="([\da-f]+)"/m.exec(metrics) ?? [];
  const leader = value("server_has_leader");
  return {
    size: value("mvcc_db_total_size_in_bytes"),
    quota: value("server_quota_backend_bytes"),
    revision: value("debugging_mvcc_current_revision"),
    member: member && BigInt(`0x${member}`).toString(),
    hasLeader: leader === undefined ? undefined : leader === 1,
    syncs,
    slowSyncs: syncs === undefined || fast === undefined ? undefined : syncs - fast,
  };
}

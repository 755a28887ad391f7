/** A healthy Milvus 2.6 on Docker, of which a test changes one answer. */
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { clock, createMilvus, reply } from "./milvus.ts";
import { docker, inspected, observeWith } from "./support.ts";

const mount = (name, path) => ({ Mounts: [{ Type: "volume", Name: name, Destination: path }] });
export const isHealthy = {
  Status: "running",
  StartedAt: "2026-03-01T11:00:00Z",
  Health: { Status: "healthy" },
};

const cluster = ({ env = [], State = isHealthy, standalone = {} }) => [
  inspected("etcd", "etcd", { command: ["etcd", "--data-dir=/etcd"], ...mount("etcd", "/etcd") }),
  inspected("minio", "minio/minio", {
    command: ["minio", "server", "/data"],
    ...mount("minio", "/data"),
  }),
  inspected("standalone", "milvusdb/milvus:v2.6.27", {
    command: ["milvus", "run", "standalone"],
    env: ["ETCD_ENDPOINTS=etcd:2379", "MINIO_ADDRESS=minio:9000", "MQ_TYPE=woodpecker", ...env],
    State,
    ...mount("milvus", "/var/lib/milvus"),
    ...standalone,
  }),
];

export const metrics = (state, ...lags) =>
  reply(
    200,
    [
      ...[0, 1].map(
        (n) =>
          `milvus_streamingcoord_pchannel_info{channel_name="dml_${n}",state="PCHANNEL_META_STATE_${state}"} 1`,
      ),
      ...lags.map(
        (lag, n) =>
          `milvus_wal_last_confirmed_time_tick{channel_name="dml_${n}"} ${(clock - lag).toExponential()}`,
      ),
    ].join("\n"),
  );
export const listing = (...ids) =>
  `/data:\n.minio.sys\na-bucket\n\n/data/a-bucket/files/insert_log:\n${ids.join("\n")}\n`;
export const key = (kind, id) => `by-dev/meta/datacoord-meta/${kind}/${id}/1/2\n`;
export const session = (address) => `{"Address":"${address}:19529","HostName":"host-${address}"}\n`;

/** By the end of the command. */
const healthy = {
  "9091/metrics": metrics("ASSIGNED", 0, 1),
  "/insert_log": listing(451),
  "/datacoord-meta/s/": key("s", 451),
  "/datacoord-meta/binlog/": key("binlog", 451),
  "/datacoord-meta/s/451/": key("s", 451),
  "/session/": session("172.18.0.2"),
};

/** `answers` are by the end of the command, and `milvus` are the options of `createMilvus`. */
export async function examine({
  answers = {},
  log = [],
  words = [],
  options = {},
  change = () => {},
  ...more
}) {
  const milvus = createMilvus(more.milvus);
  const containers = cluster(more);
  change(containers);
  const usual = docker(containers, Array.isArray(log) ? { standalone: log } : log, milvus);
  const own = Object.entries({ ...healthy, ...answers });
  const { seen, calls } = await observeWith(
    (command, input) =>
      own.find(([end]) => command.join(" ").endsWith(end))?.[1] ?? usual(command, input),
    ["--project", "work", ...words],
    options,
  );
  const diagnosis = await analyse(seen);
  const line = (name) => {
    const found = diagnosis.checks.find((check) => check.name === name);
    return found && `${found.outcome}: ${found.text}`;
  };
  return { ...diagnosis, seen, calls, milvus, line };
}

export function summary({ status, diagnostics }): string {
  return [status, ...diagnostics.map(({ code }) => code)].join(" ");
}

/** The answer to `docker logs` of the standalone: one line, so many seconds ago. */
export function logOfMilvus(text: string, ...ages: number[]) {
  const lines = ages.map((age) => `${new Date((clock - age) * 1000).toISOString()} ${text}`);
  return { [`3000 ${Buffer.from("standalone").toString("hex")}`]: lines.join("\n") };
}

/** Returns a `change` that puts the roles of a distributed cluster in the standalone's place. */
export function distribute({ nodeAge = 3600, nodes = 2, streamingNodes = 1 } = {}) {
  return (containers) => {
    const { Config } = containers.pop();
    const roleOf = (role, index = 1, State = isHealthy) => ({
      ...inspected(role, Config.Image, {
        command: ["milvus", "run", role],
        env: Config.Env,
        State,
      }),
      Id: Buffer.from(`${role}${index}`).toString("hex"),
      Name: `/work-${role}-${index}`,
    });
    const young = { ...isHealthy, StartedAt: new Date((clock - nodeAge) * 1000).toISOString() };
    containers.push(
      ...["mixcoord", "proxy", "datanode"].map((role) => roleOf(role)),
      ...Array.from({ length: streamingNodes }, (_, index) => roleOf("streamingnode", index + 1)),
      ...Array.from({ length: nodes }, (_, index) => roleOf("querynode", index + 1, young)),
    );
  };
}

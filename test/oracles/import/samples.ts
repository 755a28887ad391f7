/** The hand-written files that are imported, and the fields that people add to them. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { parse } from "yaml";
import { composeFiles, resource } from "../../review/import/files.ts";
import { leaves } from "./mutations.ts";

/** `MILVUSC_FILES` names another folder of deployments. */
const folder =
  process.env.MILVUSC_FILES ?? join(import.meta.dirname, "../../../fixtures/hand-written");

function filesBelow(path) {
  const all = existsSync(path)
    ? readdirSync(path, { recursive: true }).map((name) => join(path, name))
    : [];
  return all
    .filter((one) => statSync(one).isFile() && !/expected/.test(relative(path, one)))
    .sort();
}

const fixtures = filesBelow(folder).flatMap((path) => {
  try {
    const tree =
      /\.ya?ml$/.test(path) &&
      !/override/.test(path) &&
      parse(readFileSync(path, "utf8"), { merge: true });
    const beside = filesBelow(dirname(path)).filter((one) => one !== path);
    const files = Object.fromEntries(
      beside.map((one) => [relative(dirname(path), one), readFileSync(one, "utf8")]),
    );
    // Without its aliases, a change concerns one place.
    return tree
      ? {
          name: relative(folder, path),
          file: basename(path),
          tree: JSON.parse(JSON.stringify(tree)),
          files,
        }
      : [];
  } catch {
    return [];
  }
});

export const composeSamples = [
  ...Object.entries(composeFiles).map(([name, text]) => ({
    name,
    file: "docker-compose.yml",
    tree: parse(text),
    files: {},
  })),
  ...fixtures.filter(({ tree }) => tree.services),
];

export const resourceSamples = [
  { name: "the operator's cluster", tree: parse(resource()) },
  {
    name: "the operator's standalone",
    tree: parse(resource({ mode: "standalone", components: { image: "milvusdb/milvus:v2.6.27" } })),
  },
  ...fixtures.filter(({ tree }) => tree.kind === "Milvus"),
];

export const resourceAdditions = leaves(
  parse(`
  spec:
    config: {log: {level: debug}, minio: {rootPath: own}, etcd: {rootPath: own}}
    components:
      {disableMetric: true, imagePullPolicy: Always, imageUpdateMode: all, metricInterval: 10s, paused: true,
       priorityClassName: databases, rollingMode: 3, runAsNonRoot: true, serviceAccountName: own, hostNetwork: true,
       nodeSelector: {pool: ""}, podLabels: {team: shop}, resources: {limits: {memory: 8Gi}}, targetPortType: integer,
       env: [{name: LOG_LEVEL, value: debug}], tolerations: [{key: spot, operator: Exists}],
       standalone: {serviceType: NodePort, port: 19531, podAnnotations: {team: shop}, schedulerName: own},
       queryNode: {replicas: 3, resources: {requests: {cpu: "2"}}, commands: [milvus, run, querynode]}}
    dependencies:
      etcd: {inCluster: {deletionPolicy: Delete, pvcDeletion: true, values: {replicaCount: 5, persistence: {size: 7Gi}}}}
      storage: {type: S3, inCluster: {deletionPolicy: Delete, values: {mode: standalone, podLabels: {team: shop}}}}
      tei: {enabled: true}`),
);

const serviceFields = parse(`
  annotations: {example.com/owner: shop}
  blkio_config: {weight: 300}
  cap_add: [SYS_PTRACE]
  cap_drop: [NET_RAW]
  cgroup_parent: databases
  container_name: own-name
  cpu_shares: 512
  cpus: 1.5
  cpuset: 0-1
  deploy: {resources: {limits: {memory: 3G, pids: 900}, reservations: {cpus: "0.5"}}, restart_policy: {delay: 5s}}
  devices: [/dev/fuse]
  dns: [192.0.2.53]
  domainname: example.org
  expose: ["7000"]
  extra_hosts: ["models:192.0.2.1"]
  group_add: ["44"]
  healthcheck: {interval: 7s}
  hostname: own-host
  init: true
  ipc: host
  labels: {backup: ""}
  logging: {driver: local, options: {max-size: 5m, compress: "true"}}
  mem_limit: 6g
  mem_reservation: 512m
  memswap_limit: -1
  oom_score_adj: -500
  pid: host
  pids_limit: 500
  platform: linux/amd64
  privileged: true
  pull_policy: never
  read_only: true
  restart: always
  security_opt: ["label:disable"]
  shm_size: 1g
  stop_grace_period: 2m
  stop_signal: SIGINT
  sysctls: {net.core.somaxconn: 1024}
  tmpfs: [/tmp]
  tty: true
  ulimits: {nofile: 65536}
  user: "1000:1000"
  working_dir: /tmp`);

const serviceItems = {
  ports: [
    "7000:7000",
    "7001:7001/udp",
    "127.0.0.1:9191:9091",
    "7002",
    { target: 9091, published: "9192", mode: "host" },
  ],
  volumes: ["./logs:/logs", "./certs:/certs:ro,z", "/cache", { type: "tmpfs", target: "/scratch" }],
};
const variables =
  "TZ=UTC LOG_LEVEL=debug NO_PROXY= MINIO_REGION=eu MINIO_USE_SSL=false ETCD_NAME=own PROXY_PORT=19600 METRICS_PORT=9200";

export function composeAdditions({ tree }) {
  return Object.entries(tree.services).flatMap(([name, service]) => {
    const { environment, command } = service ?? {};
    const own = [
      ...Object.entries(serviceFields).flatMap(([key, value]) => leaves(value, false, [key])),
      ...Object.entries(serviceItems).flatMap(([key, items]) =>
        items.map((item) => [[key], [...(service?.[key] ?? []), item]]),
      ),
      ...variables.split(" ").map((one) => {
        const [key, value] = one.split("=");
        return Array.isArray(environment)
          ? [["environment", environment.length], one]
          : [["environment", key], value];
      }),
      ...(typeof command === "string"
        ? ["--quiet", "--log-level warn"].map((one) => [["command"], `${command} ${one}`])
        : []),
    ];
    return own.map(([path, value]) => [["services", name, ...path], value]);
  });
}

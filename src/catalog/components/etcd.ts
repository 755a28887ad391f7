/** etcd: the metadata store of Milvus. */
import { addressText } from "../../ir/queries.ts";
import type { Component, Template, Variable } from "../../ir/schema.ts";
import type {
  ClusterContext,
  DefaultSizes,
  Plan,
  PlannedComponent,
  Product,
  SelectedDependency,
  Sizes,
} from "../catalog.ts";
import { hasEtcdProbes } from "../image-traits.ts";
import { imageOf, releaseOf } from "../images.ts";
import {
  atMost,
  confined,
  fileCapabilities,
  gibibyte,
  health,
  metricsEndpoint,
  peerEndpoint,
  plannedProcess,
  planOf,
  tcpEndpoint,
  volume,
} from "../processes.ts";
import { isAtLeastMillions, processSize } from "../sizing/footprint.ts";
import {
  addresses,
  clientLogins,
  each,
  optional,
  ownHost,
  ownName,
  text,
  variable,
} from "../variables.ts";

const name = "etcd";
const clientPort = 2379;
const peerPort = 2380;
const metricsPort = 2381;
const dataPath = "/etcd";

export const etcdCompaction = {
  ETCD_AUTO_COMPACTION_MODE: "revision",
  ETCD_AUTO_COMPACTION_RETENTION: "1000",
} as const;

/** Removes old revisions and limits the size: a full etcd rejects all writes (milvus-io/milvus #44614). */
const housekeeping: readonly Variable[] = [
  ...Object.entries(etcdCompaction).map(([key, value]) => variable(key, value)),
  variable("ETCD_QUOTA_BACKEND_BYTES", "4294967296"),
  variable("ETCD_SNAPSHOT_COUNT", "50000"),
];

/**
 * A separate port for metrics. On the client port, anyone who can read the metrics could also read and delete all
 * metadata.
 */
const separateMetrics = variable("ETCD_LISTEN_METRICS_URLS", `http://0.0.0.0:${metricsPort}`);

/** In milliseconds. From zilliztech/milvus-helm values.yaml: prevents new elections caused by slow disks. */
export const etcdTiming = { ETCD_HEARTBEAT_INTERVAL: 500, ETCD_ELECTION_TIMEOUT: 2500 } as const;

const timingFlags: Readonly<Record<string, Template>> = {
  ETCD_HEARTBEAT_INTERVAL: `--heartbeat-interval=${etcdTiming.ETCD_HEARTBEAT_INTERVAL}`,
  ETCD_ELECTION_TIMEOUT: `--election-timeout=${etcdTiming.ETCD_ELECTION_TIMEOUT}`,
};

/** Returns the component without the flags that the written variables replace. etcd exits if it gets both. */
export function withoutTunedFlags(
  planned: PlannedComponent,
  written: readonly { readonly name: string }[],
): PlannedComponent {
  if (planned.product !== name) return planned;

  const replaced = written.map((setting) => timingFlags[setting.name]);
  return { ...planned, command: planned.command?.filter((word) => !replaced.includes(word)) };
}

/**
 * The advertised address must not be 127.0.0.1: from 2.5 on, Milvus connects to it (milvus-io/milvus #39538, PR
 * #40804).
 */
function command(cluster: string, count: number): Template[] {
  const single: Template[] = [
    "etcd",
    text("--name=", ownName),
    `--data-dir=${dataPath}`,
    `--listen-client-urls=http://0.0.0.0:${clientPort}`,
    text("--advertise-client-urls=http://", ownHost, `:${clientPort}`),
    ...Object.values(timingFlags),
  ];
  if (count === 1) return single;
  return [
    ...single,
    `--listen-peer-urls=http://0.0.0.0:${peerPort}`,
    text("--initial-advertise-peer-urls=http://", ownHost, `:${peerPort}`),
    text("--initial-cluster=", each(name, ownName, "=http://", ownHost, `:${peerPort}`)),
    // Safe on restarts: etcd ignores this flag once it has data.
    "--initial-cluster-state=new",
    `--initial-cluster-token=${cluster}`,
  ];
}

/** Newer images have no shell. */
export function etcdHealth(image: string): Component["health"] {
  const knowsProbes = hasEtcdProbes(releaseOf(image));
  return health(
    {
      ready: { kind: "http", path: knowsProbes ? "/readyz" : "/health", port: clientPort },
      inside: { kind: "exec", command: ["etcdctl", "endpoint", "health"] },
      alive: knowsProbes
        ? { kind: "http", path: "/livez", port: clientPort }
        : { kind: "tcp", port: clientPort },
    },
    30,
  );
}

const defaultSizes = (): DefaultSizes => ({
  requirements: atMost(gibibyte),
  diskBytes: 10 * gibibyte,
  source: "milvus-io/milvus.io src/utils/sizingTool.ts: the smallest etcd has 1 GB and 10 GB",
});

function plan(context: ClusterContext, count: number, sizes: Sizes): Plan {
  // The etcd that Milvus is released with has bugs that only affect several members.
  const image = sizes.image ?? imageOf(count > 1 ? "replicated-etcd" : name, context.line.name);
  const component = plannedProcess({
    name,
    count,
    image,
    // etcd is a static binary that any user may execute (etcd-io/etcd Dockerfile-release).
    confinement: { ...confined(), writable: [] },
    capabilities: fileCapabilities,
    command: command(context.cluster, count),
    variables: [...housekeeping, ...(context.monitor === undefined ? [] : [separateMetrics])],
    endpoints: [
      tcpEndpoint("client", clientPort, "grpc"),
      ...(count > 1 ? [peerEndpoint("peer", peerPort)] : []),
      ...(context.monitor === undefined ? [] : [metricsEndpoint("metrics", metricsPort)]),
    ],
    health: etcdHealth(image),
    volumes: [volume(dataPath, sizes, defaultSizes())],
    requirements: sizes.requirements,
    stopSeconds: 30,
  });
  return planOf(component, ["peer"], "replicates writes between members");
}

/** The folder for the certificate of an external etcd. Milvus has no default folder for it. */
export const etcdTlsFolder = "/milvus/tls-etcd";

/**
 * As soon as TLS is on, Milvus loads all three files and exits if one is missing (milvus-io/milvus
 * pkg/util/etcd/etcd_util.go, GetRemoteEtcdSSLClient @2.6.15).
 */
const encryption: readonly Variable[] = [
  variable("ETCD_SSL_TLSCERT", `${etcdTlsFolder}/tls.crt`),
  variable("ETCD_SSL_TLSKEY", `${etcdTlsFolder}/tls.key`),
  variable("ETCD_SSL_TLSCACERT", `${etcdTlsFolder}/ca.crt`),
];

function clientVariables(
  _context: ClusterContext,
  { count, external, credentials }: SelectedDependency,
): Variable[] {
  if (external === undefined)
    return [variable("ETCD_ENDPOINTS", addresses(name, count, clientPort))];
  return [
    variable("ETCD_ENDPOINTS", external.endpoints.map(addressText).join(",")),
    ...optional("ETCD_ROOT_PATH", external.rootPath),
    ...(external.tls ? [variable("ETCD_SSL_ENABLED", "true")] : []),
    ...(external.certificate ? encryption : []),
    // Enable auth if there are credentials. Milvus panics if etcd requires a login and they are empty (#32365).
    ...(credentials === undefined
      ? []
      : [
          variable("ETCD_AUTH_ENABLED", "true"),
          variable(clientLogins.metadata.user, credentials.user),
          variable(clientLogins.metadata.password, credentials.password),
        ]),
  ];
}

export const etcd: Product = {
  name,
  kind: "metadata",
  summary: "etcd, the metadata store",
  source:
    "milvus-io/milvus deployments/docker/standalone/docker-compose.yml; etcd-io/website op-guide",
  supports: () => true,
  members: { least: 1, most: 7 },
  voters: "etcd members",
  survives: (members) => Math.floor((members - 1) / 2),
  defaultSizes,
  sizeFor: (footprint, mode) => {
    if (mode === "standalone")
      return processSize(footprint, [0.5, isAtLeastMillions(footprint, 1) ? 2 : 1, 10]);
    return processSize(footprint, isAtLeastMillions(footprint, 100) ? [1, 8, 50] : [1, 4, 20]);
  },
  plan,
  clientVariables,
  clientEndpoints: () => ({ component: name, endpoints: ["client"] }),
  external: { tls: ["certificate", "ca"], settings: ["credentials"] },
  exposable: ["client"],
  oldest: {
    release: "3.5.0",
    source:
      "3.5.5 is the oldest in milvus-io/milvus deployments/docker, 3.5.0 in its prerequisites",
  },
  managedKeys: ["etcd.endpoints"],
  variables: { folders: ["ETCD_WAL_DIR"] },
  addressKey: "etcd.endpoints",
  securityKeys: ["etcd.ssl.enabled"],
};

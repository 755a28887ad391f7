/** The processes of Pulsar: ZooKeeper, bookies and brokers, or all of them in one. */

import type { Component, Endpoint, Template, Variable } from "../../ir/schema.ts";
import type { ClusterContext, DefaultSizes, PlannedComponent, Sizes } from "../catalog.ts";
import { isReleaseAtLeast, releaseOf } from "../images.ts";
import {
  atMost,
  confined,
  emptyFolder,
  gibibyte,
  health,
  mebibyte,
  mebibytes,
  memoryOf,
  metricsEndpoint,
  peerEndpoint,
  plannedProcess,
  readyAt,
  seededFolder,
  tcpEndpoint,
  volume,
} from "../processes.ts";
import { each, ownHost, ownName, text, variable } from "../variables.ts";
import { printStandalonePulsarExtension, pulsarBrokerExtension } from "./long-stop.ts";
import { printReserve } from "./reserve.ts";
import { pulsarRetention } from "./retention.ts";

export interface Request {
  readonly context: ClusterContext;
  readonly count: number;
  readonly sizes: Sizes;
  readonly image: string;
}

export const names = {
  standalone: "pulsar",
  zookeeper: "pulsar-zookeeper",
  bookie: "pulsar-bookie",
  broker: "pulsar-broker",
} as const;

export const ports = {
  broker: 6650,
  admin: 8080,
  bookie: 3181,
  bookieHttp: 8000,
  zookeeper: 2181,
  zookeeperMetrics: 8000,
  follower: 2888,
  election: 3888,
} as const;

/** The mount path for volumes. The image's user owns only this folder and cannot write to a new volume elsewhere. */
const dataPath = "/pulsar/data";

/** Large enough for the largest message of Milvus (zilliztech/milvus-helm values.yaml, pulsarv3.broker). */
const maxMessageSize = "104857600";
/** The maximum message size plus the protocol overhead. */
const maxFrameSize = "104867840";

/** Milvus reads consumed messages again from its last checkpoint. */
const retention = Object.entries(pulsarRetention);

/** A bookie would keep five journals that it never reads again. The charts keep none either. */
const noOldJournals = { name: "PULSAR_PREFIX_journalMaxBackups", value: "0" } as const;

/** The size at which a bookie begins a new journal. */
export const journalFileBytes = 2 * gibibyte;

/** Shares of the memory limit for Java's heap and direct memory. At least a quarter of the limit stays free. */
const shares: Readonly<Record<keyof typeof names, JavaShares>> = {
  zookeeper: { heap: 0.25, direct: 0.125 },
  bookie: { heap: 0.25, direct: 0.375 },
  broker: { heap: 0.375, direct: 0.375 },
  standalone: { heap: 0.375, direct: 0.375 },
};

export function defaultSizes(count: number): DefaultSizes {
  return {
    requirements: atMost(count === 1 ? 1.5 * gibibyte : gibibyte),
    diskBytes: (count === 1 ? 100 : 200) * gibibyte,
    source:
      "measured with Pulsar 3.3.6: 360 to 610 MB resident in each process at this limit; " +
      "ledgers of zilliztech/milvus-helm values.yaml",
  };
}

/**
 * From 2.10 on, the metadata store is set as a URL with a scheme, and the image runs as uid 10000 with group root
 * (apache/pulsar PR #13376). Before, Pulsar only supported ZooKeeper, and the image ran as root.
 */
export function isAtLeast210(image: string): boolean {
  return isReleaseAtLeast(releaseOf(image), "2.10");
}

/** Builds a Pulsar component from the shared settings and the role-specific ones in `own`. */
function processOf(
  { count, sizes: { requirements }, image }: Request,
  role: keyof typeof names,
  own: Pick<Component, "command" | "variables" | "endpoints" | "health" | "volumes">,
): PlannedComponent {
  const bytes = memoryOf(requirements, gibibyte);
  return plannedProcess({
    name: names[role],
    product: "pulsar",
    role,
    count,
    image,
    ...(isAtLeast210(image) ? { user: { uid: 10000, gid: 0 } } : {}),
    // uid 10000 also works with a non-root group (apache/pulsar docker/pulsar/Dockerfile). The start script edits
    // /pulsar/conf, so that folder must be writable.
    confinement: {
      ...confined(
        seededFolder("/pulsar/conf"),
        emptyFolder("/pulsar/logs"),
        emptyFolder("/pulsar/data"),
      ),
      uid: 10000,
    },
    capabilities: [],
    shell: "bash",
    requirements,
    stopSeconds: role === "zookeeper" ? 30 : 60,
    // Health checks start child processes, and Java does not reap those that outlive the check.
    needsInit: true,
    ...own,
    variables: [
      variable("PULSAR_MEM", javaMemory(bytes, shares[role])),
      ...own.variables,
      ...(role === "bookie" ? smallCaches(bytes) : []),
    ],
  });
}

/** Reduces the caches if there is little memory. Each uses a quarter of direct memory by default. */
function smallCaches(memoryBytes: number): Variable[] {
  if (mebibytes(memoryBytes, shares.bookie.direct) >= 1024) return [];
  return [
    variable("dbStorage_writeCacheMaxSizeMb", "16"),
    variable("dbStorage_readAheadCacheMaxSizeMb", "16"),
    variable("dbStorage_rocksDB_blockCacheSize", String(8 * mebibyte)),
  ];
}

/**
 * Writes the environment variables into the configuration file, then starts the process. The image's entry point does
 * not do this.
 */
function startWith(configuration: string, process: string, prelude = ""): Template[] {
  const apply = `bin/apply-config-from-env.py conf/${configuration}`;
  return ["bash", "-c", `${prelude}${apply} && exec bin/pulsar ${process}`];
}

/** Syncs the identity of a bookie, which BookKeeper calls its cookie. Variables can move it within the volume. */
const cookieSync = `find ${dataPath} -name VERSION -exec sync {} +`;

/** BookKeeper has no setting for this (apache/bookkeeper Cookie.java, writeToDirectory). */
function printCookieSync({ context }: Request): string {
  if (!context.queue.syncs) return "";
  return `# A new bookie does not sync its identity, and cannot start again if a power cut empties that file.
for _ in {1..300}; do sleep 1; ${cookieSync}; done 2>/dev/null &
`;
}

const broker: Pick<Component, "endpoints" | "health"> = {
  endpoints: [tcpEndpoint("broker", ports.broker), metricsEndpoint("admin", ports.admin)],
  health: health(
    {
      ...readyAt(ports.admin, "/admin/v2/brokers/health"),
      alive: { kind: "tcp", port: ports.broker },
    },
    120,
    10,
  ),
};

/** Broker, bookie and metadata store in one process, without functions and stream storage. */
export function standaloneOf(request: Request): PlannedComponent {
  return processOf(request, "standalone", {
    ...broker,
    command: startWith(
      "standalone.conf",
      "standalone -nss -nfw",
      // The extension comes first, because it may need the age of the newest file.
      printStandalonePulsarExtension(dataPath) + printReserve(dataPath) + printCookieSync(request),
    ),
    variables: [
      // Without an advertised address, Pulsar redirects clients to localhost.
      variable("advertisedAddress", [ownHost]),
      // `PULSAR_PREFIX_` makes the image add a setting even if the configuration file does not list it.
      variable("PULSAR_PREFIX_maxMessageSize", maxMessageSize),
      variable("PULSAR_PREFIX_nettyMaxFrameSizeBytes", maxFrameSize),
      ...retention.map(([key, value]) => variable(`PULSAR_PREFIX_${key}`, value)),
      noOldJournals,
    ],
    volumes: [volume(dataPath, request.sizes, defaultSizes(1))],
  });
}

/** The addresses of all ZooKeeper members, such as `host:2181,host:2181`. */
export const zookeepers = each(names.zookeeper, ownHost, `:${ports.zookeeper}`);
/** The metadata store, for brokers and the initialization job. */
export const metadataStore: Template = text("zk:", zookeepers);

/**
 * The host name must equal the member name, because ZooKeeper derives its ID from that name's position in the member
 * list. The `disk` setting applies to the bookies' ledgers, so ZooKeeper has its own default: the smallest in
 * milvus-io/milvus.io src/utils/sizingTool.ts.
 */
export function zookeeperOf(request: Request): PlannedComponent {
  const sizes = {
    ...request.sizes,
    diskBytes: request.context.queue.zookeeperBytes ?? 30 * gibibyte,
  };
  const generate = "bin/generate-zookeeper-config.sh conf/zookeeper.conf";
  return processOf(request, "zookeeper", {
    command: [
      "bash",
      "-c",
      `bin/apply-config-from-env.py conf/zookeeper.conf && ${generate} && exec bin/pulsar zookeeper`,
    ],
    variables: [variable("ZOOKEEPER_SERVERS", [each(names.zookeeper, ownName)])],
    endpoints: [
      tcpEndpoint("client", ports.zookeeper),
      peerEndpoint("follower", ports.follower),
      peerEndpoint("election", ports.election),
      // Only added with `monitor`, because a new port restarts the pods of a running cluster.
      ...(request.context.monitor === undefined
        ? []
        : [metricsEndpoint("metrics", ports.zookeeperMetrics)]),
    ],
    health: health(
      {
        ready: {
          kind: "shell",
          line: "curl -fs http://localhost:9990/commands/srvr | grep -q server_state",
        },
        alive: { kind: "tcp", port: ports.zookeeper },
      },
      60,
    ),
    volumes: [volume(dataPath, sizes, defaultSizes(request.count))],
  });
}

/**
 * A bookie sends a Content-Type only from BookKeeper 4.14.9, 4.16.5 and 4.17.2 on (apache/bookkeeper#2161, #4530). Of
 * Pulsar's lines, only 3.0 is known to have one of these, from 3.0.6 on (apache/pulsar#22963).
 */
function bookieMetrics(image: string): Endpoint {
  const release = releaseOf(image);
  const isTyped = isReleaseAtLeast(release, "3.0.6") && !isReleaseAtLeast(release, "3.1");
  return {
    ...metricsEndpoint("metrics", ports.bookieHttp),
    ...(!isTyped && { untypedMetrics: true }),
  };
}

/** Ledgers and journal share one volume, because the image's user can write to a new volume only at `dataPath`. */
export function bookieOf(request: Request): PlannedComponent {
  const ledgers = volume(dataPath, request.sizes, defaultSizes(request.count));
  return processOf(request, "bookie", {
    command: startWith("bookkeeper.conf", "bookie", printCookieSync(request)),
    variables: [
      variable("zkServers", [zookeepers]),
      variable("advertisedAddress", [ownHost]),
      variable("httpServerEnabled", "true"),
      variable("httpServerPort", String(ports.bookieHttp)),
      variable("nettyMaxFrameSizeBytes", maxFrameSize),
    ],
    endpoints: [tcpEndpoint("bookie", ports.bookie), bookieMetrics(request.image)],
    health: health(
      {
        ...readyAt(ports.bookieHttp, "/api/v1/bookie/is_ready"),
        alive: { kind: "http", path: "/api/v1/bookie/state", port: ports.bookieHttp },
      },
      60,
    ),
    volumes: [
      {
        ...ledgers,
        sizeBytes: ledgers.sizeBytes + (request.context.queue.journalBytes ?? 50 * gibibyte),
      },
    ],
  });
}

/**
 * How long until another broker takes over the topics of a failed one. Pulsar's default of 30 s (conf/broker.conf) is
 * too long, because Milvus' send timeout is also 30 s: creating a collection failed with "message send timeout" after a
 * broker was lost (measured with 2.3.5).
 */
const sessionMilliseconds = "10000";

export function brokerOf(request: Request): PlannedComponent {
  const { image, count, context } = request;
  const stores = isAtLeast210(image)
    ? [
        variable("metadataStoreUrl", metadataStore),
        variable("configurationMetadataStoreUrl", metadataStore),
        variable("metadataStoreSessionTimeoutMillis", sessionMilliseconds),
      ]
    : [
        variable("zookeeperServers", [zookeepers]),
        variable("configurationStoreServers", [zookeepers]),
        variable("zooKeeperSessionTimeoutMillis", sessionMilliseconds),
      ];
  // As in the Helm chart, each entry is written to two bookies (if there are two) before it is acknowledged.
  const copies = String(Math.min(2, count));
  return processOf(request, "broker", {
    ...broker,
    command: startWith("broker.conf", "broker", pulsarBrokerExtension),
    variables: [
      ...stores,
      variable("clusterName", context.queue.clusterName ?? context.cluster),
      variable("advertisedAddress", [ownHost]),
      variable("maxMessageSize", maxMessageSize),
      ...copiesOfEntries.map((name) => variable(name, copies)),
      ...retention.map(([key, value]) => variable(key, value)),
    ],
    volumes: [],
  });
}

export const copiesOfEntries = [
  "managedLedgerDefaultEnsembleSize",
  "managedLedgerDefaultWriteQuorum",
  "managedLedgerDefaultAckQuorum",
] as const;

/** Shares of the memory limit. Together they must leave room for code, stacks and caches outside the heap. */
export interface JavaShares {
  readonly heap: number;
  readonly direct: number;
}

/** Java arguments for heap and direct memory. */
export function javaMemory(memoryBytes: number, { heap, direct }: JavaShares): string {
  const heapSize = `${mebibytes(memoryBytes, heap)}m`;
  const directSize = `${mebibytes(memoryBytes, direct)}m`;
  return `-Xms${heapSize} -Xmx${heapSize} -XX:MaxDirectMemorySize=${directSize}`;
}

/**
 * SeaweedFS as one server. Its master, volume server and filer run in the same process as the S3 API, and none of them
 * asks for credentials.
 */
import type { Check, Endpoint, Variable } from "../../ir/schema.ts";
import type { ClusterContext, Product, ServerFacts, Sizes } from "../catalog.ts";
import { isReleaseAtLeast } from "../images.ts";
import { gibibyte, health, mebibytes, metricsEndpoint, tcpEndpoint } from "../processes.ts";
import { formatGib, processSize } from "../sizing/footprint.ts";
import { printFolderSync } from "../stores/durability.ts";
import { dataPath, loginVariables, objectLogin, objectServer } from "../stores/object-stores.ts";
import { seaweedReleaseOf } from "../stores/store-releases.ts";
import { variable } from "../variables.ts";

const diskMetric = (type: string): string =>
  `sum(SeaweedFS_volumeServer_resource{type="${type}", $cluster})`;

const server: ServerFacts = {
  port: 8333,
  login: { user: ["AWS_ACCESS_KEY_ID"], password: ["AWS_SECRET_ACCESS_KEY"] },
  healthPath: "/healthz",
  diskMetrics: { free: diskMetric("free"), total: diskMetric("all") },
};

const login = loginVariables(server);
const filerPort = 8888;
const metricsPort = 9327;
/** The default of `-master.garbageThreshold`: up to this share of a volume, deleted objects keep their space. */
export const garbageShare = 0.3;

function command({ monitor }: ClusterContext, image: string): string[] {
  const release = seaweedReleaseOf(image);
  return [
    "server",
    `-dir=${dataPath}`,
    "-s3",
    // Only the S3 API can be reached from outside the container.
    "-ip=127.0.0.1",
    "-ip.bind=127.0.0.1",
    "-s3.ip.bind=0.0.0.0",
    // With IAM, the S3 Tables API on the S3 port accepts requests without credentials.
    "-s3.iam=false",
    "-s3.port.iceberg=0",
    // Earlier releases have no such port, and exit on the flag.
    ...(release && isReleaseAtLeast(release, "4.43") ? ["-s3.port.lance=0"] : []),
    "-master.peers=none",
    "-master.telemetry=false",
    // A volume is a file that grows as it is filled, so only the disk should limit their number. With 0, SeaweedFS
    // reserves room for whole volumes, and a small disk has none left for the bucket.
    "-volume.max=1000000",
    // To free the space of deleted objects, SeaweedFS copies a volume, and needs that much room.
    "-master.volumeSizeLimitMB=256",
    // The wait before a stop is for other servers.
    "-volume.preStopSeconds=0",
    ...(monitor === undefined ? [] : [`-metricsPort=${metricsPort}`, "-metricsIp=0.0.0.0"]),
  ];
}

/**
 * The gRPC port of the S3 API, 18333, lets anybody add an administrator. It cannot be turned off, or bound to another
 * address than the S3 port. With these variables it demands TLS and has no certificate, so no connection succeeds.
 */
const closedGrpcPort = ["WEED_GRPC_S3_CERT", "WEED_GRPC_S3_KEY", "WEED_GRPC_CA"].map((name) =>
  variable(name, "/dev/null"),
);

function variables(context: ClusterContext, { requirements }: Sizes, image: string): Variable[] {
  const { user, password } = objectLogin(context);
  const { limit } = requirements.memory;
  return [
    variable(login.user, user),
    variable(login.password, password),
    ...closedGrpcPort,
    // The filer logs each change for its replicas, and nothing else deletes that log (weed/server/master_server.go).
    variable("WEED_MASTER_MAINTENANCE_SCRIPTS", "fs.log.purge -daysAgo=1"),
    // The same as `-s3.port.lance=0`, in a form that a release without that flag ignores.
    ...(seaweedReleaseOf(image) ? [] : [variable("WEED_S3_PORT_LANCE", "0")]),
    // Go does not know the limit of its container, and would let garbage grow beyond it.
    ...(limit === undefined ? [] : [variable("GOMEMLIMIT", `${mebibytes(limit, 0.75)}MiB`)]),
  ];
}

function endpoints({ monitor }: ClusterContext): Endpoint[] {
  const api = tcpEndpoint("api", server.port, "http");
  return monitor === undefined ? [api] : [api, metricsEndpoint("metrics", metricsPort)];
}

/**
 * Milvus waits for the health check, so this comes before its first write, and the image keeps its own entry point. The
 * file is made first: a `chattr` that is slow fails one check at most. Alpine's BusyBox has the tool since 3.16.
 */
const syncOnce = `
# The kernel syncs each write below ${dataPath}. If the file system cannot, SeaweedFS runs anyway.
[ -e "$written.sync" ] || { touch "$written.sync"; ${printFolderSync([dataPath])}; sync -f ${dataPath}; }`;

/**
 * For 15 seconds after a restart, SeaweedFS answers its health path and refuses writes. /tmp outlives a restart, so the
 * name of the file has the time at which process 1 started.
 */
const readyCheck = ({ objects }: ClusterContext): Check => ({
  kind: "shell",
  line: `# With an empty user or password, SeaweedFS would let everybody in.
curl -sS localhost:${server.port} | grep -q AccessDenied ||
  { echo "S3 does not answer, or asks for no credentials"; exit 1; }
# Write once after each start. A full disk passes, because it can still be read.
written=/tmp/written-$(cut -d' ' -f22 /proc/1/stat)
[ ! -e "$written" ] || exit 0${objects.syncs ? syncOnce : ""}
if echo ready | curl -fsS -m 3 -T - localhost:${filerPort}/health-check; then touch "$written"
else df -P ${dataPath} | grep -E ' (99|100)% '; fi`,
});

export const seaweedfs: Product = objectServer({
  name: "seaweedfs",
  summary: "SeaweedFS object store, which runs as one server and can't read MinIO's disks",
  source: "seaweedfs/seaweedfs weed/command/server.go, docker/entrypoint.sh @4.44",
  supports: ({ count }) => count === 1,
  members: { least: 1, most: 1 },
  server,
  sizeFor: (footprint, mode) => {
    const { rawBytes, loadingBytes } = footprint;
    const disk = Math.max(Math.ceil((rawBytes + loadingBytes) / (1 - garbageShare) / gibibyte), 30);
    // An estimate: its memory grows with the uploads that run at once, and so with Milvus' nodes.
    const size = processSize(footprint, [1, mode === "standalone" ? 2 : 4, disk]);
    const because = `${size.because} and ${formatGib(loadingBytes)} of loaded index, with room for deleted objects`;
    return { ...size, because };
  },
  process: (context, _count, sizes) => ({
    endpoints: endpoints(context),
    command: command(context, sizes.image),
    variables: variables(context, sizes, sizes.image),
    login,
    health: health(
      {
        ready: readyCheck(context),
        alive: { kind: "http", path: server.healthPath, port: server.port },
      },
      60,
    ),
    // Started as root, the entry point gives /data to the user 1000, and becomes that user.
    // `chattr` needs FOWNER.
    capabilities: [
      "CHOWN",
      "DAC_OVERRIDE",
      ...(context.objects.syncs ? ["FOWNER"] : []),
      "SETGID",
      "SETUID",
    ],
  }),
});

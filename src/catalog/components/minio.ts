/** MinIO: the object store that Milvus is developed against. */
import type { Check, Health } from "../../ir/schema.ts";
import type { ClusterContext, PlannedComponent, Product, ServerFacts } from "../catalog.ts";
import { hasCurlEverywhere } from "../image-traits.ts";
import { releaseOf } from "../images.ts";
import { fileCapabilities, gibibyte, health } from "../processes.ts";
import { formatGib, isAtLeastMillions, processSize } from "../sizing/footprint.ts";
import {
  dataPath,
  endpointsLikeMinio,
  likeMinio,
  loginVariables,
  objectLogin,
  objectPort,
  objectServer,
} from "../stores/object-stores.ts";
import { variable } from "../variables.ts";

export const minioDiskMetrics = {
  free: "minio_cluster_capacity_usable_free_bytes{$cluster}",
  total: "minio_cluster_capacity_usable_total_bytes{$cluster}",
};

export const minioServer: ServerFacts = {
  port: objectPort,
  login: {
    user: ["MINIO_ROOT_USER", "MINIO_ACCESS_KEY"],
    password: ["MINIO_ROOT_PASSWORD", "MINIO_SECRET_KEY"],
  },
  // It fails without a write quorum, but passes on a member that has yet to reconnect its peers' drives.
  healthPath: "/minio/health/cluster",
  diskMetrics: minioDiskMetrics,
};

const login = loginVariables(minioServer);
/** Every member serves the metrics of the whole MinIO cluster at this path. */
const minioMetrics = "/minio/v2/metrics/cluster";

const livePath = "/minio/health/live";
const curl = ["curl", "-f", `http://localhost:${objectPort}${livePath}`];
export const checkWithCurl: Check = { kind: "exec", command: curl };
export const checkWithCurlOrClient = {
  kind: "shell",
  line: `${curl.join(" ")} || mc ready local`,
} satisfies Check;

/** Picks the health check for an image. Falls back to `mc` for releases that lack curl on some architectures. */
export function checkByRelease(image: string): Check {
  const hasCurl = hasCurlEverywhere(releaseOf(image));
  return hasCurl ? checkWithCurl : checkWithCurlOrClient;
}

export function minioHealth(inside: Check): Health {
  const live: Check = { kind: "http", path: livePath, port: objectPort };
  return health({ ready: live, inside, alive: live }, 30);
}

/**
 * A member that hangs keeps its port open, and its peers wait 15 minutes for it. With a readiness check of its own,
 * Kubernetes probes liveness by HTTP. A store with Woodpecker's log is left as it is, because a restart can lose rows.
 * Neither MINIO_CONN_USER_TIMEOUT, larger inline blocks nor smaller uploads of Woodpecker end that wait.
 */
function memberHealth({ queue }: ClusterContext, count: number, inside: Check): Health {
  const usual = minioHealth(inside);
  if (count === 1 || queue.product.name === "woodpecker") return usual;
  return { ...usual, otherReady: { kind: "http", path: "/minio/health/ready", port: objectPort } };
}

/**
 * MinIO accepts one drive, or a number that can be divided into equal sets of 2 to 16 drives (minio/minio
 * cmd/endpoint-ellipses.go).
 */
export function makesErasureSets(drives: number): boolean {
  if (drives === 1) return true;
  for (let size = 2; size <= 16; size++) if (drives % size === 0) return true;
  return false;
}

/** The process of MinIO or of its fork Silo, which has the same commands, variables and disk format. */
export function minioProcess(
  component: string,
  context: ClusterContext,
  count: number,
  inside: Check,
): Pick<PlannedComponent, "endpoints" | "command" | "variables" | "login" | "health"> {
  const { user, password } = objectLogin(context);
  return {
    endpoints: endpointsLikeMinio(minioMetrics),
    command: [
      "minio",
      "server",
      count > 1 ? ["http://", { kind: "ellipsis", component }, dataPath] : dataPath,
      "--console-address",
      ":9001",
    ],
    variables: [
      variable(login.user, user),
      variable(login.password, password),
      // Lets Prometheus scrape without a token. By default, MinIO requires a token that it issued itself.
      ...(context.monitor === undefined ? [] : [variable("MINIO_PROMETHEUS_AUTH_TYPE", "public")]),
    ],
    login,
    health: memberHealth(context, count, inside),
  };
}

export const minio: Product = objectServer({
  name: "minio",
  summary: "MinIO object store, no longer maintained upstream",
  source:
    "milvus-io/milvus deployments/docker/standalone/docker-compose.yml; minio/minio README.md",
  supports: ({ count }) => makesErasureSets(count),
  members: { least: 1, most: 32 },
  ...likeMinio,
  server: minioServer,
  ownSettings: () => ["heal"],
  sizeFor: (footprint, mode) => {
    const { rawBytes, loadingBytes } = footprint;
    const memory = mode === "standalone" && !isAtLeastMillions(footprint, 1) ? 4 : 8;
    // Each member gets a disk that is large enough for all data, as in the public Milvus sizing tool.
    const disk = Math.max(Math.ceil((rawBytes + loadingBytes) / gibibyte), 30);
    const size = processSize(footprint, [1, memory, disk]);
    return { ...size, because: `${size.because} and ${formatGib(loadingBytes)} of loaded index` };
  },
  process: (context, count, { image }) => ({
    ...minioProcess("minio", context, count, checkByRelease(image)),
    capabilities: fileCapabilities,
  }),
  oldest: {
    release: "RELEASE.2023-03-20T20-16-18Z",
    byLine: { "2.2": "RELEASE.2022-03-17T06-34-49Z" },
    source:
      "milvus-io/milvus deployments/docker/standalone/docker-compose.yml @2.2.16; " +
      "zilliztech/milvus-helm charts/milvus/values.yaml, charts 3.0.17 to 4.0.12",
  },
});

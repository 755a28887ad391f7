/** What object stores have in common: how they are deployed, and how Milvus connects to them. */
import type { Endpoint, LoginVariables, Variable } from "../../ir/schema.ts";
import type {
  ClusterContext,
  Credentials,
  PlannedComponent,
  Product,
  ServerFacts,
  Sizes,
} from "../catalog.ts";
import { type ImageName, imageOf } from "../images.ts";
import { atMost, gibibyte, plannedProcess, planOf, tcpEndpoint, volume } from "../processes.ts";
import { clientLogins, host, text, unlessConfigured, variable } from "../variables.ts";
import { hasFeature } from "../version.ts";

/** The default of `minio.port` in milvus.yaml, and the port of MinIO. */
export const objectPort = 9000;
/** The default of `minio.bucketName` in milvus.yaml. */
export const defaultBucket = "a-bucket";
export const dataPath = "/data";

/** The user and password of the selected object store. */
export function objectLogin({ objects: { product, credentials } }: ClusterContext): Credentials {
  return credentials ?? product.wellKnownCredentials ?? minioCredentials;
}

/** The default user and password in MinIO's documentation. */
const minioCredentials: Credentials = { user: "minioadmin", password: "minioadmin" };

/** The milvus.yaml keys that every object store sets. Excludes region and root path, which are optional. */
export const objectKeys = [
  "common.storageType",
  "minio.accessKeyID",
  "minio.address",
  "minio.port",
  "minio.secretAccessKey",
] as const;

export function storageType({ milvusVersion }: ClusterContext): Variable {
  const isRemote = hasFeature(milvusVersion, "remoteStorage");
  return variable("COMMON_STORAGETYPE", isRemote ? "remote" : "minio");
}

/**
 * Sets the port twice: in `minio.address`, and in `minio.port`, where Woodpecker reads it (milvus-io/milvus
 * pkg/streaming/walimpls/impls/wp/builder.go @2.6.19). The address must not have a scheme.
 */
function clientVariables(context: ClusterContext, component: string, port: number): Variable[] {
  const { user, password } = objectLogin(context);
  return [
    storageType(context),
    variable("MINIO_ADDRESS", text(host(component), `:${port}`)),
    variable("MINIO_PORT", String(port)),
    variable(clientLogins.objects.user, user),
    variable(clientLogins.objects.password, password),
    ...(hasFeature(context.milvusVersion, "remoteStorage")
      ? unlessConfigured(context, "MINIO_REGION", defaultRegion)
      : []),
  ];
}

/**
 * The region that a self-hosted store expects in signatures (milvus-io/milvus #41232;
 * deployments/docker/standalone/docker-compose.yml @2.4.0). `config` can set another region.
 */
const defaultRegion = "us-east-1";

type Common = "kind" | "defaultSizes" | "plan" | "clientVariables" | "managedKeys";

interface ObjectServer extends Omit<Product, Common> {
  readonly name: ImageName;
  readonly server: ServerFacts;
  /** Returns the product-specific part of the component: endpoints, health checks, drives and login. */
  readonly process: (
    context: ClusterContext,
    count: number,
    sizes: Sizes & { readonly image: string },
  ) => Pick<PlannedComponent, "endpoints" | "health"> & Partial<PlannedComponent>;
}

/** The variables in which a program gives a server its credentials. */
export function loginVariables({ login }: ServerFacts): LoginVariables {
  return { user: login.user[0], password: login.password[0] };
}

/** What MinIO and the servers that imitate it have: a web UI on a port of its own, and erasure sets. */
export const likeMinio = {
  survives: survivedDrives,
  // The port opens before the member has reached its peers and read the drives.
  joinSeconds: 30,
  exposable: ["api", "console"],
  console: "console",
} as const satisfies Partial<Product>;

/** `metrics` is the HTTP path of the Prometheus metrics, if any. */
export function endpointsLikeMinio(metrics?: string): Endpoint[] {
  return [
    { ...tcpEndpoint("api", objectPort, "http"), metrics },
    tcpEndpoint("console", 9001, "http"),
  ];
}

/** An object store that milvusc can deploy. */
export function objectServer({ name, process, ...own }: ObjectServer): Product {
  // The disk holds 10M vectors of 768 dimensions and their index, with room to grow.
  const defaultSizes = () => ({
    requirements: atMost(2 * gibibyte),
    diskBytes: 100 * gibibyte,
    source:
      "MinIO needs about 2 GiB (zilliztech/milvus-helm values.yaml); disk by milvus-io/milvus.io " +
      "src/utils/sizingTool.ts",
  });
  return {
    name,
    kind: "objects",
    defaultSizes,
    plan: (context, count, sizes) => {
      const image = sizes.image ?? imageOf(name, context.line.name);
      const component = plannedProcess({
        name,
        count,
        image,
        volumes: [volume(dataPath, sizes, defaultSizes())],
        requirements: sizes.requirements,
        stopSeconds: 30,
        ...process(context, count, { ...sizes, image }),
      });
      return planOf(component, ["api"], "accesses the drives of other members");
    },
    clientVariables: (context) => clientVariables(context, name, own.server.port),
    clientEndpoints: () => ({ component: name, endpoints: ["api"] }),
    wellKnownCredentials: minioCredentials,
    exposable: ["api"],
    managedKeys: objectKeys,
    addressKey: "minio.address",
    securityKeys: ["minio.useSSL"],
    ...own,
  };
}

/** `[8, 4]` means that an erasure set of 8 or more drives has 4 parity drives. */
const parities = [
  [8, 4],
  [6, 3],
  [4, 2],
  [2, 1],
] as const;

/** The total number of parity drives across all erasure sets. */
export function parityOf(drives: number): number {
  const sets = setsOf(drives);
  const parity = parities.find(([size]) => drives / sets >= size)?.[1] ?? 0;
  return parity * sets;
}

/** The number of erasure sets. All sets have the same size, at most 16 drives. */
function setsOf(drives: number): number {
  let sets = Math.ceil(drives / 16);
  while (drives % sets > 0) sets += 1;
  return sets;
}

/**
 * How many drives can fail while writes still work. Writes need more than half of the drives of a set (minio/minio
 * docs/distributed/SIZING.md).
 */
export function survivedDrives(drives: number): number {
  const parity = parityOf(drives) / setsOf(drives);
  return 2 * parity * setsOf(drives) === drives ? parity - 1 : parity;
}

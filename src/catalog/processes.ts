/** Building blocks for products: sizes, volumes, health checks, endpoints, connections and writable folders. */
import type {
  Check,
  Confinement,
  Connection,
  Endpoint,
  Health,
  Requirements,
  StartDependency,
  Volume,
} from "../ir/schema.ts";
import type {
  DefaultSizes,
  Plan,
  PlannedComponent,
  Product,
  SelectedDependency,
  Sizes,
} from "./catalog.ts";

export const mebibyte = 2 ** 20;
export const gibibyte = 2 ** 30;

/**
 * Sets only a memory limit, because a request or a CPU limit keeps the container from starting on a smaller machine. In
 * production, the rule `missing-memory-limit` asks for explicit sizes.
 */
export function atMost(memoryBytes: number): Requirements {
  return { cpu: {}, memory: { limit: memoryBytes } };
}

/** The `data` volume. Its size is the `disk` setting, or else the product's default. */
export function volume(path: string, sizes: Sizes, defaults: DefaultSizes): Volume {
  const sizeBytes = sizes.diskBytes ?? defaults.diskBytes ?? 0;
  return { name: "data", path, sizeBytes, persistent: !sizes.isDiskOff };
}

/** The memory available to a process: its limit, else its request, else `otherwise`. */
export function memoryOf({ memory }: Requirements, otherwise: number): number {
  return memory.limit ?? memory.request ?? otherwise;
}

export function mebibytes(memoryBytes: number, share: number): number {
  return Math.max(1, Math.floor((memoryBytes * share) / mebibyte));
}

type Essential =
  "name" | "count" | "image" | "endpoints" | "health" | "requirements" | "stopSeconds";
type Own = Pick<PlannedComponent, Essential> & Partial<PlannedComponent>;

/** Fills in the defaults for a component other than Milvus. */
export function plannedProcess(own: Own): PlannedComponent {
  const { product = own.name } = own;
  return {
    product,
    role: product,
    group: product,
    identity: "members",
    confinement: confined(),
    secretFiles: [],
    volumes: [],
    variables: [],
    needsInit: false,
    unconfined: false,
    exclusive: own.count === 1,
    ...own,
  };
}

/** The plan of a product with a single component. Its members connect to each other at `endpoints`. */
export function planOf(
  component: PlannedComponent,
  endpoints: readonly string[] = [],
  why = "",
): Plan {
  const connections = peerConnections(component, endpoints, why);
  return { components: [component], jobs: [], connections, startDependencies: [] };
}

/** Defaults for products that have no container of their own: embedded products and cloud services. */
export const withoutProcess = {
  members: { least: 0, most: 0 },
  defaultSizes: () => ({
    requirements: { cpu: {}, memory: {} },
    source: "it has no process of its own",
  }),
  plan: () => ({ components: [], jobs: [], connections: [], startDependencies: [] }),
} as const satisfies Partial<Product>;

/** For consoles and tools: a single process that Milvus does not connect to. */
export const consoleDefaults = {
  kind: "console",
  supports: () => true,
  members: { least: 1, most: 1 },
  clientVariables: () => [],
  managedKeys: [],
} as const satisfies Partial<Product>;

export function curl(port: number, path: string): Check {
  return { kind: "exec", command: ["curl", "-f", `http://localhost:${port}${path}`] };
}

/** A readiness check over HTTP, for images that have curl. */
export function readyAt(port: number, path: string): Pick<Health, "ready" | "inside"> {
  return { ready: { kind: "http", path, port }, inside: curl(port, path) };
}

export const defaultRestart = "unless-stopped";

/** Health checks of a dependency, by default every 5 seconds. */
export function health(
  checks: { readonly ready: Check; readonly inside?: Check; readonly alive: Check },
  startSeconds: number,
  everySeconds = 5,
): Health {
  return {
    ready: checks.ready,
    inside: checks.inside ?? checks.ready,
    alive: checks.alive,
    intervalSeconds: everySeconds,
    timeoutSeconds: everySeconds,
    retries: 12,
    startSeconds,
  };
}

export function tcpEndpoint(
  name: string,
  port: number,
  appProtocol: Endpoint["appProtocol"] = "other",
): Endpoint {
  return { name, port, protocol: "tcp", appProtocol };
}

export function metricsEndpoint(name: string, port: number, path = "/metrics"): Endpoint {
  return { ...tcpEndpoint(name, port, "http"), metrics: path };
}

/** An endpoint that only members of the same component use. */
export function peerEndpoint(
  name: string,
  port: number,
  protocol: Endpoint["protocol"] = "tcp",
): Endpoint {
  return { name, port, protocol, appProtocol: "other", peers: true };
}

/** Connections between the members of a component; none for a single member. */
export function peerConnections(
  { name, count }: PlannedComponent,
  endpoints: readonly string[],
  why: string,
): Connection[] {
  return count === 1 ? [] : endpoints.map((endpoint) => ({ from: name, to: name, endpoint, why }));
}

/**
 * The connections from a component to a dependency. Empty if the dependency runs inside Milvus. A connection to an
 * external service names only its kind, such as `s3`, and no endpoint.
 */
export function connectionsTo(
  from: string,
  { external, product, count }: SelectedDependency,
  why: string,
): Connection[] {
  if (external !== undefined) return [{ from, to: external.kind, why }];
  if (count === 0 || product.clientEndpoints === undefined) return [];
  const { component: to, endpoints } = product.clientEndpoints(count);
  return endpoints.map((endpoint) => ({ from, to, endpoint, why }));
}

/** Makes a component wait for the deployed components that it connects to. */
export function waitsFor(connections: readonly Connection[]): StartDependency[] {
  const deployed = connections.filter(({ endpoint }) => endpoint !== undefined);
  const waits = deployed.map(({ from, to }) => [`${from} ${to}`, wait(from, to, "ready")] as const);
  return [...new Map(waits).values()];
}

export function wait(
  component: string,
  target: string,
  until: StartDependency["until"],
): StartDependency {
  return { component, for: target, until };
}

type Folder = NonNullable<Confinement["writable"]>[number];

/** A user and group ID above those of the host and the images, as Kubernetes linters require. */
const ownId = 10001;

/**
 * Capabilities that root needs to write to files of any owner, and to change their permissions. Tested with Milvus
 * 2.3.5, etcd 3.5.18 and MinIO 2026-02-12.
 */
export const fileCapabilities = ["DAC_OVERRIDE", "FOWNER"];

export function emptyFolder(path: string, sizeBytes = gibibyte): Folder {
  return { path, sizeBytes, seeded: false };
}

/** A writable folder that starts with the image's files. Used for settings that a process rewrites at startup. */
export function seededFolder(path: string, sizeBytes = 64 * mebibyte): Folder {
  return { path, sizeBytes, seeded: true };
}

/** For images that run as any user and only write to these folders and /tmp. */
export function confined(...writable: readonly Folder[]): Confinement {
  return { uid: ownId, gid: ownId, groups: [], writable: [emptyFolder("/tmp"), ...writable] };
}

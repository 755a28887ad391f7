/** Plans the Milvus roles as components, with their connections and start dependencies. */

import { uniqueBy } from "../../base/text/lists.ts";
import type { Connection, Health, Volume } from "../../ir/schema.ts";
import { systemBundle } from "../../ir/trust.ts";
import type {
  Certificate,
  ClusterContext,
  DefaultSizes,
  Plan,
  PlannedComponent,
  PlannedRole,
  Sizes,
} from "../catalog.ts";
import { replacesSystemBundle } from "../components/cloud-stores.ts";
import { etcdTlsFolder } from "../components/etcd.ts";
import { milvusImage } from "../images.ts";
import type { Call, RoleName } from "../lines.ts";
import {
  confined,
  connectionsTo,
  emptyFolder,
  fileCapabilities,
  gibibyte,
  memoryOf,
  readyAt,
  volume,
  waitsFor,
} from "../processes.ts";
import { smallestRoleSizes } from "../sizing/roles.ts";
import { authorityPath } from "../variables.ts";
import { hasFeature } from "../version.ts";
import { followsGpus, gpuImageVariables } from "./gpu.ts";
import { nameInGroup } from "./groups.ts";
import { usualHandoverSeconds } from "./handover.ts";
import { milvusVariables, servesTls, tlsFolder } from "./milvus-variables.ts";
import { cdcCalls, endpointsForCdc } from "./replication.ts";
import {
  commandOf,
  endpointsOf,
  internalEndpoint,
  isIdle,
  metricsPort,
  roleNamed,
  separateCoordinators,
} from "./roles.ts";

export function planMilvus(context: ClusterContext, roles: readonly PlannedRole[]): Plan {
  const connections = connectionsOf(context, roles);
  const toDependencies = connections.filter(({ to }) => !roles.some((role) => nameOf(role) === to));
  return {
    components: roles.map((role) => componentOf(context, role, roles)),
    jobs: [],
    connections,
    // Roles wait for dependencies, because Milvus exits if one is missing. They do not wait for each other, because
    // Milvus retries those connections almost forever (internal/util/componentutil @2.4.0). A role waits only for
    // dependencies that it connects to, since the waiting container has the same network access as the role.
    startDependencies: waitsFor(toDependencies),
  };
}

/**
 * A role's sizes if the program has no `workload`. Requests no memory, so that Milvus also starts on small machines. In
 * production, the rule `missing-memory-limit` asks for a limit.
 */
export function defaultRoleSizes(role: RoleName): DefaultSizes {
  return {
    requirements: { cpu: {}, memory: {} },
    ...(role === "standalone" ? { diskBytes: standaloneDiskBytes } : {}),
    source:
      "milvus-io/milvus deployments/docker/standalone/docker-compose.yml sets no CPU or memory",
  };
}

/** An autoscaler measures use against the requests, so a role with a range of replicas must have some. */
export function autoscaledRoleSizes(role: RoleName): DefaultSizes {
  const { cpuMillicores, memoryBytes } = smallestRoleSizes(role);
  return {
    requirements: {
      cpu: { request: cpuMillicores },
      memory: { request: memoryBytes, limit: memoryBytes },
    },
    source:
      "autoscaling needs requests: the smallest size in milvus-io/milvus.io src/utils/sizingTool.ts",
  };
}

/** The default of the Helm chart: zilliztech/milvus-helm charts/milvus/values.yaml 5.0.19, standalone.persistence. */
const standaloneDiskBytes = 50 * 2 ** 30;

function nameOf({ name, resourceGroup }: PlannedRole): string {
  return nameInGroup(name, resourceGroup);
}

function componentOf(
  context: ClusterContext,
  role: PlannedRole,
  roles: readonly PlannedRole[],
): PlannedComponent {
  const { name, count, sizes } = role;
  const { milvusVersion: version, line } = context;
  const servesCdc = name === "standalone" && roles.some((one) => one.name === "cdc");
  const hasRestPort = servesTls(context, name) && hasFeature(version, "restPort");
  const hasGpuImage = sizes.requirements.gpu !== undefined || followsGpus(context, role, roles);
  return {
    name: nameOf(role),
    product: "milvus",
    role: name,
    group: nameOf(role),
    ...(role.resourceGroup !== undefined && { resourceGroup: role.resourceGroup }),
    // Only a standalone has persistent data. Other roles use their disks as caches.
    identity: name === "standalone" ? "members" : "replicas",
    count,
    maxCount: role.maxCount,
    image: milvusImage(version, hasGpuImage),
    ...confinementOf(context, role),
    command: [...commandOf(name, line)],
    variables: [
      ...milvusVariables(context, role, roles),
      ...gpuImageVariables(context, role, roles),
    ],
    secretFiles: secretFilesOf(context, name),
    endpoints: [
      ...endpointsOf(name, version, hasRestPort),
      ...(servesCdc ? endpointsForCdc(version) : []),
    ],
    health: milvusHealth(version),
    volumes: volumesOf(name, sizes),
    requirements: sizes.requirements,
    stopSeconds: stopSeconds(role),
    // The image's entry point is tini, which reaps child processes (build/docker/milvus/ubuntu22.04/Dockerfile
    // @2.6.19).
    needsInit: false,
    unconfined: hasFeature(version, "unconfined"),
    exclusive: isExclusive(context, role),
  };
}

/**
 * Runs Milvus with the image's group, because the binaries have mode 774 (build/docker/milvus/ubuntu22.04/Dockerfile:
 * owner root @2.6.19, milvus 999 @3.0.0). Milvus writes segments under localStorage.path, and other files to
 * /tmp/milvus if /run is read-only (cmd/milvus/util.go).
 */
function confinementOf(
  { line: { imageUser: user } }: ClusterContext,
  { name, sizes }: PlannedRole,
): Pick<PlannedComponent, "user" | "confinement" | "capabilities" | "shell"> {
  const confinement = confined({
    ...emptyFolder("/var/lib/milvus", sizes.folderBytes ?? localFolderBytes),
    ...(localRoles.includes(name) && { sizeVariable: "LOCAL_STORAGE_SIZE" }),
  });
  if (user !== undefined)
    return {
      user: { ...user, followsRoot: true },
      confinement: { ...confinement, ...user },
      shell: "bash",
    };
  return {
    confinement: { ...confinement, groups: [0] },
    // Capabilities were not tested with a GPU.
    ...(sizes.requirements.gpu === undefined ? { capabilities: fileCapabilities } : {}),
    shell: "bash",
  };
}

/**
 * Milvus counts as unhealthy after 90 s, as in milvus-io/milvus deployments/docker/standalone/docker-compose.yml.
 * That file checks every 30 s, which delays `up --wait`: an older Docker waits one interval for its first check.
 * This checks every 10 s, like zilliztech/milvus-helm values.yaml (readinessProbe.periodSeconds).
 * Liveness does not use `/healthz`: it fails when a dependency is slow, and restarting Milvus then makes things worse
 * (removed in zilliztech/milvus-helm 4.2.38).
 */
export function milvusHealth(milvusVersion: string): Health {
  return {
    ...readyAt(metricsPort, "/healthz"),
    alive: hasFeature(milvusVersion, "livez")
      ? { kind: "http", path: "/livez", port: metricsPort }
      : { kind: "tcp", port: metricsPort },
    intervalSeconds: 10,
    timeoutSeconds: 10,
    retries: 9,
    startSeconds: 90,
  };
}

/** The local folder of a role without `disk`. */
export const localFolderBytes = 20 * gibibyte;

/** Roles that store segment files on their local disk (localStorage.path, configs/milvus.yaml). */
const localRoles: readonly RoleName[] = ["querynode", "streamingnode", "indexnode", "datanode"];

/** A standalone has one folder for all its data: RocksMQ, embedded etcd and local objects. */
function volumesOf(role: RoleName, sizes: Sizes): Volume[] {
  if (sizes.isDiskOff) return [];
  if (role === "standalone") return [volume("/var/lib/milvus", sizes, defaultRoleSizes(role))];
  if (!localRoles.includes(role) || sizes.diskBytes === undefined) return [];
  return [
    { name: "data", path: "/var/lib/milvus/data", sizeBytes: sizes.diskBytes, persistent: false },
  ];
}

/** The certificates to mount. Client-facing roles get the server certificate, and all roles those for stores. */
function secretFilesOf(context: ClusterContext, role: RoleName): PlannedComponent["secretFiles"] {
  const { certificate, tls, metadata, objects, queue } = context;
  const shown = servesTls(context, role)
    ? certificateFiles(certificate, tlsFolder, tls === "mutual")
    : [];
  const authorities = [objects, queue].flatMap(({ external }) =>
    external?.authority === undefined
      ? []
      : [
          {
            secret: external.authority,
            key: "ca.crt",
            path: replacesSystemBundle(external) ? systemBundle : authorityPath(external.kind),
          },
        ],
  );
  return [
    ...shown,
    ...authorities,
    ...certificateFiles(metadata.external?.certificate, etcdTlsFolder, true),
  ];
}

function certificateFiles(
  certificate: Certificate | undefined,
  folder: string,
  hasAuthority: boolean,
): PlannedComponent["secretFiles"] {
  if (certificate === undefined) return [];
  const { secret, authority = secret } = certificate;
  const file = (from: string, key: string) => ({ secret: from, key, path: `${folder}/${key}` });
  const own = [file(secret, "tls.crt"), file(secret, "tls.key")];
  return hasAuthority ? [...own, file(authority, "ca.crt")] : own;
}

/**
 * The shutdown grace period. Workers get enough time to hand over their memory, if that goes quickly.
 * Milvus' own timeouts are 5 s for coordinators, 30 s for proxies and 1800 s for other roles
 * (`gracefulStopTimeout` in configs/milvus.yaml). Killing it sooner loses nothing, because it replays the log.
 * The period must not depend on the replica count, or adding a replica would restart all others.
 * A standalone gets little time, because no other node can take over from it.
 */
function stopSeconds({ name, sizes }: PlannedRole): number {
  switch (roleNamed(name).kind) {
    case "coordinator":
    case "standalone":
      return 30;
    case "access":
      return 60;
    case "worker":
      return usualHandoverSeconds(memoryOf(sizes.requirements, 0));
  }
}

/**
 * Whether the old process must stop before a new one starts. A second coordinator without standby cannot get its key in
 * etcd and exits, and a second standalone would open the same files (milvus-io/milvus#28063; zilliztech/milvus-helm
 * templates: strategy Recreate).
 */
function isExclusive(context: ClusterContext, { name, count }: PlannedRole): boolean {
  const { kind } = roleNamed(name);
  if (kind === "standalone" || name === "cdc") return true;
  if (kind !== "coordinator" || isIdle(name, context.line)) return false;
  return count === 1 && !hasFeature(context.milvusVersion, "alwaysStandby");
}

/** The roles inside a component. Up to Milvus 2.5, `mixcoord` bundles rootcoord, datacoord and so on. */
function runs({ line }: ClusterContext, component: RoleName): readonly RoleName[] {
  const separate = component === "mixcoord" ? separateCoordinators(line) : [];
  return separate.length > 0 ? separate : [component];
}

function connectionsOf(context: ClusterContext, roles: readonly PlannedRole[]): Connection[] {
  const all = roles.flatMap((role) => {
    const from = nameOf(role);
    const inside = runs(context, role.name);
    const calls = from === "standalone" ? standaloneCalls : [...context.line.calls, ...cdcCalls];
    const own = calls.filter((call) => inside.includes(call.from));
    return [
      ...connectionsTo(from, context.metadata, "registers, stores metadata and reads settings"),
      ...own.flatMap((call) => connectionsFor(context, from, call, roles)),
    ];
  });
  return uniqueBy(all, ({ from, to, endpoint }) => `${from} ${to} ${endpoint}`);
}

/** Connections of a standalone to its dependencies. Its roles communicate inside the process. */
const standaloneCalls: readonly Call[] = [
  { from: "standalone", to: "objects", why: "reads and writes segment files" },
  { from: "standalone", to: "queue", why: "reads and writes the log" },
];

function connectionsFor(
  context: ClusterContext,
  from: string,
  { to, endpoint = internalEndpoint(to), why }: Call,
  roles: readonly PlannedRole[],
): Connection[] {
  if (to === "objects" || to === "queue") return connectionsTo(from, context[to], why);
  if (context.mode === "standalone") return [{ from, to: "standalone", endpoint, why }];
  const first = roles.find(({ name }) => runs(context, name).includes(to));
  if (first === undefined) return [];
  const endpoints = endpointsOf(first.name, context.milvusVersion, false);
  // Skip connections to idle roles, such as indexcoord in 2.3 to 2.5, which start but do not open this port.
  if (!endpoints.some(({ name }) => name === endpoint)) return [];
  // Nodes of different groups call each other too, for example while a collection moves.
  const targets = roles.filter(({ name }) => name === first.name);
  return targets.map((target) => ({ from, to: nameOf(target), endpoint, why }));
}

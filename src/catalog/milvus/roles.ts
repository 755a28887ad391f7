/** Milvus roles, and the ports that each of them listens on. */
import type { Endpoint } from "../../ir/schema.ts";
import type { Role } from "../catalog.ts";
import type { MilvusLine, RoleName } from "../lines.ts";
import { metricsEndpoint, tcpEndpoint } from "../processes.ts";
import { hasFeature, lineOf } from "../version.ts";

/** In the usual start order. Sources: milvus-io/milvus cmd/milvus/util.go, configs/milvus.yaml, 2.2.16 to 3.0.0. */
export const roles: readonly Role[] = [
  { name: "standalone", summary: "all roles in one process", kind: "standalone" },
  {
    name: "rootcoord",
    summary: "manages collections, users and timestamps (2.5 and earlier)",
    kind: "coordinator",
  },
  {
    name: "datacoord",
    summary: "manages segments, flushing and compaction (2.5 and earlier)",
    kind: "coordinator",
    port: 13333,
  },
  {
    name: "querycoord",
    summary: "assigns segments to query nodes (2.5 and earlier)",
    kind: "coordinator",
    port: 19531,
  },
  {
    name: "indexcoord",
    summary: "manages index builds (2.2 only; does nothing in 2.3 to 2.5)",
    kind: "coordinator",
    port: 31000,
  },
  { name: "mixcoord", summary: "all coordinators in one process", kind: "coordinator" },
  { name: "proxy", summary: "accepts client connections", kind: "access", port: 19529 },
  {
    name: "streamingnode",
    summary: "writes the write-ahead log and searches newly inserted data (2.6 and later)",
    kind: "worker",
    port: 22222,
  },
  {
    name: "querynode",
    summary: "loads segments and searches them",
    kind: "worker",
    port: 21123,
  },
  {
    name: "datanode",
    summary: "writes segments; also builds indexes in 2.6 and later",
    kind: "worker",
    port: 21124,
  },
  { name: "indexnode", summary: "builds indexes (2.5 and earlier)", kind: "worker", port: 21121 },
  {
    name: "cdc",
    summary: "replicates writes to a standby cluster (2.6 and later)",
    kind: "worker",
  },
];

/**
 * The order of a rolling upgrade: zilliztech/milvus-operator pkg/controllers/dependency_graph.go and
 * deployment_updater.go @1.3.8.
 */
export const upgradeOrder: readonly string[] =
  "cdc indexnode rootcoord datacoord indexcoord querycoord mixcoord streamingnode querynode datanode proxy".split(
    " ",
  );

export function roleNamed(name: RoleName): Role {
  return roles.find((role) => role.name === name) as Role;
}

/** Port keys such as `proxy.port`, which Milvus matches case-insensitively. mixcoord uses `rootcoord.port`. */
export const portKeys: readonly string[] = roles
  .filter(({ name }) => !["standalone", "mixcoord", "cdc"].includes(name))
  .map(({ name }) => `${name}.port`);

/** Port of rootcoord, also used by mixcoord. */
export function rootCoordPort(version: string): number {
  return hasFeature(version, "lowCoordinatorPort") ? 22125 : 53100;
}

/** Milvus' default. Only METRICS_PORT changes it, and in a container there is no need to. */
export const metricsPort = 9091;

/** The gRPC port for clients. Without TLS, REST uses it too. */
export const clientPort = 19530;

/**
 * The separate REST port, used with TLS. 8080 is the example in the documentation (milvus-io/web-content,
 * site/en/adminGuide/tls.md, `proxy.http.port`).
 */
export const restPort = 8080;

/** The name of the endpoint that `role` serves to other roles. */
export function internalEndpoint(role: string): string {
  return role === "proxy" ? "internal" : role;
}

/**
 * Endpoints of a role, the default one first. Internal endpoints are named after the role that serves them, so a
 * combined process has the endpoints of all its roles.
 */
export function endpointsOf(
  role: RoleName,
  version: string,
  hasRestPort: boolean,
): readonly Endpoint[] {
  const isAccess = role === "standalone" || role === "proxy";
  const servers = serversOf(role, lineOf(version));
  return [
    ...(isAccess ? [tcpEndpoint("client", clientPort, "grpc")] : []),
    metricsEndpoint("metrics", metricsPort),
    ...servers.map((name) => {
      const port = roleNamed(name).port ?? rootCoordPort(version);
      return tcpEndpoint(internalEndpoint(name), port, "grpc");
    }),
    ...(hasRestPort ? [tcpEndpoint("rest", restPort, "http")] : []),
  ];
}

/** The internal gRPC servers that a role's process runs, named by role. Each has its own port. */
function serversOf(role: RoleName, line: MilvusLine): readonly RoleName[] {
  const separate = separateCoordinators(line);
  if (role === "standalone" || role === "cdc") return [];
  if (role === "mixcoord" && separate.length > 0) return separate;
  // A streaming node contains a query node, which has a separate port: cmd/milvus/util.go @2.6.19.
  if (role === "streamingnode") return [role, "querynode"];
  return isIdle(role, line) ? [] : [role];
}

/** Whether a role starts but does nothing. It then opens no port for other roles. */
export function isIdle(role: RoleName, { roles: all, successors }: MilvusLine): boolean {
  return all.distributed.includes(role) && successors[role] !== undefined;
}

/**
 * The coordinators that can run as separate processes in this line. `mixcoord` runs all of them in one process. Empty
 * for lines in which `mixcoord` is the only coordinator.
 */
export function separateCoordinators(line: MilvusLine): readonly RoleName[] {
  return line.roles.distributed.filter(
    (name) => name !== "mixcoord" && roleNamed(name).kind === "coordinator" && !isIdle(name, line),
  );
}

/** The role that builds indexes. */
export function indexBuilder({ roles: all }: MilvusLine): RoleName {
  return all.distributed.includes("indexnode") ? "indexnode" : "datanode";
}

/** The command that starts a role (cmd/milvus/util.go). */
export function commandOf(role: RoleName, line: MilvusLine): readonly string[] {
  if (role !== "mixcoord" || separateCoordinators(line).length === 0)
    return ["milvus", "run", role];
  return ["milvus", "run", "mixture", "-rootcoord", "-querycoord", "-datacoord", "-indexcoord"];
}

/** Roles that may have a range of replicas: their work moves to other replicas without stopping writes. */
export const autoscalingRoles: readonly string[] = ["proxy", "querynode", "datanode", "indexnode"];

/** Environment variables of a Milvus process: connections to dependencies, and settings from statements. */

import { uniqueBy } from "../../base/text/lists.ts";
import type { Template, Variable } from "../../ir/schema.ts";
import type { ClusterContext, PlannedRole } from "../catalog.ts";
import { environmentName, normalizeKey } from "../configuration.ts";
import type { RoleName } from "../lines.ts";
import { isOnDisk } from "../sizing/indexes.ts";
import { hasFeature } from "../version.ts";
import { correctedVariables } from "./corrections.ts";
import { groupVariables } from "./groups.ts";
import { indexBuilder, restPort, roleNamed, rootCoordPort, separateCoordinators } from "./roles.ts";

/** Where the certificate is mounted. Milvus has no default folder: `tls.serverPemPath` and similar keys set it. */
export const tlsFolder = "/milvus/tls";

/**
 * The environment variables of a role. If two set the same key, the first wins, so the connection settings for
 * dependencies take precedence.
 */
export function milvusVariables(
  context: ClusterContext,
  role: PlannedRole,
  roles: readonly PlannedRole[],
): readonly Variable[] {
  const all = [
    ...clientVariables(context),
    ...correctedVariables(context, role.name),
    ...naming(context),
    ...ports(context, role.name, roles),
    ...standby(context, role.name, roles),
    ...localDisk(context, role),
    ...groupVariables(context, role, roles),
    ...logins(context, role.name),
    ...encryption(context, role.name),
  ];
  return uniqueBy(all, ({ name }) => normalizeKey(name));
}

/** Whether the role accepts TLS connections. Only the roles that clients connect to do. */
export function servesTls(context: ClusterContext, role: RoleName): boolean {
  return context.tls !== "off" && (role === "proxy" || role === "standalone");
}

function variableForKey(key: string, value: Template): Variable {
  return { name: environmentName(key), value };
}

/**
 * The connection settings for all dependencies. Every role gets all of them, because even roles that do not use the
 * queue check its settings at startup.
 */
function clientVariables(context: ClusterContext): readonly Variable[] {
  return [context.metadata, context.objects, context.queue].flatMap((chosen) =>
    chosen.product.clientVariables(context, chosen),
  );
}

/**
 * Prefixes channel names with the root path, so that clusters can share an external queue. Milvus also uses the prefix
 * to tell clusters apart in gRPC (milvus-io/milvus#6363). Without a root path, keeps Milvus' default, because a new
 * prefix would hide the data of a running cluster.
 */
function naming(context: ClusterContext): readonly Variable[] {
  const { queue, metadata, milvusVersion } = context;
  const written = queue.external
    ? (queue.external.rootPath ?? metadata.external?.rootPath)
    : queue.channelPrefix;
  const prefix = written ?? context.standbyPrefix;
  if (prefix === undefined) return [];
  const current = variableForKey("msgChannel.chanNamePrefix.cluster", prefix);
  return hasFeature(milvusVersion, "channelSection")
    ? [current]
    : [variableForKey("common.chanNamePrefix.cluster", prefix), current];
}

/** Pins `rootCoord.port`: its default changed within 2.6 (configs/milvus.yaml) and differs in the Helm chart. */
function ports(
  context: ClusterContext,
  role: RoleName,
  roles: readonly PlannedRole[],
): readonly Variable[] {
  const servesCdc = role === "standalone" && roles.some(({ name }) => name === "cdc");
  if (role !== "rootcoord" && role !== "mixcoord" && !servesCdc) return [];
  return [variableForKey("rootCoord.port", String(rootCoordPort(context.milvusVersion)))];
}

/**
 * Enables standby on all coordinators if any has several replicas, as Milvus requires (milvus-io/milvus#28063, #33421).
 * The key for mixcoord was added in 2.6.0.
 */
function standby(
  context: ClusterContext,
  role: RoleName,
  roles: readonly PlannedRole[],
): readonly Variable[] {
  const isCoordinator = (name: RoleName) => roleNamed(name).kind === "coordinator";
  if (!isCoordinator(role)) return [];
  if (!roles.some(({ name, count }) => isCoordinator(name) && count > 1)) return [];
  const separate = separateCoordinators(context.line);
  return (separate.length > 0 ? separate : ["mixcoord"]).map((name) =>
    variableForKey(`${name}.enableActiveStandby`, "true"),
  );
}

/**
 * Configures on-disk indexes. Loading them needs `queryNode.enableDisk` (off by default since 2.3,
 * configs/milvus.yaml), and building them needs `indexNode.enableDisk`. LOCAL_STORAGE_SIZE (in GiB) keeps a node from
 * assuming that it has the whole file system (pkg/util/paramtable).
 */
function localDisk(context: ClusterContext, { name, sizes }: PlannedRole): readonly Variable[] {
  const hasDiskIndex = context.workloads?.some(isOnDisk) === true;
  const gibibytes = Math.floor((sizes.isDiskOff ? 0 : (sizes.diskBytes ?? 0)) / 2 ** 30);
  const searches = name === "querynode" || name === "streamingnode" || name === "standalone";
  const limited = searches || name === "indexnode" || name === "datanode";
  const variables: Variable[] = [];
  if (searches && (hasDiskIndex || (gibibytes > 0 && name === "querynode")))
    variables.push(variableForKey("queryNode.enableDisk", "true"));
  const hasIndexnode = indexBuilder(context.line) === "indexnode";
  if (hasIndexnode && hasDiskIndex && (name === "indexnode" || name === "standalone"))
    variables.push(variableForKey("indexNode.enableDisk", "true"));
  // A standalone gets no limit, because its disk also holds the log, embedded etcd and local objects.
  if (limited && gibibytes > 0 && name !== "standalone")
    variables.push({ name: "LOCAL_STORAGE_SIZE", value: String(gibibytes) });
  return variables;
}

/**
 * Enables authorization. The root password only goes to the role that creates the user `root` on first start. Milvus
 * before 2.4.7 ignores the variable, but `apply` and `doctor` find the password through it.
 */
function logins(context: ClusterContext, role: RoleName): readonly Variable[] {
  if (!context.authorization) return [];
  const enabled = variableForKey("common.security.authorizationEnabled", "true");
  const makesRoot = role === "standalone" || role === "rootcoord" || role === "mixcoord";
  const { rootPassword } = context;
  if (!makesRoot || rootPassword === undefined) return [enabled];
  return [enabled, variableForKey("common.security.defaultRootPassword", rootPassword)];
}

/**
 * With TLS, REST needs a separate port: otherwise 2.6 exits with "tls mode must be 0", and earlier lines serve no REST
 * (milvus-io/milvus#46312).
 */
function encryption(context: ClusterContext, role: RoleName): readonly Variable[] {
  if (!servesTls(context, role)) return [];
  const variables = [
    variableForKey("common.security.tlsMode", context.tls === "mutual" ? "2" : "1"),
    variableForKey("tls.serverPemPath", `${tlsFolder}/tls.crt`),
    variableForKey("tls.serverKeyPath", `${tlsFolder}/tls.key`),
  ];
  if (context.tls === "mutual")
    variables.push(variableForKey("tls.caPemPath", `${tlsFolder}/ca.crt`));
  // Versions without `proxy.http.port` serve REST on the metrics port, without TLS.
  if (hasFeature(context.milvusVersion, "restPort"))
    variables.push(variableForKey("proxy.http.port", String(restPort)));
  return variables;
}

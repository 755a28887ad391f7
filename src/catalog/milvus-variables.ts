/** Environment variables of a Milvus process: connections to dependencies, and settings from statements. */
import type { Template, Variable } from "../model/schema.ts";
import { uniqueBy } from "../text/lists.ts";
import type { ClusterContext, PlannedRole } from "./catalog.ts";
import { environmentName, normalizeKey } from "./configuration.ts";
import type { RoleName } from "./lines.ts";
import { indexBuilder, restPort, roleNamed, rootCoordPort, separateCoordinators } from "./roles.ts";
import { diskIndexes } from "./sizing/indexes.ts";
import { hasFeature } from "./version.ts";

/** Where the certificate is mounted. Milvus has no default folder: `tls.serverPemPath` and similar keys set it. */
export const tlsFolder = "/milvus/tls";

/**
 * The variables of a role. If several of them set the same key, only the first is kept, so connections to dependencies
 * have priority.
 */
export function milvusVariables(
  context: ClusterContext,
  role: PlannedRole,
  roles: readonly PlannedRole[],
): readonly Variable[] {
  const all = [
    ...clientVariables(context),
    ...naming(context),
    ...ports(context, role.name),
    ...standby(context, role.name, roles),
    ...localDisk(context, role),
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
 * These variables are the same for every role: each role checks the queue settings at startup, even if it does not use
 * the queue.
 */
function clientVariables(context: ClusterContext): readonly Variable[] {
  return [context.metadata, context.objects, context.queue].flatMap((chosen) =>
    chosen.product.clientVariables(context, chosen),
  );
}

/**
 * Clusters that share an external queue need different channel names, so the root path becomes the prefix of these
 * names. Milvus also uses the prefix to distinguish clusters in gRPC (milvus-io/milvus#6363). Without a root path,
 * Milvus' default prefix stays: a new prefix would make the data of a running cluster invisible.
 */
function naming(context: ClusterContext): readonly Variable[] {
  const { queue, metadata, milvusVersion } = context;
  if (queue.external === undefined) return [];
  const prefix = queue.external.rootPath ?? metadata.external?.rootPath;
  if (prefix === undefined) return [];
  const current = variableForKey("msgChannel.chanNamePrefix.cluster", prefix);
  return hasFeature(milvusVersion, "channelSection")
    ? [current]
    : [variableForKey("common.chanNamePrefix.cluster", prefix), current];
}

/** Always set, because the default changed within 2.6 and the Helm chart uses another one (configs/milvus.yaml). */
function ports(context: ClusterContext, role: RoleName): readonly Variable[] {
  if (role !== "rootcoord" && role !== "mixcoord") return [];
  return [variableForKey("rootCoord.port", String(rootCoordPort(context.milvusVersion)))];
}

/**
 * A replicated coordinator only works if all coordinators enable standby (milvus-io/milvus#28063, #33421). The key for
 * mixcoord exists from 2.6.0.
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
 * Query nodes only load indexes to disk if `queryNode.enableDisk` is set (false from 2.3 on, configs/milvus.yaml), and
 * index nodes only build them if `indexNode.enableDisk` is set. Both assume that they can use the whole file system,
 * unless LOCAL_STORAGE_SIZE limits them, in GiB (pkg/util/paramtable).
 */
function localDisk(context: ClusterContext, { name, sizes }: PlannedRole): readonly Variable[] {
  const index = context.workload?.index.name.toLowerCase() ?? "";
  const gibibytes = Math.floor((sizes.isDiskOff ? 0 : (sizes.diskBytes ?? 0)) / 2 ** 30);
  const searches = name === "querynode" || name === "streamingnode" || name === "standalone";
  const limited = searches || name === "indexnode" || name === "datanode";
  const variables: Variable[] = [];
  if (searches && (diskIndexes.includes(index) || (gibibytes > 0 && name === "querynode")))
    variables.push(variableForKey("queryNode.enableDisk", "true"));
  const hasIndexnode = indexBuilder(context.line) === "indexnode";
  if (
    hasIndexnode &&
    diskIndexes.includes(index) &&
    (name === "indexnode" || name === "standalone")
  )
    variables.push(variableForKey("indexNode.enableDisk", "true"));
  // The disk of a standalone is also used for the log, embedded etcd and local objects.
  if (limited && gibibytes > 0 && name !== "standalone")
    variables.push({ name: "LOCAL_STORAGE_SIZE", value: String(gibibytes) });
  return variables;
}

/** Only the coordinator that creates the user `root` on first start needs the password. */
function logins(context: ClusterContext, role: RoleName): readonly Variable[] {
  if (!context.authorization) return [];
  const enabled = variableForKey("common.security.authorizationEnabled", "true");
  const makesRoot = role === "standalone" || role === "rootcoord" || role === "mixcoord";
  const { rootPassword, milvusVersion } = context;
  if (!makesRoot || rootPassword === undefined || !hasFeature(milvusVersion, "rootPassword"))
    return [enabled];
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
  // Versions without the key serve REST on the metrics port, which has no TLS.
  if (hasFeature(context.milvusVersion, "restPort"))
    variables.push(variableForKey("proxy.http.port", String(restPort)));
  return variables;
}

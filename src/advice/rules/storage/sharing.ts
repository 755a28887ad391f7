/** Finds clusters that use the same external service. */

import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import { plainText } from "../../../catalog/variables.ts";
import { addStatements, isWithin } from "../../../compiler/passes/fixes.ts";
import {
  addressText,
  bothNames,
  externalOf,
  isSamePlace,
  valueOfKey,
} from "../../../compiler/passes/queries.ts";
import type { RulePlace } from "../../../compiler/passes/rule.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { Dependency, Deployment } from "../../../ir/schema.ts";

export interface Shared {
  readonly earlier: Resolved;
  /** The one to report and to move: the later one in the files, unless it is nearer to production. */
  readonly later: Resolved;
  /** The names of both clusters, for messages. */
  readonly names: string;
  /** An address that both use. */
  readonly address: string;
  /** The product of the external service in the later cluster, such as `s3`. */
  readonly kind: string;
}

/** Pairs each cluster with the first earlier cluster that uses the same service address and `clashes` with it. */
export function sharedServices(
  resolved: readonly Resolved[],
  purpose: Dependency["kind"],
  clashes: (earlier: Deployment, later: Deployment) => boolean,
): readonly Shared[] {
  const byAddress = new Map<string, Resolved[]>();
  return resolved.flatMap((later) => {
    const external = externalOf(later.deployment, purpose);
    if (external === undefined) return [];
    const addresses = external.addresses.map(addressText);
    const found = addresses.flatMap((address) =>
      (byAddress.get(address) ?? [])
        .filter((earlier) => clashes(earlier.deployment, later.deployment))
        .map((earlier) => {
          const [stays, moves] =
            weightOf(later) > weightOf(earlier) ? [later, earlier] : [earlier, later];
          const { name: kind } = externalOf(moves.deployment, purpose) ?? external;
          return { earlier: stays, later: moves, names: bothNames(later, earlier), address, kind };
        }),
    );
    for (const address of addresses)
      byAddress.set(address, [...(byAddress.get(address) ?? []), later]);
    return found.slice(0, 1);
  });
}

/** A cluster without `environment` may be production too. */
function weightOf({ deployment, origins }: Resolved): number {
  if (deployment.environment === "production") return 2;
  return origins.spanOf(["environment"]) === undefined ? 1 : 0;
}

/**
 * Returns where to report a shared service, with a fix that adds a distinct `root-path`. Points at the first of
 * `settings` that is set. If both clusters inherit that setting, points at the later cluster's name instead.
 */
export function placeOfSharing(
  { earlier, later, kind }: Shared,
  ...settings: readonly string[]
): Required<Pick<RulePlace, "at" | "in" | "see" | "fixes" | "help">> {
  const service = ["externals", kind] as const;
  const placeIn = (one: Resolved) => {
    const paths = settings.map((setting) => ["externals", kind, setting] as const);
    return one.origins.placeOf(paths.find((path) => one.origins.get(path)) ?? service);
  };
  const [place, other] = [placeIn(later), placeIn(earlier)];
  const isShared = isSamePlace(place, other);
  return {
    at: isShared ? later.origins.placeOf([]) : place,
    in: later,
    see: [{ at: other, message: isShared ? "both clusters use this" : "also used here" }],
    fixes: ownRootPath(later, earlier, kind),
    help: settings.length > 0 ? helpForKeys(later.deployment) : undefined,
  };
}

/** The keys of `config` that `root-path` would conflict with. Import writes them. */
function prefixKeysOf({ configuration }: Deployment): readonly string[] {
  return configuration.settings
    .map(({ key }) => key)
    .filter((key) => /^(?:etcd|minio)\.rootPath$|\.chanNamePrefix\.cluster$/.test(key));
}

function helpForKeys(deployment: Deployment): string | undefined {
  if (prefixKeysOf(deployment).length === 0) return undefined;
  const keys = deployment.dependencies
    .filter(({ placement }) => placement === "external")
    .map(({ kind }) => `${prefixKeys[kind]} "${deployment.name}"`);
  return `Before cluster "${deployment.name}" stores any data, add \`config { ${keys.join("; ")} }\` to it.`;
}

const prefixKeys = {
  metadata: "etcd.rootPath",
  objects: "minio.rootPath",
  queue: "msgChannel.chanNamePrefix.cluster",
};

/** Never a safe fix, and none for production: the files do not tell which of the two clusters has the data. */
function ownRootPath(
  { deployment, origins }: Resolved,
  earlier: Resolved,
  store: string,
): readonly Fix[] {
  const { name } = deployment;
  const cluster = origins.placeOf([]);
  // Topics follow the root path in etcd.
  const deciding = externalOf(deployment, "queue")?.name === store ? [store, "etcd"] : [store];
  const hasOwn = deciding.some((one) => {
    const words = origins.spanOf(["externals", one, "root-path"]);
    return words !== undefined && isWithin(words, cluster);
  });
  if (hasOwn || prefixKeysOf(deployment).length > 0 || deployment.environment === "production")
    return [];
  const warning =
    `with \`root-path ${name}\`, cluster "${name}" will start empty, and ` +
    `"${earlier.deployment.name}" will keep the existing data. If ` +
    `"${name}" already has data, give the other cluster a root path instead`;
  return addStatements(`root-path ${name}`)(cluster).map((fix) => ({ ...fix, warning }));
}

export function metadataPrefix({ dataNames }: Deployment): string {
  return plainText(dataNames.metadataPrefix);
}

export function bucketOf({ dataNames }: Deployment): string {
  return plainText(dataNames.bucket);
}

export function objectPrefix({ dataNames }: Deployment): string {
  return plainText(dataNames.objectPrefix);
}

export function channelPrefix(deployment: Deployment): string {
  const tenant = valueOfKey(deployment, "pulsar.tenant") ?? "public";
  const namespace = valueOfKey(deployment, "pulsar.namespace") ?? "default";
  return `${tenant}/${namespace}/${plainText(deployment.dataNames.channelPrefix)}`;
}

export function haveSameRootPath(one: Deployment, other: Deployment): boolean {
  return metadataPrefix(one) === metadataPrefix(other);
}

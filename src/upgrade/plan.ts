/** Plans the upgrade of a cluster with data: which versions it goes through, and what to do for each. */
import { productOf } from "../catalog/products.ts";
import { compareVersions, isAtLeast, lineName, lineOf } from "../catalog/version.ts";
import { viewOf } from "../changes/compare.ts";
import type { Diagnostic } from "../diagnostics/diagnostic.ts";
import { emittedFor } from "../emit/emitted.ts";
import type { Target } from "../emit/target.ts";
import type { Resolved } from "../model/origins.ts";
import type { SourceFile } from "../text/source.ts";
import { platforms } from "./platforms/index.ts";
import type { Platform } from "./platforms/platform.ts";
import { type Compile, clusterIn, rewrite } from "./rewrite.ts";
import { type Step, stepsFor, type Tools } from "./steps.ts";
import { isMergedFor, keptFrom, type Stop, successorsAt } from "./stops.ts";

export interface Request {
  /** The program first, then its imports. */
  readonly sources: readonly SourceFile[];
  readonly cluster: Resolved;
  /** The version to upgrade to. Its release line, such as 2.6, must be in the catalog. */
  readonly to: string;
  readonly target: Target;
  /** Called for `sources` and after each rewrite. The original sources must compile without errors. */
  readonly compile: Compile;
}

export interface Plan {
  readonly cluster: string;
  readonly target: string;
  /** The target's display name, such as "Docker Compose". */
  readonly platform: string;
  /** All versions on the upgrade path, including the current one. */
  readonly versions: readonly string[];
  readonly steps: readonly Step[];
}

/** Explains why the upgrade cannot be planned. */
export interface Refusal {
  readonly reason: string;
  readonly help?: string;
  /** Errors in the new version that need a decision by the user. */
  readonly diagnostics?: readonly Diagnostic[];
}

export function planUpgrade(request: Request, tools: Tools): Plan | Refusal {
  const stops = planStops(request);
  if ("reason" in stops) return stops;
  const versions = stops.map(({ resolved }) => resolved.deployment.milvusVersion);
  return {
    cluster: request.cluster.deployment.name,
    target: request.target.name,
    platform: (platforms[request.target.name] as Platform).name,
    versions: [...new Set(versions)],
    steps: stepsFor(stops, tools),
  };
}

/** Returns the cluster's current state, followed by its state after each upgrade step. */
export function planStops(request: Request): readonly Stop[] | Refusal {
  const { cluster, to, target } = request;
  const { milvusVersion: from } = cluster.deployment;
  const path = upgradePath(from, to);
  if (path === undefined)
    return {
      reason: `cannot go from Milvus ${from} ${from === to ? "" : "back "}to ${to}`,
      help:
        from === to
          ? "The file already has this version."
          : "An older Milvus may not read the data of a newer one. Restore a backup instead.",
    };
  const unsupported = findUnsupported(cluster, path);
  if (unsupported !== undefined) return unsupported;
  // If separate coordinators must first be merged into mixcoord, add a step that stays on the current version.
  const versions = isMergedFor(cluster, path[0] as string) ? path : [from, ...path];
  const stops: Stop[] = [stopAt(request.sources, cluster, target, [])];
  for (const [index, version] of versions.entries()) {
    const next = moveTo(stops.at(-1) as Stop, version, versions[index + 1], request);
    if ("reason" in next) return next;
    stops.push(next);
  }
  return stops;
}

/**
 * Returns the versions to install in order, ending with `to`. Undefined if there is no path, as for a downgrade. The
 * release lines of both versions must be in the catalog.
 */
export function upgradePath(from: string, to: string): readonly string[] | undefined {
  if (compareVersions(from, to) >= 0) return undefined;
  if (lineName(from) === lineName(to)) return [to];
  const least = lineOf(to).upgrade?.from;
  if (least === undefined) return undefined;
  if (isAtLeast(from, least)) return [to];
  const before = upgradePath(from, lineOf(least).newest);
  return before && [...before, to];
}

function stopAt(
  sources: readonly SourceFile[],
  resolved: Resolved,
  target: Target,
  reasons: readonly string[],
): Stop {
  return { sources, resolved, view: viewOf(emittedFor(resolved, target)), reasons };
}

/** An upgrade keeps the queue and the stores, so refuse it if any version on the path does not support them. */
function findUnsupported({ deployment }: Resolved, path: readonly string[]): Refusal | undefined {
  const { mode, dependencies } = deployment;
  for (const version of path)
    for (const { product, members } of dependencies)
      if (productOf(product)?.supports({ version, mode, count: members }) === false)
        return {
          reason: `Milvus ${lineName(version)} does not support ${product}, where the cluster has its data`,
          help:
            "Back up the collections with milvus-backup, and restore them into a new cluster of " +
            `Milvus ${lineName(version)}.`,
        };
  return undefined;
}

function moveTo(
  before: Stop,
  version: string,
  next: string | undefined,
  { compile, target }: Request,
): Stop | Refusal {
  const { name } = before.resolved.deployment;
  const { sources, errors, reasons } = rewrite(
    before.sources,
    before.resolved,
    {
      version,
      successors: successorsAt(version, next),
      keep: (old, now) => keptFrom(old, now, target.name),
    },
    compile,
  );
  const all = compile(sources).resolved;
  const resolved = clusterIn(all, before.resolved);
  if (errors.length > 0 || resolved === undefined)
    return {
      reason: `Milvus ${version} does not accept some statements of ${name}`,
      help: "Change them first, as far as the current version accepts it.",
      diagnostics: errors,
    };
  const changed = compile(before.sources).resolved.find(
    (other) =>
      other.deployment.name !== name &&
      JSON.stringify(other.deployment) !== JSON.stringify(clusterIn(all, other)?.deployment),
  );
  if (changed !== undefined)
    return {
      reason: `the upgrade of ${name} to Milvus ${version} would also change ${changed.deployment.name}`,
      help:
        "Both extend the same cluster. Move what Milvus no longer accepts from there into the clusters " +
        "themselves.",
    };
  return stopAt(sources, resolved, target, reasons);
}

/** Plans the upgrade of a cluster with data: which versions it goes through, and what to do for each. */

import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { productOf } from "../../../catalog/products.ts";
import { compareVersions, isAtLeast, lineName, lineOf } from "../../../catalog/version.ts";
import { findPrerelease } from "../../../compiler/passes/queries.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { contextOf } from "../../../ir/target-settings.ts";
import { comparisonOf } from "../../../review/changes/pair.ts";
import type { Platform, ProcedureObstacle } from "../../../review/changes/platform.ts";
import type { Step } from "../../../review/changes/step.ts";
import { isSameDisk } from "../../../view/compare-stores.ts";
import type { View } from "../../../view/view.ts";
import type { ScriptedUpgrade } from "../launchers.ts";
import { withAllows } from "./allows.ts";
import { handOver } from "./handover.ts";
import { createCopyingJob } from "./job.ts";
import { gitOpsNotes } from "./notes.ts";
import { type Compile, ownValueNotes, rewrite, sameClusterIn } from "./rewrite.ts";
import { findBasicObstacle, findObstacle } from "./rolling.ts";
import { createRollingJob } from "./rolling-job.ts";
import { rollingNotes, rollingSteps } from "./rolling-steps.ts";
import { type PlanOptions, stepsFor, versionOf } from "./steps.ts";
import {
  type ClusterVersion,
  isMergedFor,
  pinnedConsoles,
  pinnedStores,
  platformSetting,
  successorsAt,
} from "./versions.ts";

export interface UpgradeRequest {
  /** The program first, then its imports. */
  readonly sources: readonly SourceFile[];
  readonly cluster: Resolved;
  /** The version to upgrade to. Its release series, such as 2.6, must be in the catalog. */
  readonly to: string;
  /** Whether to replace the roles one by one while Milvus runs. */
  readonly isRolling?: boolean;
  readonly platform: Platform;
  /** Emits a cluster and reads the files back. */
  readonly viewOf: (cluster: Resolved) => View;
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
  /** Whether the roles are replaced one by one while Milvus runs. */
  readonly rolling: boolean;
  /** What the user should know before the first step. */
  readonly notes: readonly string[];
  readonly steps: readonly Step[];
  /** What the script does, which the steps call. */
  readonly job: ScriptedUpgrade;
}

/** Explains why the upgrade cannot be planned. */
export interface Refusal {
  readonly reason: string;
  readonly help?: string;
  /** Errors in the new version that need a decision by the user. */
  readonly diagnostics?: readonly Diagnostic[];
}

export function planUpgrade(request: UpgradeRequest, options: PlanOptions): Plan | Refusal {
  const { cluster, to, platform, isRolling = false } = request;
  const basic = findBasicObstacle(cluster.deployment, to, platform);
  const hasPath = upgradePath(cluster.deployment.milvusVersion, to) !== undefined;
  if (isRolling && hasPath && basic !== undefined) return notRolling(basic);
  const versions = planVersions(request);
  if ("reason" in versions) return versions;
  // If `basic` is undefined, the upgrade has only one step, so these are its two versions.
  const [before, after] = versions as [ClusterVersion, ClusterVersion];
  const obstacle = basic ?? findObstacle(before, after, platform);
  if (isRolling && obstacle !== undefined) return notRolling(obstacle);

  const heading = {
    cluster: cluster.deployment.name,
    target: before.view.target,
    platform: platform.name,
    versions: [...new Set(versions.map(versionOf))],
    rolling: isRolling,
  };
  const context = {
    ...options,
    platform,
    context: options.context ?? contextOf(cluster.deployment, before.view.target),
    running: before.view,
    later: versions.slice(1).map(({ view }) => view),
  };
  const change: ScriptedUpgrade["change"] = {
    kind: isRolling ? "rolling upgrade" : "upgrade",
    cluster: heading.cluster,
    target: heading.target,
    versions: [versionOf(before), versionOf(after), ...versions.slice(2).map(versionOf)],
    context: options.context,
  };
  const { rebuild } = options;
  if (!isRolling || platform.rolling === undefined)
    return {
      ...heading,
      notes: [...(obstacle === undefined ? [rollingHint] : []), ...gitOpsNotes(versions)],
      steps: stepsFor(versions, platform, options),
      job: { ...createCopyingJob(context), change, rebuild },
    };

  const rollingContext = { ...request, ...context, rolling: platform.rolling, before, after };
  const job = createRollingJob(rollingContext);
  const steps = rollingSteps(rollingContext, job, options);
  const notes = [...rollingNotes(before, after, platform), ...gitOpsNotes(versions)];
  return { ...heading, notes, steps, job: { ...job, change, rebuild } };
}

const rollingHint =
  "This plan stops Milvus and copies its data so that you can roll back quickly. To replace the " +
  "roles while Milvus keeps running, add --rolling.";

function notRolling({ reason, help }: ProcedureObstacle): Refusal {
  const usual = "For a plan that stops Milvus during the upgrade, leave out --rolling.";
  return {
    reason: `a rolling upgrade isn't possible: ${reason}`,
    help: help === undefined ? usual : `${help}\n${usual}`,
  };
}

/** Returns the cluster's current state, followed by its state after each upgrade step. */
export function planVersions(request: UpgradeRequest): readonly ClusterVersion[] | Refusal {
  const { sources, cluster, to, viewOf } = request;
  const { milvusVersion: from } = cluster.deployment;
  const prerelease = findPrerelease(cluster.deployment);
  if (prerelease !== undefined)
    return {
      reason: `Milvus doesn't support upgrading from the pre-release ${prerelease}`,
      help: "Copy the rows into a new cluster.",
    };

  const path = upgradePath(from, to);
  if (path === undefined)
    return {
      reason: `can't ${from === to ? "upgrade" : "downgrade"} from Milvus ${from} to ${to}`,
      help:
        from === to
          ? "The cluster file already has this version."
          : "An older Milvus version may not be able to read data from a newer one. Restore a backup instead.",
    };
  const view = viewOf(cluster);
  // A rolling upgrade restarts no store, so one without a disk keeps its data.
  const refusal =
    findUnsupported(cluster, path) ?? (request.isRolling ? undefined : findDiskOff(view));
  if (refusal !== undefined) return refusal;
  // If separate coordinators must first be merged into mixcoord, add a step that stays on the current version.
  const versions = isMergedFor(cluster, path[0] as string) ? path : [from, ...path];
  const clusters: ClusterVersion[] = [{ sources, resolved: cluster, view, reasons: [] }];
  for (const [index, version] of versions.entries()) {
    const next = rewriteForVersion(
      clusters.at(-1) as ClusterVersion,
      version,
      versions[index + 1],
      request,
    );
    if ("reason" in next) return next;
    clusters.push(next);
  }
  return clusters;
}

/**
 * Returns the versions to install in order, ending with `to`. Undefined if there is no path, as for a downgrade. The
 * release series of both versions must be in the catalog.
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

const intoNewCluster =
  "Back up the collections with milvus-backup and restore them into a new cluster";

/** Returns a refusal if a store loses its data when it stops. */
export function findDiskOff({ stores }: View): Refusal | undefined {
  const store = stores.find(({ disks }) => disks.some(({ kind }) => kind === "none"));
  return (
    store && {
      reason: `${store.product} has \`disk off\`, so the upgrade would lose its data and you couldn't roll back`,
      help:
        `${intoNewCluster} that has disks. If you don't need the data, change the version and start ` +
        "with an empty cluster.",
    }
  );
}

/** Refuses a version that would leave a store's data behind. `build` refuses it too, but only after Milvus stops. */
function findMovedData(old: View, now: View): Refusal | undefined {
  const side = { cluster: "", folder: "" };
  const { changedStores, kept } = comparisonOf({ ...old, ...side }, { ...now, ...side });
  const moved =
    changedStores[0] ??
    kept.find(({ before, after }) =>
      before.disks.some((disk) => !after.disks.some((other) => isSameDisk(disk, other))),
    );
  return (
    moved && {
      reason: `Milvus ${now.milvus.text} would start without the data that is now in ${moved.before.product}`,
      help: `${intoNewCluster} that runs that version.`,
    }
  );
}

/** An upgrade keeps the queue and the stores, so refuse it if any version on the path does not support them. */
function findUnsupported({ deployment }: Resolved, path: readonly string[]): Refusal | undefined {
  const { mode, dependencies } = deployment;
  for (const version of path)
    for (const { product, members } of dependencies)
      if (productOf(product)?.supports({ version, mode, count: members }) === false)
        return {
          reason: `the cluster stores data in ${product}, which Milvus ${lineName(version)} doesn't support`,
          help: `${intoNewCluster} that runs Milvus ${lineName(version)}.`,
        };
  return undefined;
}

/** Rewrites and compiles the program for `version`. `next` is the version after it on the upgrade path. */
function rewriteForVersion(
  before: ClusterVersion,
  version: string,
  next: string | undefined,
  { compile, platform, viewOf }: UpgradeRequest,
): ClusterVersion | Refusal {
  const { name } = before.resolved.deployment;
  const successors = successorsAt(version, next);
  const { sources, errors, reasons } = rewrite(
    before.sources,
    before.resolved,
    {
      version,
      successors,
      keep: (now, diagnostics) => [
        ...pinnedStores(before.resolved, now),
        ...(diagnostics.some(isUnsupported) ? pinnedConsoles(before.resolved, now) : []),
        ...platformSetting(before, now, platform),
      ],
    },
    compile,
  );
  const resolved = sameClusterIn(compile(sources).resolved, before.resolved);
  if (errors.length > 0 || resolved === undefined)
    return {
      reason: `cluster "${name}" has statements that Milvus ${version} doesn't support`,
      help: "Change those statements first, as far as the current version allows.",
      diagnostics: errors,
    };

  const rewritten = { sources, resolved, view: viewOf(resolved), reasons };
  const after = handOver(before, rewritten, { successors, compile, viewOf });
  const all = compile(after.sources).resolved;
  const changed = compile(before.sources).resolved.find(
    (other) =>
      other.deployment.name !== name &&
      JSON.stringify(other.deployment) !== JSON.stringify(sameClusterIn(all, other)?.deployment),
  );
  if (changed !== undefined)
    return {
      reason: `upgrading cluster "${name}" to Milvus ${version} would also change cluster "${changed.deployment.name}"`,
      help:
        "Both clusters extend the same parent. Move the statements that the new version doesn't " +
        "support from the parent into each cluster.",
    };

  const notes = resolved.deployment.ownValues
    ? ownValueNotes(before.sources, after.sources, compile)
    : [];
  return (
    findMovedData(before.view, after.view) ??
    withAllows(before, { ...after, reasons: [...after.reasons, ...notes] }, platform, compile)
  );
}

function isUnsupported({ severity, code }: Diagnostic): boolean {
  return severity === "error" && code.startsWith("unsupported-by-");
}

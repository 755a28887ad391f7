/**
 * Decides whether a cluster that seems new is an old one that was renamed, or moved to another program. If so, a build
 * must compare it with the old cluster's files. The evidence is the headers (stamps) of those files, and Git's history.
 */

import { type History, openHistory } from "../../../base/host/git-history.ts";
import type { Host } from "../../../base/host/host.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { contentOf, isInside, standardInput } from "../../repository/files/sources.ts";
import { fileOf, realFolder } from "../destinations.ts";
import { programOf } from "../file-states.ts";
import { isGitLimit } from "./in-git.ts";
import { declares, type EmittedFiles, isFromProgram } from "./on-disk.ts";

/** A cluster, with the real path of the program that declares it. */
export interface ClusterIdentity {
  readonly program: string;
  readonly name: string;
}

export function identityOf(host: Host, resolved: Resolved): ClusterIdentity {
  return { program: realFolder(host, fileOf(resolved)), name: resolved.deployment.name };
}

export function identityIn(host: Host, { folder, stamp }: EmittedFiles): ClusterIdentity {
  return { program: realFolder(host, programOf(host, folder, stamp)), name: stamp.cluster };
}

export function isStillDeclared(host: Host, { program, name }: ClusterIdentity): boolean {
  return declares(contentOf(host, program) ?? "", name);
}

export function wasDeclared(history: History, commit: string, cluster: ClusterIdentity): boolean {
  return declares(history.read(commit, cluster.program), cluster.name);
}

const mostEdits = 50;

/**
 * Whether the cluster `now` was added in the same commit or uncommitted edit that removed `old`, as in a rename.
 * Undefined if Git does not know `old`. The caller must have checked that `old` is gone from the working tree.
 */
export function hasReplaced(
  history: History,
  old: ClusterIdentity,
  now: ClusterIdentity,
): boolean | undefined {
  if (wasDeclared(history, "HEAD", old)) return !wasDeclared(history, "HEAD", now);
  const removal = history
    .commitsOf(old.program, "HEAD", mostEdits)
    .find((commit) => wasDeclared(history, `${commit}^`, old));
  if (removal === undefined) return undefined;
  return wasDeclared(history, removal, now) && !wasDeclared(history, `${removal}^`, now);
}

/**
 * The files among `found` that may be those of `cluster` before a rename: no program declares their cluster any more,
 * and its name is not in `accountedFor`.
 */
export function filesOfFormerName(
  host: Host,
  found: readonly EmittedFiles[],
  cluster: Resolved,
  { accountedFor, root }: { readonly accountedFor: readonly string[]; readonly root: string },
): readonly EmittedFiles[] {
  // The header of a copied file has a wrong path to its program. So one file that leads to a declaration is enough.
  const stillDeclared = found
    .filter((one) => isStillDeclared(host, identityIn(host, one)))
    .map(({ stamp }) => stamp.cluster);
  return found.filter((one) => {
    const { source, cluster: name } = one.stamp;
    if (accountedFor.includes(name) || source === standardInput) return false;
    if (isFromProgram(host, one, fileOf(cluster))) return true;
    return !stillDeclared.includes(name) && mayBeRenamed(host, one, cluster, root);
  });
}

/**
 * Whether files of another program may be those of `cluster` under a former name. Only Git can tell a rename from a
 * cluster that was given up long ago.
 */
function mayBeRenamed(host: Host, files: EmittedFiles, cluster: Resolved, root: string): boolean {
  const old = identityIn(host, files);
  try {
    const history = openHistory(host, files.folder);
    if (history === undefined) return isInside(host, old.program, root);
    // Committed files whose program was never committed come from another repository.
    const isCommitted = history.list("HEAD", realFolder(host, files.folder)).length > 0;
    return hasReplaced(history, old, identityOf(host, cluster)) ?? !isCommitted;
  } catch (error) {
    if (isGitLimit(error)) return true;
    throw error;
  }
}

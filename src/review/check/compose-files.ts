/** A quick look for the user's Compose files near a program. Most have none, and `check` then loads nothing more. */

import { readStamp } from "../../../targets/shared/stamp.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import type { Span } from "../../base/text/source.ts";
import { mainNames, overrideNames } from "../../catalog/compose-files.ts";
import type { Resolved } from "../../ir/origins.ts";
import { dockerNetworksOf, outOf } from "../../ir/target-settings.ts";
import { includersIn, listMainFilesAbove } from "../includers/candidates.ts";
import type { CheckRequest } from "./run.ts";

/** Checks clusters without errors together with the Compose files that add to their output. */
export async function checkWithComposeFiles(
  { host, flags }: CheckRequest,
  clusters: readonly Resolved[],
): Promise<readonly Diagnostic[]> {
  const { targets, root } = flags;
  if (targets.length > 0 && !targets.includes("compose")) return [];

  const candidates = clusters.filter((cluster) => mayHaveApplication(host, cluster));
  if (candidates.length === 0) return [];

  const { checkApplications } = await import("./applications.ts");
  return await checkApplications(host, candidates, root);
}

/** Returns a test for the Compose files that are checked with a program, even before its output exists. */
export async function createMergedFileTest(
  { host, flags }: CheckRequest,
  clusters: readonly Resolved[],
): Promise<(name: string) => boolean> {
  const { listMergedFiles } = await import("./applications.ts");
  const pathOf = (name: string): string => host.paths.resolve(host.cwd, name);
  const merged = new Set((await listMergedFiles(host, clusters, flags.root)).map(pathOf));
  return (name) => merged.has(pathOf(name));
}

/**
 * Whether a finding about a file that includes the output adds nothing to those of the programs. The emitted lines are
 * their business: they have the `allow` statements, and nobody can edit these lines.
 */
export function isReportedByProgram(
  { code, message, primary, labels }: Diagnostic,
  clusters: readonly Resolved[],
  ofPrograms: readonly Diagnostic[],
): boolean {
  if (clusters.length === 0) return false;

  const isOutput = ({ source }: Span): boolean => {
    const stamp = readStamp(source.text);
    const names = clusters.map(({ deployment }) => deployment.name);
    return stamp?.target === "compose" && names.includes(stamp.cluster);
  };
  const isRepeat = (other: Diagnostic): boolean =>
    other.code === code &&
    other.message === message &&
    other.primary.source.name === primary.source.name;
  return [primary, ...labels.map(({ span }) => span)].every(isOutput) || ofPrograms.some(isRepeat);
}

/** Looks in the output folder, or else in that of the program, and above it. */
function mayHaveApplication(host: Host, { deployment, origins }: Resolved): boolean {
  const program = origins.placeOf([]).source.name;
  if (!program.endsWith(".mvs")) return false;
  if (dockerNetworksOf(deployment).some(({ name }) => name !== undefined)) return true;

  const out = outOf(deployment, "compose") ?? ".";
  const folder = host.paths.join(program, "..", out);
  if (out !== "." && includersIn(host, host.paths.join(folder, "..")).length > 0) return true;

  const isOwners = (path: string): boolean => isHandWritten(host, host.paths.join(folder, path));
  return [...mainNames, ...overrideNames].some(isOwners) || listMainFilesAbove(isOwners).length > 0;
}

function isHandWritten(host: Host, path: string): boolean {
  const reading = host.kindOf(path) === "nothing" ? undefined : host.read(path);
  return reading?.kind === "text" && readStamp(reading.text) === undefined;
}

/**
 * Plans the removal of a cluster that was deleted from its program. `build` no longer writes to that cluster's folder
 * and deletes nothing there, so the user gets commands to run.
 */

import { pathWord } from "../../../base/text/shell.ts";
import { comparePair, type Difference } from "../../changes/difference.ts";
import { isSamePlace } from "../../changes/files/pairing.ts";
import { generated, type Snapshot, sideOf } from "../../changes/files/snapshot.ts";
import { removalFor, removalSteps } from "../../changes/procedures/removal.ts";
import type { Rebuild } from "../../changes/shell.ts";
import type { Step } from "../../changes/step.ts";
import { readFolder } from "../../repository/files/folders.ts";
import { destinationsOf } from "../destinations.ts";
import { readEmitted } from "../earlier/comparison.ts";
import { type EmittedFiles, fileNamesOf } from "../earlier/on-disk.ts";
import type { BuildRequest } from "../request.ts";

export interface RemovedCluster extends EmittedFiles {
  /** The removal as `diff` reports it. Undefined if the folder has only copies of the files. */
  readonly difference: Difference | undefined;
  /** How to stop the cluster, erase its data and delete its files. */
  readonly steps: readonly Step[];
}

export async function planRemoval(
  request: BuildRequest,
  removed: EmittedFiles,
): Promise<RemovedCluster> {
  const { host, operands, loadPlatform } = request;
  const { folder } = removed;
  const rebuild = { files: operands, options: {}, out: folder };
  const before = await readEmitted(request, removed);
  const difference =
    before && (await comparePair({ before, after: undefined }, rebuild, [], loadPlatform));
  const files = fileNamesOf(host, removed).map((name) => pathWord(host.paths.join(folder, name)));
  const steps = [
    ...(difference ? await stopAndErase(request, difference, rebuild) : []),
    {
      title: "To delete its generated files and stop this warning, run:",
      commands: [`rm ${files.join(" ")}`],
    },
  ];
  return { ...removed, difference, steps };
}

/** The steps that stop the cluster and erase its data. They spare what the remaining clusters use. */
async function stopAndErase(
  { host, program, root, loadPlatform }: BuildRequest,
  difference: Difference,
  rebuild: Rebuild,
): Promise<readonly Step[]> {
  const old = difference.before && (await sideOf(difference.before)).value;
  if (old === undefined) return [];
  const remaining: Snapshot[] = [];
  for (const { resolved, target: entry, folder } of destinationsOf(host, program)) {
    const target = await entry.load();
    const snapshot = generated(resolved, { entry, target }, "", readFolder(host, folder, root));
    // A cluster with the same project, namespace and release is the old one renamed, and must not be stopped.
    if (isSamePlace(old, (await sideOf(snapshot)).value)) return [];
    remaining.push(snapshot);
  }
  const removal = await removalFor(difference, remaining, rebuild, loadPlatform);
  return removal === undefined ? [] : removalSteps(removal);
}

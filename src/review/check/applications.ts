/** `check` of a program whose Compose file runs in one project with the user's own files. */

import { isFromSource, readStamp } from "../../../targets/shared/stamp.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import { mainNames } from "../../catalog/compose-files.ts";
import type { Resolved } from "../../ir/origins.ts";
import { dockerNetworksOf } from "../../ir/target-settings.ts";
import { generated, type Snapshot } from "../changes/files/snapshot.ts";
import { destinationsOf, fileOf } from "../guard/destinations.ts";
import { checkMergedProject, mergedViewOf } from "../guard/merged-project.ts";
import { checkProjectName } from "../guard/project-name.ts";
import { checkTakenNames } from "../guard/taken-names.ts";
import { hasApplication, readFolder, sourceFrom } from "../repository/files/folders.ts";
import { targetEntries } from "../targets.ts";

/** The clusters must have no errors. `root` is the value of `--root`. */
export async function checkApplications(
  host: Host,
  clusters: readonly Resolved[],
  root: string | undefined,
): Promise<readonly Diagnostic[]> {
  const findings: Diagnostic[] = [];
  for (const cluster of clusters)
    for (const output of await outputsBesideApplications(host, cluster, root))
      findings.push(
        ...(await checkMergedProject(output)),
        ...(await checkTakenNames(output)),
        ...(await checkProjectName(output)),
      );
  return findings;
}

/** Returns the user's Compose files that `checkApplications` checks together with these clusters. */
export async function listMergedFiles(
  host: Host,
  clusters: readonly Resolved[],
  root: string | undefined,
): Promise<readonly string[]> {
  const names: string[] = [];
  for (const cluster of clusters)
    for (const output of await outputsBesideApplications(host, cluster, root)) {
      const view = await mergedViewOf(output);
      if (view?.mode !== undefined) names.push(...view.files.map(({ source }) => source.name));
    }
  return names;
}

/** The cluster's Compose output, in each of its folders that has files or networks of an application. */
export async function outputsBesideApplications(
  host: Host,
  cluster: Resolved,
  root: string | undefined,
): Promise<readonly Snapshot[]> {
  const entry = targetEntries.find(({ name }) => name === "compose");
  const folders = outputFoldersOf(host, cluster, root)
    .map((folder) => readFolder(host, folder, root))
    .filter(
      (present) => hasApplication(host, present) || dockerNetworksOf(cluster.deployment).length > 0,
    );
  if (entry === undefined || folders.length === 0) return [];

  const target = await entry.load();
  if (target.supports(cluster).some(({ severity }) => severity === "error")) return [];
  return folders.map((present) => generated(cluster, { entry, target }, "", present));
}

/** The folder that `out` names, or else those near the program into which `--out` has built the cluster. */
function outputFoldersOf(host: Host, cluster: Resolved, root: string | undefined): string[] {
  const named = destinationsOf(host, [cluster]).filter(({ target }) => target.name === "compose");
  if (named.length > 0) return named.map(({ folder }) => folder);

  const home = host.paths.dirname(fileOf(cluster));
  const near = readFolder(host, home, root);
  const built = near.files.flatMap(({ path, text }) => {
    const [stamp, folder] = [readStamp(text), host.paths.join(home, path, "..")];
    if (stamp?.cluster !== cluster.deployment.name || !/(?:^|\/)compose\.yaml$/.test(path))
      return [];

    // The stamp names the program from the folder of `--out`, which may have a subfolder for each cluster.
    const outs = [folder, host.paths.join(folder, ".."), home];
    return outs.some((out) => isFromSource(stamp, sourceFrom(host, out, cluster))) ? folder : [];
  });
  if (built.length > 0) return built;

  // Before the first build, an override file without a main file can only be meant for this program.
  const hasMainFile = near.files.some(({ path }) => mainNames.includes(path));
  return "compose" in cluster.deployment.targets && !hasMainFile ? [home] : [];
}

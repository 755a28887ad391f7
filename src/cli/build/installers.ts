/** A quick look for an object of Argo CD or Flux that installs an output folder. Only advice depends on it. */

import { listEntries } from "../../base/host/entries.ts";
import type { Host } from "../../base/host/host.ts";
import type { GitOpsTool } from "../../ir/gitops.ts";
import { contentOf } from "../../review/repository/files/sources.ts";

const kindOfInstaller = /^kind: *["']?(?:Application|HelmRelease|Kustomization)\b/m;
const apiGroups = [
  ["argo-cd", /^apiVersion: *["']?argoproj\.io\//m],
  ["flux", /^apiVersion: *["']?\w+\.toolkit\.fluxcd\.io\//m],
] as const;

/** Returns the tool of such an object beside the output folder, beside the program, or one folder below the program. */
export function findInstallerNear(
  host: Host,
  program: string,
  folder: string,
): GitOpsTool | undefined {
  const { resolve, dirname } = host.paths;
  const output = resolve(host.cwd, folder);
  const home = dirname(resolve(host.cwd, program));
  const files = [...new Set([dirname(output), home, ...listPaths(host, home)])]
    .filter((path) => path !== output)
    .flatMap((path) => listPaths(host, path))
    .filter((path) => /\.ya?ml$/.test(path));

  const overlay = contentOf(host, resolve(output, "../kustomization.yaml"));
  const isOverlaid = overlay?.split(/[^\w.-]+/).includes(host.paths.basename(output));

  for (const file of files) {
    const text = contentOf(host, file) ?? "";
    const [tool] = apiGroups.find(([, group]) => group.test(text)) ?? [];
    if (tool === undefined || !kindOfInstaller.test(text)) continue;

    // A HelmRelease gets the values from the kustomization beside it.
    const kustomization = contentOf(host, resolve(file, "../kustomization.yaml")) ?? "";
    const values = host.paths.relative(dirname(file), resolve(output, "values.yaml"));
    const words = kustomization.split(/[\s"',=[\]]+/);
    if (
      namesFolder(text, output) ||
      (isOverlaid && namesFolder(text, dirname(output))) ||
      words.includes(values.replaceAll("\\", "/"))
    )
      return tool;
  }
  return undefined;
}

/** Both `path: deploy` and `$git/deploy/values.yaml` start at the top of the repository. */
function namesFolder(text: string, folder: string): boolean {
  const paths = text.matchAll(/\bpath: *["']?(?:\.\/)?([\w./-]*\w)|\$[\w-]+\/(\S+)\/values\.yaml/g);
  return [...paths].some(([, path, ofValues]) =>
    folder.replaceAll("\\", "/").endsWith(`/${path ?? ofValues}`),
  );
}

function listPaths(host: Host, folder: string): readonly string[] {
  const entries = host.kindOf(folder) === "directory" ? listEntries(host, folder) : [];
  return entries.map(([name]) => host.paths.join(folder, name));
}

/** Finds the generated files of a cluster whose cluster file doesn't say where they are. */

import { UsageError } from "../../base/host/host.ts";
import { listed } from "../../base/text/lists.ts";
import { pathWord } from "../../base/text/shell.ts";
import { destinationsOf, fileOf } from "../../review/guard/destinations.ts";
import { emittedBelow, isFromProgram } from "../../review/guard/earlier/on-disk.ts";
import type { BuildRequest } from "../../review/guard/request.ts";

/**
 * Returns the target and the folder of an earlier `build --target NAME --out DIR`, if one cluster is selected and it
 * has no `out` setting. Only files whose header leads to the cluster file count. Throws if several folders have some.
 */
export function findOutputFolder(
  request: Pick<BuildRequest, "host" | "sources" | "program" | "cluster" | "targets" | "out">,
): { readonly target: string; readonly out: string } | undefined {
  const { host, sources, program, cluster, targets, out } = request;
  const [only, another] = program.filter(
    ({ deployment }) => deployment.name === (cluster ?? deployment.name),
  );
  if (out !== undefined || only === undefined || another !== undefined) return undefined;
  if (destinationsOf(host, [only]).length > 0) return undefined;

  const { name } = only.deployment;
  const root = sources.rootOf(only.origins.placeOf([]).source);
  const isWanted = (target: string): boolean =>
    targets.length === 0 || targets.some((entry) => entry.name === target);
  const folders = emittedBelow(request, root)
    .found.filter(({ stamp }) => stamp.cluster === name && isWanted(stamp.target))
    .filter((emitted) => isFromProgram(host, emitted, fileOf(only)))
    .map(({ folder, stamp }) => ({ target: stamp.target, out: folder }));
  if (folders.length < 2) return folders[0];

  const choices = folders.map(({ target, out }) => `\`--target ${target} --out ${pathWord(out)}\``);
  throw new UsageError(
    `cluster "${name}" has generated files in several folders: ${listed(folders.map(({ out }) => out))}`,
    `Choose one with ${choices.join(" or ")}, or add \`out\` to the cluster's \`target\` block.`,
  );
}

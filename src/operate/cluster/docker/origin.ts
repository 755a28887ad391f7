/** Tells which cluster the Compose files of a container belong to, also if they are in another checkout. */

import type { Paths } from "../../../base/host/host.ts";
import type { Machine } from "../../../base/host/machine.ts";
import { type Inspected, labelOf } from "./objects.ts";

/** From deploy/CLUSTER/TARGET/compose.yaml, an application that includes the file is so many names away. */
const deepestInclude = 4;

/** Returns the absolute paths of the Compose files that a container was created from. */
export function listComposeFiles(container: Inspected, paths: Paths): readonly string[] {
  const folder = labelOf(container, "project.working_dir") ?? ".";
  const files = labelOf(container, "project.config_files")?.split(",") ?? [];
  return files.map((file) => paths.resolve(folder, file));
}

/**
 * Returns whether a container comes from a checkout of the cluster whose emitted file is at the absolute path `main`.
 * `readFile` returns the text of a file, and `isOurs` says whether milvusc wrote a text for that cluster.
 */
export function isFromCheckout(
  container: Inspected,
  main: string,
  paths: Paths,
  readFile: (path: string) => string | undefined,
  isOurs: (text: string) => boolean,
): boolean {
  const names = main.split(/[\\/]/).slice(-deepestInclude);
  const ways = names.slice(0, -1).map((_, start) => names.slice(start).join("/"));

  return listComposeFiles(container, paths).some((file) => {
    const text = readFile(file);
    const included = ways
      .filter((way) => text?.includes(way))
      .map((way) => readFile(paths.join(paths.dirname(file), way)));
    return [text, ...included].some((candidate) => candidate !== undefined && isOurs(candidate));
  });
}

/**
 * Whether the Compose file that a container came from is gone. Its folder tells less: the engine creates that again for
 * a container that mounts something below it.
 */
export function hasLostFiles(raw: Inspected, machine: Machine): boolean {
  const [file = ""] = labelOf(raw, "project.config_files")?.split(",") ?? [];
  // Old releases of Compose keep a relative path, and standard input is `-`.
  const path = /^(?:\/|\w:)/.test(file) ? file : labelOf(raw, "project.working_dir");
  return machine.statusOf(path ?? "") === null;
}

/** Lists the files above an output folder that may include it. It loads no YAML parser, so `check` can ask first. */

import { listEntries } from "../../base/host/entries.ts";
import type { Files } from "../../base/host/host.ts";
import { mainNames } from "../../catalog/compose-files.ts";

/** How many parent folders are searched: from deploy/CLUSTER/TARGET/, the application is three levels up. */
export const levelsAbove = 3;

/** Returns the main Compose file of each parent folder, the nearest first. Paths start at the output folder. */
export function listMainFilesAbove(exists: (path: string) => boolean): readonly string[] {
  const ways = Array.from({ length: levelsAbove }, (_, level) => "../".repeat(level + 1));
  return ways.flatMap((way) => mainNames.map((name) => way + name).find(exists) ?? []);
}

/** Returns the names of the YAML files in a folder that have `include` at their top level, such as stack.yml. */
export function includersIn(host: Files, folder: string): readonly string[] {
  const hasInclude = (name: string): boolean => {
    const reading = host.read(host.paths.join(folder, name));
    return reading.kind === "text" && /^include:/m.test(reading.text);
  };
  const isYamlFile = (name: string): boolean =>
    /\.ya?ml$/.test(name) && host.kindFollowingLinks(host.paths.join(folder, name)) === "file";

  const names = listEntries(host, folder).map(([name]) => name);
  // Most such files have nothing to do with Milvus, so one that links out of the checkout must not stop `apply`.
  const isReadable = (name: string): boolean => !host.skipsLink?.(host.paths.join(folder, name));
  return names.filter(isYamlFile).filter(isReadable).filter(hasInclude).sort();
}

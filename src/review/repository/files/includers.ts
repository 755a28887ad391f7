/** Finds Compose files with an `include` under any name, such as docker-compose.prod.yml. It loads no YAML parser. */

import { listEntries } from "../../../base/host/entries.ts";
import type { Files } from "../../../base/host/host.ts";

/** Returns the names of the YAML files in a folder that have `include` at their top level. */
export function includersIn(host: Files, folder: string): readonly string[] {
  const hasInclude = (name: string): boolean => {
    const reading = host.read(host.paths.join(folder, name));
    return reading.kind === "text" && /^\ufeff?include:/m.test(reading.text);
  };
  const isYamlFile = (name: string): boolean =>
    /\.ya?ml$/.test(name) && host.kindFollowingLinks(host.paths.join(folder, name)) === "file";

  const names = listEntries(host, folder).map(([name]) => name);
  return names.filter(isYamlFile).filter(hasInclude).sort();
}

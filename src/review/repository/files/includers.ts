/** Finds Compose files with an `include` under any name, such as docker-compose.prod.yml. It loads no YAML parser. */

import { type Files, HostError } from "../../../base/host/host.ts";

/** Returns the names of the YAML files in a folder that have `include` at their top level. */
export function includersIn(host: Files, folder: string): readonly string[] {
  const hasInclude = (name: string): boolean => {
    const reading = host.read(host.paths.join(folder, name));
    return reading.kind === "text" && /^\ufeff?include:/m.test(reading.text);
  };
  const isYamlFile = (name: string): boolean =>
    /\.ya?ml$/.test(name) && host.kindFollowingLinks(host.paths.join(folder, name)) === "file";

  try {
    return host.list(folder).filter(isYamlFile).filter(hasInclude).sort();
  } catch (error) {
    if (error instanceof HostError) return [];
    throw error;
  }
}

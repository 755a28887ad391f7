/** Finds the Compose projects near a cluster, whose services may share a network with it. */
import { uniqueBy } from "../base/text/lists.ts";
import { normalPath } from "../base/text/posix-paths.ts";
import type { Load } from "../base/text/source.ts";
import { currentText } from "./value.ts";
import type { Reader, View } from "./view.ts";
import { loadYaml } from "./yaml.ts";

export interface Surroundings {
  readonly reader: Reader;
  readonly load: Load;
  /** The absolute path of the cluster's folder. */
  readonly path?: string | undefined;
  /** Lists the subfolders of a path such as `../`. Without it, only the folders that a network names are tried. */
  readonly foldersIn?: ((way: string) => readonly string[]) | undefined;
}

const waysUp = ["", "../", "../../", "../../../"];

/** The projects in the folders above the cluster's, and in the subfolders of all these. */
export function projectsAround(view: View, surroundings: Surroundings): readonly View[] {
  const { reader, load, path, foldersIn } = surroundings;
  const main = view.files[0]?.source;
  if (main === undefined) return [];

  const named = foldersNamedBy(view);
  const ways = waysUp.flatMap((way, level) => {
    const listed = level < 3 ? (foldersIn?.(way) ?? []) : [];
    return [way, ...[...new Set([...named, ...listed])].map((folder) => `${way}${folder}/`)];
  });

  // A way such as `../shop/` can lead back to the cluster's own folder.
  const resolve = (way: string): string => normalPath(`${path}/${way}.`.replaceAll("\\", "/"));
  const distinctWays = path === undefined ? ways : uniqueBy(ways, resolve);

  return distinctWays.flatMap((way) => {
    const [source] = (reader.mainFiles ?? [])
      .map((name) => load(way + name, main))
      .filter((loaded) => "name" in loaded);
    const file =
      source && normalPath(source.name) !== normalPath(main.name) && loadYaml(source).value;
    if (!file) return [];

    const folder = path === undefined ? `${source.name}/..` : `${path}/${way}`;
    const folderName = normalPath(folder.replaceAll("\\", "/")).match(/[^/]*[^/.](?=\/?$)/)?.[0];
    return reader.read([file], { load, folderName }).value ?? [];
  });
}

/** The network `shop_default` is most often that of the project in the folder `shop`. */
function foldersNamedBy({ workloads }: View): readonly string[] {
  return workloads
    .flatMap(({ networks }) => networks.filter(({ isExternal }) => isExternal))
    .flatMap(({ name }) => /^[\w-]+(?=_[^_]+$)/.exec(currentText(name)) ?? []);
}

/** Which of the named files make one deployment. */

import type { SourceFile } from "../../base/text/source.ts";
import { isKustomization } from "../kubernetes/kustomize.ts";
import type { YamlFile } from "../node.ts";
import { formatOf } from "../read.ts";
import type { Format, Given, Reader } from "../view.ts";
import { loadYaml } from "../yaml.ts";

export interface Grouping extends Pick<Given, "load"> {
  readonly entries: readonly Format[];
  /** The sources are one deployment, in which later files override earlier ones. */
  readonly merge?: boolean | undefined;
}

export interface Unit {
  readonly entry: Format | undefined;
  readonly files: readonly YamlFile[];
}

/** An override file makes no sense alone, so it stands for the file beside it that it changes. */
export function mainFileOf(
  source: SourceFile,
  reader: Reader | undefined,
  { load }: Grouping,
): YamlFile | undefined {
  if (!reader?.companions?.includes(source.name.split(/[\\/]/).at(-1) ?? "")) return undefined;
  for (const name of reader.mainFiles ?? []) {
    const main = load?.(name, source);
    if (main !== undefined && !("problem" in main)) return loadYaml(main).value;
  }
  return undefined;
}

export function folderOf({ name }: SourceFile): string {
  return name.split(/[\\/]/).slice(0, -1).join("/");
}

/**
 * Each file is a deployment, unless its format spreads one over the files of a folder. `factsOf` gives a chart for the
 * files that are known to be its values.
 */
export async function unitsOf(
  files: readonly YamlFile[],
  { entries, merge, load }: Grouping,
  factsOf: (file: YamlFile) => Pick<Given, "chart" | "isNamedByUser">,
): Promise<readonly Unit[]> {
  const given = (file: YamlFile | undefined) => ({
    ...(file && factsOf(file)),
    load,
    trustsNames: true,
  });
  if (merge) return [{ entry: await formatOf(files, entries, given(files[0])), files }];
  const single = await Promise.all(
    files.map(async (file) => ({ entry: await formatOf([file], entries, given(file)), file })),
  );
  const units: Unit[] = [];
  const taken = new Set<YamlFile>();
  for (const group of Map.groupBy(
    single,
    ({ entry, file }) => `${entry?.name} ${folderOf(file.source)}`,
  ).values()) {
    const [entry, all] = [group[0]?.entry, group.map(({ file }) => file)];
    const reader = await entry?.reader();
    const beside = files.filter(
      (file) =>
        reader?.refersTo?.(file) && folderOf(file.source) === folderOf((all[0] ?? file).source),
    );
    for (const file of beside) taken.add(file);
    if (reader?.belongTogether?.(all)) units.push({ entry, files: all });
    else for (const file of all) units.push({ entry, files: [file, ...beside] });
  }
  return joined(units.filter((unit) => unit.files.some((file) => !taken.has(file))));
}

/** If the folders of manifests have only one Milvus, they add their roles, stores and applications to it. */
async function joined(units: readonly Unit[]): Promise<readonly Unit[]> {
  const readers = await Promise.all(units.map(({ entry }) => entry?.reader()));
  const reader = readers.find((one) => one?.belongTogether);
  const parts = units.filter((_, index) => readers[index] === reader);
  if (reader === undefined || parts.length < 2) return units;
  const views = parts.map(({ files }) => reader.read(files, {}).value);
  const [own, another] = parts.filter((_, index) => views[index]?.mode);
  const roles = views.flatMap((view) =>
    (view?.workloads ?? []).flatMap((one) => (one.product === "milvus" ? one.component : [])),
  );
  const isSpread = !roles.includes("standalone") && new Set(roles).size === roles.length;
  if (own === undefined || (another !== undefined && !isSpread)) return units;
  const others = parts.filter((one) => one !== own && !one.files.some(isKustomization));
  const files = [own, ...others].flatMap((one) => one.files);
  if (!reader.belongTogether?.(files)) return units;
  return units.flatMap((one) =>
    one === own ? { ...own, files } : others.includes(one) ? [] : one,
  );
}

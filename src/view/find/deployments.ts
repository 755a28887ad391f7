/** Finds the deployments of Milvus among YAML files. `check`, `diff` and `import` all start here. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { ChartLimit } from "../../catalog/charts/assumed.ts";
import type { YamlFile } from "../node.ts";
import { readFiles } from "../read.ts";
import type { Format, Unread, View } from "../view.ts";
import { loadYaml } from "../yaml.ts";
import {
  baseValuesOf,
  hasMilvusDependency,
  otherChartAt,
  releasesIn,
  releasesOf,
  takesValues,
} from "./charts.ts";
import type { FindPlan, FoundDeployment, Reading, Search } from "./found.ts";
import { releasesWithin } from "./releases.ts";
import { deploysMilvus, deploysStore, hasNameOfMilvus } from "./signs.ts";
import { folderOf, mainFileOf, unitsOf } from "./units.ts";
import { withVariants } from "./variants.ts";
import { otherVendorAt } from "./vendors.ts";

/** Says what each file is. Only files of the same group can be parts of one deployment. */
export async function findDeployments(
  groups: readonly (readonly SourceFile[])[],
  plan: FindPlan,
): Promise<readonly FoundDeployment[]> {
  const sources = [...new Set(groups.flat())];
  const files = sources.flatMap((source) => loadYaml(source).value ?? []);
  const releases = files.flatMap((file) => releasesIn(file, plan.load));
  const search: Search = { ...plan, sources, files, releases };
  const found = sources.flatMap((source) => {
    const { value, diagnostics } = loadYaml(source);
    return value ? [] : refused([source], diagnostics, search);
  });
  if (plan.merge && files.length < sources.length) return found;
  for (const group of groups) {
    const parsed = group.flatMap((source) => loadYaml(source).value ?? []);
    found.push(...(await findInGroup(parsed, search)));
  }
  const embedded = await Promise.all(files.map((file) => releasesWithin(file, found, search)));
  const results = withoutParts([...found, ...embedded.flat()]);
  return plan.merge ? results : withVariants(results, search);
}

async function findInGroup(
  files: readonly YamlFile[],
  search: Search,
): Promise<readonly FoundDeployment[]> {
  const units = await unitsOf(files, search, ({ source }) => {
    const { isValues, chart, defaultChart, isFound } = search.optionsOf(source);
    return {
      chart: isValues ? (chart ?? defaultChart) : undefined,
      isNamedByUser: isFound === false,
    };
  });
  const found: FoundDeployment[] = [];
  for (const { entry, files: named } of units) {
    const [first, ...more] = named;
    if (first === undefined) continue;
    const main = search.merge ? undefined : mainFileOf(first.source, await entry?.reader(), search);
    if (found.some(({ sources }) => sources[0].name === (main ?? first).source.name)) continue;
    if (entry === undefined) found.push(unrecognized(first, search));
    else found.push(await readUnit(entry, main ? [main] : [first, ...more], search));
  }
  return found;
}

async function readUnit(
  format: Format,
  files: readonly [YamlFile, ...YamlFile[]],
  search: Search,
): Promise<FoundDeployment> {
  const all = files.map(({ source }) => source);
  const own = all.find(deploysMilvus) ?? files[0].source;
  const sources = [own, ...all.filter((source) => source !== own)] as const;
  const { milvus, chart } = search.optionsOf(own);
  const reader = await format.reader();
  const reading = {
    target: format.name,
    reader,
    files,
    given: { milvus, chart, load: search.load },
  };
  const { value: view, diagnostics } = readFiles(reader, files, reading.given);
  if (view?.mode) return withChart({ sources, reading, view }, search);
  if (view) return withoutMilvus({ sources, reading, view });
  // A mistake in the manifest of an application must not hide the Milvus beside it.
  const [kept, ...others] = files.filter(
    ({ source }) =>
      belongsToMilvus(source, search) || !diagnostics.some((one) => one.primary.source === source),
  );
  if (kept && others.length + 1 < files.length) return readUnit(format, [kept, ...others], search);
  return { ...refused(sources, diagnostics, search), reading };
}

interface ReadUnit {
  readonly sources: FoundDeployment["sources"];
  readonly reading: Reading;
  readonly view: View;
}

/** Reads Helm values again, with the chart and the base values that the files around them name. */
function withChart({ sources, reading, view }: ReadUnit, search: Search): FoundDeployment {
  const [own] = sources;
  const options = search.optionsOf(own);
  let { chart } = options;
  let chartLimit: ChartLimit | undefined;
  if (view.isChartAssumed) {
    const releases = releasesOf(own, search.releases, search.load);
    const isOther = releases.every(({ publisher }) => publisher === "other");
    const at = isOther && (releases[0]?.at ?? otherVendorAt(reading.files, search.load));
    if (at && !options.isValues) return { state: "other-chart", sources, diagnostics: [], at };
    const [named, another] = new Set(releases.map((release) => release.chart));
    chart = (another ? undefined : named) ?? options.defaultChart;
    const limits = uniqueBy(releases, (release) => release.chartLimit?.version);
    if (limits.length === 1) chartLimit = limits[0]?.chartLimit;
  }
  const isLayer = view.hasParent && options.isFound && !search.merge;
  const base = isLayer ? baseValuesOf(own, search.load) : undefined;
  const found = { state: "read", sources, diagnostics: [], reading, view } as const;
  if (base === undefined && chart === options.chart && !chartLimit) return found;
  const files = base ? [base, ...reading.files] : reading.files;
  const given = { ...reading.given, chart, chartLimit };
  return {
    ...found,
    reading: { ...reading, files, given },
    view: readFiles(reading.reader, files, given).value ?? view,
    base: base?.source,
  };
}

function withoutMilvus(unit: ReadUnit): FoundDeployment {
  const [hidden] = partsWithMilvus(unit.view);
  return hidden
    ? { ...unit, state: "hidden", diagnostics: [], at: hidden.at, why: hidden.why }
    : { ...unit, state: "foreign", diagnostics: [] };
}

/** Of files that show no Milvus: the unread parts that probably define or change one. */
export function partsWithMilvus({ unread, neighbours, files }: View): readonly Unread[] {
  const isDialled = files.some(({ source }) => /\w:19530\b/.test(source.text));
  return unread.filter(({ hides, workload, cause }) => {
    if (hides === "settings") return false;
    // A service whose image is known is no Milvus, whatever else of it is unread.
    if (neighbours.some(({ name, image }) => name === workload && image)) return false;
    if (hasNameOfMilvus(JSON.stringify([workload, cause]))) return true;
    // The part may define a service, and an application connects to a Milvus.
    return isDialled && (workload !== undefined || hides === "clusters");
  });
}

function unrecognized(file: YamlFile, { load }: Search): FoundDeployment {
  const at = otherChartAt(file, load);
  const plain = { sources: [file.source], diagnostics: [] } as const;
  return at ? { ...plain, state: "other-chart", at } : { ...plain, state: "foreign" };
}

/** The result for files with errors that keep them from being read. */
function refused(
  sources: FoundDeployment["sources"],
  diagnostics: readonly Diagnostic[],
  search: Search,
): FoundDeployment {
  const isMeant = search.merge || sources.some((source) => belongsToMilvus(source, search));
  return { state: isMeant ? "invalid" : "foreign", sources, diagnostics };
}

/** Decides by words, so it works for a file that cannot be parsed. */
function belongsToMilvus(source: SourceFile, search: Search): boolean {
  const { name, text } = source;
  if (search.optionsOf(source).isValues || deploysMilvus(source)) return true;
  if (/^milvus:/m.test(text) && hasMilvusDependency(source, search.load)) return true;
  if (search.releases.some((one) => takesValues(one, source))) return true;
  const [, stem] = /([\w-]*compose)\.override\.ya?ml$/.exec(name) ?? [];
  const mains = stem ? ["yaml", "yml"].map((end) => search.load?.(`${stem}.${end}`, source)) : [];
  if (mains.some((main) => main && "name" in main && deploysMilvus(main))) return true;
  return (
    /^kind:/m.test(text) &&
    deploysStore(text) &&
    search.sources.some((one) => folderOf(one) === folderOf(source) && deploysMilvus(one))
  );
}

/** Drops the results of files that are only a part of another result, such as a Compose file that another includes. */
function withoutParts(results: readonly FoundDeployment[]): readonly FoundDeployment[] {
  const own = results.filter(({ state }) => state !== "foreign");
  const taken = new Set(own.flatMap(({ sources }) => sources.map(({ name }) => name)));
  const included = new Set(
    own.flatMap(({ sources, view }) =>
      view?.target === "compose"
        ? [...view.files.map(({ source }) => source), ...(view.included ?? [])]
            .map(({ name }) => name)
            .filter((name) => !sources.some((one) => one.name === name))
        : [],
    ),
  );
  const kept = results.filter(
    ({ state, sources: [{ name }] }) =>
      !included.has(name) && (state !== "foreign" || !taken.has(name)),
  );
  // An override file and its main file, from two groups, give the same result twice.
  return uniqueBy(kept, (one) =>
    one.state !== "foreign" && one.view?.target === "compose" ? one.sources[0].name : one,
  );
}

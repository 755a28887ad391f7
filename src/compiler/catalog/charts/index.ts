/** The Milvus Helm chart: which chart version deploys a Milvus version, and which values it reads. */
import { chartTable, valueTables } from "../generated/chart-table.ts";
import { compareVersions, hasFeature, lineName, lineOf } from "../version.ts";

/**
 * A node in the tree of chart values. A leaf is a default value: a scalar, `[]` for a list, or null if unknown.
 * A branch has two special keys: `@` lists defaults by chart version, and `*` allows arbitrary child keys.
 */
type Node = string | number | boolean | null | readonly [] | Branch;
interface Branch {
  readonly [key: string]: Node | typeof anything | readonly History[];
}
type History = readonly [first: string, last: string | null, default_?: Node];
const anything = 0;

interface Table {
  /** Chart versions with the Milvus version of each, the oldest first. */
  readonly charts: readonly (readonly [chart: string, milvus: string])[];
  /** Subcharts by their key in the values. Each entry applies to chart version `from` and later. */
  readonly dependencies: readonly (readonly [
    from: string,
    parts: Readonly<Record<string, string>>,
  ])[];
}

/** Stored as a JSON string, like the table of configuration keys, and only parsed when a program needs it. */
let table: Table | undefined;
function read(): Table {
  table ??= JSON.parse(chartTable) as Table;
  return table;
}

const trees = new Map<string, Branch>();

/** The values of `milvus` or of a subchart. Each is parsed at its first use, because most programs need few. */
function valuesOf(name: string): Branch {
  const tree = trees.get(name) ?? (JSON.parse(valueTables[name] ?? "{}") as Branch);
  trees.set(name, tree);
  return tree;
}

/** The chart repository, for `helm repo add`. */
export const chartRepository = "https://zilliztech.github.io/milvus-helm/";
export const chartName = "milvus/milvus";

/**
 * The last chart that merges its configuration into milvus.yaml. Milvus 2.4.0 needs such a chart, because it reads no
 * other file.
 */
const lastMerging = "4.1.36";

/** The chart version for a Milvus version. */
export function chartFor(milvusVersion: string): string {
  const { used } = lineOf(milvusVersion).charts;
  const isMerged =
    !hasFeature(milvusVersion, "settingsFile") && compareVersions(used, lastMerging) > 0;
  return isMerged ? lastMerging : used;
}

export interface Chart {
  readonly version: string;
  /** The chart version used to check values: `version` if it is known, or else the closest older known version. */
  readonly keysOf: string;
  /** Whether a template uses this key or one of its parents. */
  readonly reads: (...path: readonly string[]) => boolean;
  /** Whether the default is a map. If so, Helm accepts only a map, even where Kubernetes expects a list. */
  readonly isMap: (...path: readonly string[]) => boolean;
  /** The keys that a template uses directly below this path. */
  readonly keysAt: (...path: readonly string[]) => readonly string[];
  /** The default, if it is a string, number or boolean. */
  readonly defaultOf: (...path: readonly string[]) => string | number | boolean | undefined;
}

/** The oldest comes first. */
export function listKnownCharts(): readonly string[] {
  return read().charts.map(([chart]) => chart);
}

export function chartNamed(version: string): Chart {
  const known = listKnownCharts();
  const keysOf =
    known.findLast((chart) => compareVersions(chart, version) <= 0) ?? (known[0] as string);
  const find = finder(keysOf);
  return {
    version,
    keysOf,
    reads: (...path) => find(path) !== undefined,
    isMap: (...path) => {
      const found = find(path);
      return typeof found === "object" && found !== null && !Array.isArray(found);
    },
    keysAt: (...path) => {
      const [section = "", ...rest] = path;
      const part = usedBy(keysOf)[section];
      return [find(path), part && walk(valuesOf(part), rest, keysOf)]
        .flatMap((node) => (typeof node === "object" && node !== null ? Object.keys(node) : []))
        .filter((key) => /^\w/.test(key) && find([...path, key]) !== undefined);
    },
    defaultOf: (...path) => {
      const found = find(path);
      return typeof found === "object" || found === undefined ? undefined : found;
    },
  };
}

/** The release series of Milvus that a chart deploys by default. It can change with a patch release of the chart. */
export function seriesOfChart(version: string): string | undefined {
  const [, milvus] =
    read().charts.findLast(([chart]) => compareVersions(chart, version) <= 0) ?? [];
  return milvus && lineName(milvus);
}

/** Whether the values of exactly this chart version are known. */
export function isKnownChart({ version, keysOf }: Chart): boolean {
  return version === keysOf;
}

/** The newest chart whose values are known, if `version` is newer than that. */
export function lastKnownChartBefore(version: string): string | undefined {
  const [newest = version] = read().charts.at(-1) ?? [];
  return compareVersions(version, newest) > 0 ? newest : undefined;
}

/** Whether the chart leaves `replicas` out of a Deployment if the value is -1. */
export function leavesReplicas({ version }: Chart): boolean {
  return compareVersions(version, "4.1.5") >= 0;
}

function usedBy(chart: string): Readonly<Record<string, string>> {
  return read().dependencies.findLast(([from]) => compareVersions(from, chart) <= 0)?.[1] ?? {};
}

/** Returns a path lookup for one chart version. The lookup returns undefined for paths that no template uses. */
function finder(chart: string): (path: readonly string[]) => Node | undefined {
  const uses = usedBy(chart);
  return (path) => {
    const own = walk(valuesOf("milvus"), path, chart);
    if (own !== undefined) return own;
    const [section = "", ...rest] = path;
    // Helm passes these values to all subcharts.
    if (section === "global")
      return Object.values(uses)
        .map((name) => walk(valuesOf(name), path, chart))
        .find((node) => node !== undefined);
    const part = uses[section];
    return part === undefined ? undefined : walk(valuesOf(part), rest, chart);
  };
}

function walk(root: Branch, path: readonly string[], chart: string): Node | undefined {
  let at: Node | undefined = root;
  let isOpen = false;
  for (const key of path) {
    if (at === null || Array.isArray(at)) return null;
    if (typeof at !== "object") return undefined;
    const branch: Branch = at as Branch;
    const next = branch[key] as Node | undefined;
    isOpen ||= branch["*"] === anything;
    if (next === undefined) return isOpen ? null : undefined;
    at = resolved(next, chart);
  }
  return at;
}

function resolved(node: Node, chart: string): Node | undefined {
  if (node === null || typeof node !== "object" || Array.isArray(node)) return node;
  const history = (node as Branch)["@"] as readonly History[] | undefined;
  if (history === undefined) return node;
  const found = history.find(
    ([first, last]) =>
      compareVersions(first, chart) <= 0 && (last === null || compareVersions(chart, last) <= 0),
  );
  return found === undefined ? undefined : (found[2] ?? null);
}

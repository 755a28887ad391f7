/** The Milvus Helm chart: which chart version deploys a Milvus version, and which values it reads. */
import { compareVersions, isAtLeast, lineOf } from "../version.ts";
import { getReleasesText, getSectionTexts } from "./texts.ts";

/**
 * A node in the tree of chart values. A leaf is a default value: a scalar, `[]` for a list, or null if unknown.
 * A branch has two special keys: `@` lists defaults by chart version, and `*` allows arbitrary child keys.
 */
type Node = string | number | boolean | null | readonly [] | Branch;
interface Branch {
  readonly [key: string]: Node | typeof anything | readonly History[];
}
/** The node from this chart on. Without a node, the charts no longer read the key. */
type History = readonly [since: string, node?: Node];
const anything = 0;

/** Chart versions with the Milvus version of each, the oldest first. */
type Releases = readonly (readonly [chart: string, milvus: string])[];

/** Stored as a JSON string, like the table of configuration keys, and only parsed when a program needs it. */
let releases: Releases | undefined;
function readReleases(): Releases {
  releases ??= JSON.parse(getReleasesText()) as Releases;
  return releases;
}

const sections: Record<string, Node> = {};

/** Returns the top of the values, with this key. Each is parsed at its first use, because most programs need few. */
function valuesWith(key: string): Branch {
  const texts = getSectionTexts();
  if (Object.hasOwn(texts, key)) sections[key] ??= JSON.parse(texts[key] as string) as Node;
  return sections;
}

/** The chart repository, for `helm repo add`. */
export const chartRepository = "https://zilliztech.github.io/milvus-helm/";
export const chartName = "milvus/milvus";

/** The chart version for a Milvus version. */
export function chartFor(milvusVersion: string): string {
  const { defaults, first } = lineOf(milvusVersion).charts;
  return (
    Object.entries(defaults).findLast(([patch]) => isAtLeast(milvusVersion, patch))?.[1] ?? first
  );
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
  return readReleases().map(([chart]) => chart);
}

export function chartNamed(version: string): Chart {
  const known = listKnownCharts();
  const keysOf =
    known.findLast((chart) => compareVersions(chart, version) <= 0) ?? (known[0] as string);
  const find = (path: readonly string[]): Node | undefined =>
    walk(valuesWith(path[0] ?? ""), path, keysOf);
  return {
    version,
    keysOf,
    reads: (...path) => find(path) !== undefined,
    isMap: (...path) => {
      const found = find(path);
      return typeof found === "object" && found !== null && !Array.isArray(found);
    },
    keysAt: (...path) => {
      const node = path.length === 0 ? getSectionTexts() : find(path);
      return Object.keys(typeof node === "object" && node !== null ? node : {}).filter(
        (key) => /^\w/.test(key) && find([...path, key]) !== undefined,
      );
    },
    defaultOf: (...path) => {
      const found = find(path);
      return typeof found === "object" || found === undefined ? undefined : found;
    },
  };
}

/** Whether the values of exactly this chart version are known. */
export function isKnownChart({ version, keysOf }: Chart): boolean {
  return version === keysOf;
}

/** Returns the older chart whose values stand in for those of `version`, if the table lacks that one. */
export function lastKnownChartBefore(version: string): string | undefined {
  const { keysOf } = chartNamed(version);
  return /^\d+\.\d+\.\d+$/.test(version) && compareVersions(version, keysOf) > 0
    ? keysOf
    : undefined;
}

/** Returns the help for a chart that the table lacks. An update can't help with one that is older than the newest. */
export function describeUnknownChart(version: string): string {
  const { keysOf } = chartNamed(version);
  const isNewer = keysOf === listKnownCharts().at(-1);
  return [
    `Changes to the chart after ${keysOf} weren't checked, so it may ignore some values.`,
    "To check what the chart creates, pipe `helm template` into `milvusc check -`.",
    ...(isNewer ? ["Update milvusc once a release supports this chart version."] : []),
  ].join(" ");
}

/** Whether the chart leaves `replicas` out of a Deployment if the value is -1. */
export function leavesReplicas({ version }: Chart): boolean {
  return compareVersions(version, "4.1.5") >= 0;
}

/** Subcharts that the catalog does not list, a parent's condition, and unused keys of the chart's own values.yaml. */
const unlisted = [
  /^(?:global$|tags|tei|enabled|pulsarv3\.kube-prometheus-stack)(?:\.|$)/,
  /^(?:mysql|externalMysql|attu\.name|proxy\.http|pulsar(?:v3)?\.(?:monitoring|extra))(?:\.|$)/,
  /^(?:standalone\.replicas|externalGcs|image\.tools)(?:\.|$)/,
  /^(?:indexNode\.hpa|\w+Coordinator\.service)(?:\.|$)/,
];

/** Returns whether a key has a place in the values, although the table does not list it. */
export function isUnlisted(path: readonly string[]): boolean {
  return unlisted.some((pattern) => pattern.test(path.join(".")));
}

/** Returns undefined for a path that no template of this chart uses. */
function walk(root: Branch, path: readonly string[], chart: string): Node | undefined {
  let at: Node | undefined = root;
  let isOpen = false;
  for (const key of path) {
    if (at === null || Array.isArray(at)) return null;
    if (typeof at !== "object") return undefined;
    const branch: Branch = at as Branch;
    const next = Object.hasOwn(branch, key) ? (branch[key] as Node) : undefined;
    isOpen ||= branch["*"] === anything;
    at = next === undefined ? undefined : resolved(next, chart);
    if (at === undefined) return isOpen ? null : undefined;
  }
  return at;
}

function resolved(node: Node, chart: string): Node | undefined {
  if (node === null || typeof node !== "object" || Array.isArray(node)) return node;
  const history = (node as Branch)["@"] as readonly History[] | undefined;
  if (history === undefined) return node;
  return history.findLast(([since]) => compareVersions(since, chart) <= 0)?.[1];
}

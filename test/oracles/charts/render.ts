/**
 * Renders what Helm and the operator would install. `MILVUSC_HELM_CHART` is the folder of the chart, and
 * `MILVUSC_OTHER_CHARTS` has a folder for each further version. `MILVUSC_HELM` lists Helm programs, separated by colons.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse, parseAllDocuments } from "yaml";
import { chartNamed } from "../../../src/catalog/charts/index.ts";
import type { Tree } from "../../targets/k8s/manifests.ts";
import { type Availability, isThere, lastLines, run } from "../support.ts";

export interface Helm {
  readonly program: string;
  /** Folders of the chart by version. */
  readonly charts: ReadonlyMap<string, string>;
}

export function findHelms(): Availability<readonly Helm[]> {
  const { MILVUSC_HELM_CHART: folder = "", MILVUSC_OTHER_CHARTS: parent } = process.env;
  const otherFolders = parent ? readdirSync(parent).map((name) => join(parent, name)) : [];
  const charts = new Map<string, string>();
  for (const one of [folder, ...otherFolders]) {
    const file = join(one, "Chart.yaml");
    if (existsSync(file)) charts.set(String(parse(readFileSync(file, "utf8")).version), one);
  }
  if (charts.size === 0)
    return { reason: "MILVUSC_HELM_CHART names no folder with the chart milvus" };
  const programs = (process.env.MILVUSC_HELM ?? "helm").split(":");
  const missing = programs.find((program) => !isThere(program, "version"));
  return missing
    ? { reason: `there is no ${missing}` }
    : { oracle: programs.map((program) => ({ program, charts })) };
}

/** The gate can excuse these tests by their own name, and still run the others of their file. */
export function skipWithoutChart({ task, skip }) {
  const reason = "MILVUSC_OTHER_CHARTS has no chart of this version";
  task.meta.omission = { name: "other-charts", reason };
  return skip(reason);
}

/** Pulsar's chart writes the `nodeSelector` of one Job twice. Helm takes the last. */
export function objectsIn(text: string): Tree[] {
  return parseAllDocuments(text, { version: "1.1", uniqueKeys: false })
    .map((document) => document.toJS())
    .filter((one) => one?.kind);
}

export function placeOf(values: string, { charts }: Helm) {
  const [, release = "", namespace = "", version = ""] =
    /milvusc:place release=(\S+) namespace=(\S+) chart=(\S+)/.exec(values) ?? [];
  return {
    release,
    namespace,
    chart: charts.get(version) ?? charts.get(chartNamed(version).keysOf),
  };
}

export function template(
  { program }: Helm,
  release: string,
  namespace: string,
  chart: string,
  input: string,
) {
  const kubernetes = [
    "--kube-version=1.34.0",
    "--api-versions=networking.k8s.io/v1/Ingress",
    "--api-versions=policy/v1/PodDisruptionBudget",
  ];
  const result = run(
    program,
    ["template", release, chart, "--namespace", namespace, "-f", "-", ...kubernetes],
    { input },
  );
  if (result.status !== 0) throw new Error(lastLines(result));
  return { objects: objectsIn(result.stdout), warnings: result.stderr };
}

/** The objects of the release and of the second file. Undefined if the folder lacks the chart's version. */
export function renderRelease([values = "", beside = ""]: readonly string[], helm: Helm) {
  const { release, namespace, chart } = placeOf(values, helm);
  return chart === undefined
    ? undefined
    : [...template(helm, release, namespace, chart, values).objects, ...objectsIn(beside)];
}

/** The operator's dependencies: field of the resource, section of the defaults, and subchart. */
const dependencies = [
  ["etcd", "etcd", "etcd"],
  ["storage", "minio", "minio"],
  ["kafka", "kafka", "kafka"],
  ["pulsar", "pulsarv3", "pulsar"],
] as const;

/** The chart whose subcharts and defaults the operator bundles. */
export const operatorChart = "5.0.19";

/** The dependencies, with our values laid over the Milvus chart's as in the operator's `defaultValuesByDependency`. */
export function renderDependencies([resource = "", beside = ""]: readonly string[], helm: Helm) {
  const chart = helm.charts.get(operatorChart);
  if (chart === undefined) return undefined;
  const { metadata, spec } = parse(resource);
  const defaults = parse(readFileSync(join(chart, "values.yaml"), "utf8"));
  Object.assign(defaults.pulsarv3, { name: "pulsar", nameOverride: "" });
  const objects = dependencies.flatMap(([field, section, name]) => {
    const own = spec.dependencies[field]?.inCluster?.values;
    const file = readdirSync(join(chart, "charts")).find((one) => one.startsWith(`${name}-`)) ?? "";
    if (own === undefined) return [];
    const values = JSON.stringify(merged(defaults[section], own));
    return template(
      helm,
      `${metadata.name}-${name}`,
      metadata.namespace,
      join(chart, "charts", file),
      values,
    ).objects;
  });
  return [...objects, ...objectsIn(beside)];
}

export function merged(base: Tree, own: Tree): Tree {
  if (base?.constructor !== Object || own?.constructor !== Object) return own;
  return {
    ...base,
    ...Object.fromEntries(Object.keys(own).map((key) => [key, merged(base[key], own[key])])),
  };
}

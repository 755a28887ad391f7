/** The values that one side of a comparison gives to the Milvus chart, or that the operator gives to its subcharts. */
import { type Effect, fingerprint, isMet } from "../../../catalog/charts/effects.ts";
import {
  type Chart,
  chartFor,
  chartNamed,
  isKnownChart,
  isUnlisted,
  listKnownCharts,
} from "../../../catalog/charts/index.ts";
import { compareVersions } from "../../../catalog/version.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { writtenChartOf } from "../../../ir/target-settings.ts";
import { type Defaults, isQuoted, Section } from "../../../view/kubernetes/section.ts";
import { flagAt, get, mapNode } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { findKeyEffects, findLongDefault, listRecordedCharts } from "./table.ts";

type Path = readonly string[];

export interface Release {
  readonly values: Section;
  readonly chart: Chart;
  /** The files name the chart's version. */
  readonly isNamed: boolean;
  readonly isOfOperator: boolean;
  /** The keys that no chart reads which the files may mean. */
  readonly ignored: readonly Path[];
}

/** Returns the version of the chart that a cluster gets if its file names none. */
export function findDefaultChart(deployment: Deployment): string | undefined {
  return writtenChartOf(deployment) === undefined ? chartFor(deployment.milvusVersion) : undefined;
}

/** Returns undefined if no chart makes the workloads. */
export function releaseOf(view: View): Release | undefined {
  const { values, chart, isChartAssumed, workloads, root } = view;
  if (values && chart) {
    const ignored = view.ignored.map(({ path }) => path);
    return {
      values,
      chart: chartNamed(chart.text),
      isNamed: !isChartAssumed,
      isOfOperator: false,
      ignored,
    };
  }

  const stores = new Map(
    workloads.flatMap(({ section, values }) => (section && values ? [[section, values]] : [])),
  );
  if (stores.size === 0) return undefined;

  const written = [...stores].flatMap(([section, { node }]) =>
    node ? [[section, node] as const] : [],
  );
  const defaults: Defaults = (section = "", ...path) =>
    path.join() === "enabled" ? stores.has(section) : stores.get(section)?.defaults(...path);
  return {
    values: new Section(mapNode(written, root.at), root.at, defaults),
    chart: chartNamed(listKnownCharts().at(-1) ?? ""),
    isNamed: false,
    isOfOperator: true,
    ignored: [],
  };
}

/** Returns whether the key or a section above it is written as `null`, which removes the chart's default. */
export function isRemoved({ values }: Release, path: Path): boolean {
  return path.some(
    (key, depth) => get(values.node, ...path.slice(0, depth))?.fields?.get(key)?.value === null,
  );
}

/** Returns the written value, or else a default that the catalog has. Helm reads a bare `yes` or `on` as true. */
export function effectiveValue(release: Release, path: Path): unknown {
  const node = release.values.take(...path);
  // Output that is only in memory has no positions, and will have quotes around every such word.
  if (node) return isQuoted(node) || node.at.end === 0 ? node.value : (flagAt(node) ?? node.value);
  return isRemoved(release, path) ? undefined : release.values.defaults(...path);
}

/** Returns the recorded chart whose effects count for a key. Undefined if none reads the key. */
function findRecord({ chart, isNamed, isOfOperator }: Release, path: Path): string | undefined {
  // People run an old Milvus on a new chart, and each release of the operator has its own subcharts.
  const mayBeUsed = (version: string): boolean =>
    isOfOperator || (!isNamed && compareVersions(version, chart.keysOf) >= 0);
  return listRecordedCharts(chart.keysOf).find(
    (version) => chartNamed(version).reads(...path) && (mayBeUsed(version) || chart.reads(...path)),
  );
}

/** Returns the targets that a change of the key reaches with these values. Undefined if that is not known. */
export function findTargets(release: Release, path: Path): readonly string[] | undefined {
  const { chart, ignored, isNamed, isOfOperator } = release;
  const record = findRecord(release, path);
  if (record !== undefined || isUnlisted(path)) {
    const effects = findKeyEffects(record ?? listRecordedCharts(chart.keysOf)[0] ?? "", path);
    return effects && listTargets(effects, release);
  }

  const isIgnored = ignored.some((start) => start.every((key, depth) => key === path[depth]));
  // Such a key only holds YAML anchors.
  const isExtension = /^(?:x-|[_.])/.test(path[0] ?? "");
  return isOfOperator || isExtension || ((isNamed || isIgnored) && isKnownChart(chart))
    ? []
    : undefined;
}

/** Returns the targets of the effects whose conditions the values meet. */
export function listTargets(effects: readonly Effect[], release: Release): readonly string[] {
  return effects
    .filter(({ condition }) =>
      condition.every((one) => isMet(one, effectiveValue(release, one.path))),
    )
    .flatMap(({ targets }) => targets);
}

/** Returns the `fingerprint` of a list or a long text that is in effect. The table has only that of a default. */
export function findFingerprint(release: Release, path: Path): string | undefined {
  const value = effectiveValue(release, path);
  if (value !== undefined) return fingerprint(value);

  const record = isRemoved(release, path) ? undefined : findRecord(release, path);
  return record && findLongDefault(record, path);
}

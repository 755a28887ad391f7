/**
 * Finds the values of a chart that differ between two sides, and what Helm would render differently because of
 * each.
 */

import { fieldsOf, isEmptyValue, isSame, without } from "../../../base/fields.ts";
import type { Span } from "../../../base/text/source.ts";
import { storeVariables } from "../../../catalog/charts/long-defaults.ts";
import { entriesAt } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import {
  effectiveValue,
  findFingerprint,
  findTargets,
  isRemoved,
  listTargets,
  type Release,
  releaseOf,
} from "./release.ts";
import { findStepEffects } from "./table.ts";

type Path = readonly string[];
type Sides = readonly [old: Release, now: Release];

export interface ChartEdit {
  /** In the values of the Milvus chart, or of a store of the operator. `["chart"]` stands for the chart's version. */
  readonly path: Path;
  readonly before: unknown;
  readonly after: unknown;
  /** As in `Effect.targets`. Undefined if the effect is unknown. */
  readonly targets: readonly string[] | undefined;
  readonly isStep?: true;
  readonly at?: Span | undefined;
}

export function findChartEdits(before: View, after: View): readonly ChartEdit[] {
  const [old, now] = [releaseOf(before), releaseOf(after)];
  if (old === undefined || now === undefined) return [];

  const sides = [old, now] as const;
  const edits = listChangedKeys(sides, []).map((path) => describeEdit(sides, path));
  if (!changesChart(sides)) return edits;

  const [from, to] = [old.chart.version, now.chart.version];
  const effects = findStepEffects(from, to);
  const targets = effects && sides.flatMap((side) => listTargets(effects, side));
  const at = after.chart?.at;
  return [...edits, { path: ["chart"], before: from, after: to, targets, isStep: true, at }];
}

function changesChart([old, now]: Sides): boolean {
  return old.isNamed && now.isNamed && old.chart.version !== now.chart.version;
}

function listChangedKeys(sides: Sides, path: Path): readonly Path[] {
  const [old, now] = sides;
  const nodes = sides.map(({ values }) => values.take(...path));
  // Another chart has other defaults, and `null` removes them.
  const comparesDefaults = changesChart(sides) || isRemoved(old, path) !== isRemoved(now, path);
  if (!comparesDefaults && nodes[0] && isSame(nodes[0].value, nodes[1]?.value)) return [];

  const keys = new Set([
    ...nodes.flatMap((node) => entriesAt(node).map(([key]) => key)),
    ...(comparesDefaults ? sides.flatMap(({ chart }) => chart.keysAt(...path)) : []),
  ]);
  const isSection = nodes.every((node) => node === undefined || node.fields !== undefined);
  if (isSection && keys.size > 0)
    return [...keys].flatMap((key) => listChangedKeys(sides, [...path, key]));
  return path.length > 0 && isChanged(sides, path) ? [path] : [];
}

function isChanged(sides: Sides, path: Path): boolean {
  const [old, now] = sides.map((side) => effectiveValue(side, path));
  const isWritten = sides.some((side) => side.values.take(...path) || isRemoved(side, path));
  // A default that only one chart has is a part of the step between them.
  if (!isWritten && (old === undefined || now === undefined)) return false;

  const [oldReads, reads] = sides.map(({ chart }) => chart.reads(...path));
  if (changesChart(sides) && oldReads !== reads) {
    const { chart } = sides[reads ? 1 : 0];
    return !isSameSetting(reads ? now : old, chart.defaultOf(...path), true);
  }

  // A list or a long text may repeat its default.
  const [oldPrint, print] = sides.map((side) => findFingerprint(side, path));
  if (oldPrint === print) return false;
  const hasLongDefault = (old === undefined && oldPrint) || (now === undefined && print);
  const isListed =
    !reads || sides[1].chart.keysAt(...path.slice(0, -1)).includes(path.at(-1) ?? "");
  return Boolean(hasLongDefault) || !isSameSetting(old, now, isListed);
}

/**
 * Templates treat an empty value like a missing one, unless it is in a map that they copy whole, such as
 * `nodeSelector`.
 */
function isSameSetting(old: unknown, now: unknown, isListed: boolean): boolean {
  const isUnset = (value: unknown): boolean =>
    value === undefined || (isListed && (value === "" || isEmptyValue(value)));
  if (isUnset(old) || isUnset(now)) return isUnset(old) && isUnset(now);

  const isText = (value: unknown): boolean =>
    typeof value === "string" || typeof value === "number";
  return isText(old) && isText(now) ? String(old) === String(now) : isSame(old, now);
}

function describeEdit(sides: Sides, path: Path): ChartEdit {
  const isReadByAny = sides.some(({ chart }) => chart.reads(...path));
  const [before, after] = sides.map((side) => {
    // The value may be written on both sides, and only take effect with one of the charts.
    if (changesChart(sides) && isReadByAny && !side.chart.reads(...path)) return undefined;

    const value = effectiveValue(side, path);
    const isEmptyDefault = value === "" && side.values.take(...path) === undefined;
    return isEmptyDefault ? undefined : (value ?? defaultVariables(path));
  });
  const found = sides.map((side) => findTargets(side, path));
  const targets = found.every((one) => one !== undefined) ? found.flat() : undefined;
  const onlyScales =
    path.at(-1) === "groups" && isSame(withoutReplicas(before), withoutReplicas(after));
  const [, { values, isOfOperator }] = sides;
  return {
    path: isOfOperator ? path.slice(1) : path,
    before,
    after,
    targets: onlyScales ? targets?.map((target) => target.replace(/^pod:/, "replicas:")) : targets,
    at: values.take(...path)?.at,
  };
}

/** The table has one effect for the whole list of a role's groups. */
function withoutReplicas(groups: unknown): unknown {
  return Array.isArray(groups) ? groups.map((one) => without(fieldsOf(one), "replicas")) : groups;
}

/** A written list replaces the chart's own variables. Those that it repeats do not change. */
function defaultVariables([section = "", key]: Path): unknown {
  const variables = key === "extraEnvVars" ? storeVariables[section] : undefined;
  return variables && Object.entries(variables).map(([name, value]) => ({ name, value }));
}

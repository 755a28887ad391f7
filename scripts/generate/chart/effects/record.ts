/** Turns the renders of a chart and its subcharts into the rows of the table of effects. */
import {
  fingerprint,
  printRequirement,
  unknownEffect,
} from "../../../../src/catalog/charts/effects.ts";
import { skippedSubcharts } from "../by-hand.ts";
import { isMap, type ValueMap } from "../folder.ts";
import { type ChartValues, parsePath } from "../table.ts";
import { valueAt } from "./batch.ts";
import type { Unit } from "./copy.ts";
import { isLongDefault, observeKeys, startsWith } from "./keys.ts";

/** The requirements of a condition, as the table prints them. */
export type Condition = readonly string[];

const mostAlternatives = 6;

/** Returns the effects of each key that has other ones than the section above it. */
export function recordEffects(
  chart: ChartValues,
  defaults: ValueMap,
  units: readonly Unit[],
): ReadonlyMap<string, string> {
  const keys = [...chart.values.keys()].map(parsePath);
  const effects = new Map(keys.map((path) => [path.join("."), new Map<string, Condition[]>()]));
  const failed = new Set<string>();

  for (const unit of units) {
    const { section } = unit;
    const ownKeys = keys
      .filter((path) => startsWith(path, section))
      .map((path) => path.slice(section.length));
    const ownDefaults = valueAt(defaults, section) as ValueMap;

    for (const { path, target, condition } of observeKeys(unit, ownKeys, ownDefaults))
      for (const key of listSpellings(section, path)) {
        const requirements = condition
          .filter((one) => one.path[0] !== "global")
          .map((one) => printRequirement({ ...one, path: [...section, ...one.path] }));
        const isOutside = !key.startsWith(section.join("."));
        const switches = isOutside || !target?.includes(":") ? listSwitches(section) : [];
        const byTarget = effects.get(key);
        if (target === undefined) failed.add(key);
        else
          byTarget?.set(target, [...(byTarget.get(target) ?? []), [...switches, ...requirements]]);
      }
  }

  const rows = new Map<string, string>(skippedSubcharts.map((name) => [name, "Deployment"]));
  for (const path of keys.toSorted((a, b) => a.length - b.length)) {
    const key = path.join(".");
    const own =
      printEffects(effects.get(key) ?? new Map()) || (failed.has(key) ? unknownEffect : "");
    const above = path.map((_, depth) => rows.get(path.slice(0, depth).join(".")));
    if (own !== (above.findLast((row) => row !== undefined) ?? "")) rows.set(key, own);

    const standard = valueAt(defaults, path);
    if (isLongDefault(standard) && !isMap(standard))
      rows.set(`default ${key}`, fingerprint(standard));
  }
  return rows;
}

/** A subchart gets `global` from each chart above it. */
function listSpellings(section: readonly string[], path: readonly string[]): readonly string[] {
  const above = path[0] === "global" ? section.map((_, depth) => section.slice(0, depth)) : [];
  return [...above, section].map((start) => [...start, ...path].join("."));
}

function listSwitches(section: readonly string[]): Condition {
  return section.map((_, depth) => `${section.slice(0, depth + 1).join(".")}.enabled`);
}

export function printEffects(byTarget: ReadonlyMap<string, readonly Condition[]>): string {
  const byCondition = new Map<string, string[]>();
  for (const target of [...byTarget.keys()].sort())
    for (const condition of summarize(target, simplify(byTarget.get(target) ?? []))) {
      const text = condition.length > 0 ? ` if ${condition.join(" ")}` : "";
      byCondition.set(text, [...(byCondition.get(text) ?? []), target]);
    }
  return [...byCondition].map(([text, targets]) => targets.join(" ") + text).join("; ");
}

/**
 * Keeps only what the alternatives have in common if they are many, or are about an object other than a workload. The
 * effect is then reported too often, but never missed, and the table is a third as long.
 */
function summarize(target: string, alternatives: readonly Condition[]): readonly Condition[] {
  const [first] = alternatives;
  if (first === undefined || (target.includes(":") && alternatives.length <= mostAlternatives))
    return alternatives;
  return [first.filter((text) => alternatives.every((other) => other.includes(text)))];
}

/** Leaves out alternatives that others include, and requirements whose opposite has the same effect. */
function simplify(alternatives: readonly Condition[]): readonly Condition[] {
  const opposite = (text: string): string => (text.startsWith("!") ? text.slice(1) : `!${text}`);
  const includes = (narrow: Condition, wide: Condition): boolean =>
    wide.every((text) => narrow.includes(text));

  const kept: Condition[] = [];
  for (const condition of alternatives.toSorted((a, b) => a.length - b.length))
    if (!kept.some((wide) => includes(condition, wide))) kept.push([...new Set(condition)].sort());

  for (const condition of kept)
    for (const requirement of condition) {
      const rest = condition.filter((text) => text !== requirement);
      if (kept.some((other) => includes([...rest, opposite(requirement)], other)))
        return simplify([rest, ...kept]);
    }
  return kept;
}

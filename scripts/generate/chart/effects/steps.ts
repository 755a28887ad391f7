/** Renders the workloads of two versions of the chart with the same values, and records which ones differ. */
import { isDeepStrictEqual } from "node:util";
import { printRequirement } from "../../../../src/compiler/catalog/charts/effects.ts";
import { isMap, type ValueMap } from "../folder.ts";
import { renderJobs, valueAt } from "./batch.ts";
import type { Unit } from "./copy.ts";
import { findWorkloadGuard, isLongDefault, readTemplates, withoutSwitches } from "./keys.ts";
import { compareOutputs, podOf, workloadKind } from "./objects.ts";
import type { Guard, TemplateReadings } from "./readings.ts";
import { type Condition, printEffects } from "./record.ts";
import { Samples } from "./samples.ts";

export interface CopiedChart {
  readonly defaults: ValueMap;
  readonly units: readonly Unit[];
}

interface Side {
  readonly folder: string;
  readonly defaults: ValueMap;
}

type Finding = readonly [target: string, condition: Condition];

/** Returns the effects of the step as a row of the table. */
export function recordStep(before: CopiedChart, after: CopiedChart): string {
  const oldDefaults = withShortDefaultsOf(after.defaults, before.defaults);
  const findings = after.units.flatMap(({ folder, section }) => {
    const earlier = before.units.find((unit) => isDeepStrictEqual(unit.section, section));
    if (earlier === undefined) return [];

    const old = { folder: earlier.folder, defaults: valueAt(oldDefaults, section) as ValueMap };
    const now = { folder, defaults: valueAt(after.defaults, section) as ValueMap };
    return isDeepStrictEqual(old, now) ? [] : compareUnits(old, now, section);
  });

  const byTarget = new Map<string, Condition[]>();
  for (const [target, condition] of findings)
    byTarget.set(target, [...(byTarget.get(target) ?? []), condition]);
  return printEffects(byTarget);
}

/** The catalog has the short defaults of each chart. `diff` compares those itself, unless the user sets the key. */
function withShortDefaultsOf(newer: unknown, older: unknown): unknown {
  if (isMap(newer) && isMap(older))
    return Object.fromEntries(
      Object.entries(older).map(([key, value]) => [key, withShortDefaultsOf(newer[key], value)]),
    );
  const isShort = (value: unknown): boolean =>
    value !== undefined && typeof value !== "object" && !isLongDefault(value);
  return isShort(newer) && isShort(older) ? newer : older;
}

function compareUnits(old: Side, now: Side, section: readonly string[]): readonly Finding[] {
  const [oldFiles, files] = [readTemplates(old.folder), readTemplates(now.folder)];
  const readings = [...files.values()].flatMap((template) => template.readings);
  const samples = new Samples(now.defaults, readings);

  const trials = [...files].flatMap(([file, template]) => {
    const earlier = oldFiles.get(file);
    if (earlier === undefined || findWorkloadGuard(template).length === 0) return [];

    return listConditions(earlier, template).flatMap((condition) => {
      const assignments = samples.satisfy(condition, 0);
      const requirements = withoutSwitches(condition, template)
        .filter(({ path }) => !isLongDefault(valueAt(now.defaults, path)))
        .map((one) => printRequirement({ ...one, path: [...section, ...one.path] }));
      return assignments ? { file, assignments, requirements } : [];
    });
  });
  const oldOutputs = renderJobs(old.folder, old.defaults, trials);
  const outputs = renderJobs(now.folder, now.defaults, trials);

  return trials.flatMap(({ file, requirements }, index) => {
    const [from = "", to = ""] = [oldOutputs[index], outputs[index]];
    if (!workloadKind.test(from) || !workloadKind.test(to)) return [];
    return compareOutputs(from, to, podOf(section, file))
      .filter((target) => /^(?:pod|fixed):/.test(target))
      .map((target): Finding => [target, requirements]);
  });
}

/** Returns the conditions of the workload itself, and those of each output that only one of the templates has. */
function listConditions(old: TemplateReadings, now: TemplateReadings): Guard {
  const changedIn = ({ outputs }: TemplateReadings, other: TemplateReadings): Guard => {
    const known = new Set(other.outputs.map((output) => JSON.stringify(output)));
    return outputs.flatMap((output) => (known.has(JSON.stringify(output)) ? [] : output.guard));
  };
  const all = [
    ...[old, now].flatMap(findWorkloadGuard),
    ...changedIn(old, now),
    ...changedIn(now, old),
  ];
  return [...new Map(all.map((condition) => [JSON.stringify(condition), condition])).values()];
}

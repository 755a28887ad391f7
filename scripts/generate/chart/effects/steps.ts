/** Renders the workloads of two versions of the chart with the same values, and records which ones differ. */
import { isDeepStrictEqual } from "node:util";
import { parseAllDocuments, stringify } from "yaml";
import { printRequirement } from "../../../../src/catalog/charts/effects.ts";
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

/** One template, rendered in both charts with values that meet a condition. */
interface Trial {
  readonly file: string;
  readonly pod: string;
  readonly condition: Guard[number];
  /** The condition, as the table prints it. */
  readonly requirements: Condition;
}

interface Result {
  readonly targets: readonly string[];
  readonly isYaml: boolean;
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

    return listConditions(earlier, template).map((condition) => {
      const requirements = withoutSwitches(condition, template)
        .filter(({ path }) => !isLongDefault(valueAt(now.defaults, path)))
        .map((one) => printRequirement({ ...one, path: [...section, ...one.path] }));
      return { file, condition, requirements, pod: podOf(section, file) };
    });
  });

  // A made-up value of the wrong shape can differ where a real one doesn't, so each difference gets further tries.
  const results = compareRenders(old, now, trials, samples, 0);
  for (const shape of [3, 2]) {
    const differing = trials.filter((trial) => results.get(trial)?.targets.length);
    for (const [trial, result] of compareRenders(old, now, differing, samples, shape))
      if (result.isYaml && result.targets.length === 0) results.delete(trial);
  }
  return [...results].flatMap(([{ requirements }, { targets }]) =>
    targets.map((target): Finding => [target, requirements]),
  );
}

/** Leaves out the trials for which one of the charts renders no workload. */
function compareRenders(
  old: Side,
  now: Side,
  trials: readonly Trial[],
  samples: Samples,
  shape: number,
): Map<Trial, Result> {
  const jobs = trials.flatMap((trial) => {
    const assignments = samples.satisfy(trial.condition, shape);
    return assignments ? { trial, file: trial.file, assignments } : [];
  });
  const oldOutputs = renderJobs(old.folder, old.defaults, jobs);
  const outputs = renderJobs(now.folder, now.defaults, jobs);

  const results = new Map<Trial, Result>();
  for (const [index, { trial }] of jobs.entries()) {
    const [from = "", to = ""] = [oldOutputs[index], outputs[index]];
    if (!workloadKind.test(from) || !workloadKind.test(to)) continue;

    const [before, after] = from === to ? [from, to] : [normalize(from), normalize(to)];
    const targets = compareOutputs(before ?? from, after ?? to, trial.pod);
    results.set(trial, {
      targets: targets.filter((target) => /^(?:pod|fixed):/.test(target)),
      isYaml: before !== undefined && after !== undefined,
    });
  }
  return results;
}

/**
 * Returns the YAML with sorted keys and uniform quotes, because a rewritten template may only change the layout.
 * Undefined if a made-up value has broken it.
 */
function normalize(output: string): string | undefined {
  const documents = parseAllDocuments(output, { version: "1.1", uniqueKeys: false });
  if (documents.some(({ errors }) => errors.length > 0)) return undefined;
  return documents
    .map((document) => stringify(document.toJS(), { sortMapEntries: true }))
    .join("---\n");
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

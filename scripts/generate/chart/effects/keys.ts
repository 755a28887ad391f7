/** Changes each key of a chart under each condition that a template puts on it, and records what the renders show. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Requirement } from "../../../../src/catalog/charts/effects.ts";
import type { ValueMap } from "../folder.ts";
import { renderJobs, valueAt } from "./batch.ts";
import type { Unit } from "./copy.ts";
import { listFiles } from "./helm.ts";
import { compareOutputs, podOf, workloadKind } from "./objects.ts";
import {
  findReadings,
  type Guard,
  parseTemplates,
  type Reading,
  type TemplateReadings,
} from "./readings.ts";
import { Samples } from "./samples.ts";

type Path = readonly string[];

/** One key, changed in one template. The paths are those within the unit. */
interface Probe {
  readonly path: Path;
  readonly file: string;
  readonly condition: readonly Requirement[];
}

export interface Observation extends Omit<Probe, "file"> {
  /** Undefined if Helm has failed on each value that was tried. */
  readonly target: string | undefined;
}

/** `keys` and `defaults` are those of the unit's section. */
export function observeKeys(
  { folder, section }: Unit,
  keys: readonly Path[],
  defaults: ValueMap,
): readonly Observation[] {
  const files = readTemplates(folder);
  const readings = [...files.values()].flatMap((found) => found.readings);
  const samples = new Samples(defaults, readings);
  const probes = [...files].flatMap(([file, found]) =>
    listProbes(file, found.readings, keys, defaults),
  );

  return [...runProbes(folder, section, probes, samples)].flatMap(
    ([{ path, file, condition }, targets]) =>
      (targets ?? [undefined]).map((target) => ({
        path,
        target,
        condition: target?.includes(":") ? withoutSwitches(condition, files.get(file)) : condition,
      })),
  );
}

/** Returns what each template of a chart reads, by its path below the folder `templates`. */
export function readTemplates(folder: string): ReadonlyMap<string, TemplateReadings> {
  const root = join(folder, "templates");
  const texts = listFiles(root).map(
    (file) => [file.slice(root.length), readFileSync(file, "utf8")] as const,
  );
  const templates = parseTemplates(texts);
  return new Map(
    texts
      .filter(([file]) => /\/[^_/][^/]*\.yaml$/.test(file))
      .map(([file]) => [file, findReadings(templates, file)]),
  );
}

/** Returns the conditions under which a template makes a Deployment or a StatefulSet. */
export function findWorkloadGuard(template: TemplateReadings | undefined): Guard {
  const outputs = template?.outputs.filter(({ text }) => workloadKind.test(text)) ?? [];
  return outputs.flatMap(({ guard }) => guard);
}

/** The reader of values knows which workloads run, so their own switches are no condition of an effect on them. */
export function withoutSwitches(
  condition: readonly Requirement[],
  template: TemplateReadings | undefined,
): readonly Requirement[] {
  const guard = findWorkloadGuard(template);
  const isSwitch = (requirement: Requirement): boolean =>
    requirement.equals === undefined &&
    guard.every((all) => all.some((other) => isSame(other, requirement)));
  return condition.filter((requirement) => !isSwitch(requirement));
}

function isSame(first: Requirement, second: Requirement): boolean {
  return JSON.stringify(first) === JSON.stringify(second);
}

export function startsWith(path: Path, start: Path): boolean {
  return start.every((key, index) => key === path[index]);
}

function listProbes(
  file: string,
  readings: readonly Reading[],
  keys: readonly Path[],
  defaults: ValueMap,
): readonly Probe[] {
  const probes = new Map<string, Probe>();
  for (const reading of readings)
    for (const path of keys.filter((key) => startsWith(key, reading.path)))
      for (const alternative of reading.guard) {
        // The catalog has no defaults that are lists or maps, so a condition on one could not be tested later.
        const testable = alternative.filter(
          (one) => !startsWith(path, one.path) && !isLongDefault(valueAt(defaults, one.path)),
        );
        const byText = new Map(testable.map((one) => [JSON.stringify(one), one]));
        const condition = [...byText.keys()].sort().flatMap((text) => byText.get(text) ?? []);
        probes.set(JSON.stringify([path, condition]), { path, file, condition });
      }
  return [...probes.values()];
}

export function isLongDefault(value: unknown): boolean {
  if (typeof value === "string") return value.includes("\n");
  return typeof value === "object" && value !== null && Object.keys(value).length > 0;
}

/**
 * Returns the targets that each probe changes. A probe on which Helm fails is repeated with values of another
 * shape.
 */
function runProbes(
  folder: string,
  section: Path,
  probes: readonly Probe[],
  samples: Samples,
): ReadonlyMap<Probe, readonly string[] | undefined> {
  const results = new Map<Probe, readonly string[] | undefined>();
  let pending = probes;
  for (const shape of [0, 1]) {
    const trials = pending.flatMap((probe) => {
      const setting = samples.satisfy(probe.condition, shape);
      if (setting === undefined) return [];
      const edits = samples
        .listOthers(probe.path, shape)
        .map((value) => [probe.path, value] as const);
      const variants = [setting, ...edits.map((edit) => [edit, ...setting])];
      return { probe, jobs: variants.map((assignments) => ({ file: probe.file, assignments })) };
    });
    const allJobs = trials.flatMap(({ jobs }) => jobs);
    const outputs = renderJobs(folder, samples.defaults, allJobs).values();

    for (const { probe, jobs } of trials) {
      const [first, ...others] = jobs.map(() => outputs.next().value);
      const rendered = others.filter((output) => output !== undefined);
      const pod = podOf(section, probe.file);
      const targets = rendered.flatMap((output) => compareOutputs(first ?? "", output, pod));
      results.set(probe, first === undefined || rendered.length === 0 ? undefined : targets);
    }
    pending = trials.map(({ probe }) => probe).filter((probe) => results.get(probe) === undefined);
  }
  return results;
}

/**
 * Renders single templates with many sets of values in one run of Helm, which is about a hundred times faster than one
 * run for each. A further template in the chart sets the values, includes the template, and restores the values.
 */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isMap, type ValueMap } from "../folder.ts";
import { renderChart } from "./helm.ts";

export type Assignment = readonly [path: readonly string[], value: unknown];

export interface Job {
  /** Below the folder `templates`, such as `/service.yaml`. */
  readonly file: string;
  readonly assignments: readonly Assignment[];
}

const driver = "milvusc-driver.yaml";
const jobsPerRun = 400;

export function valueAt(values: unknown, path: readonly string[]): unknown {
  return path.reduce((map, key) => (isMap(map) ? map[key] : undefined), values);
}

export function withValue(values: unknown, [[key, ...rest], value]: Assignment): unknown {
  if (key === undefined) return value;
  const map = isMap(values) ? values : {};
  return { ...map, [key]: withValue(map[key], [rest, value]) };
}

/**
 * Returns the output of each job, or undefined if Helm fails on it. `folder` must be a copy, because it is written
 * to.
 */
export function renderJobs(
  folder: string,
  defaults: ValueMap,
  jobs: readonly Job[],
): readonly (string | undefined)[] {
  const file = join(folder, "templates", driver);

  function run(lines: readonly string[]): readonly (string | undefined)[] {
    if (lines.length === 0) return [];

    writeFileSync(file, `${lines.join("\n")}\nkind: Outputs\n`);
    const { output, error } = renderChart(folder, defaults);
    rmSync(file);
    if (error === undefined)
      return [...output.matchAll(/^#job (.*)$/gm)].map(([, text = ""]) => JSON.parse(text));

    // Each job has a line of its own, so the error shows which one has failed.
    const [, line] = new RegExp(`${driver}:(\\d+)`).exec(error) ?? [];
    if (line === undefined) throw new Error(`Helm cannot render ${folder}: ${error}`);
    return [...run(lines.slice(0, Number(line) - 1)), undefined, ...run(lines.slice(Number(line)))];
  }

  const lines = jobs.map((job) => printJob(job, defaults));
  const distinct = [...new Set(lines)];
  const outputs = new Map<string, string | undefined>();
  for (let start = 0; start < distinct.length; start += jobsPerRun) {
    const batch = distinct.slice(start, start + jobsPerRun);
    for (const [index, output] of run(batch).entries()) outputs.set(batch[index] as string, output);
  }
  return lines.map((line) => outputs.get(line));
}

function printJob({ file, assignments }: Job, defaults: ValueMap): string {
  const values = assignments.reduce<unknown>(withValue, defaults);
  // `set` needs a map that exists.
  const paths = assignments.map(([path]) => {
    const missing = path.findIndex((_, depth) => !isMap(valueAt(defaults, path.slice(0, depth))));
    return missing < 0 ? path : path.slice(0, missing);
  });
  const setAll = (source: unknown): string =>
    paths.map((path) => printAssignment([path, valueAt(source, path)])).join("");

  const include = `{{ include (print .Template.BasePath "${file}") . | toJson }}`;
  return `#job ${setAll(values)}${include}${setAll(defaults)}`;
}

function printAssignment([path, value]: Assignment): string {
  const keys = path.map((key) => JSON.stringify(key));
  const place = `(index .Values.AsMap ${keys.slice(0, -1).join(" ")}) ${keys.at(-1)}`;
  if (value === undefined) return `{{ $_ := unset ${place} }}`;
  return `{{ $_ := set ${place} (fromJson ${JSON.stringify(JSON.stringify({ value }))}).value }}`;
}

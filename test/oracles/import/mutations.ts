/** Hand-written files with one value changed, emptied or added. `MILVUSC_COUNT` and `SEED` choose how many and which. */
import * as fc from "fast-check";
import { runs } from "../../generator/runs.ts";

export const isMap = (value) => value?.constructor === Object;

/** `[path, value]` for all that is no map. With `intoLists`, also for the items of lists. */
export function leaves(value, intoLists = false, path = []) {
  if (!isMap(value) && !(intoLists && Array.isArray(value))) return [[path, value]];
  return Object.entries(value).flatMap(([key, one]) => leaves(one, intoLists, [...path, key]));
}

export const at = (tree, path) => path.reduce((node, key) => node?.[key], tree);

/** `undefined` removes the value. */
export function withValue(tree, [key, ...rest], value) {
  const copy = Array.isArray(tree) ? [...tree] : { ...(isMap(tree) ? tree : {}) };
  const inner = rest.length === 0 ? value : withValue(copy[key], rest, value);
  if (inner === undefined) delete copy[key];
  else copy[key] = inner;
  return copy;
}

export function changed(value) {
  if (typeof value === "boolean") return !value;
  if (typeof value === "number") return value + 1;
  if (typeof value !== "string") return Array.isArray(value) ? [] : "other";
  if (/^(?:true|false)$/.test(value)) return String(value !== "true");
  return /\d/.test(value)
    ? value.replace(/\d+(?=\D*$)/, (digits) => Number(digits) + 1)
    : `${value}x`;
}

/** `additions` gives the `[path, value]` that may be added to a sample. */
export async function mutations(samples, additions, share = 1) {
  const numRuns = Math.ceil(Number(process.env.MILVUSC_COUNT ?? 40) * share);
  const choices = fc.tuple(fc.nat(), fc.nat(), fc.nat());
  return (await fc.sample(choices, { seed: runs(1).seed, numRuns, plugins: [fc.unbiased()] })).map(
    ([first, second, third]) => {
      const sample = samples[first % samples.length];
      const how = ["changed", "emptied", "added", "added"][second % 4];
      const own = leaves(sample.tree, true);
      const all = how === "added" || own.length === 0 ? additions(sample) : own;
      const [path, old] = all[third % all.length];
      const value = all === own ? (how === "changed" ? changed(old) : "") : old;
      const name = `${sample.name}: ${path.join(".")} ${how}`;
      return { ...sample, name, tree: withValue(sample.tree, path, value) };
    },
  );
}

/** The lines of a report that account for differences. */
export function accounts(report) {
  const sections = report.matchAll(/^(?:Changes|Added|Not carried over):\n((?: {2}.*\n)*)/gm);
  return [...sections]
    .flatMap(([, lines]) => lines.trimEnd().split("\n"))
    .map((line) => line.trim());
}

/** A key or variable as Milvus compares it. */
export const reduced = (name) => name.toLowerCase().replace(/^milvus_conf_|[._/]/g, "");

export const wordsOf = (line) => line.split(/[\s,]+/).map((word) => word.replace(/:$/, ""));

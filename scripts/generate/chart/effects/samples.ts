/** Makes up values that differ from the defaults of a chart. If Helm fails on one, the next `shape` is tried. */
import { isMet, type Requirement } from "../../../../src/catalog/charts/effects.ts";
import { isMap, type ValueMap } from "../folder.ts";
import { type Assignment, valueAt } from "./batch.ts";
import type { Reading } from "./readings.ts";

type Path = readonly string[];

export class Samples {
  readonly defaults: ValueMap;
  readonly #lists: ReadonlySet<string>;
  /** By key, the texts with which a template compares it. */
  readonly #choices = new Map<string, Set<string>>();

  constructor(defaults: ValueMap, readings: readonly Reading[]) {
    this.defaults = defaults;
    this.#lists = new Set(readings.filter(({ isList }) => isList).map(({ path }) => path.join()));
    for (const { path, equals } of readings.flatMap(({ guard }) => guard.flat()))
      if (equals !== undefined)
        this.#choices.set(path.join(), new Set(this.#choices.get(path.join())).add(equals));
  }

  listOthers(path: Path, shape: number): readonly unknown[] {
    const standard = valueAt(this.defaults, path);
    const choices = [...(this.#choices.get(path.join()) ?? [])]
      .filter((text) => text !== String(standard))
      .map((text) => (/^\d+$/.test(text) ? Number(text) : text));
    return [...choices, this.#makeUp(path, standard, shape)];
  }

  /** Returns the values under which the condition holds. Undefined if it contradicts itself. */
  satisfy(condition: readonly Requirement[], shape: number): readonly Assignment[] | undefined {
    const assignments: Assignment[] = [];
    for (const path of new Map(condition.map(({ path }) => [path.join(), path])).values()) {
      const requirements = condition.filter((one) => one.path.join() === path.join());
      const standard = valueAt(this.defaults, path);
      const candidates = [standard, ...this.listOthers(path, shape), ""];
      const index = candidates.findIndex((value) => requirements.every((one) => isMet(one, value)));
      if (index < 0) return undefined;
      if (index > 0) assignments.push([path, candidates[index]]);
    }
    return assignments;
  }

  /** Shape 0 is the likeliest. 1 and 3 have texts in lists, 1 has maps for empty values, and 2 has lists for them. */
  #makeUp(path: Path, standard: unknown, shape: number): unknown {
    const named = { name: "probe" };
    const item = shape % 2 === 0 ? named : "probe";
    if (typeof standard === "boolean") return !standard;
    if (typeof standard === "number") return standard + 1;
    if (Array.isArray(standard)) return [...standard, standard[0] ?? item];
    if (isMap(standard)) return { ...standard, probe: shape === 1 ? named : "probe" };
    if (this.#lists.has(path.join())) return [item];
    if (standard) return `${standard}7`;
    return { 1: named, 2: [named] }[shape] ?? `${standard ?? ""}7`;
  }
}

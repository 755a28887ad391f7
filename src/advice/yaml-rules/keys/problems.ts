/** Demands on values that their types do not express, and the means to write them as rows of a table. */

import { type Entry, textAt, type YamlNode } from "../../../view/node.ts";
import { isVariable, type Placed, type Typed } from "./fields.ts";
import { collect, stepsOf } from "./nodes-at.ts";

export interface Wording {
  /** What follows the key in the message. */
  readonly problem: string;
  readonly help: string;
  /** The file is accepted, and the container is refused. */
  readonly isLate?: boolean;
  /** It depends on other files, or on how the server is set up. */
  readonly isUncertain?: boolean;
  readonly why?: string;
}

export interface Problem extends Placed, Wording {}

export interface Demand extends Wording {
  /** One or more paths that start at a type: `Container.ports.*.name Service.ports`. */
  readonly paths: string;
  /** Picks from the nodes that one path finds in one map of the type. */
  readonly wrong: (found: readonly Entry[], owner: Typed) => readonly Entry[];
}

export function where(
  paths: string,
  isWrong: (node: YamlNode, owner: Typed, key: string) => unknown,
  problem: string,
  help: string,
): Demand {
  const wrong: Demand["wrong"] = (found, owner) =>
    found.filter(([key, node]) => !isVariable(node) && isWrong(node, owner, key));
  return { paths, wrong, problem, help };
}

/** A demand on the text of single values. */
export function unless(
  paths: string,
  right: { test(text: string): boolean },
  problem: string,
  help: string,
): Demand {
  const isWrong = ({ value }: YamlNode) => typeof value !== "object" && !right.test(String(value));
  return where(paths, isWrong, problem, help);
}

export function unique(paths: string, help: string): Demand {
  return { paths, wrong: (found) => repeats(found), problem: "is used twice", help };
}

/** The entries that have the same text as an earlier one. */
export function repeats(
  found: readonly Entry[],
  groupKeyOf: (node: YamlNode) => string | undefined = textAt,
): readonly Entry[] {
  const groups = Map.groupBy(found, ([, node]) => groupKeyOf(node) || node);
  return [...groups.values()].flatMap((same) => same.slice(1));
}

export function between(least: number, most: number): { test(text: string): boolean } {
  return { test: (text) => !(Number(text) < least || Number(text) > most) };
}

export function problemsOf(maps: readonly Typed[], demands: readonly Demand[]): readonly Problem[] {
  const byType = Map.groupBy(maps, ({ type }) => type);
  const problems: Problem[] = [];
  for (const demand of demands)
    for (const path of demand.paths.split(/\s+/)) {
      const owners = byType.get(path.split(".", 1)[0] ?? "") ?? [];
      const steps = owners.length === 0 ? [] : stepsOf(path);
      for (const parent of owners) {
        const found: Entry[] = [];
        // The first step is the type.
        collect(parent.node, parent.key, steps, 1, found);
        if (found.length === 0) continue;
        for (const [key, node] of demand.wrong(found, parent))
          problems.push({ ...demand, part: parent.part, parent, key, node });
      }
    }
  return problems;
}

/**
 * Pairs the old and the new `.mvs` programs of a folder by their paths. A cluster that has moved to another program is
 * paired by its name.
 */

import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { isSame } from "../../../base/fields.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { Difference } from "../../changes/difference.ts";
import type { Inventory, InventoryItem } from "../deployments/inventory.ts";
import type { MatchedVersions, Matches } from "./matching.ts";

const notice = defineNotices({
  "broken-file": { effect: "none", text: message`${"path"} has errors` },
});

type Programs = Inventory["programs"];

export interface ProgramMatches extends Matches {
  /** The paths of programs that have errors only on the old side. */
  readonly repaired: readonly string[];
  /** The errors of new and edited programs. */
  readonly errors: readonly Diagnostic[];
  /** The programs with errors that nobody has edited. */
  readonly untouched: readonly Difference[];
}

export function matchPrograms(old: Programs, now: Programs): ProgramMatches {
  const sideAt = (programs: Programs, path: string) =>
    programs.find((program) => program.path === path)?.side;
  const clustersAt = (programs: Programs, path: string): readonly Resolved[] => {
    const side = sideAt(programs, path) ?? [];
    return "errors" in side ? [] : side;
  };
  const isBroken = (programs: Programs, path: string) => "errors" in (sideAt(programs, path) ?? []);
  const left = old
    .filter(({ path }) => !isBroken(now, path))
    .flatMap(({ path }) => without(clustersAt(old, path), clustersAt(now, path)));
  const moved = new Set<Resolved>();
  const arrivedAt = (path: string): readonly Resolved[] =>
    without(clustersAt(now, path), clustersAt(old, path)).flatMap((cluster) => {
      const sameNamed = left.filter((one) => clusterNameOf(one) === clusterNameOf(cluster));
      // If several clusters of this name have left their programs, only a comparison can tell which has moved here.
      if (sameNamed.length !== 1 || sameNamed.some((one) => moved.has(one))) return [];
      for (const one of sameNamed) moved.add(one);
      return sameNamed;
    });
  const running = now
    .filter(({ path }) => clustersAt(now, path).length > 0 && !isBroken(old, path))
    .map((item) => ({ item, arrived: arrivedAt(item.path) }));
  const [pairs, fresh]: [MatchedVersions[], InventoryItem[]] = [[], []];
  for (const { item, arrived } of running) {
    const [own, after] = [clustersAt(old, item.path), clustersAt(now, item.path)];
    const movedAway = own.filter((cluster) => moved.has(cluster)).map(clusterNameOf);
    if (own.length + arrived.length === 0) fresh.push({ ...item, side: after });
    else pairs.push({ before: [...own, ...arrived], after, name: item.path, movedAway });
  }
  const gone = old
    .filter(({ path }) => clustersAt(now, path).length === 0 && !isBroken(now, path))
    .map((item) => ({ ...item, side: clustersAt(old, item.path).filter((one) => !moved.has(one)) }))
    .filter(({ side }) => side.length > 0);
  const repaired = now
    .map(({ path }) => path)
    .filter((path) => isBroken(old, path) && clustersAt(now, path).length > 0);
  const broken = now.filter(({ path }) => isBroken(now, path));
  const isUntouched = ({ path, texts }: Programs[number]) =>
    old.some((program) => program.path === path && isSame(program.texts, texts));
  return {
    pairs,
    fresh,
    gone,
    repaired,
    errors: broken
      .filter((program) => !isUntouched(program))
      .flatMap(({ side }) => ("errors" in side ? side.errors : [])),
    untouched: broken.filter(isUntouched).map(({ path }) => notCompared(path)),
  };
}

function clusterNameOf({ deployment }: Resolved): string {
  return deployment.name;
}

function without(clusters: readonly Resolved[], others: readonly Resolved[]): readonly Resolved[] {
  return clusters.filter((cluster) => !others.map(clusterNameOf).includes(clusterNameOf(cluster)));
}

function notCompared(path: string): Difference {
  const unread = [notice("broken-file", { path })];
  return {
    cluster: path,
    target: "program",
    before: undefined,
    after: undefined,
    rank: "nothing",
    note: "its files are unchanged",
    changes: [],
    warnings: unread,
    unread,
    diagnostics: [],
  };
}

/** Shortens a list of changes for people. JSON has each change all the same. */

import type { Change } from "./kind.ts";
import { joinAlike, predicateOf } from "./sentences.ts";
import { isOnlyAbout, titlesOf } from "./subject.ts";

const mostParts = 5;

/** Returns the changes without a smaller amount that the line of the restart shows. That line gets its reason. */
export function withoutRepeats(changes: readonly Change[]): readonly Change[] {
  const isShownBy = ({ restates = [], subjects, rank }: Change, other: Change): boolean =>
    restates.length > 0 &&
    other.rank === rank &&
    other.objects?.some((name) => isOnlyAbout({ subjects }, name)) === true &&
    restates.every((text) => other.shownValues?.includes(text));

  return changes
    .filter((change) => !changes.some((other) => isShownBy(change, other)))
    .map((change) => {
      const repeat = changes.find((other) => isShownBy(other, change));
      return repeat ? { ...change, why: `${change.why} ${repeat.why}` } : change;
    });
}

/**
 * Summarizes changes on one line, with a semicolon between their sentences. The end of a long line is cut off, so an
 * upgrade comes first, and the restarts that follow from other changes come last.
 */
export function summarize(changes: readonly Change[]): string {
  const partsOf = (some: readonly Change[]): string[] =>
    [...Map.groupBy(some, predicateOf).values()].map((group) => joinAlike(group, mostParts));

  // A smaller amount must not vanish in "and 9 more".
  const reduced = changes.filter(({ code }) => code === "reduced-resources").flatMap(titlesOf);
  const isUpgrade = ({ code }: Change): boolean => code === "other-milvus-line";
  const isRestart = ({ changedLabels }: Change): number => Number(changedLabels !== undefined);
  const lines = withoutRepeats(changes)
    .filter((change) => !isUpgrade(change))
    .toSorted((first, second) => isRestart(first) - isRestart(second));
  const isReduction = ({ code, objects = [], shownValues = [] }: Change): boolean =>
    code === "reduced-resources" ||
    (shownValues.length > 0 && objects.some((object) => reduced.includes(object)));
  const others = partsOf(lines.filter((change) => !isReduction(change)));
  const reductions = partsOf(lines.filter(isReduction));
  const upgrades = partsOf(changes.filter(isUpgrade));
  return [...upgrades, ...reductions, joinFirstFew(others)].filter(Boolean).join("; ");
}

function joinFirstFew(all: readonly string[]): string {
  const hidden = all.length - (mostParts - 1);
  const more = `and ${hidden} more changes`;
  return (all.length > mostParts ? [...all.slice(0, mostParts - 1), more] : all).join("; ");
}

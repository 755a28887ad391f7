/**
 * Separates what `diff` couldn't check from what it has found. A change to hand-written files only counts as a risk if
 * a comparison shows one. A cluster file says everything about its cluster, so there a doubt stays a risk.
 */

import { oneLine } from "../../base/text/lines.ts";
import { listed, uniqueBy } from "../../base/text/lists.ts";
import { allowCodeOf } from "./allow.ts";
import { worstRank } from "./compare.ts";
import type { Difference } from "./difference.ts";
import type { Change, Limit } from "./kind.ts";
import { abridged, warningsBesidesUnread } from "./render.ts";

/** Returns the difference with its unproven changes moved from `changes` to `unchecked`. */
export function withUnchecked(difference: Difference): Difference {
  const isUnchecked = ({ isUnproven, isOfInput }: Change): boolean =>
    isUnproven === true && (isOfInput === true || difference.after?.resolved === undefined);
  const unchecked = difference.changes.filter(isUnchecked);
  if (unchecked.length === 0) return difference;

  const changes = difference.changes.filter((change) => !isUnchecked(change));
  const note = changes.length === 0 ? "not checked" : difference.note;
  return { ...difference, changes, unchecked, rank: worstRank(changes), note };
}

/** Whether the deployment's line in `uncheckedLines` says all that there is to say about it. */
export function hasOnlyUnchecked(difference: Difference): boolean {
  const { unchecked, changes } = difference;
  return unchecked !== undefined && changes.length + warningsBesidesUnread(difference).length === 0;
}

export function hasOpenUnchecked({ unchecked = [] }: Difference): boolean {
  return unchecked.some(({ allowed }) => allowed === undefined);
}

const mostReasons = 3;

/** Returns one line for each deployment with a change that wasn't checked. */
export function uncheckedLines(differences: readonly Difference[]): readonly string[] {
  const lines = differences.flatMap((difference) => {
    const { cluster, unchecked } = difference;
    if (unchecked === undefined) return [];

    // The three stores are mostly unknown for the same reason.
    const reasons = uniqueBy(unchecked, ({ message }) => message.replace(/.*, because /, ""));
    const messages = reasons.map(({ message }) => message);
    const accepted = hasOpenUnchecked(difference)
      ? ""
      : ` (accepted with \`allow\`: ${unchecked[0]?.allowed})`;
    return oneLine(
      `not checked: ${cluster}: ${abridged(messages, mostReasons).join("; ")}${accepted}`,
    );
  });
  return [...new Set(lines)];
}

/** Returns how to get past `--fail-on unchecked`, if that stops the change. */
export function uncheckedAdvice(
  differences: readonly Difference[],
  limits: readonly Limit[],
): readonly string[] {
  const open = differences
    .flatMap(({ unchecked = [] }) => unchecked)
    .filter(({ allowed }) => allowed === undefined);
  if (open.length === 0 || !limits.includes("unchecked")) return [];

  const codes = [...new Set(open.map(allowCodeOf))];
  const comments = listed(codes.map((code) => `\`# milvusc: allow ${code} "REASON"\``));
  return [
    `If you're sure that the data stays where it is, add ${comments} to the changed file, or allow the change in ` +
      ".milvusc.yaml. Use a reason that you haven't used before.",
  ];
}

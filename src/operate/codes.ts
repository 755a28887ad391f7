/** Gathers the codes of all parts. One code can have several reporters, such as `diff` and `apply`. */
import { changeKinds } from "../review/changes/compare.ts";
import { rankInDiff } from "../review/changes/guards.ts";
import type { ChangeKind } from "../review/changes/kind.ts";
import { deletedDeployment } from "../review/changes/kinds/deletions.ts";
import { unexplained } from "../review/changes/kinds/unexplained.ts";
import { allCodes } from "../review/codes.ts";
import { refusalKinds } from "./apply/codes/index.ts";
import { systemRules } from "./doctor/rules/index.ts";

export const allChanges: readonly ChangeKind[] = [
  deletedDeployment,
  unexplained,
  ...changeKinds,
].map((kind) => ({ ...kind, rank: rankInDiff(kind) }));

/** Returns the codes of `check`, `diff`, `doctor`, `apply` and `destroy`. */
export function codeNames(): string[] {
  const all = [...allCodes(), ...allChanges, ...systemRules, ...refusalKinds];
  return [...new Set(all.map(({ code }) => code))];
}

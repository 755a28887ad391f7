/** Lets an `allow` accept one change. Its run may be repeated until it has ended well. */

import { contentHash } from "../../../base/text/hash.ts";
import { rootPasswordKey } from "../../../catalog/configuration.ts";
import type { Allowance } from "../../../ir/schema.ts";
import { allowanceKey } from "../../../review/changes/allow.ts";
import type { Change } from "../../../review/changes/kind.ts";
import { labelOf } from "../../../review/changes/subject.ts";
import type { Built } from "../../cluster/built.ts";
import type { Summary, UsedAllow } from "./format.ts";
import type { History } from "./history.ts";
import type { Survey } from "./records.ts";

export const singleUseCodes = [
  "data-left-behind",
  "manual-step",
  "foreign-project",
  "dropped-protection",
];

/** Returns whether an earlier run has had this `allow`. */
export function isUsedUp(allowance: Allowance, history: History | undefined): boolean {
  const uses = history?.record?.allows ?? history?.survey.formerAllows;
  const use = findUse(allowance, uses ?? []);
  return history !== undefined && use !== undefined && use.goal !== hashGoal(history.wanted);
}

/** Returns what a record has noted of this `allow`. */
export function findUse(allowance: Allowance, uses: readonly UsedAllow[]): UsedAllow | undefined {
  return uses.find(({ id }) => id === identify(allowance));
}

/** Returns the recorded uses with those of a run that begins. As in `build`, a needless `allow` is used up too. */
export function addUses(
  earlier: readonly UsedAllow[],
  allowances: readonly Allowance[],
  changes: readonly Change[],
  wanted: Summary,
): UsedAllow[] {
  const added = allowances
    .filter(({ code }) => singleUseCodes.includes(code))
    .filter((allowance) => findUse(allowance, earlier) === undefined)
    .map((allowance) => ({
      id: identify(allowance),
      changes: changes
        .filter(({ allowed }) => allowed === allowance.reason)
        .map((change) => `${change.code}: ${labelOf(change)}`),
      goal: hashGoal(wanted),
    }));
  return [...earlier, ...added];
}

/** Returns the uses after a run has ended well. */
export function closeUses(uses: readonly UsedAllow[]): UsedAllow[] {
  return uses.map(({ id, changes }) => ({ id, changes }));
}

function identify(allowance: Allowance): string {
  return contentHash(allowanceKey(allowance));
}

/** The repeated run may correct what has made it fail, such as too little memory. */
function hashGoal({ stores, settings, workloads }: Summary): string {
  const ofStores = workloads
    .filter(({ product }) => product !== "milvus")
    .map(({ image, variables }) => [image, variables]);
  return contentHash(JSON.stringify([stores, ofStores, settings[rootPasswordKey]]));
}

/** Returns whether the program has an `allow foreign-project` that no earlier run has had. */
export function mayTakeOver({ resolved }: Built, { record, formerAllows = [] }: Survey): boolean {
  return resolved.deployment.allowances
    .filter(({ code }) => code === "foreign-project")
    .some((allowance) => findUse(allowance, record?.allows ?? formerAllows) === undefined);
}

/**
 * Decides which changes `apply` must not make. A change that needs a further step is refused, unless it is listed.
 * procedures/remedies.ts adds the upgrade, rollback or move that would make it.
 */

import { uniqueBy } from "../../base/text/lists.ts";
import type { Difference } from "../../review/changes/difference.ts";
import { type Change, isUnaccepted, summarize } from "../../review/changes/kind.ts";
import {
  confirmableCodes,
  downgradeCodes,
  needsStep,
  seriesCodes,
} from "../../review/changes/refusal.ts";
import { allowancesFor } from "../../review/changes/report.ts";
import { refusalCodeOf } from "./codes/index.ts";
import type { Refusal } from "./installer.ts";

export { confirmableCodes, downgradeCodes, seriesCodes };

/** Returns the refusals for these changes. `forget` is the command that deletes the record of the data check. */
export function refuseChanges(
  difference: Difference,
  forget: string | undefined,
): readonly Refusal[] {
  const ofVersion = refuseVersion(difference.changes);
  const versionCodes = [...downgradeCodes, ...seriesCodes];
  const changes = difference.changes.filter(({ code }) => !versionCodes.includes(code));

  // A store that moves also changes immutable fields. The remedy for its data covers those.
  const risks = changes.filter(isUnaccepted);
  if (risks.length > 0) return [...ofVersion, refuseRisks({ ...difference, changes: risks })];

  return [...ofVersion, ...changes.filter(lacksStep).map((change) => refuseStep(change, forget))];
}

/** Returns both lists without the refusals that say the same twice. */
export function joinRefusals(
  ofInstaller: readonly Refusal[],
  ofChanges: readonly Refusal[],
): readonly Refusal[] {
  // The server rejects an immutable field too, but knows no remedy.
  const rest = ofInstaller.filter(
    ({ code }) => code !== "rejected-object" || ofChanges.length === 0,
  );
  // The pods and the files can both show a downgrade.
  return uniqueBy([...rest, ...ofChanges], ({ code, reason }) =>
    code === "older-milvus" ? code : reason,
  );
}

/** Returns the refusal of a downgrade. `versions` is a phrase such as `2.6.27 becomes 2.6.26`. */
export function downgradeRefusal(versions: string): Refusal {
  return {
    code: "older-milvus",
    reason: `the files have an older Milvus than the cluster (${versions})`,
    remedy: ["Write the installed version into the program, or pull the commit that has it."],
  };
}

function refuseVersion(changes: readonly Change[]): readonly Refusal[] {
  const downgrade = changes.find(({ code }) => downgradeCodes.includes(code));
  if (downgrade !== undefined) return [downgradeRefusal(downgrade.message)];

  const [upgrade] = seriesCodes.flatMap((code) => changes.filter((change) => change.code === code));
  return upgrade === undefined ? [] : [refuseSeries(upgrade)];
}

function refuseSeries(change: Change): Refusal {
  const { object, message } = change;
  const code = refusalCodeOf(change);
  const reason = `the program has another release series than the cluster (${object}: ${message})`;
  return {
    code,
    reason,
    remedy: ["Make the upgrade on its own, with `milvusc apply --upgrade copy`."],
  };
}

function refuseRisks(difference: Difference): Refusal {
  return {
    code: "data-left-behind",
    reason: `data is at risk (${summarize(difference.changes)})`,
    remedy: [
      "To leave the data where it is, undo the edit, or pull the commit that was applied last.",
      "If the data is already in its new location, or you want to give it up, write into the cluster:",
      ...allowancesFor(difference).map((statement) => `  ${statement}`),
    ],
  };
}

function lacksStep(change: Change): boolean {
  return needsStep(change) && change.allowed === undefined;
}

function refuseStep(change: Change, forget: string | undefined): Refusal {
  const { object, message, help = "Undo the change." } = change;
  const code = refusalCodeOf(change);
  const reason = `${object}: ${message}`;

  if (object === "ConfigMap data-check" && forget !== undefined) {
    const advice = "If you have copied the data, let the data check compare the new stores:";
    return { code, reason, remedy: [advice, `  ${forget}`] };
  }

  const confirmation = confirmableCodes.includes(code)
    ? [
        "To confirm that you take this step, write into the cluster:",
        '  allow manual-step "REASON"',
      ]
    : [];
  return { code, reason, remedy: [help, ...confirmation] };
}

/**
 * Words the refusals of the changes that the table of guards stops (review/changes/guards.ts).
 * procedures/remedies.ts adds the upgrade, rollback or move that would make such a change.
 */

import { rangeOf } from "../../base/text/lines.ts";
import { listed, uniqueBy } from "../../base/text/lists.ts";
import type { Span } from "../../base/text/source.ts";
import { copyableCodes, type Difference } from "../../review/changes/difference.ts";
import { downgradeCodes, guardOf, seriesCodes, stepsOfApply } from "../../review/changes/guards.ts";
import { type Change, isUnaccepted } from "../../review/changes/kind.ts";
import { labelOf, objectNamesOf } from "../../review/changes/subject.ts";
import { summarize } from "../../review/changes/summary.ts";
import { refusalCodeOf } from "./codes/index.ts";
import type { Refusal } from "./installer.ts";

export { downgradeCodes, seriesCodes };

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
  if (risks.length > 0) return [...ofVersion, refuseRisks(risks)];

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

/** Returns the refusal of a downgrade. `downgrade` is a sentence that names both versions. */
export function downgradeRefusal(downgrade: string): Refusal {
  return {
    code: "older-milvus",
    reason: `the cluster file specifies an older Milvus version than the installed one. If you apply it, ${downgrade}`,
    remedy: [
      "Change the `milvus` line in the cluster file to the installed version. If your checkout is just " +
        "out of date, pull the latest commit instead.",
    ],
  };
}

function refuseVersion(changes: readonly Change[]): readonly Refusal[] {
  const downgrade = changes.find(({ code }) => downgradeCodes.includes(code));
  if (downgrade !== undefined) return [downgradeRefusal(downgrade.message)];

  const [upgrade] = seriesCodes.flatMap((code) => changes.filter((change) => change.code === code));
  return upgrade === undefined ? [] : [refuseSeries(upgrade)];
}

function refuseSeries(change: Change): Refusal {
  return {
    code: refusalCodeOf(change),
    reason: `${change.message}, and an upgrade to a new minor version needs the --upgrade option`,
    remedy: [
      "Run `milvusc apply --upgrade copy`. It stops Milvus and copies the data first, so you can roll back.",
    ],
  };
}

/** Returns whether a store would start in a place that does not have its data. */
export function isRelocation(change: Change): boolean {
  return copyableCodes.includes(change.code) && isUnaccepted(change);
}

/** Returns one refusal for all these risks to data. One edit of `data` is one risk for each store. */
export function refuseRisks(risks: readonly Change[]): Refusal {
  const causes = [...Map.groupBy(risks, ({ code }) => code).values()].map((alike) => {
    const others = alike.slice(1).map((risk) => risk.store ?? labelOf(risk));
    const likewise =
      others.length > 0 ? ` (this also applies to ${listed([...new Set(others)])})` : "";
    return summarize(alike.slice(0, 1)) + likewise;
  });

  const [first] = risks;
  const isUsedUp = risks.some(({ usedUpAllow }) => usedUpAllow !== undefined);
  const ofAllow = isUsedUp
    ? ". The `allow` line in the cluster file accepted an earlier change, and won't cover this one unless " +
      "you give it a new reason"
    : "";
  const ownHelp = risks.some(isRelocation) ? "" : (first?.usedUpAllow ?? first)?.help;
  return {
    code: "data-left-behind",
    reason: `this change puts data at risk: ${causes.join("; ")}${locate(first?.at)}${ofAllow}`,
    remedy: [ownHelp || "To keep using the data where it is now, revert this change."],
  };
}

/** Returns the end of a reason that names the statement, as in `, at cluster.mvs:3:16`. */
export function locate(span: Span | undefined): string {
  if (span === undefined) return "";
  const { line, column } = rangeOf(span).start;
  return `, at ${span.source.name}:${line}:${column}`;
}

function refuseRootPassword(change: Change): Refusal {
  return {
    code: refusalCodeOf(change),
    reason: `the cluster file refers to a root password that differs from the one Milvus uses now${locate(change.at)}`,
    remedy: [
      "If you didn't mean to change it, put the current password back in your .env file or Secret. " +
        "To make Milvus use the new password instead, run:",
      "  milvusc apply --set-root-password",
    ],
  };
}

/** The plan no longer has the changes whose step the installer takes. */
function lacksStep(change: Change): boolean {
  const isStepLeft = change.needsManualStep === true && stepsOfApply.includes(change.code);
  return (guardOf(change) !== undefined || isStepLeft) && change.allowed === undefined;
}

function refuseStep(change: Change, forget: string | undefined): Refusal {
  const { message, help = "Revert this change." } = change;
  const code = refusalCodeOf(change);
  const reason = `${message}${locate(change.at)}`;

  if (objectNamesOf(change, "ConfigMap").includes("data-check") && forget !== undefined) {
    const advice =
      "That ConfigMap keeps Milvus from starting on the wrong data. If you've already copied the data to " +
      "the new data stores, delete the ConfigMap and apply again:";
    return {
      code,
      reason:
        "this change points Milvus at different data stores, " +
        `but the read-only ${labelOf(change)} still lists the old ones`,
      remedy: [advice, `  ${forget}`],
    };
  }

  if (code === "first-start-setting") return refuseRootPassword(change);

  const { allow, confirmation } = guardOf(change) ?? {};
  if (confirmation === undefined) return { code, reason, remedy: [help] };
  return { code, reason, remedy: [change.why, help, confirmation, `  allow ${allow} "REASON"`] };
}

/**
 * Decides which changes `apply` must not make. A change that needs a further step is refused, unless it is listed.
 * procedures/remedies.ts adds the upgrade, rollback or move that would make it.
 */

import { rangeOf } from "../../base/text/lines.ts";
import { groupBy, listed, uniqueBy } from "../../base/text/lists.ts";
import type { Span } from "../../base/text/source.ts";
import { usedUpHelp } from "../../review/changes/allow.ts";
import { copyableCodes, type Difference } from "../../review/changes/difference.ts";
import { type Change, isUnaccepted } from "../../review/changes/kind.ts";
import {
  confirmableCodes,
  downgradeCodes,
  needsStep,
  seriesCodes,
} from "../../review/changes/refusal.ts";
import { summarize } from "../../review/changes/summary.ts";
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
  return {
    code: refusalCodeOf(change),
    reason: `the program has another release series than the cluster (${change.message})`,
    remedy: [
      "Run `milvusc apply --upgrade copy`, which stops Milvus, and copies its data for a rollback.",
    ],
  };
}

/** Returns whether a store would start in a place that does not have its data. */
export function isRelocation(change: Change): boolean {
  return copyableCodes.includes(change.code) && isUnaccepted(change);
}

/** Returns one refusal for all these risks to data. One edit of `data` is one risk for each store. */
export function refuseRisks(risks: readonly Change[]): Refusal {
  const causes = [...groupBy(risks, ({ code }) => code).values()].map((alike) => {
    const others = alike.slice(1).map(({ store, object }) => store ?? object);
    const likewise = others.length > 0 ? `, likewise for ${listed([...new Set(others)])}` : "";
    return summarize(alike.slice(0, 1)) + likewise;
  });

  const [first] = risks;
  const isUsedUp = risks.some(({ help }) => help?.includes(usedUpHelp));
  const ofAllow = isUsedUp ? ", and the `allow` is used up: each change needs a new reason" : "";
  const ownHelp = risks.some(isRelocation) ? "" : first?.help?.replace(usedUpHelp, "").trim();
  return {
    code: "data-left-behind",
    reason: `data is at risk (${causes.join("; ")})${locate(first?.at)}${ofAllow}`,
    remedy: [ownHelp || "To leave the data where it is, undo the edit."],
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
    reason: `the program has another password of root than the cluster${locate(change.at)}`,
    remedy: [
      "Make sure that your .env or Secret is not out of date. Then give root that password:",
      "  milvusc apply --set-root-password",
    ],
  };
}

function lacksStep(change: Change): boolean {
  return needsStep(change) && change.allowed === undefined;
}

function refuseStep(change: Change, forget: string | undefined): Refusal {
  const { object, message, help = "Undo the change." } = change;
  const code = refusalCodeOf(change);
  const reason = `${object}: ${message}${locate(change.at)}`;

  if (object === "ConfigMap data-check" && forget !== undefined) {
    const advice = "If you have copied the data, let the data check compare the new stores:";
    return {
      code,
      reason: `${object} records the old stores, and cannot change`,
      remedy: [advice, `  ${forget}`],
    };
  }

  if (code === "first-start-setting") return refuseRootPassword(change);
  if (!confirmableCodes.includes(code)) return { code, reason, remedy: [help] };

  const confirmation = "To confirm that you take this step, write into the cluster:";
  return { code, reason, remedy: [change.why, help, confirmation, '  allow manual-step "REASON"'] };
}

/** Compares what is installed with the new files, as `diff` compares two sets of files, and decides on refusals. */
import { compareViews, worstRank } from "../changes/compare.ts";
import { type Difference, withCauseAndAcceptance } from "../changes/difference.ts";
import { type Snapshot, sideOf, withoutFiles } from "../changes/files/snapshot.ts";
import { type Change, isUnaccepted, summarize } from "../changes/kind.ts";
import { allowancesFor } from "../changes/report.ts";
import { unreadOnBothSides } from "../changes/unread-parts.ts";
import type { YamlFile } from "../read/node.ts";
import { Failure } from "../running/tools.ts";
import type { Built, Installed, Refusal } from "./installer.ts";

export interface Plan extends Pick<Installed, "fields" | "notes" | "refusals" | "steps"> {
  readonly difference: Difference;
}

/** `apply` looks for the Secrets itself, and runs the patches. */
const takenCareOf = ["missing-secret", "changed-patch"];

export const downgradeCodes = ["older-milvus", "older-patch"];

/** The server would take only a part of such a change, or the operator would lose its stored defaults. */
const unappliableCodes = ["immutable-field", "refused-claim", "dropped-section"];

export async function planOf(built: Built, installed: Installed): Promise<Plan> {
  const { snapshot } = built;
  const { before, after = snapshot.files, fields, notes, steps } = installed;

  const compared = before === undefined ? [] : await compareFiles(snapshot, before, after);
  const changes = [...compared, ...installed.changes].filter(
    ({ code }) => !takenCareOf.includes(code),
  );
  const difference: Difference = {
    cluster: snapshot.cluster,
    target: snapshot.target,
    before: undefined,
    after: snapshot,
    rank: worstRank(changes),
    note: noteOf(installed, changes),
    changes,
    warnings: [],
    diagnostics: [],
  };

  const open = changes.filter((change) => !installed.isSettled?.(change));
  const forget = (await snapshot.entry.platform()).forget?.(built.view);
  const refusals = [
    ...installed.refusals,
    ...(installed.refusals.some(({ reason }) => reason.startsWith(olderReason))
      ? []
      : downgradeRefusals(open)),
    ...dataRefusals({ ...difference, changes: open }),
    ...unappliableRefusals(open, forget),
  ];
  return { difference, fields, notes: [...notes, ...allowNotes(built, changes)], refusals, steps };
}

/** In a clone without earlier output, nothing tells an `allow` that is used up from a new one. */
function allowNotes({ resolved }: Built, changes: readonly Change[]): readonly string[] {
  const hasAllow = resolved.deployment.allowances.some(({ code }) => code === "data-left-behind");
  if (!hasAllow) return [];

  const when = changes.some(({ allowed }) => allowed !== undefined)
    ? "After this run, remove"
    : "Remove";
  return [
    `${when} \`allow data-left-behind\` from the program, or it may accept a later change too.`,
  ];
}

export async function compareFiles(
  snapshot: Snapshot,
  before: readonly YamlFile[],
  after: Snapshot["files"],
): Promise<readonly Change[]> {
  const counterpart = after.filter((file) => "documents" in file);
  const old = await sideOf({ ...snapshot, files: before, counterpart });
  const now = await sideOf(after === snapshot.files ? snapshot : { ...snapshot, files: after });
  if (old.value === undefined || now.value === undefined) {
    const why = [...old.diagnostics, ...now.diagnostics][0]?.message ?? "no Milvus found";
    throw new Failure(`what is installed cannot be compared with the files: ${why}`);
  }

  const views = [old.value, now.value] as const;
  const harmless = unreadOnBothSides(...views).map(({ why }) => why);
  const { changes } = compareViews(...views, await snapshot.entry.platform(), harmless);
  // The cluster does not record an `allow`, so none counts as used up here. The guard of the build sees to that.
  return changes.map((change) =>
    withCauseAndAcceptance(change, withoutFiles(snapshot), snapshot, views),
  );
}

function noteOf({ before, steps, refusals }: Installed, changes: readonly Change[]) {
  if (changes.length > 0) return undefined;
  if (before === undefined) return refusals.length > 0 ? "not applied" : "new";
  return steps.length > 0 ? "not yet what the files say" : undefined;
}

const olderReason = "the files have an older Milvus than the cluster";

export function downgradeRefusal(what: string): Refusal {
  return {
    reason: `${olderReason} (${what})`,
    remedy: [
      "Write the installed version into the program, or pull the commit that has it.",
      "To go back on purpose, follow the rollback of the upgrade: see `milvusc explain upgrades`.",
    ],
  };
}

function downgradeRefusals(changes: readonly Change[]): readonly Refusal[] {
  const downgrade = changes.find(({ code }) => downgradeCodes.includes(code));
  return downgrade === undefined ? [] : [downgradeRefusal(downgrade.message)];
}

function dataRefusals(difference: Difference): readonly Refusal[] {
  const changes = difference.changes.filter(
    (change) => isUnaccepted(change) && !downgradeCodes.includes(change.code),
  );
  if (changes.length === 0) return [];

  const remedy = [
    "Make the program match what is installed.",
    "To move the data, first build that program. Then make the change, and run `milvusc build --script move.sh`.",
    "If the data is already in its new location, or you want to give it up, write into the cluster:",
    ...allowancesFor({ ...difference, changes }).map((statement) => `  ${statement}`),
  ];
  return [{ reason: `data is at risk (${summarize(changes)})`, remedy }];
}

/** `forget` is the command that deletes the record of the data check. */
function unappliableRefusals(
  changes: readonly Change[],
  forget: string | undefined,
): readonly Refusal[] {
  // The help for a store that moves is that of its data.
  if (changes.some(isUnaccepted)) return [];
  return changes
    .filter(({ code }) => unappliableCodes.includes(code))
    .map(({ object, message, help = "Undo the change." }) => ({
      reason: `${object}: ${message}`,
      remedy:
        object === "ConfigMap data-check" && forget !== undefined
          ? [
              "If you have copied the data, let the data check compare the new stores:",
              `  ${forget}`,
            ]
          : [help],
    }));
}

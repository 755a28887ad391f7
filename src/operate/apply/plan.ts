/** Compares what is installed with the new files, as `diff` compares two sets of files, and makes one plan of it. */

import type { YamlFile } from "../../compiler/read/node.ts";
import { compareViews, worstRank } from "../../review/changes/compare.ts";
import { type Difference, withCauseAndAcceptance } from "../../review/changes/difference.ts";
import { type Snapshot, sideOf, withoutFiles } from "../../review/changes/files/snapshot.ts";
import { type Change, isAtLeastRank, type Rank } from "../../review/changes/kind.ts";
import type { ClusterView } from "../../review/changes/pair.ts";
import { noteOf, titles } from "../../review/changes/render.ts";
import { unreadOnBothSides } from "../../review/changes/unread-parts.ts";
import { loadPlatform } from "../platforms/index.ts";
import { Failure } from "../running/tools.ts";
import type { Built, Findings, Installed } from "./installer.ts";
import {
  confirmableCodes,
  downgradeCodes,
  joinRefusals,
  refuseChanges,
  seriesCodes,
} from "./refusals.ts";

type Lists = "fields" | "notes" | "removed" | "kept" | "unchecked" | "refusals" | "steps";

export interface Plan extends Required<Pick<Installed, Lists>> {
  readonly difference: Difference;
  /** What is installed, as its files would describe it. */
  readonly installedView?: ClusterView | undefined;
  /** How much of the cluster is installed. */
  readonly presence: "none" | "part" | "whole";
}

/** The installers look for the Secrets themselves, and rank each patch by what it changes. */
const replacedCodes = ["missing-secret", "changed-patch"];

/** Each installer removes such a component, or names it as kept. */
const removalCodes = ["removed-component", "removed-console"];

/** Returns the ranked changes, the steps and all refusals that need no further look at the cluster. */
export async function planOf(built: Built, installed: Installed): Promise<Plan> {
  const { snapshot } = built;
  const { before, after = snapshot.files, fields, steps } = installed;
  const { removed = [], kept = [], unchecked = [] } = installed;

  const isSettled = (change: Change): boolean =>
    removalCodes.includes(change.code) || installed.isSettled?.(change) === true;
  const compared = before && (await compareSides(snapshot, before, after));
  const changes = [...(compared?.changes ?? []), ...installed.changes]
    .filter(({ code }) => !replacedCodes.includes(code))
    .flatMap((change) => (isSettled(change) ? settle(change) : confirm(change, built)))
    .map(dropVersionHelp);
  const difference: Difference = {
    cluster: snapshot.cluster,
    target: snapshot.target,
    before: undefined,
    after: snapshot,
    rank: worstRank(changes),
    changes,
    warnings: [],
    diagnostics: [],
  };

  const forget = (await loadPlatform(snapshot.entry)).forget?.(built.view);
  const refusals = joinRefusals(installed.refusals, refuseChanges(difference, forget));

  return {
    difference: { ...difference, note: chooseHeading(installed, difference) },
    installedView: compared?.installedView,
    presence: before === undefined ? "none" : installed.isPartial ? "part" : "whole",
    notes: [...installed.notes, ...remindOfAllows(built, changes)],
    fields,
    removed,
    kept,
    unchecked,
    refusals,
    steps,
  };
}

/** Returns the plan with the results of further checks. */
export function withFindings(plan: Plan, findings: Partial<Findings>): Plan {
  const { refusals = [], warnings = [], unchecked = [] } = findings;
  return {
    ...plan,
    difference: { ...plan.difference, warnings: [...plan.difference.warnings, ...warnings] },
    refusals: [...plan.refusals, ...refusals],
    unchecked: [...new Set([...plan.unchecked, ...unchecked])],
  };
}

/**
 * Returns whether `--fail-on LIMIT` stops this plan. A step without a ranked change counts as the mildest change, so
 * that a deleted cluster is drift. That does not hold for a step that runs only because a tool could not compare.
 */
export function reachesRank(plan: Plan, limit: Rank): boolean {
  const { difference, steps, fields, removed, unchecked, presence } = plan;
  const isSeenToDiffer = presence === "none" || fields.length + removed.length > 0;
  const hasDrift = steps.length > 0 && (isSeenToDiffer || unchecked.length === 0);
  if (hasDrift && limit === "restart") return true;

  return difference.changes.some(
    ({ rank, allowed }) => allowed === undefined && isAtLeastRank(rank, limit),
  );
}

/** What remains of a change whose step the installer runs, or the user has taken. Its help would now mislead. */
function settle(change: Change): readonly Change[] {
  const { help: _, needsManualStep, ...rest } = change;
  if (downgradeCodes.includes(change.code)) {
    const why = "The newer Milvus has never started, so the data is as the older one left it.";
    return [{ ...rest, code: "replaced-together", object: "milvus", rank: "outage", why }];
  }
  if (needsManualStep) return [];
  if (change.rank !== "refused") return [rest];

  const why = "The object is created again with the new fields.";
  return [{ ...rest, code: "updated-in-place", rank: "restart", message: "created again", why }];
}

/** The help of `diff` leads to the plain commands, and the refusal to the options of `apply`. */
function dropVersionHelp(change: Change): Change {
  const { help: _, helpForProgram: __, ...rest } = change;
  return [...downgradeCodes, ...seriesCodes].includes(change.code) ? rest : change;
}

function confirm(change: Change, { resolved }: Built): Change {
  const allowance = resolved.deployment.allowances.find(({ code }) => code === "manual-step");
  const isConfirmed = allowance !== undefined && confirmableCodes.includes(change.code);
  return isConfirmed ? { ...change, rank: "outage", allowed: allowance.reason } : change;
}

/** In a clone without earlier output, nothing tells an `allow` that is used up from a new one. */
function remindOfAllows({ resolved }: Built, changes: readonly Change[]): readonly string[] {
  const written = resolved.deployment.allowances.map(({ code }) => code);
  const isUsed = changes.some(({ allowed }) => allowed !== undefined);
  const verb = isUsed ? "After this run, remove" : "Remove";

  return ["data-left-behind", "manual-step"]
    .filter((code) => written.includes(code))
    .map(
      (code) => `${verb} \`allow ${code}\` from the program, or it may accept a later change too.`,
    );
}

export async function compareFiles(
  ...sides: Parameters<typeof compareSides>
): Promise<readonly Change[]> {
  return (await compareSides(...sides)).changes;
}

async function compareSides(
  snapshot: Snapshot,
  before: readonly YamlFile[],
  after: Snapshot["files"],
): Promise<{ changes: readonly Change[]; installedView: ClusterView }> {
  const counterpart = after.filter((file) => "documents" in file);
  const old = await sideOf({ ...snapshot, files: before, counterpart });
  const now = await sideOf(after === snapshot.files ? snapshot : { ...snapshot, files: after });
  if (old.value === undefined || now.value === undefined) {
    const why = [...old.diagnostics, ...now.diagnostics][0]?.message ?? "no Milvus found";
    throw new Failure(`what is installed cannot be compared with the files: ${why}`);
  }

  const views = [old.value, now.value] as const;
  const harmless = unreadOnBothSides(...views).map(({ why }) => why);
  const { changes } = compareViews(...views, await loadPlatform(snapshot.entry), harmless);
  // The cluster does not record an `allow`, so none counts as used up here. The guard of the build sees to that.
  const explained = changes.map((change) =>
    withCauseAndAcceptance(change, withoutFiles(snapshot), snapshot, views),
  );
  return { changes: explained, installedView: old.value };
}

/** What the heading says in place of the rank. */
function chooseHeading(installed: Installed, difference: Difference): string | undefined {
  const { before, steps, refusals, fields, removed = [], unchecked = [] } = installed;
  if (difference.changes.length > 0) return noteOf(difference, titles.nothing);
  if (refusals.length > 0) return "not applied";
  if (before === undefined) return "new";

  const isUnknown = unchecked.length > 0 && fields.length + removed.length === 0;
  if (isUnknown) return "no change found in what was checked";
  return steps.length > 0 ? "not yet what the files say" : undefined;
}

/** Finds the changes of other checkouts that a plan would undo. README.md explains how. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { fieldsOf, isSame, listOf, type ValueChange } from "../../../base/fields.ts";
import { listChangedValues } from "../fields.ts";
import { listClusterFiles, readOwnCheckout } from "../flow/history.ts";
import { collectSessionFiles, readArchive } from "../flow/revisions.ts";
import type { Session } from "../flow/session.ts";
import type { Findings } from "../installer.ts";
import type { Plan } from "../plan.ts";
import type { RevisionFiles } from "../record/archive.ts";
import type { Revision, SavedRevision } from "../record/format.ts";
import { describeRevision, findCommit, isShallow } from "../record/revision.ts";
import { isManualReturn } from "../record/revisions.ts";
import { changesCluster } from "../steps/step.ts";
import { isDerived } from "./basis.ts";

const code = "undone-revision";

const notice = defineNotices({
  "overwritten-revision": {
    effect: "none",
    text: message`this plan changes a value that was set by ${"revision"}. Your checkout doesn't contain that
      revision, so check that you're not overwriting someone else's work.`,
  },
  "allowed-undo": { effect: "none", text: message`${"reason"}. You've allowed that with --allow.` },
});

/** Returns a phrase such as `revision 9 ("change memory 4Gi -> 8Gi", 2027-01-05 08:10 UTC, from commit 3f2a9c1d0b)`. */
export function nameRevision(revision: SavedRevision): string {
  return `revision ${revision.number} ("${revision.summary}", ${describeRevision(revision)})`;
}

/** Returns a refusal if the plan reverses a change from a revision that this checkout doesn't contain. */
export async function checkUndoneWork(
  session: Session,
  plan: Plan,
  isRollback: boolean,
): Promise<Partial<Findings>> {
  const { history, steps } = plan;
  const applied = history?.record?.applied;
  if (history === undefined || applied === undefined || !changesCluster(steps)) return {};

  // Going back is the usual way to repair a change that has failed.
  const revisions = history.survey.revisions.filter(
    ({ action, outcome }) => action !== "stop" && outcome !== "failed",
  );
  if (history.survey.revisions.length === 0) return checkCommitOnly(session, applied);

  // A run without steps may since have found the files of the last apply in another commit.
  const lastApply = history.survey.revisions.findLast(({ action }) => action !== "stop");
  const foreign = listForeign(session, revisions, (revision) =>
    revision === lastApply ? [revision, applied] : [revision],
  );
  const [latest] = foreign;
  if (latest === undefined) return {};

  const archive = (await readArchive(session)) ?? {};
  const installed = archive[latest.number];
  if (installed === undefined) return checkCommitOnly(session, latest);

  const planned = listRevisionChanges(installed, collectSessionFiles(session));
  const conflicts = foreign.flatMap((revision) => {
    // Whoever asks for a rollback means to undo the upgrade.
    if (isRollback && revision.action === "upgrade") return [];

    const previous = revisions[revisions.indexOf(revision) - 1];
    const [before, after] = [previous && archive[previous.number], archive[revision.number]];
    const theirs = before && after ? listRevisionChanges(before, after) : [];
    return theirs.flatMap((their) =>
      planned
        .filter(({ path }) => isSame(path, their.path))
        .map((our) => ({ revision, isReversal: reverses(our, their) })),
    );
  });

  const { revision, isReversal } =
    conflicts.find((conflict) => conflict.isReversal) ?? conflicts[0] ?? {};
  if (revision === undefined) return {};
  if (!isReversal)
    return { warnings: [notice("overwritten-revision", { revision: nameRevision(revision) })] };

  const whose = isManualReturn(revision)
    ? "which changed the cluster without changing its cluster file"
    : "which your checkout doesn't contain";
  const reason = `this plan would undo ${nameRevision(revision)}, ${whose}`;
  return refuseUnlessAllowed(session, reason, adviseOn(session, revision));
}

/** Returns the revisions after the last one that this checkout contains, with the newest first. */
function listForeign(
  session: Session,
  revisions: readonly SavedRevision[],
  listSources: (revision: SavedRevision) => readonly Revision[],
): readonly SavedRevision[] {
  const [main] = listClusterFiles(session);
  const own = readOwnCheckout(session);
  const contains = ({ commit, hasUncommittedChanges, checkout }: Revision): boolean =>
    commit === undefined || hasUncommittedChanges || own.commit === undefined
      ? checkout === own.checkout
      : findCommit(session.host, main, commit) === "found";

  // Whoever passes `--revision` has seen the history, and may well correct an earlier choice.
  const isInNoCommit = (revision: SavedRevision) => isManualReturn(revision) && !session.restored;
  const base = revisions.findLastIndex(
    (revision) => !isInNoCommit(revision) && listSources(revision).some(contains),
  );
  return revisions.slice(base + 1).toReversed();
}

/** Without the files, as for a cluster that milvusc 0.19 applied, any change could be one that undoes that apply. */
function checkCommitOnly(session: Session, applied: Revision): Partial<Findings> {
  const { commit, commitTime = "", hasUncommittedChanges } = applied;
  const own = readOwnCheckout(session);
  if (commit === undefined || own.commit === undefined) return {};

  const [main] = listClusterFiles(session);
  const search = findCommit(session.host, main, commit);
  const isBehind =
    search === "missing" || (search === "unknown" && (own.commitTime ?? "") < commitTime);
  const lacksEdits =
    hasUncommittedChanges &&
    own.commit === commit &&
    !own.hasUncommittedChanges &&
    applied.checkout !== own.checkout;
  if (!isBehind && !lacksEdits) return {};

  const when = describeRevision(applied);
  const reason = `this plan may undo the last apply (${when}), which your checkout doesn't contain`;
  return refuseUnlessAllowed(session, reason, adviseOn(session, applied));
}

function refuseUnlessAllowed(
  { request, host }: Session,
  reason: string,
  advice: string,
): Partial<Findings> {
  if (request.allowed.includes(code)) return { warnings: [notice("allowed-undo", { reason })] };
  // A script has no options, so it has a variable for this.
  if (request.launch && host.variable("AGAIN") === "1") return {};

  const consent = request.launch ? "AGAIN=1 set" : `\`--allow ${code}\``;
  const remedy = [advice, `To undo it on purpose, run this command again with ${consent}.`];
  return { refusals: [{ code, reason, remedy }] };
}

function adviseOn(session: Session, revision: Revision | SavedRevision): string {
  if ("action" in revision && isManualReturn(revision))
    return `Someone went back to revision ${revision.restores}. To stay there, change the cluster file to match.`;
  if (revision.commit === undefined || revision.hasUncommittedChanges)
    return "That change wasn't committed when it was applied. To keep it, add it to your cluster file.";

  const [main] = listClusterFiles(session);
  const ofDepth = isShallow(session.host, main)
    ? " This is a shallow clone, so if you already have that commit, run `git fetch --unshallow`."
    : "";
  return `To keep that change, pull or merge its commit.${ofDepth}`;
}

/** Returns the values that differ, without those that only follow from others. */
export function listRevisionChanges(
  before: RevisionFiles,
  after: RevisionFiles,
): readonly ValueChange[] {
  const hasOverlays = before.overlaid !== undefined && after.overlaid !== undefined;
  const [old, now] = [before, after].map((files) => toTree(files, hasOverlays));
  return listChangedValues(old, now).filter(({ path }) => !isDerived(path));
}

/** Returns the documents and the declared users by name, so that an added object doesn't shift the others. */
function toTree(
  { trees, overlaid = [], deployment }: RevisionFiles,
  hasOverlays: boolean,
): unknown {
  const patched = { path: "", documents: hasOverlays ? overlaid : [] };
  const entries = [...trees, patched].flatMap(({ path, documents }) =>
    documents.map((document) => {
      const { kind, metadata } = fieldsOf(document);
      return [kind === undefined ? `${path}:` : `${kind} ${fieldsOf(metadata).name}`, document];
    }),
  );
  const users = listOf(fieldsOf(deployment).users).map((user) => [
    `user ${fieldsOf(user).name}`,
    user,
  ]);
  return Object.fromEntries([...entries, ...users]);
}

/** In a list, it's enough that we drop an item that they've added, or bring back one that they've removed. */
function reverses(our: ValueChange, their: ValueChange): boolean {
  if (isSame(our.after, their.before)) return true;
  if (!Array.isArray(our.after) || !Array.isArray(their.after) || our.isReordered) return false;

  const [wanted, after]: [unknown[], unknown[]] = [our.after, their.after];
  const before: unknown[] = Array.isArray(their.before) ? their.before : [];
  return [...before, ...after].some(
    (item) =>
      before.includes(item) !== after.includes(item) &&
      wanted.includes(item) === before.includes(item),
  );
}

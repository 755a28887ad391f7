/**
 * Adds findings to each deployment for the edits of its inputs, such as overlays and values files. If Helm or Kustomize
 * has rendered an edit, the findings come from its output. Otherwise the edit gets an `unexplained-change`, which
 * `diff` reports as not checked.
 */

import { uniqueNotices } from "../../../base/diagnostics/notice.ts";
import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { spanOf } from "../../../base/text/source.ts";
import { worstRank } from "../../changes/compare.ts";
import type { Difference } from "../../changes/difference.ts";
import { type Change, isProvenLoss, ranks } from "../../changes/kind.ts";
import { uncheckedChange } from "../../changes/kinds/unexplained.ts";
import { abridged, warningsBesidesUnread } from "../../changes/render.ts";
import { labelOf, objectNamesOf } from "../../changes/subject.ts";
import { definesSecret } from "../inputs/objects.ts";
import type { Session } from "../session.ts";
import { withAcceptance } from "./acceptance.ts";
import type { EditedDeployment } from "./deployments.ts";
import type { InputEdit, OldAndNewFileTrees } from "./edits.ts";
import { withDeletionJudged } from "./installations.ts";
import { isRestart, type Renders } from "./rendering.ts";
import { changedFilesOf, hasUnknownData, mainFileOf } from "./settled.ts";

export function findingsOf(
  session: Session,
  trees: OldAndNewFileTrees,
  all: readonly EditedDeployment[],
  renders: Renders,
): readonly Difference[] {
  return all.map((deployment) => {
    const { edits } = deployment;
    const difference = withDeletionJudged(trees, deployment);
    const accepted = (change: Change) => withAcceptance(session, trees, deployment, change);
    const compared = difference.changes;
    const { kept: hinted, missed } = checkRestarts(compared, renders.restartsOf(deployment));
    // A deleted template has not gone through the comparison that applies `allow`, so that is done here.
    const earlier = (difference.before ?? difference.after) ? hinted : hinted.map(accepted);
    const rendered = edits.flatMap((edit) =>
      renders.differencesOf(edit).map((one) => ({ ...one, at: edit.at })),
    );
    const found = [
      ...deployment.changes,
      ...missed,
      ...renders.unforeseenChangesOf(deployment),
      ...rendered.flatMap(({ changes, at }) => changes.map((change) => ({ ...change, at }))),
    ];
    const known = new Set(earlier.map(identityOf));
    const added = uniqueBy(found, identityOf)
      .filter((change) => !known.has(identityOf(change)))
      .map(accepted);
    const unchecked = uncheckedOf(trees, deployment, all, renders, [...earlier, ...added]).map(
      ({ change, files }) => withAcceptance(session, trees, deployment, change, files),
    );
    const changes = [...earlier, ...[...added, ...unchecked].map(asOfInput)]
      .filter((change) => !isProvidedSecret(change, deployment))
      .sort((one, other) => ranks.indexOf(other.rank) - ranks.indexOf(one.rank));
    const warnings = [
      ...difference.warnings,
      ...deployment.warnings,
      ...renders.failuresOf(deployment),
      ...rendered.flatMap(warningsBesidesUnread),
    ];
    const isRevised = added.length + unchecked.length > 0 || changes.length < compared.length;
    const heading = isRevised && { note: undefined, rank: worstRank(changes) };
    return { ...difference, ...heading, changes, warnings: uniqueNotices(warnings) };
  });
}

/**
 * Lets a render decide which pods restart. Where the table of effects agrees, its change is kept, because that names
 * the key and the line that the user edited.
 */
function checkRestarts(
  changes: readonly Change[],
  rendered: readonly Change[] | undefined,
): { readonly kept: readonly Change[]; readonly missed: readonly Change[] } {
  if (rendered === undefined) return { kept: changes, missed: [] };

  const isAmong = (others: readonly Change[], change: Change): boolean =>
    others.some(({ code, component }) => code === change.code && component === change.component);
  return {
    kept: changes.filter((change) => !isRestart(change) || isAmong(rendered, change)),
    missed: rendered.filter((change) => !isAmong(changes, change)),
  };
}

function isProvidedSecret(change: Change, { sides }: EditedDeployment): boolean {
  const [name] = objectNamesOf(change, "Secret");
  if (change.code !== "missing-secret" || name === undefined) return false;
  return sides[1].subjects.some((subject) => definesSecret(subject, name));
}

function identityOf({ code, subjects, message }: Change): string {
  return [code, labelOf({ subjects }), message].join(" ");
}

/** An input is written by hand, even if the deployment comes from a cluster file. */
function asOfInput(change: Change): Change {
  return change.isUnproven ? { ...change, isOfInput: true } : change;
}

/** Returns one change for each reason for which changed files weren't checked. `known` are the other findings. */
function uncheckedOf(
  trees: OldAndNewFileTrees,
  deployment: EditedDeployment,
  all: readonly EditedDeployment[],
  renders: Renders,
  known: readonly Change[],
): readonly { readonly change: Change; readonly files: readonly string[] }[] {
  const [, now] = trees;
  const isLocatedIn = (file: string, { at }: Change) =>
    trees.some((tree) => at && tree.fileOf(at) === tree.pathOf(file));
  // A file that already has a finding about data gets no second one, so the `allow` for the first is enough.
  const isReported = (file: string) =>
    known.some((change) => isProvenLoss(change) && isLocatedIn(file, change)) ||
    (hasUnknownData(deployment.difference) && file === mainFileOf(deployment)) ||
    all.some(
      (other) =>
        other !== deployment &&
        mainFileOf(other) === file &&
        other.difference.rank === "data" &&
        changedFilesOf(other).includes(file),
    );

  const open = deployment.edits
    .filter((edit) => !renders.isRendered(edit) && !isReported(edit.file))
    .map((edit) => ({ ...edit, reason: renders.obstacleOf(edit) ?? whyUnread(trees, edit) }));
  const mentioning = (deployment.mentions ?? []).map((file) => ({
    file,
    at: spanOf({ name: now.nameOf(now.pathOf(file)), text: "" }, 0, 0),
    reason: "milvusc doesn't know how or whether that is used to deploy Milvus",
  }));

  const byReason = Map.groupBy(
    uniqueBy([...open, ...mentioning], ({ file }) => file),
    ({ reason }) => reason,
  );
  return [...byReason].map(([reason, edits]) => {
    const files = edits.map(({ file }) => file);
    const names = files.map((file) => now.nameOf(now.pathOf(file)).replaceAll("\\", "/"));
    const message = `${listed(abridged(names, mostFiles))} changed, but ${reason}`;
    return { change: uncheckedChange(message, edits[0]?.at), files };
  });
}

const mostFiles = 5;

function whyUnread([, now]: OldAndNewFileTrees, { file, isValues, at }: InputEdit): string {
  const state = now.changed.get(now.pathOf(file))?.state;
  if (/\.tf(?:vars)?$/.test(file)) return "milvusc doesn't evaluate Terraform";
  if (isValues && state !== "edited")
    return `${state === "added" ? "a new" : "a deleted"} file has no other version to compare with`;
  if (/\{[{%]/.test(at.source.text)) return "milvusc doesn't evaluate templates";
  return "milvusc can't tell what that does to the deployment";
}

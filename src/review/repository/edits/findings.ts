/**
 * Adds findings to each deployment for the edits of its inputs, such as overlays and values files. If Helm or Kustomize
 * has rendered an edit, the findings come from its output. Otherwise an edit that may move data is reported as
 * `unexplained-change`.
 */

import { uniqueNotices } from "../../../base/diagnostics/notice.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { worstRank } from "../../changes/compare.ts";
import { unexplainedCode } from "../../changes/diagnostics.ts";
import type { Difference } from "../../changes/difference.ts";
import { type Change, ranks } from "../../changes/kind.ts";
import { unexplainedChange } from "../../changes/kinds/unexplained.ts";
import { warningsBesidesUnread } from "../../changes/render.ts";
import { labelOf, objectNamesOf } from "../../changes/subject.ts";
import { definesSecret } from "../inputs/objects.ts";
import type { Session } from "../session.ts";
import { withAcceptance } from "./acceptance.ts";
import type { EditedDeployment } from "./deployments.ts";
import type { InputEdit, OldAndNewFileTrees } from "./edits.ts";
import { isRestart, type Renders } from "./rendering.ts";
import { changedFilesOf, hasUnknownData, mainFileOf } from "./settled.ts";

/** Limits the findings for one file, because an added or deleted file can have hundreds of edited keys. */
const mostKeys = 10;

export function findingsOf(
  session: Session,
  trees: OldAndNewFileTrees,
  all: readonly EditedDeployment[],
  renders: Renders,
): readonly Difference[] {
  return all.map((deployment) => {
    const { difference, edits } = deployment;
    const accepted = (change: Change) => withAcceptance(session, trees, deployment, change);
    const compared = withHint(deployment, all, renders);
    const { kept: hinted, missed } = checkRestarts(compared, renders.restartsOf(deployment));
    // A deleted template has not gone through the comparison that applies `allow`, so that is done here.
    const earlier = (difference.before ?? difference.after) ? hinted : hinted.map(accepted);
    const rendered = edits
      .filter((edit) => edit.weight !== "silent" || renders.isRendered(edit))
      .flatMap((edit) => renders.differencesOf(edit).map((one) => ({ ...one, at: edit.at })));
    const found = [
      ...unexplainedOf(deployment, all, renders),
      ...deployment.changes,
      ...missed,
      ...renders.unforeseenChangesOf(deployment),
      ...rendered.flatMap(({ changes, at }) => changes.map((change) => ({ ...change, at }))),
    ];
    const known = new Set(earlier.map(identityOf));
    const added = uniqueBy(found, identityOf)
      .filter((change) => !known.has(identityOf(change)))
      .map(accepted);
    const changes = [...earlier, ...added]
      .filter((change) => !isProvidedSecret(change, deployment))
      .sort((one, other) => ranks.indexOf(other.rank) - ranks.indexOf(one.rank));
    const warnings = [
      ...difference.warnings,
      ...deployment.warnings,
      ...renders.failuresOf(deployment),
      ...rendered.flatMap(warningsBesidesUnread),
    ];
    const isRevised = added.length > 0 || changes.length < compared.length;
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

function identityOf({ code, subjects, message, at }: Change): string {
  return [code, labelOf({ subjects }), message, code === unexplainedCode && at?.start].join(" ");
}

/** Returns the edits that may move data, and whose effect no render has shown. */
function openEditsOf({ edits }: EditedDeployment, renders: Renders): readonly InputEdit[] {
  return edits.filter((edit) => edit.weight === "unknown" && !renders.isRendered(edit));
}

function unexplainedOf(
  deployment: EditedDeployment,
  all: readonly EditedDeployment[],
  renders: Renders,
): readonly Change[] {
  // A file that already has a finding about data gets no second one, so the `allow` for the first is enough.
  const isReported = (file: string) =>
    all.some((one) =>
      one !== deployment && mainFileOf(one) === file
        ? one.difference.rank === "data"
        : hasUnknownData(one.difference) && changedFilesOf(one).includes(file),
    );
  return [...Map.groupBy(openEditsOf(deployment, renders), ({ file }) => file)]
    .filter(([file]) => !isReported(file))
    .flatMap(([, edits]) => uniqueBy(edits, ({ at }) => at.start).slice(0, mostKeys))
    .map((edit) =>
      unexplainedChange({
        key: edit.key || "its content",
        at: edit.at,
        hint: renders.hintFor(edit),
      }),
    );
}

/** Returns the comparison's findings. The help of `unknown-data` gains which tool would give an exact answer. */
function withHint(
  deployment: EditedDeployment,
  all: readonly EditedDeployment[],
  renders: Renders,
): readonly Change[] {
  const { changes } = deployment.difference;
  if (!hasUnknownData(deployment.difference)) return changes;
  const files = changedFilesOf(deployment);
  const edits = all
    .flatMap((one) => openEditsOf(one, renders))
    .filter(({ file }) => files.includes(file));
  const hint = edits.map(renders.hintFor).find(Boolean);
  return changes.map((one) =>
    one.code === "unknown-data" && hint ? { ...one, help: `${one.help} ${hint}` } : one,
  );
}

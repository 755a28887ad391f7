/**
 * Finds the `allow` with which a user accepts a risk to data that comes from an input of a deployment, such as a patch
 * or a values file. An `allow` is used up, and accepts nothing, if the old files had it with the same reason.
 */

import { allowsInText } from "../../../view/allow.ts";
import { acceptanceOf, allowCodeOf, withUsedUpAllow } from "../../changes/allow.ts";
import { guardOf } from "../../changes/guards.ts";
import type { Change } from "../../changes/kind.ts";
import type { Session } from "../session.ts";
import type { EditedDeployment } from "./deployments.ts";
import type { OldAndNewFileTrees } from "./edits.ts";
import { mainFileOf } from "./settled.ts";

/** Adds the reason of an `allow` from the edited `files`, the deployment's files or program, or the project file. */
export function withAcceptance(
  session: Session,
  [old, now]: OldAndNewFileTrees,
  deployment: EditedDeployment,
  change: Change,
  files: readonly string[] = [],
): Change {
  const { before, after } = deployment.difference;
  if (guardOf(change) === undefined) return change;
  const path = change.at && now.fileOf(change.at);
  const edited = path && (now.changed.get(path) ?? old.changed.get(path))?.id;
  const parts = deployment.sides[1].subjects.flatMap(({ parts = [] }) =>
    parts.map((one) => now.idOf(one)),
  );
  // `allow data-left-behind` accepts an edit of unreadable YAML, so it does for a chart's templates and values too.
  const isUnreadYaml = edited && parts.includes(edited) && edited !== mainFileOf(deployment);
  const codes = [
    allowCodeOf(change),
    ...(isUnreadYaml && change.rank === "data" ? ["data-left-behind"] : []),
  ];
  const ids = [
    ...new Set([mainFileOf(deployment), ...parts, ...(edited ? [edited] : []), ...files]),
  ];
  const [earlier = [], later = []] = [old, now].map((tree) =>
    ids
      .flatMap((id) => allowsInText(tree.source(tree.pathOf(id))))
      .filter(
        ({ code, name }) => codes.includes(code ?? "") && (name ?? change.store) === change.store,
      ),
  );
  const written = later.map(({ reason }) => ({
    reason,
    isUsedUp: earlier.some((one) => one.reason === reason),
  }));
  const own = before && after ? acceptanceOf(change, before, after) : undefined;
  const program = (after ?? before)?.resolved?.origins.placeOf([]).source.name;
  const [oldPaths = [], newPaths = []] = [old, now].map((tree) => [
    ...ids.map((id) => tree.nameOf(tree.pathOf(id))),
    ...(program ? [program] : []),
  ]);
  const inProject = codes
    .flatMap((code) => session.projects.allowsFor(code, oldPaths, newPaths))
    .filter(({ name }) => (name ?? change.store) === change.store);
  const all = [...written, ...(own ? [own] : []), ...inProject];
  const allowed = all.find(({ isUsedUp }) => !isUsedUp)?.reason;
  const isUsedUp = all.length > 0 && allowed === undefined;
  return isUsedUp ? withUsedUpAllow(change) : { ...change, allowed };
}

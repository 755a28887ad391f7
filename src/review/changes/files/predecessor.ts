/**
 * Compares a first build with the hand-written Milvus one folder up, which has the same Compose project. That is the
 * state after a plain `import`, and the program may have been edited since.
 */

import { isEmitted } from "../../../advice/yaml-rules/view-queries.ts";
import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { pathWord } from "../../../base/text/shell.ts";
import type { Load } from "../../../base/text/source.ts";
import { isSameResolved, resolvedOf } from "../../../view/value.ts";
import { unreadReasonsOf, type View } from "../../../view/view.ts";
import { applicationAbove } from "../../includers/search.ts";
import { compareViews } from "../compare.ts";
import type { FoundChange } from "../kind.ts";
import type { Platform } from "../platform.ts";
import { type Snapshot, sideOf } from "./snapshot.ts";

const notice = defineNotices({
  "milvus-in-same-project": {
    effect: "none",
    text: message`${"file"} already defines a Milvus instance in the same Compose project.
      Before you start the generated files, switch over to them with \`milvusc import --in-place\``,
  },
});

interface Succession {
  readonly found: readonly FoundChange[];
  readonly warnings: readonly Notice[];
}

/** Returns undefined if there is no such Milvus. */
export async function compareWithPredecessor(
  after: Snapshot,
  now: View,
  platform: Platform,
): Promise<Succession | undefined> {
  const above = await applicationAbove(after);
  if (above?.view.mode === undefined || above.includes) return undefined;

  const { name, view: old } = above;
  const isHandWritten = !old.workloads.some(({ at }) => isEmitted(at));
  if (!isHandWritten || !isSameResolved(old.place.project, now.place.project)) return undefined;

  const warning = notice("milvus-in-same-project", { file: pathWord(name) });
  const isComparable =
    after.resolved?.deployment.host === undefined && isPlain(old) && isPlain(now);
  const seen = isComparable ? await readFromParent(after, old) : undefined;
  const changes = seen ? compareViews({ ...old, neighbours: [] }, seen, platform).changes : [];
  return { found: changes.filter(({ rank }) => rank === "data"), warnings: [warning] };
}

/** Of other clusters, only the options of `import` tell the version and the stores. */
function isPlain({ milvus, stores }: View): boolean {
  return (
    resolvedOf(milvus) !== undefined &&
    stores.every((store) => store.placement !== "external" && unreadReasonsOf(store).length === 0)
  );
}

/** Returns the new files with the paths and the variables of the old one, if that is directly above them. */
async function readFromParent(after: Snapshot, old: View): Promise<View | undefined> {
  const { baseFolder } = after;
  const main = old.root.at.source;
  const [, parent, subfolder] = /^(.*)[\\/]([^\\/]+)$/.exec(baseFolder?.path ?? "") ?? [];
  const loadAbove = baseFolder?.loadAbove;
  const isBelow = after.folder === "" && main.name.replace(/[\\/][^\\/]+$/, "") === parent;
  if (baseFolder === undefined || loadAbove === undefined || !isBelow) return undefined;

  const load: Load = (path) => loadAbove(path === ".env" ? path : `${subfolder}/${path}`, main);
  const given = { ...baseFolder.given, load, folder: `${subfolder}/` };
  return (await sideOf({ ...after, baseFolder: { ...baseFolder, path: undefined, given } })).view;
}

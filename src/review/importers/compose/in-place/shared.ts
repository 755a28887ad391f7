/** Separates what all checkouts of a project share from what only the importer's has. */

import { listed } from "../../../../base/text/lists.ts";
import type { Span } from "../../../../base/text/source.ts";
import { get } from "../../../../view/node.ts";
import { reader, requiredVariables } from "../../../../view/readers/compose/reader.ts";
import { resolvedOf } from "../../../../view/value.ts";
import type { Given, View } from "../../../../view/view.ts";
import type { Obstacle, Sharing } from "../../../import/draft.ts";
import type { OldFiles } from "../../../import/importer.ts";
import { withGroupsApart } from "../../../import/statements/groups.ts";
import { unreadObstacles } from "../../../import/unread.ts";

/**
 * Returns the view of the files up to the first with Milvus. Later files override the emitted services as they did
 * the old ones. They only enter the program if it needs them, and if they are among the first `named` files.
 */
export function sharedPart(whole: View, given: Given, named: number): View | readonly Obstacle[] {
  // The program is for the project that runs here, also if a later file names it.
  const isRenamed = whole.files.slice(1).some(({ documents }) => get(documents[0], "name"));
  const project = given.place?.project ?? (isRenamed ? resolvedOf(whole.place.project) : undefined);
  const readFirst = (count: number): View | undefined =>
    reader.read(whole.files.slice(0, count), { ...given, place: { project }, hasAllFiles: true })
      .value;
  const views = whole.files.map((_, index) => readFirst(index + 1));
  const first = views.find((view) => view?.mode !== undefined);
  if (first === undefined) return whole;

  const [gap] = unreadObstacles(first);
  if (gap === undefined) return withGroupsApart(first);
  if (whole.files.length <= named || unreadObstacles(whole).length > 0) return whole;

  const later = listed(whole.files.slice(first.files.length).map(({ source }) => source.name));
  const help =
    `If every checkout uses ${later}, pass it to \`milvusc import\` too. ` +
    "Its settings will then become part of the cluster file.";
  return [{ what: `without ${later}, ${gap.what}`, span: gap.span, help }];
}

export function sharingOf({ root }: View, { checkout }: OldFiles, { load }: Given): Sharing {
  const envFile = load?.(".env", root.at.source);
  return {
    required: new Set([...requiredVariables(root), "PWD", "HOME"]),
    isInEnvFile: ({ source }) => source === envFile,
    isTracked: (span) => {
      const lines = checkout.readTracked(span.source).split(/\r?\n/);
      return linesAround(span).every((line) => lines.includes(line));
    },
  };
}

/** A tracked file may have a password that its owner has only edited locally. */
function linesAround({ source: { text }, start, end }: Span): readonly string[] {
  const lineEnd = `${text}\n`.indexOf("\n", end);
  return text
    .slice(text.lastIndexOf("\n", start) + 1, lineEnd)
    .replace(/\r$/, "")
    .split(/\r?\n/);
}

/**
 * Reports the removed or redirected symbolic links that led to a deployment's files. A tool may have deployed the files
 * through such a link, so the change counts as an edit with an unknown effect on the data.
 */
import type { ChangedFile } from "../../../base/host/host.ts";
import { spanOf } from "../../../base/text/source.ts";
import type { Tree } from "../files/tree.ts";
import type { DeploymentSide, InputEdit, OldAndNewFileTrees } from "./edits.ts";

export function removedLinksTo(
  [old]: OldAndNewFileTrees,
  { subjects, inputs }: DeploymentSide,
): readonly InputEdit[] {
  const files = [
    ...subjects.map(({ main }) => main),
    ...inputs.flatMap(({ links, files: own }) => (links ? own : [])),
  ];
  return [...old.changed].flatMap(([path, file]): readonly InputEdit[] => {
    const target = oldTargetOf(old, path, file);
    if (!target || !files.some((one) => old.isWithin(one, old.beside(path, target)))) return [];
    const at = spanOf({ name: old.nameOf(path), text: "" }, 0, 0);
    return [{ file: file.id, key: `the link to ${target}`, at, weight: "unknown", roots: [] }];
  });
}

/** Returns a link's old target. Where a file system has no links, Git writes a file that holds only that path. */
function oldTargetOf(
  old: Tree,
  path: string,
  { oldTarget, state }: ChangedFile,
): string | undefined {
  if (oldTarget !== undefined || state !== "deleted" || !/\.ya?ml$/.test(path)) return oldTarget;
  return /^[\w./-]+\.ya?ml$/.exec(old.source(path)?.text ?? "")?.[0];
}

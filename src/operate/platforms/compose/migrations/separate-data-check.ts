/**
 * Up to milvusc 0.3, `up` started the data check in containers of its own. The service `data-check` is still in the
 * file, so its old container is no orphan. It has a profile now, so `down` does not remove that container either.
 */

import type { Leftover } from "../../../../review/changes/platform.ts";
import type { View } from "../../../../view/view.ts";
import { isDataCheck, removeCommand } from "../docker.ts";

/** Returns those containers, if `before` is a folder that such a release has generated. */
export function oldDataCheck(before: View, after: View): readonly Leftover[] {
  const started = ({ workloads }: View) =>
    workloads.filter((one) => isDataCheck(one) && one.count > 0);
  const old = started(before);
  if (old.length === 0 || started(after).length > 0) return [];
  const help =
    "`--remove-orphans` doesn't remove that container, and `down -v` can't delete the volumes that it mounts.";
  return [
    {
      what: "the old container that ran milvusc's startup data check",
      command: removeCommand(after, old),
      help,
    },
  ];
}

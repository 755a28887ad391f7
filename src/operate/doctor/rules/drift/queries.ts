/** What several rules of this folder ask. */
import type { Change } from "../../../../review/changes/kind.ts";
import type { System } from "../../../cluster/system.ts";

export function lineFor({ at, object }: Change, { file }: System): Change["at"] {
  return at?.source.text
    ? at
    : file?.workloads.find(({ name }) => object.split(", ").includes(name))?.at;
}

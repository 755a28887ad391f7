/** What several rules of this folder ask. */
import type { Change } from "../../../../review/changes/kind.ts";
import { titlesOf } from "../../../../review/changes/subject.ts";
import type { System } from "../../../cluster/system.ts";

export function lineFor({ at, subjects }: Change, { file }: System): Change["at"] {
  return at?.source.text
    ? at
    : file?.workloads.find(({ name }) => titlesOf({ subjects }).includes(name))?.at;
}

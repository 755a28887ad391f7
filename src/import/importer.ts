/** What a target adds to an import. */
import type { TargetEntry } from "../changes/platform.ts";
import type { Importer } from "./draft.ts";

/** An entry of the registry. A format without an importer can only be checked and compared. */
export interface ImportEntry extends TargetEntry {
  importer?(): Promise<Importer>;
}

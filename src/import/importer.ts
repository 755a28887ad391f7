/** What a target adds to an import. */

import type { TargetEntry } from "../changes/platform.ts";
import type { Given, View } from "../read/view.ts";
import type { Dialect, Note } from "./draft.ts";
import type { EntriesOf } from "./ledger.ts";

/** An entry of the registry. A format without an importer can only be checked and compared. */
export interface ImportEntry extends TargetEntry {
  importer?(): Promise<Importer>;
}

export interface Importer extends Dialect {
  /** What flags must tell, because the files do not. */
  missing(view: View, given: Given): readonly Note[];
  /** Everything that the files say, other than the names and variables of workloads and the keys of Milvus. */
  readonly entriesOf: EntriesOf;
  handover(before: View, after: View, files: HandoverFiles): Handover;
}

export interface HandoverFiles {
  /** The folder of the old file, in which all commands run. */
  readonly folder: string;
  /** The program, relative to that folder. */
  readonly program: string;
  /** The old files, relative to that folder. Empty if they came from standard input. */
  readonly old: readonly string[];
  /** What `build --out` writes, the main file first. */
  readonly emitted: readonly string[];
  /** The names that the format's tool finds by itself. */
  readonly mainFiles: readonly string[];
  readonly overrides: readonly string[];
  /** A flag names the place, so `build` would read another from the old files. */
  readonly isPlaceGiven: boolean;
  exists(name: string): boolean;
}

export interface Handover {
  /** Sentences about other services, and about what to avoid. */
  readonly advice: readonly string[];
  readonly forward: readonly string[];
  readonly back: readonly string[];
}

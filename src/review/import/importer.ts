/** What a target adds to an import. */

import type { SourceFile } from "../../base/text/source.ts";
import type { OutputFile } from "../../compiler/artifact.ts";
import type { Given, View } from "../../view/view.ts";
import type { TargetEntry } from "../changes/platform.ts";
import type { Step } from "../changes/step.ts";
import type { Adopter } from "./adopt/adopter.ts";
import type { Assignment, Dialect, Note, Obstacle, Sharing } from "./draft.ts";
import type { EntriesOf } from "./ledger.ts";
import type { Settled } from "./settle.ts";

/** An entry of the registry. A format without an importer can only be checked and compared. */
export interface ImportEntry extends TargetEntry {
  importer?(): Promise<Importer | Adopter>;
}

/** A format whose containers the program replaces. */
export interface Importer extends Dialect {
  readonly kind: "switch";
  /** What the format alone shows to be in the way, such as a flag that is missing. */
  obstacles(view: View, given: Given): readonly Obstacle[];
  workaround?(
    view: View,
    obstacles: readonly Obstacle[],
    files: OldFiles,
    given: Given,
  ): Workaround;
  /** Everything that the files say, other than the names and variables of workloads and the keys of Milvus. */
  readonly entriesOf: EntriesOf;
  readonly inPlace: InPlace;
  /** The switch from the old files to ours, with its way back. */
  handover(before: View, after: View, files: HandoverFiles, given: Given): Step;
}

/** The switch in which the old file includes the emitted ones from a subfolder. */
export interface InPlace {
  needsOwnFolder(view: View, files: OldFiles): boolean;
  chooseFolder(view: View, files: OldFiles): string;
  findIncluders(files: OldFiles, given: Given): readonly Includer[];
  sharedPart(whole: View, given: Given, named: number): View | readonly Obstacle[];
  sharingOf(view: View, files: OldFiles, given: Given): Sharing;
  seenFromBelow(view: View): View;
  /** Those that show without trying the edit. */
  obstacles(before: View, after: View, files: OldFiles): readonly Obstacle[];
  edit(request: EditRequest): Edit | readonly Obstacle[];
}

export interface EditRequest {
  readonly before: View;
  /** The emitted files alone. */
  readonly after: View;
  readonly emitted: readonly OutputFile[];
  readonly folder: string;
  /** The passwords that the old files have as text, and Git does not. */
  readonly assignments: readonly Assignment[];
  readonly files: OldFiles;
  readonly given: Given;
  readonly tasks: readonly Note[];
  readonly program: Pick<Settled, "covers">;
  readonly includers: readonly Includer[];
}

/** A Compose file that includes the imported one. */
export interface Includer {
  readonly path: string;
  readonly project: string;
}

/** The disk and the Git repository around the old files. Paths start at their folder. */
export interface Checkout {
  /** `folder` is empty, or ends with a slash. */
  filesIn(folder: string): readonly string[];
  /** The files that may be Compose files of the same project. */
  listOtherFiles(): readonly string[];
  /** Whether `exclude` in the project file covers a path. */
  isExcluded(path: string): boolean;
  shortestPath(path: string): string;
  nameOfFolder(path: string): string;
  isTracked(path: string): boolean;
  /** Whether a new file at this path would stay out of the next commit. */
  wouldIgnore(path: string): boolean;
  isIgnored(source: SourceFile): boolean;
  /** Returns the text that Git has of a file, or an empty one. */
  readTracked(source: SourceFile): string;
}

export interface EditedFile {
  /** From the folder of the old files. */
  readonly path: string;
  readonly text: string;
  /** The text that the file has now. */
  readonly replaces?: string | undefined;
  /** The file of which this is an exact copy. */
  readonly copyOf?: string;
  readonly isPrivate?: boolean;
}

export interface Edit {
  readonly files: readonly EditedFile[];
  readonly changes: readonly string[];
  readonly tasks: readonly Note[];
  /** The commands that switch, and that go back. */
  readonly forward: string;
  readonly back: string;
}

export interface OldFiles {
  /** The folder of the old file, in which all commands run. */
  readonly folder: string;
  /** The program, relative to that folder. */
  readonly program: string;
  /** The old files, relative to that folder. Empty if they came from standard input. */
  readonly old: readonly string[];
  /** How many of them the user has named. Compose finds the others by itself. */
  readonly named: number;
  readonly checkout: Checkout;
  /** The names that the format's tool finds by itself. */
  readonly mainFiles: readonly string[];
  readonly overrides: readonly string[];
  /** The `--root` that the files need, relative to that folder. */
  readonly root?: string | undefined;
  /** A file above the folder was not read for lack of that option. */
  readonly needsRoot: boolean;
  /** A repeated import should edit the files too. */
  readonly isInPlace: boolean;
  exists(name: string): boolean;
  read(name: string): string | undefined;
}

export interface HandoverFiles extends OldFiles {
  /** What `build --out` writes, the main file first. */
  readonly emitted: readonly string[];
  /** Options said how to read the old files, so `build` would read them otherwise. */
  readonly hasOptions: boolean;
}

export interface Workaround {
  /** The same obstacles, with the help of this format. */
  readonly obstacles: readonly Obstacle[];
  readonly steps: readonly Step[];
  /** The one of these steps that copies data out of containers. It is too long to paste, so it can be a script. */
  readonly copying?: Step | undefined;
}

/** What Helm and the operator add to an import that changes nothing. */

import type { ValueMap } from "../../../ir/value-keys.ts";
import type { Given, View } from "../../../view/view.ts";
import type { Commands } from "../../changes/shell.ts";
import type { Dialect, Obstacle } from "../draft.ts";
import type { LeafTest } from "./compare.ts";

export interface Adopter extends Dialect {
  readonly kind: "adoption";
  /** The first words of the report, which say what was compared. */
  claim(view: View): string;
  /** Why the program may differ from what is installed all the same. It replaces the claim. */
  doubt?(view: View, given: Given): string | undefined;
  /** What the format alone shows to be in the way, such as a flag that is missing. */
  obstacles(view: View, given: Given): readonly Obstacle[];
  /** The user's values, or resource, in the form that the program must emit. */
  wanted(written: ValueMap, view: View): ValueMap;
  /** Returns a test for values that have the same effect whether they are written or not. */
  defaultsOf(view: View): LeafTest;
  /** Compares the emitted file with the cluster, and fails if they differ. It changes nothing. */
  proof(view: View, files: ProofFiles): Commands;
  /** What the files cannot show, and what the user must know before the first edit. */
  notes(view: View, given: Given): readonly string[];
}

/** All relative to the folder of the old file. */
export interface ProofFiles {
  readonly old: readonly string[];
  readonly emitted: string;
  readonly passwords: string | undefined;
}

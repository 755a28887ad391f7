/** Defines `Built`: the generated files from which a cluster is opened. */

import type { SourceFile } from "../../base/text/source.ts";
import type { OutputFile } from "../../compiler/artifact.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { Snapshot } from "../../review/changes/files/snapshot.ts";
import type { ClusterView } from "../../review/changes/pair.ts";

/** One cluster for one target, as this build makes it. The files need not be on the disk yet. */
export interface Built {
  readonly resolved: Resolved;
  readonly snapshot: Snapshot;
  readonly view: ClusterView;
  /** The main file comes first. */
  readonly files: readonly OutputFile[];
  /** The output folder, as the user would type it. */
  readonly folder: string;
  /** Reads a file of the user by its path from that folder. */
  read(path: string): SourceFile | undefined;
  exists(path: string): boolean;
}

/** What `check` is asked for, what all its steps share, and what they count. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import type { View } from "../../view/view.ts";
import type { FileChoice } from "../repository/deployments/options.ts";
import type { Projects } from "../repository/files/projects.ts";
import type { Sources } from "../repository/files/sources.ts";
import type { Scope } from "./scope.ts";

export interface CheckRequest {
  readonly host: Host;
  /** The named files and folders. */
  readonly paths: readonly string[];
  readonly isInHook: boolean;
  /** Whether a folder without Milvus passes. */
  readonly mayBeEmpty?: boolean;
  /** Limits the result to the YAML deployments that some files belong to. */
  readonly scope?: Scope | undefined;
  /** The caller only reads the findings of YAML files that have these codes. */
  readonly wantedCodes?: readonly string[] | undefined;
  /** Adds to a finding of YAML files what a comparison with a commit needs. */
  readonly annotate?: (finding: Diagnostic, view: View | undefined) => Diagnostic;
  /** Set if `host` has the files of a commit. */
  readonly commit?: { readonly id: string; readonly disk: Host; isIgnored(path: string): boolean };
  readonly flags: FileChoice["flags"] & {
    readonly all: boolean;
    readonly merge: boolean;
    readonly noRender: boolean;
    readonly root: string | undefined;
    readonly targets: readonly string[];
  };
}

export interface CheckRun extends CheckRequest {
  readonly sources: Sources;
  readonly projects: Projects;
}

export type YamlRun = CheckRun & Pick<FileChoice, "chosenBy">;

export interface Tally {
  /** IR files count as programs. */
  programs: number;
  /** The deployments in YAML files, and the number of these files. */
  deployments: number;
  files: number;
  /** Files that deploy Milvus or may do so, and could not be read. */
  unchecked: number;
  /** Named files without Milvus. */
  foreign: number;
  /** Named files that the project file leaves out. */
  excluded: number;
  /** Deployments in YAML files that lie beside programs, and were not asked for. */
  skipped: number;
  /** Those of them that the user has not left out with `all: false` or `--cluster`. */
  overlooked?: number;
  /** The notes about deployments in YAML files of which nothing was checked. */
  missed?: readonly Diagnostic[];
  /** Deployments in YAML files that have a part which could not be read. */
  partly?: number;
  /** Folders beside programs that could not be searched, and that Git does not ignore. */
  closed: number;
  /** The programs are empty, or have only templates. */
  lacksCluster?: boolean;
  /** The templates that no checked cluster extends, so that no rule has seen them. */
  templates?: readonly string[];
  /** The clusters that `--cluster` leaves out. */
  leftOut?: readonly string[] | undefined;
  /** Clusters with an open client port. A warning would make `--strict` fail for each short program. */
  open?: number;
}

export function emptyTally(): Tally {
  return {
    programs: 0,
    deployments: 0,
    files: 0,
    unchecked: 0,
    foreign: 0,
    excluded: 0,
    skipped: 0,
    closed: 0,
  };
}

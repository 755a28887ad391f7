/**
 * Defines the settings and the file access of one run of `diff`. The run compares two sides: the old files, which are
 * on the disk or in a commit, and the new files. To render is to run Kustomize or Helm on a side.
 */

import type { Commit, Files } from "../../base/host/host.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { Given } from "../../view/view.ts";
import type { Difference } from "../changes/difference.ts";
import type { YamlFolder } from "../changes/files/snapshot.ts";
import type { DiffSide, OutputPlacement } from "../changes/files/versions.ts";
import type { LoadPlatform } from "../changes/platform.ts";
import { ProjectFiles } from "./files/project-versions.ts";
import type { ProjectsView } from "./files/projects.ts";
import type { Tracking } from "./files/walk.ts";

/** What the command line hands to the comparison: its options, and access to the disk, Git and the renderers. */
export interface DiffPlan {
  readonly disk: Files;
  /** Set if the old side is in a commit. */
  readonly git: Commit | undefined;
  readonly tracking: Tracking;
  readonly loadPlatform: LoadPlatform;
  /** The folder that imports must stay in. */
  readonly root: string | undefined;
  readonly cluster: string | undefined;
  readonly targets: readonly string[];
  /** What the flags say about YAML files, such as the version of Milvus or of the chart. */
  readonly given: Given;
  /** Whether the old side is the commit of `--against`, rather than a path on the command line. */
  readonly isAgainst: boolean;
  /** Finds the folders into which `build` writes the old and the new clusters. */
  findOutputLocations(
    before: readonly Resolved[],
    after: readonly Resolved[],
  ): Promise<OutputLocations>;
  /** Renders both sides with the real tool, and compares the results. Missing if that is turned off. */
  readonly render?: ((root: RenderRoot) => Promise<Rendered>) | undefined;
}

/** What the tool that deploys a folder gives to the renderer, beside the files in it. */
export interface RenderArguments {
  /** Helm's values files after the chart's own values.yaml, relative to the chart. A side may lack some. */
  readonly valueFiles?: readonly string[] | undefined;
  /** Set if `inlineValues` has the texts of those files, in their order among the other values. */
  readonly areFilesInline?: boolean;
  /** The values that come after those files, as YAML. */
  readonly inlineValues?: readonly string[] | undefined;
  readonly parameters?: readonly {
    readonly name: string;
    readonly value: string;
    readonly isString: boolean;
  }[];
  /** The Kustomize components that Flux or Argo CD adds to an overlay, relative to its folder. */
  readonly components?: readonly string[] | undefined;
  readonly release?: string | undefined;
  readonly namespace?: string | undefined;
  /** The key of an input that cannot be passed, such as `valuesFrom`. A render without it proves nothing. */
  readonly missingInput?: string | undefined;
  /** Set if no file says how the chart is installed, so that the real installation may pass further values. */
  readonly isAssumed?: boolean;
}

/** A Kustomize overlay or a chart of the repository to render. Its folders are relative to the current one. */
export interface RenderRoot extends RenderArguments {
  readonly tool: "kustomize" | "helm";
  readonly oldFolder: string;
  readonly newFolder: string;
  /** The arguments for the old side. By default, it has those of the new side. */
  readonly oldArguments?: RenderArguments | undefined;
  /** Render only if the tool would load one of these files. The paths are absolute. */
  readonly onlyIfLoading?: readonly string[];
}

export type Rendered =
  | {
      readonly differences: readonly Difference[];
      /** What the tool has printed for the two sides. */
      readonly outputs: readonly string[];
      /** The absolute paths of the files that the tool was given. */
      readonly loaded: readonly string[];
    }
  | {
      /** Why there is no result, as a clause such as `kustomize is not on the PATH`. */
      readonly unavailable: string;
      /** Set if rendering was attempted and failed, rather than skipped. */
      readonly hasFailed?: boolean;
    };

/** The output folders of two versions of a program. Relative data folders, such as ./volumes, start there. */
export interface OutputLocations {
  /** The old and the new folder of the output, if it is known. */
  readonly outputFolders?: readonly [YamlFolder, YamlFolder] | undefined;
  /** The output folder of each cluster and target. Set if one of the programs has an `out` setting. */
  readonly clusterOutputs?: readonly OutputPlacement[] | undefined;
}

/** Reads the files of one side, and knows the project files (.milvusc.yaml) that apply to them. */
export interface SideReader {
  /** The disk, or a commit. */
  readonly host: Files;
  readonly projects: ProjectsView;
  readonly isOld: boolean;
}

export interface Session extends DiffPlan {
  readonly old: SideReader;
  readonly now: SideReader;
  readonly projects: ProjectFiles;
}

export function createSession(plan: DiffPlan): Session {
  const { disk, git } = plan;
  const projects = new ProjectFiles(disk, git ?? disk);
  return {
    ...plan,
    old: { host: git ?? disk, projects: projects.old, isOld: true },
    now: { host: disk, projects: projects.now, isOld: false },
    projects,
  };
}

/** Two versions of the same deployments. */
export interface Versions {
  readonly before: DiffSide;
  readonly after: DiffSide;
  /** The operand or file of the new side, for printed commands. */
  readonly name: string;
  /** Whether the YAML files have moved to another folder of the repository. */
  readonly isMoved?: boolean;
}

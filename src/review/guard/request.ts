/**
 * The input of the guard, which checks a build before any file is written: which clusters are built, into which
 * folders, and with which flags. `folderBuildsOf` splits such a request by output folder.
 */

import type { Host } from "../../base/host/host.ts";
import { once } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { Given } from "../../view/view.ts";
import type { YamlFolder } from "../changes/files/snapshot.ts";
import type { LoadPlatform, TargetEntry } from "../changes/platform.ts";
import { readFolder } from "../repository/files/folders.ts";
import type { Sources } from "../repository/files/sources.ts";
import { type Destination, destinationsOf, fileOf } from "./destinations.ts";

/** The arguments of a build. Printed commands repeat them. */
interface BuildArguments {
  /** The programs as the command line names them. */
  readonly operands: readonly string[];
  /** All clusters of the operands, also those that `--cluster` leaves out. */
  readonly program: readonly Resolved[];
  readonly cluster: string | undefined;
  readonly targets: readonly TargetEntry[];
}

export interface BuildRequest extends BuildArguments {
  readonly host: Host;
  readonly loadPlatform: LoadPlatform;
  readonly sources: Sources;
  readonly programFiles: readonly SourceFile[];
  /** With `--cluster`: the other clusters that have errors. `program` may lack them, but they are not removed. */
  readonly faulty?: readonly string[];
  /** When to work out what the new files do to a running cluster. `diff` also lists the unchanged clusters. */
  readonly compare: "never" | "if-changed" | "always";
  /** The folder of `--out`. Without it, the `out` settings name the folders, and `targets` only selects among them. */
  readonly out?: string | undefined;
  /** The empty folder of `--stage`, which gets the files in place of `out`. */
  readonly stage?: string | undefined;
  readonly root: string | undefined;
  readonly environment?: string | undefined;
  /** The facts that flags such as `--namespace` supply for hand-written files in the folders. */
  readonly given?: Given;
  readonly isForced?: boolean;
  /** Set by `--new-cluster`: earlier files are not searched for in Git or in other folders. */
  readonly isNewCluster?: boolean;
  /** Set by `apply` if it compares with the cluster itself. Earlier output may never have been applied. */
  readonly asksCluster?: boolean;
  /** Set by `--script`, which writes the commands that move data into a file. */
  readonly hasScript?: boolean;
}

/** One folder of a build, with the arguments of the `build --out` that writes only this folder. */
export interface FolderBuild extends BuildArguments {
  readonly folder: string;
  /** The clusters that are written. */
  readonly clusters: readonly Resolved[];
  /** The YAML files that the folder has now. */
  readonly present: YamlFolder;
  /** The `out` setting that names the folder. Missing with `--out`. */
  readonly destination?: Destination;
}

export const folderBuildsOf = once((request: BuildRequest): readonly FolderBuild[] =>
  selectFolders(request).map((build) => ({
    ...build,
    present: readFolder(request.host, build.folder, request.root, request.given),
  })),
);

/** Returns the folders of a build, without reading them. */
export function selectFolders(request: BuildRequest): readonly Omit<FolderBuild, "present">[] {
  const { host, operands, program, cluster, targets, out } = request;
  const clusters = program.filter(
    (one) => cluster === undefined || one.deployment.name === cluster,
  );
  if (clusters.length === 0) return [];
  if (out !== undefined) return [{ operands, program, cluster, targets, folder: out, clusters }];
  return destinationsOf(host, clusters)
    .filter(({ target }) => targets.length === 0 || targets.includes(target))
    .map((destination) => {
      const { resolved, target, folder } = destination;
      return {
        operands: [fileOf(resolved)],
        program: program.filter((one) => fileOf(one) === fileOf(resolved)),
        cluster: resolved.deployment.name,
        targets: [target],
        folder,
        clusters: [resolved],
        destination,
      };
    });
}

export function clusterNames(clusters: readonly Resolved[]): readonly string[] {
  return clusters.map(({ deployment }) => deployment.name);
}

/** Turns the operands of `check` into the programs and the YAML files to check. */

import { trackedBelow } from "../../base/host/git.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { isIr } from "../../ir/ir-files.ts";
import { isProjectFile, isYaml } from "../lint/diagnostics.ts";
import { programsAbove, usersOfOwnFiles } from "../repository/files/own-files.ts";
import { standardInput } from "../repository/files/sources.ts";
import { type FileListing, isTemplateName, programsIn, walk } from "../repository/files/walk.ts";
import type { CheckRun } from "./run.ts";

export interface SelectedFolder {
  readonly path: string;
  readonly listing: FileListing;
  /** False for a folder with programs, unless `--all` or the project file asks for both. */
  readonly wantsYaml: boolean;
  /** The project file has `all: false`. */
  readonly declinesYaml: boolean;
}

export interface Selection {
  /** The named files and the programs of the folders, in the order of the operands. */
  readonly names: string[];
  readonly folders: SelectedFolder[];
  /** The folders of the project files that are named themselves. */
  readonly projectFolders: Pick<SelectedFolder, "path" | "listing">[];
  /** The number of named files that the project file leaves out. */
  excluded: number;
}

/** Expands the given paths into the files to check. It also reads the project files, which can exclude some. */
export async function findFilesToCheck(run: CheckRun): Promise<Selection> {
  const { host, projects, flags } = run;
  const tracking = (folder: string) => trackedBelow(host, folder);
  const selection: Selection = { names: [], folders: [], projectFolders: [], excluded: 0 };
  // A file of own values is checked through its programs.
  const checkedFor = (path: string): readonly string[] => {
    const users = usersOfOwnFiles(host, programsAbove(host, path))(path);
    return users.length > 0 ? users : [path];
  };
  for (const path of run.paths) {
    const kind = path === standardInput ? "other" : host.kindFollowingLinks(path);
    if (kind === "directory") {
      const listing = await walk(host, path, projects, tracking);
      const all = !listing.hasPrograms || flags.all || (await projects.load(path))?.all;
      selection.folders.push({
        path,
        listing,
        wantsYaml: all === true,
        declinesYaml: all === false,
      });
      if (listing.hasPrograms) selection.names.push(...programsOf(path, listing, run));
      continue;
    }
    await projects.load(host.paths.dirname(path));
    if (kind === "file" && isProjectFile(path)) {
      const folder = host.paths.dirname(path);
      selection.projectFolders.push({
        path: folder,
        listing: await walk(host, folder, projects, tracking),
      });
      continue;
    }
    // A hook names each changed file, so `exclude` must hold for named files too.
    if (kind === "file" && projects.isExcluded(path)) selection.excluded += 1;
    else if (kind === "file" && /\.ya?ml$/i.test(path)) selection.names.push(...checkedFor(path));
    else selection.names.push(path);
  }
  return selection;
}

/** With a scope, only those programs count whose own values have changed. */
function programsOf(folder: string, listing: FileListing, run: CheckRun): readonly string[] {
  const { host, sources, projects, scope } = run;
  const programs = programsIn(folder, sources, projects);
  if (scope === undefined) return programs;

  const changed = listing.folders
    .flatMap(({ files }) => files)
    .filter((name) => scope.covers(name));
  const users = new Set(changed.flatMap(usersOfOwnFiles(host, programs)));
  return programs.filter((name) => users.has(name));
}

/** False for programs and IR files. */
export function isHandWritten(source: SourceFile): boolean {
  return isUnevaluated(source) || (!isIr(source) && isYaml(source));
}

/** Terraform, a Dockerfile and the like, which are neither programs nor YAML. */
export function isUnevaluated(source: SourceFile): boolean {
  const name = source.name.replace(/.*[\\/]/, "");
  const isProgram = /^\s*cluster\s+[\w-]+[\w\s-]*</m.test(source.text);
  return !isProgram && isTemplateName(name) && (name.endsWith(".tf") || !isYaml(source));
}

/**
 * The entry point of the guard, which keeps a build from losing data or overwriting the user's files. It compares the
 * files that a build would write with the earlier ones, and returns one plan. It neither prints nor writes: `build`
 * carries the plan out, and a plain `diff` shows it.
 */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Notice } from "../../base/diagnostics/notice.ts";
import { type FolderPlan, planFolder } from "./folder-plan.ts";
import { leftFolders, removedClusters } from "./out/left-folders.ts";
import type { RemovedCluster } from "./out/removal.ts";
import { type BuildRequest, folderBuildsOf } from "./request.ts";

export interface BuildPlan {
  readonly folders: readonly FolderPlan[];
  /** Clusters that have left the program, and whose files are still there. */
  readonly removed: readonly RemovedCluster[];
  /** The errors for `out` settings that now name another output folder. Each says what to do. */
  readonly errors: readonly string[];
  readonly warnings: readonly Notice[];
  /** Whether nothing may be written. A refusal in one folder stops the build for all folders. */
  readonly isRefused: boolean;
}

/** The program must have no errors. Throws a `HostError` if Git fails while it is asked for missing files. */
export async function planBuild(request: BuildRequest): Promise<BuildPlan> {
  const { formerFiles, warnings, ...left } = leftFolders(request);
  const errors = [...left.errors];
  for (const [destination, former] of formerFiles) {
    const { moveAdvice } = await import("./out/move-advice.ts");
    errors.push(await moveAdvice(request, former, destination));
  }
  const folders: FolderPlan[] = [];
  for (const build of folderBuildsOf(request)) {
    const former = build.destination && formerFiles.get(build.destination);
    folders.push(await planFolder(request, build, former?.folder));
  }
  const removed: RemovedCluster[] = [];
  for (const files of removedClusters(request)) {
    const isRenamed = [...formerFiles.values()].some(({ folder }) => folder === files.folder);
    if (isRenamed) continue;
    const { planRemoval } = await import("./out/removal.ts");
    removed.push(await planRemoval(request, files));
  }
  const isRefused = errors.length > 0 || folders.some(({ refusal }) => refusal !== undefined);
  return { folders, removed, errors, warnings, isRefused };
}

export interface PlannedBuild {
  readonly request: BuildRequest;
  readonly plan: BuildPlan;
  /** The warnings and notes of the program. */
  readonly diagnostics: readonly Diagnostic[];
}

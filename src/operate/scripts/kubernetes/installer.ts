/** The commands that moves and upgrades need from each way to install a cluster: manifests, Helm or the operator. */

import type { View } from "../../../compiler/read/view.ts";
import type { Commands } from "../../../review/changes/shell.ts";

export interface Installer {
  /** The programs that a script needs on the PATH, apart from kubectl. */
  readonly programs: readonly string[];
  /** Fetches all that `render` and `start` need. It runs before Milvus stops. */
  prepare?(view: View): Commands;
  /**
   * Sets `$objects` to the Kubernetes objects of the files in `folder`, which must already be quoted for the shell. The
   * commands fail if the rendering tool refuses the files. The list is empty if only the user can render the files.
   */
  render(view: View, folder: string): Commands;
  /** Applies the files of `after` and waits. The roles in `first` start before the others. */
  start(before: View, after: View, first: readonly string[]): Commands;
}

/**
 * Returns commands that delete the workloads of all versions of the files, but keep the PVCs. The running version comes
 * first. They delete with `remove`, which holds the lock, and takes names such as `deployment/proxy`.
 */
export type RemoveWorkloads = (versions: readonly [View, ...View[]], remove: string) => Commands;

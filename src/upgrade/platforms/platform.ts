/** The commands of an upgrade, which differ between targets. */
import type { Commands } from "../../changes/shell.ts";
import type { View } from "../../changes/view.ts";

export interface Platform {
  /** The display name, such as "Docker Compose". */
  readonly name: string;
  readonly stop: (running: View) => Commands;
  /** Copies all data while Milvus is stopped. The `copy` argument names the copy. */
  readonly copy: (running: View, copy: string) => Commands;
  /** The prerequisites for copying. Completes the sentence "This needs …". */
  readonly needs: string;
  /** How long the copy takes, as a sentence. */
  readonly copying: string;
  /** How long Milvus takes to start with no collections to load. */
  readonly starting: string;
  /** Restarts the old version after `stop` and `copy`, to abort the upgrade. */
  readonly resume: (running: View) => Commands;
  /** Applies the newly built files, starting the roles in `first` before the others. */
  readonly start: (before: View, after: View, first: readonly string[]) => Commands;
  readonly look: (running: View) => Commands;
  /** Stops everything and replaces the data by the copy. The first command fails unless the copy is complete. */
  readonly restore: (running: View, copy: string) => Commands;
  /** Deletes the copy. */
  readonly forget: (running: View, copy: string) => Commands;
}

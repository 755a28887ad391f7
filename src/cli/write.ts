/** Writes files atomically, by renaming temporary files. Even a killed process leaves no half-written file. */

import { type Host, HostError } from "../base/host/host.ts";
import { contentOf } from "../review/repository/files/sources.ts";

export interface FileWrite {
  readonly path: string;
  /** The text that was read earlier. If the file has changed since then, it is not overwritten. */
  readonly before: string | undefined;
  /** Undefined to remove the file. */
  readonly after: string | undefined;
  /** Only the owner may read it. */
  readonly isPrivate?: boolean;
}

/** Writes all temporary files before the first rename, so that a full disk changes no file. */
export function writeAll(host: Host, changes: readonly FileWrite[]): void {
  const temporaries = new Map<FileWrite, string>();
  const changed: string[] = [];
  try {
    for (const change of changes)
      if (change.after !== undefined)
        temporaries.set(change, host.writeTemporary(change.path, change.after, change.isPrivate));
    for (const change of changes) {
      const now = contentOf(host, change.path);
      // Finding the new text already on disk is not a conflict: another run may have written it.
      if (now !== change.before && now !== change.after)
        throw new HostError(
          `${change.path} was not overwritten, because another process changed it while milvusc was running`,
        );
      const temporary = temporaries.get(change);
      if (temporary !== undefined) host.rename(temporary, change.path);
      else if (now !== undefined) host.removeFile(change.path);
      temporaries.delete(change);
      changed.push(change.path);
    }
  } catch (error) {
    for (const temporary of temporaries.values()) removeQuietly(host, temporary);
    if (!(error instanceof HostError) || changed.length === 0) throw error;
    throw new HostError(
      `${error.message}\nThese files were already changed: ${changed.join(", ")}`,
    );
  }
}

/** Cleans up after a failed write. Ignores file system errors, which would hide the original error. */
function removeQuietly(host: Host, path: string): void {
  try {
    host.removeFile(path);
  } catch (error) {
    if (!(error instanceof HostError)) throw error;
  }
}

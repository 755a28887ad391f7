/** Writes files atomically, by renaming temporary files. Even a killed process leaves no half-written file. */

import { type Host, HostError } from "../base/host/host.ts";
import { encodeText } from "../base/text/decode.ts";
import { byteOrderMarkOf, contentOf } from "../review/repository/files/sources.ts";

export interface FileWrite {
  readonly path: string;
  /** The text that was read earlier. If the file has changed since then, it is not overwritten. */
  readonly before: string | undefined;
  /** Undefined to remove the file. */
  readonly after: string | undefined;
  /** The file whose encoding and byte order mark to keep, for an edit or a copy of it. The default is plain UTF-8. */
  readonly encodedLike?: string | undefined;
  /** Only the owner may read it. */
  readonly isPrivate?: boolean;
}

/** Returns the write for an edit of the user's file, which changes no byte outside the edited text. */
export function asEdit(change: FileWrite): FileWrite {
  return { ...change, encodedLike: change.path };
}

/** Writes all temporary files before the first rename, so that a full disk changes no file. */
export function writeAll(host: Host, changes: readonly FileWrite[]): void {
  const temporaries = new Map<FileWrite, string>();
  const changed: string[] = [];
  try {
    for (const change of changes) {
      const { path, after, encodedLike, isPrivate } = change;
      if (after === undefined) continue;
      const mark = encodedLike === undefined ? undefined : byteOrderMarkOf(host, encodedLike);
      temporaries.set(change, host.writeTemporary(path, encodeText(after, mark), isPrivate));
    }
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

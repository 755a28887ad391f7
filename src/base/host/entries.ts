/** Lists a folder for every search. A container's data often belongs to root, and must not end a search. */
import { type EntryKind, type Files, GitError, HostError } from "./host.ts";

export type FolderEntries = readonly (readonly [name: string, kind: EntryKind])[];

interface Listing {
  /** The user has named the folder, so it is an error if it cannot be read. */
  readonly isNamed?: boolean;
  readonly onClosed?: (reason: string) => void;
}

/** Returns the sorted entries of a folder, or none if it cannot be read. */
export function listEntries(
  files: Files,
  folder: string,
  { isNamed, onClosed }: Listing = {},
): FolderEntries {
  try {
    return (
      files.entries?.(folder) ??
      files.list(folder).map((name) => [name, files.kindOf(files.paths.join(folder, name))])
    );
  } catch (error) {
    // A failure of Git says nothing about what a commit has.
    if (isNamed || error instanceof GitError || !(error instanceof HostError)) throw error;
    onClosed?.(error.message.replace(`${folder}: `, ""));
    return [];
  }
}

/** The patch releases of Milvus whose notes name a change of what is stored. */
import { isAtLeast, lineName } from "../version.ts";

/** milvus-io/web-content, release_notes.md, read up to 2.3.22, 2.4.24, 2.5.27, 2.6.22 and 3.0.0. */
const formatChanges: Readonly<Record<string, string>> = {
  // milvus-io/milvus#41041
  "2.5.10": "changed the index format",
  // milvus-io/milvus#47011
  "2.6.9": "added a compaction that upgrades the storage format",
};

/** A change of format that `newer` has and `older` lacks, as a clause. Both are of one line. */
export function formatChangeBetween(older: string, newer: string): string | undefined {
  const found = Object.entries(formatChanges).find(
    ([at]) => lineName(at) === lineName(newer) && isAtLeast(newer, at) && !isAtLeast(older, at),
  );
  return found && `Milvus ${found[0]} ${found[1]}`;
}

/** The patch releases of Milvus whose notes name a change of what is stored. */
import { findLine, isAtLeast, lineName } from "../version.ts";

/** milvus-io/web-content, release_notes.md, read up to 2.3.22, 2.4.24, 2.5.27, 2.6.28 and 3.0.8. */
const formatChanges: Readonly<Record<string, string>> = {
  // milvus-io/milvus#41041
  "2.5.10": "changed the index format",
  // milvus-io/milvus#47011
  "2.6.9": "added a compaction that upgrades the storage format",
};

/**
 * A change of format that `newer` has and `older` lacks, as a clause. Both are of one line. `queue` is the message
 * queue of a cluster that may have been created with `newer`.
 */
export function formatChangeBetween(
  older: string,
  newer: string,
  queue?: string,
): string | undefined {
  const moved = findLine(newer)?.features.woodpeckerRootPath;
  const movedLog = moved !== undefined && isAtLeast(newer, moved) && !isAtLeast(older, moved);
  if (queue === "woodpecker" && movedLog)
    return `Milvus ${moved} moved the metadata of new Woodpecker logs to another prefix in etcd`;

  const found = Object.entries(formatChanges).find(
    ([at]) => lineName(at) === lineName(newer) && isAtLeast(newer, at) && !isAtLeast(older, at),
  );
  return found && `Milvus ${found[0]} ${found[1]}`;
}

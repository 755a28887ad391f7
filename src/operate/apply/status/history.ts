/** Prints the revisions of a cluster for `milvusc history`, for a terminal or as JSON. */

import { adviseCommand, type Selection } from "../../cluster/advice.ts";
import type { SavedRevision } from "../record/format.ts";
import { abbreviate, toMinute } from "../record/revision.ts";
import { alignColumns } from "./render.ts";

export interface ClusterHistory {
  readonly cluster: string;
  readonly target: string;
  /** The project or the namespace, and the context, as a phrase. */
  readonly subject: string;
  /** Oldest first. */
  readonly revisions: readonly SavedRevision[];
}

const headings = ["REVISION", "TIME (UTC)", "COMMIT", "MILVUSC", "OUTCOME", "SUMMARY"];

/** Returns a table with the newest revision last, as `helm history` prints it. */
export function renderHistory(history: ClusterHistory, selection: Selection): string {
  const { cluster, subject, revisions } = history;
  if (revisions.length === 0)
    return (
      `Cluster "${cluster}" has no history in ${subject}. ` +
      `The next \`${adviseCommand(selection, "apply")}\` will record its first revision.\n`
    );

  const rows = revisions.map((revision) => {
    const { number, time, commit, hasUncommittedChanges, milvusc, outcome, summary } = revision;
    const source =
      commit === undefined ? "-" : abbreviate(commit) + (hasUncommittedChanges ? "*" : "");
    return [String(number), toMinute(time), source, milvusc, outcome, summary];
  });
  const hasMark = revisions.some(({ hasUncommittedChanges }) => hasUncommittedChanges);
  const legend = hasMark ? ["", "* with uncommitted changes"] : [];
  return `${[...alignColumns([headings, ...rows]), ...legend].join("\n")}\n`;
}

export type HistoryJson = ReturnType<typeof toHistoryJson>;

/** Returns the document of `--format json`. Later releases only add fields to it. */
export function renderJsonHistory(history: ClusterHistory): string {
  return `${JSON.stringify(toHistoryJson(history), null, 2)}\n`;
}

function toHistoryJson({ cluster, target, subject, revisions }: ClusterHistory) {
  return {
    cluster,
    target,
    subject,
    revisions: revisions.map((revision) => ({
      number: revision.number,
      time: revision.time,
      commit: revision.commit ?? null,
      hasUncommittedChanges: revision.hasUncommittedChanges === true,
      milvusc: revision.milvusc,
      action: revision.action,
      outcome: revision.outcome,
      summary: revision.summary,
      restores: revision.restores ?? null,
    })),
  };
}

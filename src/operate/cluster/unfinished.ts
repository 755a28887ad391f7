/** What `status`, `doctor` and `apply` say about a job that hasn't finished. */

import type { Procedure } from "./observations/observations.ts";

function goesBack({ finish = "" }: Procedure): boolean {
  return / --rollback\b| (?:rollback|cancel|back)$/.test(finish);
}

/** Returns the job as users know it. A rollback takes the lock under the name of the job that it undoes. */
export function nameProcedure(procedure: Procedure): string {
  const name = procedure.job.replace(/^move\b/, "migration");
  return goesBack(procedure) ? `rollback of the ${name}` : name;
}

/** Returns the sentence that says how to give up an unfinished job, if there is a way. */
export function adviseWayBack(
  procedure: Procedure,
  command = "`milvusc apply --rollback`",
): readonly string[] {
  const { job, trace, isUnfinished } = procedure;
  if (!isUnfinished || trace !== undefined || goesBack(procedure)) return [];

  if (job === "move")
    return [`To abandon it instead, run ${command}, which works until Milvus has switched disks.`];
  if (job.startsWith("rolling upgrade"))
    return [
      `Until a pod has started with the new version, you can also revert the cluster file and run ${command}.`,
    ];
  return job.startsWith("upgrade")
    ? [`To go back instead, revert the cluster file and run ${command}.`]
    : [];
}

/** Returns the sentences that say how an unfinished job can end. `rollback` is that command for this cluster. */
export function adviseOnUnfinished(procedure: Procedure, rollback?: string): readonly string[] {
  const { finish: command, trace } = procedure;
  // A job on Kubernetes can store a sentence, because only a checkout with its change can finish it.
  const isSentence = trace !== undefined || command?.includes(" in a checkout ");
  const finishing = isSentence
    ? `finish it: ${command}`
    : `run ${command ? `\`${command}\`` : "its script again"} to finish it`;
  return [
    `If it's still running, wait for it. Otherwise, ${finishing}.`,
    ...adviseWayBack(procedure, rollback),
  ];
}

/** What the locks on Docker and on Kubernetes share. They are those of the scripts: see src/operate/scripts. */

import { formatTime } from "../../base/host/machine.ts";
import type { Procedure } from "../doctor/observations.ts";
import type { Environment } from "../running/tools.ts";
import type { Refusal } from "./installer.ts";

export const job = "apply";
export const finish = "milvusc apply";

export function holderOf({ user, machine }: Environment): string {
  return `${user.name}@${machine.name}`;
}

/** Returns the time as a lock records it, such as `2026-12-24T09:30:00Z`. */
export function utcTime({ machine }: Environment): string {
  return formatTime(machine.now());
}

/** Whether an `apply` has left its lock behind. Only the same user on the same computer can see that it is over. */
export function isAbandoned(
  lock: Pick<Procedure, "job" | "holder">,
  processId: number,
  environment: Environment,
): boolean {
  const isOwn = lock.job === job && lock.holder === holderOf(environment);
  return isOwn && processId > 0 && !environment.user.isRunning(processId);
}

/** `run` is what TAKE_OVER must name. */
export function lockRefusal(place: string, procedure: Procedure, run: string): Refusal {
  const { job: name, step, holder, since, finish: command, trace, isUnfinished } = procedure;
  const seen = [trace, step && `step: ${step}`, holder && `run by ${holder}, since ${since}`];
  const details = seen.flatMap((line) => line || []);

  if (isUnfinished)
    return {
      code: "unfinished-procedure",
      reason: `${place} is locked by an unfinished ${name}`,
      remedy: [...details, `Wait for it, or finish it: ${command ?? "run its script again"}`],
    };
  return {
    code: "locked-cluster",
    reason: `${place} is locked by a running ${name}`,
    remedy: [
      ...details,
      `Wait for it. If it was killed, or its computer is lost, run this command again with TAKE_OVER=${run}`,
    ],
  };
}

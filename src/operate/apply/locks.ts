/** What the locks on Docker and on Kubernetes share. The shell scripts for backups take the same ones. */

import { formatTime } from "../../base/host/machine.ts";
import type { Inspected } from "../cluster/docker/objects.ts";
import type { Procedure } from "../cluster/observations/observations.ts";
import { type Environment, Failure } from "../cluster/tools.ts";
import { adviseOnUnfinished, nameProcedure } from "../cluster/unfinished.ts";
import type { Refusal } from "./codes/index.ts";

/** What a run takes the lock for. */
export interface LockedJob {
  /** Such as `apply`, `rolling upgrade` or `move`. */
  readonly name: string;
  /** Tells other people how to finish the job. */
  readonly finish: string;
  readonly step: string;
}

/** It is never unfinished: any later run can start from wherever this one stops. */
export const applyJob: LockedJob = {
  name: "apply",
  finish: "milvusc apply",
  step: "apply the files",
};

export interface LockState {
  readonly procedure: Procedure;
  /** `upgrade`, `rolling upgrade`, `move`, or another job. */
  readonly job: string;
  /** The version from which an unfinished upgrade began. */
  readonly from: string | undefined;
  /** The ID of the run that holds the lock. Undefined between two runs of an unfinished job. */
  readonly run: string | undefined;
  /** Whether that run is known to have ended, or TAKE_OVER names it. */
  readonly isOver: boolean;
}

export function holderOf({ user, machine }: Environment): string {
  return `${user.name}@${machine.name}`;
}

/** Returns the time as a lock records it, such as `2026-12-24T09:30:00Z`. */
export function utcTime({ machine }: Environment): string {
  return formatTime(machine.now());
}

/** The run that holds a lock. */
export interface LockRun {
  /** What TAKE_OVER must name. Undefined between two runs of an unfinished job. */
  readonly id: string | undefined;
  readonly holder: string | undefined;
  readonly processId: number;
  /** When that process began. After a reboot, another one may have its number. */
  readonly start?: string | undefined;
}

/** Returns the run in the labels of a lock on Docker. */
export function readProjectRun(lock: Inspected | undefined): LockRun {
  const labels = lock?.Config?.Labels;
  const [, processId, start] = labels?.["milvusc.process"]?.match(/^(\d+)(?: (.+))?/) ?? [];
  return {
    id: lock?.Id.slice(0, 8),
    holder: labels?.["milvusc.holder"],
    processId: Number(processId),
    start,
  };
}

/** Returns the run in the data of a lock on Kubernetes. */
export function readNamespaceRun(data: Readonly<Record<string, string>> = {}): LockRun {
  // A script that the user started can leave work running, such as the Job of a restore, when its process ends.
  const namesItsProcess = data.finish?.startsWith(applyJob.finish) === true;
  const [holder, processId] = (namesItsProcess && data.holder?.split(", process ")) || [];
  return { id: data.run || undefined, holder, processId: Number(processId) };
}

/**
 * Returns whether a run is known to have ended, or TAKE_OVER names it. Only the same user on the same computer can see
 * its process. `has_ended` in docker/lock.sh gives the same answers.
 */
export function isRunOver(
  { id, holder, processId, start }: LockRun,
  environment: Environment,
): boolean {
  const { user, takeOver } = environment;
  if (id === undefined || id === takeOver) return true;
  if (holder !== holderOf(environment) || !(processId > 0)) return false;
  if (!user.isRunning(processId)) return true;

  return start !== undefined && (user.startOf(processId) ?? start) !== start;
}

/** Returns the value of the label `milvusc.process`, by which other runs see that this one has ended. */
export function labelProcess({ user }: Environment): string {
  return [user.processId, user.startOf(user.processId)].join(" ");
}

/** Returns a refusal if a run holds the lock, or if a job is unfinished that the caller doesn't continue. */
export function refuseLocked(
  place: string,
  { procedure, run, isOver }: LockState,
  continuesJob: boolean,
): Refusal | undefined {
  if (procedure.isUnfinished && !continuesJob) return lockRefusal(place, procedure, run);
  return isOver ? undefined : lockRefusal(place, { ...procedure, isUnfinished: false }, run);
}

/** A run that has already shown its plan can only fail. */
export function throwIfRefused(refusal: Refusal | undefined): void {
  if (refusal) throw new Failure(refusal.reason, refusal.remedy);
}

/** `run` is what TAKE_OVER must name. */
export function lockRefusal(place: string, procedure: Procedure, run: string | undefined): Refusal {
  const { step, holder, since, trace, isUnfinished } = procedure;
  const name = nameProcedure(procedure);
  const seen = [
    trace,
    step && `Current step: ${step}`,
    holder && `Started by ${holder} at ${since}`,
  ];
  const details = seen.flatMap((line) => line || []);

  if (isUnfinished)
    return {
      code: "unfinished-procedure",
      reason: `"${place}" is locked because an earlier ${name} hasn't finished`,
      remedy: [...details, ...adviseOnUnfinished(procedure)],
    };
  return {
    code: "locked-cluster",
    reason: `"${place}" is locked because another ${name} is running`,
    remedy: [
      ...details,
      "Wait for it to finish. If it was killed or its machine is gone, set the environment " +
        `variable TAKE_OVER=${run} and run this command again.`,
    ],
  };
}

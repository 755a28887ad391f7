/** Follows the progress of a run, and decides when waiting is of no more use because the change has failed. */

import { hideSecrets } from "../../base/diagnostics/secrets/hide.ts";
import { oneLine } from "../../base/text/lines.ts";
import { type Crash, type Fault, isCrash, patienceSeconds } from "../cluster/condition.ts";
import type { Member } from "../cluster/system.ts";
import { Failure } from "../cluster/tools.ts";
import type { Cause, Progress, Unready } from "./installer.ts";

/** Milvus doesn't work after a change, and waiting won't help. Only this failure makes `apply` revert the change. */
export class Breakdown extends Failure {}

/** A change has failed once nothing has made progress for so long. The known faults below only decide that sooner. */
export const stallSeconds = 300;

/** The same once `--timeout` has passed. */
const lastStallSeconds = 60;

/** How many more crashes than the first prove a loop, and over how many seconds. */
const crashLoops = {
  /** Milvus has all that it needs, so it has no reason to crash. */
  plain: { crashes: 2, seconds: 0 },
  /** A data store that has only just started may not serve yet, and a data store's own members wait for each other. */
  excusable: { crashes: 3, seconds: 90 },
  /** An older replica may have been killed long ago, by one large request. */
  memory: { crashes: 1, seconds: 0 },
} as const;

/** How long a pod may go without a node. An autoscaler announces a new one within that time. */
const schedulingSeconds = 30;

/** A coordinator exits while etcd still has the session of a killed one, which expires within a minute. */
const staleSession = /CompareAndSwap/;

interface Sighting {
  readonly since: number;
  /** Docker and Kubernetes count a replica's exits for ever, so only those after these count. */
  readonly exits: number;
}

export class BreakdownWatch {
  /** By replica. A crash is remembered while the replica is ready, because it may crash again as it loads its data. */
  readonly #crashes = new Map<string, Sighting>();
  /** By replica and kind: since when it has had another fault without a pause. */
  #faults = new Map<string, number>();
  #hasSeenStoreStart = false;
  #firstStepAt: number | undefined;
  #upAt: number | undefined;
  #downSince: number | undefined;
  /** All that the workloads have shown. A state that comes back is no progress. */
  readonly #states = new Set<string>();
  #progressAt: number | undefined;

  readonly #expectsNodes: boolean;
  readonly #timeout: number;

  /** `expectsNodes`: the user has said that a node for the new pods will come, so the run waits for it. */
  constructor(expectsNodes = false, timeout = Infinity) {
    this.#timeout = timeout;
    this.#expectsNodes = expectsNodes;
  }

  /** When all components that requests need last had a ready replica, if one has had none since. */
  get downSince(): number | undefined {
    return this.#downSince;
  }

  noteStep(now: number): void {
    this.#firstStepAt ??= now;
    this.#upAt ??= now;
    this.noteProgress(now);
  }

  noteProgress(now: number): void {
    this.#progressAt = now;
  }

  /** Throws a `Breakdown` if nothing has made progress for too long. `fault` is a clause. */
  judgeStall(fault: string, now: number): void {
    this.#firstStepAt ??= now;
    const idle = now - (this.#progressAt ?? this.#firstStepAt);
    if (idle >= (now - this.#firstStepAt >= this.#timeout ? lastStallSeconds : stallSeconds))
      throw new Breakdown(
        `${fault}, and nothing has made progress for ${Math.round(idle)} seconds`,
      );
  }

  /** Call it with each progress, also one that is not judged. */
  note({ ready, unready = [], causes = [] }: Progress, now: number): void {
    const states = [
      ...ready,
      ...unready.map(({ name, stage }) => `${name} ${stage}`),
      ...causes.map(({ component, reason }) => `${component} ${reason}`),
    ];
    const isUnderWay = causes.some(
      ({ isUnderWay, fault }) =>
        isUnderWay || (fault?.kind === "unschedulable" && this.#expectsNodes),
    );
    if (isUnderWay || states.some((state) => !this.#states.has(state))) this.noteProgress(now);
    for (const state of states) this.#states.add(state);

    this.#hasSeenStoreStart ||= unready.some(({ role }) => role === "store");

    const isDown = unready.some(
      ({ role, isDown }) => isDown && role !== "other" && role !== "task",
    );
    if (isDown) this.#downSince ??= this.#upAt ?? now;
    else this.#upAt = now;
  }

  /** Throws a `Failure` if a cause won't go away by itself. That is a `Breakdown` if it is the fault of a replica. */
  async judge(progress: Progress, now: number): Promise<void> {
    const { causes = [], obstacle, waiting } = progress;
    if (obstacle !== undefined)
      throw new Failure(`stopped waiting for ${waiting.join(", ")}, because ${obstacle}`);

    const permanent = causes.find(({ isPermanent }) => isPermanent);
    if (permanent) throw await explain(permanent, "can't start");

    const earlier = this.#faults;
    this.#faults = new Map();
    for (const cause of causes) {
      const { replica, fault } = cause;
      if (replica === undefined || fault === undefined || cause.isUnderWay) continue;

      if (isCrash(fault)) {
        // A load that ends in a kill takes as long the next time, so one kill of a new replica is enough.
        const isNew = (cause.createdAt ?? 0) >= Math.floor(this.#firstStepAt ?? Infinity);
        if (isNew && fault.kind === "out-of-memory") throw await explain(cause, "was killed");
        if (await this.#isLoop({ ...cause, replica, fault }, progress, now))
          throw await explain(cause, "keeps crashing");
        continue;
      }
      if (fault.kind === "unschedulable" && this.#expectsNodes) continue;

      const key = `${replica} ${fault.kind}`;
      const since = earlier.get(key) ?? now;
      this.#faults.set(key, since);
      if (now - since >= chooseSeconds(fault)) throw await explain(cause, "can't start");
    }
  }

  async #isLoop(
    cause: Cause & { readonly replica: string; readonly fault: Crash },
    progress: Progress,
    now: number,
  ): Promise<boolean> {
    const { replica, fault, component } = cause;
    const role = progress.unready?.find(({ name }) => name === component)?.role;
    const isOutOfMemory = fault.kind === "out-of-memory";
    if (role === "task" || (!isOutOfMemory && isBlocked(cause, role, progress))) {
      this.#crashes.delete(replica);
      return false;
    }

    const first = this.#crashes.get(replica) ?? { since: now, exits: fault.exits };
    this.#crashes.set(replica, first);
    const reaches = ({ crashes, seconds }: (typeof crashLoops)[keyof typeof crashLoops]): boolean =>
      fault.exits - first.exits >= crashes && now - first.since >= seconds;
    if (reaches(isOutOfMemory ? crashLoops.memory : crashLoops.excusable)) return true;

    const hasAllItNeeds = (role === "milvus" || role === "coordinator") && !this.#hasSeenStoreStart;
    if (!hasAllItNeeds || !reaches(crashLoops.plain)) return false;
    return !(await readLog(cause)).some((line) => staleSession.test(line));
  }
}

/** Returns whether a component that this one needs isn't ready, which explains a crash. */
function isBlocked(
  { component }: Cause,
  role: Unready["role"] | undefined,
  { unready = [], causes = [] }: Progress,
): boolean {
  const others = unready.filter(({ name }) => name !== component);
  const isCrashing = ({ name }: Unready): boolean =>
    causes.some((cause) => cause.component === name && isCrash(cause.fault));
  const isFoundation = (other: Unready): boolean => other.role === "store" || other.role === "task";

  // Two stores that crash must not excuse each other for ever.
  if (role === "store") return others.some((other) => isFoundation(other) && !isCrashing(other));
  if (role === "coordinator") return others.some(isFoundation);
  if (role === "milvus")
    return others.some((other) => isFoundation(other) || other.role === "coordinator");
  return others.some((other) => other.role !== "other");
}

/** Returns how long a fault other than a crash may last. A registry or a Secret may be back in a moment. */
function chooseSeconds(fault: Fault): number {
  if (fault.kind === "unschedulable") return fault.waitsForVolume ? Infinity : schedulingSeconds;
  return isStartFault(fault) ? patienceSeconds : Infinity;
}

function isStartFault(fault: Fault | undefined): boolean {
  const kinds = ["crash", "out-of-memory", "unpullable-image", "unschedulable", "refused-start"];
  return fault !== undefined && kinds.includes(fault.kind);
}

/** Returns the failure for a cause, with the line of the log that explains a crash. */
export async function explain(cause: Cause, predicate: string): Promise<Failure> {
  // Docker forgets the exit code at each restart, and the reason then says no more than the predicate.
  const isBare = cause.fault?.kind === "crash" && cause.fault.exitCode === undefined;
  const message = `${cause.component} ${predicate}${isBare ? "" : `: ${cause.reason}`}`;
  if (!isStartFault(cause.fault)) return new Failure(message);

  const log = cause.fault?.kind === "crash" ? await readLog(cause) : [];
  // Without a panic, the last line usually says why, unless it belongs to a stack trace.
  const last = log.slice(-1).filter((line) => !line.startsWith("\t"));
  return new Breakdown(message, last.map(shortenLogLine));
}

/** A log that can't be read changes nothing about the crash. */
async function readLog(cause: Cause): Promise<readonly string[]> {
  try {
    return (await cause.readLog?.()) ?? [];
  } catch (error) {
    if (error instanceof Failure) return [];
    throw error;
  }
}

const longestLogLine = 300;

/** Returns a line of a log as it may be printed. A log can hold secrets that no file has. */
function shortenLogLine(text: string): string {
  return oneLine(hideSecrets(text, [{ name: "log", text }])).slice(0, longestLogLine);
}

/** Returns a component's part in the start of the others. */
export function chooseRole({
  role,
  component,
}: Pick<Member, "role" | "component">): Unready["role"] {
  if (role === "milvus") return component.endsWith("coord") ? "coordinator" : "milvus";
  return role === "task" || role === "other" ? role : "store";
}

/** Asks the doctor again and again, until searches work or waiting is of no use. */

import { limits } from "../../cluster/session.ts";
import type { Diagnosis } from "../../doctor/diagnosis.ts";
import { withoutApplications } from "../../doctor/verdict.ts";
import { Breakdown } from "../breakdown.ts";
import type { Cause } from "../installer.ts";
import { isBroken } from "./fallback.ts";
import { createRun, diagnose, watchOf } from "./finding.ts";
import { repeatSearches, type SearchResult, type SearchTest } from "./search-test.ts";
import type { Session } from "./session.ts";

/** For so long after the last pod is ready, Milvus may still be finding its roles and stores. */
const settlingSeconds = 60;

/** For so long a load may wait for memory that another one is about to free. */
const starvingSeconds = 30;

/** The doctor's requests are work for Milvus too, and a handover can take half an hour. */
const pauseSeconds = 5;

/** A load shows no percentage on every version and role, but the memory that it fills does show. */
const leastGrowthBytes = 64 * 2 ** 20;

/** A slow load alone can cause these errors. */
const effectsOfLoading = ["unloaded-collection", "incomplete-copy", "unserved-request"];

export interface Start {
  readonly isUnchanged: boolean;
  /** What the doctor has found before the first step. */
  readonly before?: Diagnosis | undefined;
  /** The caller reverts the change after a `Breakdown`, so no time is spent on a report. */
  readonly reverts?: boolean;
  readonly searches?: SearchTest | undefined;
  /** Milvus can run out of memory while it loads its data, long after it was ready. This then throws a `Breakdown`. */
  readonly isCrashing?: () => Promise<boolean>;
}

export interface Ending {
  readonly diagnosis: Diagnosis;
  /** What the wait has not seen to its end, such as `the collection c (40%)`. Empty after a success or a fault. */
  readonly awaited: readonly string[];
  readonly searched?: SearchResult;
}

/**
 * Returns the doctor's last diagnosis. A fault gets a minute to pass, and a delay the whole `--timeout`. If the caller
 * reverts, this throws a `Breakdown` for a Milvus that doesn't serve what it served before, and makes no progress.
 */
export async function awaitSearches(session: Session, start: Start): Promise<Ending> {
  const { machine, seconds } = session.environment;
  const began = machine.now();
  let faultlessAt = began;
  let doctorSeconds: number = limits.allSeconds;
  let fedAt = began;
  let mostBytes = 0;
  const watch = watchOf(session);
  watch.noteProgress(began);
  let loads: readonly string[] = [];
  let previous: Diagnosis | undefined;
  let couldSee = start.before !== undefined && seesLoads(start.before);

  for (let isFirst = true; ; isFirst = false) {
    const logs = isFirst && start.isUnchanged ? "needed" : "all";
    const diagnosis = await diagnose(session, logs, doctorSeconds);
    const elapsed = machine.now() - began;

    // A doctor that no longer sees the collections has not seen them finish.
    if (diagnosis.collections !== undefined) loads = listLoads(diagnosis);
    const awaited = listAwaited(diagnosis, loads);

    // One request can fail on a busy host. So what the doctor could see once, it gets a minute to see again.
    couldSee ||= seesLoads(diagnosis);
    const hasLostSight = couldSee && !seesLoads(diagnosis);
    const searched = start.searches ? await repeatSearches(session, start.searches) : {};
    const isUnsure = hasLostSight || (searched.obstacle && start.searches?.kind === "known");
    const isWorking =
      awaited.length === 0 && isHealthy(diagnosis) && !searched.failure && !isUnsure;
    if (isWorking) return { diagnosis, awaited, searched };

    const bytes = (diagnosis.room ?? []).reduce((sum, { memory }) => sum + (memory?.used ?? 0), 0);
    const hasGrown = awaited.length > 0 && bytes >= mostBytes + leastGrowthBytes;
    if (hasGrown) mostBytes = bytes;
    if (hasGrown || diagnosis.stopping || hasAdvanced(diagnosis, previous))
      watch.noteProgress(machine.now());
    const outage = start.reverts ? describeOutage(diagnosis, searched, start) : undefined;
    if (outage) watch.judgeStall(outage, machine.now());

    const isStuck = isStuckAsBefore(diagnosis, start.before) && !hasAdvanced(diagnosis, previous);
    const isDelayed = awaited.length > 0 && !isStuck;
    if (!isStarved(diagnosis) || hasAdvanced(diagnosis, previous)) fedAt = machine.now();
    if (start.reverts && machine.now() - fedAt >= starvingSeconds)
      throw new Breakdown("Milvus doesn't have enough memory to load its collections");
    previous = diagnosis;
    const isCrashing = await start.isCrashing?.();
    if (isDelayed || isCrashing) faultlessAt = machine.now();
    const hasSettled = machine.now() - faultlessAt >= settlingSeconds;
    const isFailing = withoutApplications(diagnosis).status === "failing";
    const isOldFault = isFirst && start.isUnchanged && isFailing && !isDelayed;
    if (outage && hasSettled) throw new Breakdown(outage);
    const isOver = elapsed >= seconds || hasSettled || (isOldFault && !outage);
    if (isOver) return { diagnosis, awaited, searched };

    const waiting = awaited.length === 0 && searched.failure ? ["searches to work"] : awaited;
    await showProgress(session, { diagnosis, awaited: waiting }, elapsed);
    if (diagnosis.ranOutOfTime)
      doctorSeconds = Math.max(limits.allSeconds, Math.min(2 * doctorSeconds, seconds - elapsed));
    await createRun(session).pause(isDelayed ? pauseSeconds : undefined);
  }
}

/** Returns what no longer works, as a clause. A load that a client has begun since the change doesn't count. */
function describeOutage(
  diagnosis: Diagnosis,
  { failure, obstacle }: SearchResult,
  { before, searches }: Start,
): string | undefined {
  if (failure) return failure;

  const unfinished = nameUnfinished(diagnosis);
  const lost = unfinished.find((name) => before?.collections?.loaded.includes(name));
  if (lost) return `collection "${lost}" hasn't been loaded again`;

  const hasSearched = searches !== undefined && searches.kind !== "impossible" && !obstacle;
  if (hasSearched || unfinished.length > 0 || !isBroken(diagnosis)) return undefined;
  const failed = diagnosis.checks.find(({ outcome }) => outcome === "failed");
  return `Milvus fails its health checks${failed ? `: ${failed.text}` : ""}`;
}

/** `running`: all is up and no check has failed, but the doctor could not make each of them, and says so. */
export function isHealthy(diagnosis: Diagnosis): boolean {
  const { status } = withoutApplications(diagnosis);
  return status === "ready" || status === "running";
}

/** The look before the edit takes a sample, which shows as well that the doctor can see. */
function seesLoads({ collections, checks }: Diagnosis): boolean {
  const hasUnknown = checks.some(
    ({ name, outcome, gap }) =>
      outcome === "unknown" && gap === undefined && (name === "collections" || name === "copies"),
  );
  return collections !== undefined && !hasUnknown;
}

/** Returns whether the doctor finds an error that no delay explains. */
function hasOtherFault(diagnosis: Diagnosis): boolean {
  return withoutApplications(diagnosis).diagnostics.some(
    ({ severity, code }) => severity === "error" && !effectsOfLoading.includes(code),
  );
}

/** Returns the names of the collections that are loading, or that have a copy which is not whole. */
export function nameUnfinished({ collections }: Diagnosis): readonly string[] {
  const { loading = [], incomplete = [] } = collections ?? {};
  return [...loading, ...incomplete].map(({ name }) => name);
}

function listLoads({ collections, checks }: Diagnosis): readonly string[] {
  const { loading = [], incomplete = [] } = collections ?? {};
  const loads = [
    ...loading.map(({ name, percent }) => `collection "${name}"${percent ? ` (${percent}%)` : ""}`),
    ...incomplete.map(({ name }) => `an in-memory replica of collection "${name}"`),
  ];

  // Milvus still says `Loaded` while a new node loads what a killed one had.
  const failsQuery = checks.some(
    ({ name, outcome }) => name === "collections" && outcome === "failed",
  );
  return loads.length === 0 && failsQuery ? ["a test query to succeed"] : loads;
}

/** Returns what is left to wait for, with the `loads` first. Nothing if an error has another cause. */
export function listAwaited(diagnosis: Diagnosis, loads: readonly string[]): readonly string[] {
  const { stopping = [], ranOutOfTime } = diagnosis;
  if (hasOtherFault(diagnosis)) return [];

  return [
    ...loads,
    ...stopping.map((pod) => `old pod "${pod}" to stop`),
    ...(ranOutOfTime ? ["the health checks to finish"] : []),
  ];
}

/** Returns whether the log shows that a load fails. */
function failsToLoad({ diagnostics }: Diagnosis): boolean {
  return diagnostics.some(
    ({ severity, code }) => severity === "error" && code === "unloaded-collection",
  );
}

/** Milvus refuses to load a segment that would exceed its memory limit, so too low a limit needn't cause a kill. */
function isStarved(diagnosis: Diagnosis): boolean {
  const lacksMemory = diagnosis.diagnostics.some(({ code }) => code === "exhausted-memory");
  return lacksMemory && !diagnosis.stopping && nameUnfinished(diagnosis).length > 0;
}

/** Returns whether a collection is further in its load than it was `earlier`. */
function hasAdvanced({ collections }: Diagnosis, earlier: Diagnosis | undefined): boolean {
  const loads = earlier?.collections?.loading ?? [];
  if (loads.some(({ name }) => collections?.loaded.includes(name))) return true;

  const percents = new Map(loads.map(({ name, percent }) => [name, percent]));
  return (collections?.loading ?? []).some(
    ({ name, percent = 0 }) => percent > (percents.get(name) ?? 100),
  );
}

/** Returns whether only loads are left that the log has shown to fail, both before the edit and now. */
function isStuckAsBefore(diagnosis: Diagnosis, before: Diagnosis | undefined): boolean {
  if (before === undefined || !failsToLoad(before) || !failsToLoad(diagnosis)) return false;

  const earlier = nameUnfinished(before);
  return !diagnosis.stopping && nameUnfinished(diagnosis).every((name) => earlier.includes(name));
}

async function showProgress(
  { output }: Session,
  { diagnosis, awaited }: Ending,
  seconds: number,
): Promise<void> {
  const unfinished = nameUnfinished(diagnosis);
  const whole = diagnosis.collections?.loaded.filter((name) => !unfinished.includes(name)) ?? [];
  const causes = withoutApplications(diagnosis)
    .diagnostics.filter(({ severity }) => severity === "error")
    .map(({ code, message }): Cause => ({ component: code, reason: message }));

  await output.progress({ ready: whole, waiting: awaited, causes, steps: [] }, seconds);
}

/** Runs the steps of a plan, and waits until the workloads are ready. */

import { listed } from "../../base/text/lists.ts";
import { isCrash } from "../cluster/condition.ts";
import { type Environment, Failure, Interruption } from "../cluster/tools.ts";
import { BreakdownWatch, explain } from "./breakdown.ts";
import type { Installer, Progress } from "./installer.ts";
import { executeStep } from "./steps/execute.ts";
import { printStep } from "./steps/print.ts";
import type { Step } from "./steps/step.ts";

export interface Listener {
  onStep(text: string): void;
  onProgress(progress: Progress): Promise<void>;
  /** A step goes on, and no workload waits. Only a terminal shows that. */
  readonly onTick?: (() => void) | undefined;
  /** Nothing has become ready for a while. */
  onStall(): Promise<void>;
}

/** The workloads were not ready within `--timeout`. */
export class Timeout extends Failure {}

const pollSeconds = 2;
const stallSeconds = 90;
/** A wait of many minutes outlasts a few failed requests. */
const mostFailures = 3;

export class Run {
  readonly #installer: Installer;
  readonly #environment: Environment;
  readonly #listener: Listener;
  readonly #breakdowns: BreakdownWatch;
  readonly #reverts: boolean;

  /** A run that can't revert has no reason to give up on a slow start before its time limit. */
  constructor(
    installer: Installer,
    environment: Environment,
    listener: Listener,
    breakdowns = new BreakdownWatch(),
    reverts = false,
  ) {
    this.#reverts = reverts;
    this.#breakdowns = breakdowns;
    this.#installer = installer;
    this.#environment = environment;
    this.#listener = listener;
  }

  /** The caller holds the lock. */
  async carryOut(steps: readonly Step[]): Promise<void> {
    for (const step of steps) {
      if (step.needsReadyCluster) await this.wait(true);
      await this.runStep(step);
    }
    await this.wait(true);
  }

  /** Throws a `Breakdown` if a replica can't start, and a `Timeout` at the time limit. */
  async wait(holdsLock: boolean): Promise<void> {
    const { machine, seconds } = this.#environment;
    const deadline = machine.now() + seconds;
    let [stalledAt, mostReady] = [machine.now() + stallSeconds, 0];

    for (;;) {
      const progress = await this.#progress();
      await this.#report(progress);
      if (progress.waiting.length === 0) return;

      const repairs = holdsLock ? progress.steps : [];
      for (const step of repairs) await this.runStep(step);
      if (repairs.length === 0) await this.#judge(progress);

      if (machine.now() >= deadline)
        throw new Timeout(
          `timed out after ${seconds} seconds waiting for ${progress.waiting.join(", ")} to become ready`,
        );
      if (progress.ready.length > mostReady)
        [stalledAt, mostReady] = [machine.now() + stallSeconds, progress.ready.length];
      if (machine.now() >= stalledAt) {
        await this.#listener.onStall();
        stalledAt = machine.now() + stallSeconds;
      }
      await this.pause();
    }
  }

  /** Looks once at workloads that were ready, and returns whether a replica has crashed. Throws as `wait` does. */
  async isCrashing(): Promise<boolean> {
    const progress = await this.#glance();
    if (progress === undefined) return false;

    await this.#report(progress);
    const crashes = progress.causes?.filter(({ fault }) => isCrash(fault)) ?? [];
    const now = this.#environment.machine.now();
    await this.#breakdowns.judge({ ...progress, causes: crashes, obstacle: undefined }, now);
    return crashes.length > 0;
  }

  async pause(seconds = pollSeconds): Promise<void> {
    await this.#environment.machine.wait(seconds);
    if (this.#environment.user.interruption.aborted) throw new Interruption();
  }

  /** The caller holds the lock. */
  async runStep(step: Step): Promise<void> {
    await this.#installer.lock.check();
    this.#listener.onStep(printStep(step));
    this.#installer.forgetProgress?.();
    this.#breakdowns.noteStep(this.#environment.machine.now());

    if (step.action === "start-services" || this.#listener.onTick) await this.#watch(step);
    else await executeStep(this.#installer.tools, step);
  }

  /** Runs a step, and reports the progress until it ends. */
  async #watch(step: Step): Promise<void> {
    const stop = new AbortController();
    let isOver = false;
    const running = executeStep(this.#installer.tools, step, stop.signal);
    const end = Promise.allSettled([running]).then(() => {
      isOver = true;
    });

    try {
      while (!isOver) {
        await Promise.race([end, this.#environment.machine.wait(pollSeconds)]);
        if (isOver) break;

        const progress = step.action === "start-services" ? await this.#glance() : undefined;
        if (!progress?.waiting.length) this.#listener.onTick?.();
        if (progress === undefined) continue;
        await this.#report(progress);
        await this.#judge(progress);
      }
    } finally {
      stop.abort();
      await end;
    }

    try {
      await running;
    } catch (error) {
      const isFailedStart = error instanceof Failure && step.action === "start-services";
      throw (isFailedStart && (await this.#explainFailedStart())) || error;
    }
  }

  /** Compose gives up by itself on a container that the engine can't start, or won't start again. */
  async #explainFailedStart(): Promise<Failure | undefined> {
    const progress = await this.#glance();
    const cause = progress?.causes?.find(({ isPermanent, staysDown }) => isPermanent || staysDown);
    if (progress === undefined || cause === undefined) return undefined;

    await this.#report(progress);
    return await explain(cause, "can't start");
  }

  async #judge(progress: Progress): Promise<void> {
    const now = this.#environment.machine.now();
    await this.#breakdowns.judge(progress, now);
    if (this.#reverts && progress.waiting.length > 0)
      this.#breakdowns.judgeStall(`${listed(progress.waiting)} didn't become ready`, now);
  }

  async #report(progress: Progress): Promise<void> {
    this.#breakdowns.note(progress, this.#environment.machine.now());
    await this.#listener.onProgress(progress);
  }

  /** A request can fail because the step replaces a container at that moment. That must not end the step. */
  async #glance(): Promise<Progress | undefined> {
    try {
      return await this.#installer.progress();
    } catch (error) {
      if (error instanceof Failure) return undefined;
      throw error;
    }
  }

  async #progress(): Promise<Progress> {
    for (let failures = 1; ; failures += 1) {
      try {
        return await this.#installer.progress();
      } catch (error) {
        if (!(error instanceof Failure) || failures === mostFailures) throw error;
        await this.pause();
      }
    }
  }
}

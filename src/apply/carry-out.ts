/** Runs the steps of a plan, and waits until the workloads are ready. */

import { type Environment, Failure, Interruption } from "../running/tools.ts";
import type { Installer, Progress, Step } from "./installer.ts";

export interface Listener {
  onStep(text: string): void;
  onProgress(progress: Progress): void;
  /** Nothing has become ready for a while. */
  onStall(): Promise<void>;
}

const pollSeconds = 2;
const stallSeconds = 90;
/** A wait of many minutes outlasts a few failed requests. */
const mostFailures = 3;

export class Run {
  readonly #installer: Installer;
  readonly #environment: Environment;
  readonly #listener: Listener;

  constructor(installer: Installer, environment: Environment, listener: Listener) {
    this.#installer = installer;
    this.#environment = environment;
    this.#listener = listener;
  }

  /** The caller holds the lock. */
  async carryOut(steps: readonly Step[]): Promise<void> {
    for (const step of steps) {
      if (step.needsReadyCluster) await this.wait(true);
      await this.#run(step);
    }
    await this.wait(true);
  }

  /** Throws a `Failure` at the time limit. */
  async wait(holdsLock: boolean): Promise<void> {
    const { machine, seconds } = this.#environment;
    const deadline = machine.now() + seconds;
    let [stalledAt, mostReady] = [machine.now() + stallSeconds, 0];

    for (;;) {
      const progress = await this.#progress();
      this.#listener.onProgress(progress);
      if (progress.waiting.length === 0) return;
      if (holdsLock) for (const step of progress.steps) await this.#run(step);

      if (machine.now() >= deadline)
        throw new Failure(`not ready after ${seconds} seconds: ${progress.waiting.join(", ")}`);
      if (progress.ready.length > mostReady)
        [stalledAt, mostReady] = [machine.now() + stallSeconds, progress.ready.length];
      if (machine.now() >= stalledAt) {
        await this.#listener.onStall();
        stalledAt = machine.now() + stallSeconds;
      }
      await this.pause();
    }
  }

  async pause(): Promise<void> {
    await this.#environment.machine.wait(pollSeconds);
    if (this.#environment.user.interruption.aborted) throw new Interruption();
  }

  async #run(step: Step): Promise<void> {
    await this.#installer.lock.check();
    this.#listener.onStep(step.text);
    await step.run();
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

/** Runs the stages of a job in order, and shows how far it is. */

import type { Printer } from "../apply/flow/request.ts";
import { type Environment, Failure, Interruption } from "../cluster/tools.ts";
import type { Job } from "./job.ts";

/** A log gets a line this often while a stage goes on. */
const repeatSeconds = 15;

/** The same command would fail again, because it doesn't fit the cluster or its unfinished job. */
export class Unsuited extends Failure {}

export class Runner {
  readonly #environment: Environment;
  readonly #output: Printer;
  readonly #began: number;
  #job: Job | undefined;
  #step = "";
  #amount = "";
  #printedAt = 0;

  constructor(environment: Environment, output: Printer) {
    this.#environment = environment;
    this.#output = output;
    this.#began = environment.machine.now();
  }

  async run(job: Job): Promise<void> {
    this.#job = job;
    let hasFailed = true;
    try {
      const stages = await job.open();
      for (const [index, stage] of stages.entries()) {
        this.#stopIfInterrupted();
        if (await stage.isDone?.()) continue;

        await job.checkLock();
        this.#step = `${index + 1} of ${stages.length}: ${stage.name}`;
        this.#amount = "";
        this.#print();
        await stage.run(this.#step);
      }
      hasFailed = false;
    } finally {
      await job.close(hasFailed);
    }
  }

  /** Throws if the running job has lost its lock. */
  async checkLock(): Promise<void> {
    await this.#job?.checkLock();
  }

  showAmount(amount: string): void {
    this.#amount = amount && `, ${amount}`;
    this.#repeat();
  }

  async pause(seconds: number): Promise<void> {
    await this.#environment.machine.wait(seconds);
    this.#stopIfInterrupted();
    this.#repeat();
  }

  /** A terminal shows the line in place. */
  #repeat(): void {
    if (this.#step === "") return;
    if (this.#output.style.columns !== undefined) this.#output.activity(this.#describe());
    else if (this.#environment.machine.now() >= this.#printedAt + repeatSeconds) this.#print();
  }

  #print(): void {
    this.#printedAt = this.#environment.machine.now();
    this.#output.print(`${this.#describe()}\n`);
  }

  #describe(): string {
    const time = formatMinutes(this.#environment.machine.now() - this.#began);
    return `[${time}] Step ${this.#step}${this.#amount}`;
  }

  #stopIfInterrupted(): void {
    if (this.#environment.user.interruption.aborted) throw new Interruption();
  }
}

/** Returns a duration such as `2:05`. */
export function formatMinutes(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, "0")}`;
}

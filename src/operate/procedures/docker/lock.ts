/**
 * The lock of a job on Docker, and the marker that stores its progress. Both are containers that never start, as
 * targets/shared/scripts/docker/lock.sh describes.
 */

import {
  holderOf,
  isRunOver,
  labelProcess,
  lockRefusal,
  readProjectRun,
  utcTime,
} from "../../apply/locks.ts";
import { type Engine, reportsOnlyAbsence } from "../../cluster/docker/engine.ts";
import type { Inspected } from "../../cluster/docker/objects.ts";
import { procedureInMarkers } from "../../cluster/procedures.ts";
import { Failure, failureOf } from "../../cluster/tools.ts";

type Labels = Readonly<Record<string, string>>;

const removalAttempts = 5;

export class ProjectJobLock {
  /** Whether this job has begun to change the cluster, also in an earlier run. */
  isUnfinished = false;
  /** The last step that was recorded. */
  step = "";
  /** What the next run must know. `record` stores it. */
  note = "";
  /** Docker refuses to remove these volumes while the job is unfinished. */
  readonly keptVolumes = new Set<string>();
  readonly #engine: Engine;
  readonly #project: string;
  readonly #image: string;
  #labels: Labels | undefined;
  #id: string | undefined;
  #markers: readonly string[] = [];
  #number = 0;

  constructor(engine: Engine, project: string, image: string) {
    this.#engine = engine;
    this.#project = project;
    this.#image = image;
  }

  /** The options of a helper container. Docker refuses to start it once the lock is gone. */
  get fence(): readonly string[] {
    if (this.#id === undefined) throw new Error("a helper needs the lock");
    return [this.helperLabel, `--volumes-from=${this.#id}`];
  }

  /** The option by which the next run finds a helper that this one has left behind. */
  get helperLabel(): string {
    return `--label=milvusc.helper=${this.#project}`;
  }

  /** The advice for a job that can't be finished. */
  get unlockAdvice(): string {
    return `Only if you have finished it by hand, run: docker rm ${this.#project}-milvusc-job-${this.#number}`;
  }

  /** Throws if a run holds the lock, or if another job is unfinished. The command `finish` finishes this one. */
  async take(job: string, finish: string): Promise<void> {
    const { tools, program } = this.#engine;
    const { environment } = tools;
    const other = await this.#refuseLocked(job);
    if (other) await tools.read([program, "rm", "--volumes", other.Id]);

    this.#labels = {
      job,
      finish,
      holder: holderOf(environment),
      since: utcTime(environment),
    };
    const process = String(labelProcess(environment)["milvusc.process"]);
    try {
      this.#id = await this.#create("lock", { lock: this.#project, step: "checks", process });
    } catch (error) {
      if (error instanceof Failure) await this.#refuseLocked(job);
      throw error;
    }

    await this.#readJob(job);
    await this.removeHelpers();
  }

  /** Throws if this run has lost the lock. */
  async check(): Promise<void> {
    if (!(await this.isHeld()))
      throw new Failure(`this run no longer holds the lock on project "${this.#project}"`);
  }

  async isHeld(): Promise<boolean> {
    return this.#id !== undefined && (await this.#list("lock")).some(({ Id }) => Id === this.#id);
  }

  /** Marks the job as unfinished at this step. Call it before the step changes anything. */
  async record(step: string, finish?: string): Promise<void> {
    // The answer to the request may get lost, although Docker has created the marker.
    this.isUnfinished = true;
    this.#number += 1;
    const number = String(this.#number);
    const marker = await this.#create(
      `job-${number}`,
      { unfinished: this.#project, number, step, note: this.note, ...(finish && { finish }) },
      `--volumes-from=${this.#id}`,
      ...[...this.keptVolumes].map((volume) => `--volume=${volume}:/kept/${volume}:ro`),
    );
    await this.#removeMarkers();
    this.#markers = [marker];
    this.step = step;
  }

  /** Marks the job as finished. */
  async finish(): Promise<void> {
    await this.check();
    await this.#removeMarkers();
    this.isUnfinished = false;
  }

  /** Removes the containers that this run, or an interrupted one, has started for itself. */
  async removeHelpers(): Promise<void> {
    const { tools, program } = this.#engine;
    for (let attempt = 0; ; attempt += 1) {
      const helpers = (await this.#list("helper")).map(({ Id }) => Id);
      await this.check();
      if (helpers.length === 0) return;
      if (attempt === removalAttempts)
        throw new Failure("couldn't remove the helper containers of an earlier run", helpers);

      // Docker refuses this while it removes such a container by itself.
      const { status } = await tools.attempt([program, "rm", "--force", "--volumes", ...helpers]);
      if (status !== 0) await tools.environment.machine.wait(1);
    }
  }

  /** Does nothing unless this run holds the lock. The marker of an unfinished job stays. */
  async release(): Promise<void> {
    if (this.#labels === undefined) return;
    const { tools, program } = this.#engine;
    const id = this.#id ?? (await this.#list("lock")).find((lock) => this.#isOwn(lock))?.Id;
    if (id === undefined) return;

    const command = [program, "rm", "--volumes", id];
    const ended = await tools.attempt(command);
    if (ended.status !== 0 && !reportsOnlyAbsence(ended.errors.split("\n")))
      throw failureOf(command, ended);
  }

  #isOwn(lock: Inspected): boolean {
    const { environment } = this.#engine.tools;
    const { holder, processId } = readProjectRun(lock);
    return holder === holderOf(environment) && processId === environment.user.processId;
  }

  /** Returns the lock of a run that has ended, if there is one. */
  async #refuseLocked(job: string): Promise<Inspected | undefined> {
    const [[lock], markers] = await Promise.all([this.#list("lock"), this.#listMarkers()]);
    this.#refuseOtherJob(job, markers);

    const run = readProjectRun(lock);
    if (lock === undefined || this.#isOwn(lock) || isRunOver(run, this.#engine.tools.environment))
      return lock;
    throw this.#refusal([lock, ...markers], false, run.id);
  }

  /** A backup changes no data, so it need not be finished. */
  #refuseOtherJob(job: string, [newest]: readonly Inspected[]): void {
    if (newest && ![job, "backup"].includes(readLabel(newest, "job")))
      throw this.#refusal([newest], true, undefined);
  }

  #refusal(markers: readonly Inspected[], isUnfinished: boolean, run: string | undefined): Failure {
    const procedure = { job: "job", ...procedureInMarkers(markers, this.#project), isUnfinished };
    const { reason, remedy } = lockRefusal(this.#project, procedure, run);
    return new Failure(reason, [...remedy, "Nothing was changed."]);
  }

  async #readJob(job: string): Promise<void> {
    const markers = await this.#listMarkers();
    this.#refuseOtherJob(job, markers);

    const [newest] = markers;
    this.#markers = markers.map(({ Id }) => Id);
    this.#number = newest ? Number(readLabel(newest, "number")) : 0;
    if (newest === undefined || readLabel(newest, "job") !== job) return;
    this.isUnfinished = true;
    this.step = readLabel(newest, "step");
    this.note = readLabel(newest, "note");
  }

  /** The newest comes first. */
  async #listMarkers(): Promise<readonly Inspected[]> {
    const numberOf = (marker: Inspected): number => Number(readLabel(marker, "number"));
    return (await this.#list("unfinished")).toSorted((a, b) => numberOf(b) - numberOf(a));
  }

  /** The oldest goes first, so that an interruption never leaves it as the newest. */
  async #removeMarkers(): Promise<void> {
    const { tools, program } = this.#engine;
    for (const id of this.#markers.toReversed()) await tools.read([program, "rm", "--volumes", id]);
    this.#markers = [];
  }

  #list(kind: "lock" | "unfinished" | "helper"): Promise<readonly Inspected[]> {
    return this.#engine.containers(`milvusc.${kind}=${this.#project}`);
  }

  /** Docker refuses a second container of the same name. */
  async #create(name: string, labels: Labels, ...options: readonly string[]): Promise<string> {
    const { tools, program } = this.#engine;
    const start = [program, "create", `--name=${this.#project}-milvusc-${name}`];
    const ended = await tools.attempt([
      ...start,
      ...Object.entries({ ...this.#labels, ...labels }).map(
        ([key, value]) => `--label=milvusc.${key}=${value}`,
      ),
      ...[...options, "--network=none", "--entrypoint=true", this.#image, "marker"],
    ]);
    if (ended.status !== 0) throw failureOf(start, ended);
    return ended.output.trim();
  }
}

function readLabel({ Config }: Inspected, name: string): string {
  return Config?.Labels?.[`milvusc.${name}`] ?? "";
}

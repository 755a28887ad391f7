/**
 * The lock on Docker, and the marker that stores the progress of a job. Both are containers that never start, as
 * targets/shared/scripts/docker/lock.sh describes.
 */

import { type Engine, reportsOnlyAbsence } from "../../cluster/docker/engine.ts";
import { type Inspected, projectLabel, readImages } from "../../cluster/docker/objects.ts";
import { procedureInMarkers } from "../../cluster/procedures.ts";
import { type Environment, Failure, failureOf } from "../../cluster/tools.ts";
import type { Lock, Refusal } from "../installer.ts";
import {
  applyJob,
  holderOf,
  isRunOver,
  type LockedJob,
  type LockState,
  labelProcess,
  readProjectRun,
  refuseLocked,
  throwIfRefused,
  utcTime,
} from "../locks.ts";
import { pullImage } from "./images.ts";

type Labels = Readonly<Record<string, string>>;

const removalAttempts = 5;

/** Returns undefined if the project has no lock and no unfinished job. */
export function parseProjectLock(
  lock: Inspected | undefined,
  markers: readonly Inspected[],
  project: string,
  environment: Environment,
): LockState | undefined {
  // A backup changes no data, so it need not be finished.
  const unfinished = markers.filter((marker) => readLabel(marker, "job") !== "backup");
  const procedure = procedureInMarkers([...(lock ? [lock] : []), ...unfinished], project);
  if (procedure === undefined) return undefined;

  const run = readProjectRun(lock);
  const isOver = isRunOver(run, environment);
  const [job = procedure.job, from] = procedure.job.split(" from ");
  return { procedure, job, from: procedure.isUnfinished ? from : undefined, run: run.id, isOver };
}

export class ProjectLock implements Lock {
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
  readonly #images: readonly string[];
  #image = "";
  #labels: Labels | undefined;
  #id: string | undefined;
  #markers: readonly string[] = [];
  #number = 0;

  /** The containers never start, so any of the `images` will do. */
  constructor(engine: Engine, project: string, images: readonly string[]) {
    this.#engine = engine;
    this.#project = project;
    this.#images = images;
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

  async refusal(job = applyJob): Promise<Refusal | undefined> {
    return (await this.#inspect(job)).refusal;
  }

  /** Throws if a run holds the lock, or if another job is unfinished. */
  async take(job = applyJob): Promise<void> {
    const { tools, program } = this.#engine;
    const { environment } = tools;
    const { lock, refusal } = await this.#inspect(job);
    throwIfRefused(refusal);
    if (lock) await tools.read([program, "rm", "--volumes", lock.Id]);

    const process = labelProcess(environment);
    const [holder, since] = [holderOf(environment), utcTime(environment)];
    this.#image ||= await this.#chooseImage();
    this.#labels = { job: job.name, finish: job.finish, holder, since };
    try {
      this.#id = await this.#create("lock", { lock: this.#project, step: job.step, process });
    } catch (error) {
      if (error instanceof Failure) throwIfRefused(await this.refusal(job));
      throw error;
    }

    await this.#readJob(job);
    if (job !== applyJob || lock) await this.removeHelpers();
  }

  /** Prefers an image that the engine has, because the program may name one that does not exist. */
  async #chooseImage(): Promise<string> {
    const engine = this.#engine;
    const missing = await engine.findMissingImages(this.#images);
    const present = this.#images.find((name) => !missing.includes(name));
    if (present !== undefined) return present;

    const containers = await engine.containers(`${projectLabel}=${this.#project}`);
    const [used] = await readImages(containers, (references) => engine.images(references));
    if (used !== undefined) return used.Id;

    const [image] = missing;
    if (image === undefined)
      throw new Failure(
        "milvusc needs an image to create its lock container, but the Compose files don't list any",
      );
    throwIfRefused(await pullImage(engine, image));
    return image;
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
    [this.#id, this.#labels] = [undefined, undefined];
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

  async #inspect(job: LockedJob): Promise<{
    lock: Inspected | undefined;
    markers: readonly Inspected[];
    refusal: Refusal | undefined;
  }> {
    const [[lock], markers] = await Promise.all([this.#list("lock"), this.#listMarkers()]);
    const state = parseProjectLock(lock, markers, this.#project, this.#engine.tools.environment);
    if (state === undefined) return { lock, markers, refusal: undefined };

    const isOver = state.isOver || (lock !== undefined && this.#isOwn(lock));
    const continuesJob = state.procedure.job === job.name;
    return {
      lock,
      markers,
      refusal: refuseLocked(this.#project, { ...state, isOver }, continuesJob),
    };
  }

  /** Another job may have begun and been interrupted between the first look and the lock. */
  async #readJob(job: LockedJob): Promise<void> {
    const { markers, refusal } = await this.#inspect(job);
    throwIfRefused(refusal);

    const [newest] = markers;
    this.#markers = markers.map(({ Id }) => Id);
    this.#number = newest ? Number(readLabel(newest, "number")) : 0;
    if (newest === undefined || readLabel(newest, "job") !== job.name) return;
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
    const command = [
      ...start,
      ...Object.entries({ ...this.#labels, ...labels }).map(
        ([key, value]) => `--label=milvusc.${key}=${value}`,
      ),
      ...[...options, "--network=none", "--entrypoint=true", this.#image, "marker"],
    ];
    const ended = await tools.attempt(command);
    if (ended.status !== 0) throw failureOf(start, ended);
    return ended.output.trim();
  }
}

function readLabel({ Config }: Inspected, name: string): string {
  return Config?.Labels?.[`milvusc.${name}`] ?? "";
}

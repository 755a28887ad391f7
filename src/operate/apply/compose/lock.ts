/** Takes the container that targets/shared/scripts/docker/lock.sh describes. */

import type { Engine } from "../../cluster/docker/engine.ts";
import { type Inspected, projectLabel, readImages } from "../../cluster/docker/objects.ts";
import { procedureInMarkers } from "../../cluster/procedures.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Lock, Refusal } from "../installer.ts";
import {
  finish,
  holderOf,
  isRunOver,
  job,
  labelProcess,
  lockRefusal,
  readProjectRun,
  utcTime,
} from "../locks.ts";
import { refuseImage } from "./images.ts";

export class ProjectLock implements Lock {
  readonly #engine: Engine;
  readonly #project: string;
  readonly #images: readonly string[];
  /** The labels by which this run knows its own lock. */
  #labels: Readonly<Record<string, string>> | undefined;

  /** The container never starts, so any of the `images` will do. */
  constructor(engine: Engine, project: string, images: readonly string[]) {
    this.#engine = engine;
    this.#project = project;
    this.#images = images;
  }

  async refusal(): Promise<Refusal | undefined> {
    return (await this.#read()).refusal;
  }

  async take(): Promise<void> {
    const { tools, program } = this.#engine;
    const { environment } = tools;
    const { lock, refusal } = await this.#read();
    if (refusal) throw new Failure(refusal.reason, refusal.remedy);
    if (lock) await tools.read([program, "rm", "--volumes", lock.Id]);

    const image = await this.#chooseImage();
    this.#labels = {
      "milvusc.lock": this.#project,
      "milvusc.job": job,
      "milvusc.finish": finish,
      "milvusc.step": "apply the files",
      "milvusc.holder": holderOf(environment),
      "milvusc.since": utcTime(environment),
      ...labelProcess(environment),
    };
    const labels = Object.entries(this.#labels).map(([key, value]) => `--label=${key}=${value}`);
    try {
      // The engine refuses a second container of this name. It may pull the image first.
      await tools.change([
        ...[program, "create", `--name=${this.#project}-milvusc-lock`, ...labels],
        ...["--network=none", "--entrypoint=true", image, "marker"],
      ]);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      const isPull = error.details.some((line) =>
        /Unable to find image|Trying to pull|short-name/.test(line),
      );
      const cause = (await this.refusal()) ?? (isPull ? refuseImage(image, error) : undefined);
      throw cause ? new Failure(cause.reason, cause.remedy) : error;
    }
  }

  /** Prefers an image that the engine has, because the program may name one that does not exist. */
  async #chooseImage(): Promise<string> {
    const engine = this.#engine;
    const missing = await engine.findMissingImages(this.#images);
    const present = this.#images.find((name) => !missing.includes(name));
    if (present !== undefined) return present;

    const containers = await engine.containers(`${projectLabel}=${this.#project}`);
    const [used] = await readImages(containers, (references) => engine.images(references));
    const image = used?.Id ?? missing[0];
    if (image === undefined)
      throw new Failure(
        "milvusc needs an image to create its lock container, but the Compose files don't list any",
      );
    return image;
  }

  async check(): Promise<void> {
    if (this.#isOwn((await this.#read()).lock)) return;
    throw new Failure(`this run no longer holds the lock on project "${this.#project}"`);
  }

  async release(): Promise<void> {
    const { tools, program } = this.#engine;
    const lock = this.#labels && (await this.#read()).lock;
    if (lock && this.#isOwn(lock)) await tools.read([program, "rm", "--volumes", lock.Id]);
  }

  #isOwn(lock: Inspected | undefined): boolean {
    const labels = Object.entries(this.#labels ?? {});
    return (
      labels.length > 0 && labels.every(([key, value]) => lock?.Config?.Labels?.[key] === value)
    );
  }

  async #read(): Promise<{ lock: Inspected | undefined; refusal: Refusal | undefined }> {
    const { environment } = this.#engine.tools;
    const project = this.#project;
    const [locks, jobs] = await Promise.all([
      this.#engine.containers(`milvusc.lock=${project}`),
      this.#engine.containers(`milvusc.unfinished=${project}`),
    ]);
    const [lock] = locks;

    // A backup changes no data, so it need not be finished.
    const unfinished = jobs.filter(({ Config }) => Config?.Labels?.["milvusc.job"] !== "backup");
    const procedure = procedureInMarkers([...locks, ...unfinished], project);
    if (procedure === undefined) return { lock, refusal: undefined };

    const run = readProjectRun(lock);
    const isOver = this.#isOwn(lock) || isRunOver(run, environment);
    const isFree = isOver && !procedure.isUnfinished;
    return { lock, refusal: isFree ? undefined : lockRefusal(project, procedure, run.id) };
  }
}

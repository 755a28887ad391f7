/**
 * Defines `Site`: the Compose project on which a job works. The project may also have an application, so a job only
 * stops and removes the containers of the cluster's own services.
 */

import { finalStopSeconds } from "../../../../targets/shared/steps.ts";
import { projectVariables } from "../../../review/changes/procedures/compose-variables.ts";
import type { View } from "../../../view/view.ts";
import { ProjectLock } from "../../apply/compose/lock.ts";
import { catchFailure } from "../../apply/flow/session.ts";
import type { Engine } from "../../cluster/docker/engine.ts";
import { type Inspected, labelOf, projectLabel } from "../../cluster/docker/objects.ts";
import { type Command, Failure } from "../../cluster/tools.ts";
import { ownServices } from "../../platforms/compose/docker.ts";
import type { JobRun } from "../job.ts";

export type MilvusState = "running" | "started, but not healthy" | "down";

export class Site {
  readonly run: JobRun;
  readonly engine: Engine;
  readonly project: string;
  readonly lock: ProjectLock;
  /** The only services that the job may stop or remove. */
  readonly services: readonly string[];
  /** The image of Milvus. It has bash and GNU's tools, and Docker already has it. */
  readonly helperImage: string;
  /** The project in which Milvus runs by now. A migration can rename it. */
  milvusProject: string;
  /** What cleans up after the checks or the current step, if the run ends before the next step. */
  readonly undo: (() => Promise<unknown> | undefined)[] = [];
  readonly #views: readonly View[];
  /** The command that Docker may still be carrying out. */
  #stopping: Command | undefined;
  #lastStart: string | undefined;

  /** `views` are the versions of the cluster's files. The first one has the image for helpers. */
  constructor(run: JobRun, engine: Engine, project: string, views: readonly [View, ...View[]]) {
    this.run = run;
    this.engine = engine;
    this.project = project;
    this.milvusProject = project;
    this.services = ownServices(...views);
    this.helperImage = projectVariables(views[0]).helper_image;
    this.lock = new ProjectLock(engine, project, [this.helperImage]);
    this.#views = views;
  }

  async open(job: string): Promise<void> {
    await this.pullMissing([this.helperImage]);
    await this.lock.take({ name: job, finish: this.run.command, step: "checks" });
  }

  /** Records a step that changes the cluster. */
  async enter(step: string): Promise<void> {
    this.undo.length = 0;
    await this.lock.record(step);
  }

  /** Cleans up, releases the lock, and says whether Milvus runs. It never throws a `Failure`. */
  async close(): Promise<void> {
    const { lock, run } = this;
    const cleanUp = async (): Promise<void> => {
      if (!(await lock.isHeld())) return;
      await lock.removeHelpers();
      // Docker goes on with a stop that was interrupted, and ignores a start until that is over.
      if (this.#stopping) await this.engine.tools.attempt(this.#stopping);
      for (const undo of this.undo) await undo();
    };
    for (const work of [cleanUp, () => lock.release()]) {
      const failure = await catchFailure(work());
      if (failure) run.print(`Cleanup failed, and the next run will retry it: ${failure.message}`);
    }

    const report = async (): Promise<void> => run.print(`Milvus is ${await this.readState()}.`);
    if (await catchFailure(report()))
      run.print("Couldn't find out from Docker whether Milvus is running.");
  }

  /** An image that Compose has built has the labels of its project and service too, but not `oneoff`. */
  async containers(
    services: readonly string[] = this.services,
    project: string = this.project,
  ): Promise<readonly Inspected[]> {
    return (await this.engine.containers(`${projectLabel}=${project}`)).filter(
      (container) =>
        labelOf(container, "oneoff") === "False" &&
        services.includes(String(labelOf(container, "service"))),
    );
  }

  /** Returns the containers to which clients connect. */
  milvusContainers(): Promise<readonly Inspected[]> {
    const services = this.#views.map((view) => projectVariables(view).milvus);
    return this.containers(services, this.milvusProject);
  }

  async readState(): Promise<MilvusState> {
    return stateOf(await this.milvusContainers());
  }

  /** Returns whether all that a search needs is running. A proxy is healthy without a query node. */
  async isServing(): Promise<boolean> {
    if ((await this.readState()) !== "running") return false;

    for (const role of ["mixcoord", "querynode", "streamingnode"]) {
      const services = this.#listRoles(role);
      const containers = await this.containers(services);
      // The other version of an upgrade may lack the role.
      const isNeeded = containers.length > 0 || (role === "querynode" && services.length > 0);
      if (isNeeded && stateOf(containers) !== "running") return false;
    }
    return true;
  }

  /**
   * Stops Milvus, and then its data stores. Milvus gets little time, since a loaded node would wait for a successor
   * until its grace period ends. Each acknowledged row is in the queue, so the kill loses none.
   */
  async stop(): Promise<void> {
    const roles = this.#listRoles("");
    const others = this.services.filter((service) => !roles.includes(service));
    await this.#stop(roles, "-t", String(finalStopSeconds));
    await this.#stop(others);
  }

  /** Stops the cluster, and notes when Milvus last started, for `requireStopped`. */
  async stopForCopy(): Promise<void> {
    await this.stop();
    this.#lastStart = startsOf(await this.milvusContainers());
  }

  async requireStopped(): Promise<void> {
    const containers = await this.milvusContainers();
    if (stateOf(containers) !== "down" || startsOf(containers) !== this.#lastStart)
      throw new Failure("something started Milvus while its data was being copied");
  }

  /** Removes the containers of these services, but no named volume or folder. */
  async remove(services: readonly string[]): Promise<void> {
    const { tools, program } = this.engine;
    const ids = (await this.containers(services)).map(({ Id }) => Id);
    await this.lock.check();
    if (ids.length === 0) return;
    await tools.change([program, "stop", ...ids]);
    await tools.change([program, "rm", "--volumes", ...ids]);
  }

  async pullMissing(images: readonly string[]): Promise<void> {
    const { tools, program } = this.engine;
    for (const image of await this.engine.findMissingImages([...new Set(images)])) {
      this.run.print(`Pulling image ${image}`);
      const { status, errors } = await tools.attemptLong([program, "pull", image]);
      if (status !== 0)
        throw new Failure(`Docker couldn't pull image ${image}`, [
          errors.trim(),
          "Fix the image's name, or load the image manually.",
        ]);
    }
  }

  async #stop(services: readonly string[], ...options: readonly string[]): Promise<void> {
    const ids = (await this.containers(services)).map(({ Id }) => Id);
    if (ids.length === 0) return;
    // These may be the containers that a run has started which took the lock over.
    await this.lock.check();
    this.#stopping = [this.engine.program, "stop", ...options, ...ids];
    await this.engine.tools.change(this.#stopping);
    this.#stopping = undefined;
  }

  /** Returns the services of Milvus whose role starts with `role`. */
  #listRoles(role: string): readonly string[] {
    return this.#views
      .flatMap(({ workloads }) => workloads)
      .filter(({ product, component }) => product === "milvus" && component.startsWith(role))
      .map(({ name }) => name)
      .filter((name) => this.services.includes(name));
  }
}

function stateOf(containers: readonly Inspected[]): MilvusState {
  const active = containers.filter(({ State }) =>
    /^(?:running|restarting)$/.test(`${State?.Status}`),
  );
  const isHealthy = ({ State }: Inspected): boolean =>
    State?.Status === "running" && (State.Health?.Status || "healthy") === "healthy";
  if (active.some(isHealthy)) return "running";
  return active.length > 0 ? "started, but not healthy" : "down";
}

function startsOf(containers: readonly Inspected[]): string {
  return containers
    .map(({ State }) => String(State?.StartedAt))
    .sort()
    .join();
}

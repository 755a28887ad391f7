/** The tasks that a script hands over to `apply`. src/operate/scripts/shell/steps.sh lists them. */

import { Failure } from "../../cluster/tools.ts";
import { createRun } from "../flow/finding.ts";
import { recordEnd, recordStart } from "../flow/record.ts";
import { catchFailure, isAgreed, requireSamePlan, tryOut } from "../flow/session.ts";
import type { Installer, Refusal } from "../installer.ts";
import { withEarlierRemnants } from "../kubernetes/operator/remnants.ts";
import type { Plan } from "../plan.ts";
import { replaceDefaultPassword } from "../secrets/root-password.ts";
import { type Procedure, type ProcedureSession, readSettledPlan } from "./cluster.ts";
import type { Copy } from "./state.ts";
import { noBaseline, takeBaseline } from "./verify.ts";

export class Declined extends Error {}

export class Refused extends Error {
  readonly refusals: readonly Refusal[];
  constructor(refusals: readonly Refusal[]) {
    super();
    this.refusals = refusals;
  }
}

export class Tasks {
  baseline = noBaseline;
  hasInstalled = false;
  readonly #cluster: ProcedureSession;
  readonly #procedure: Procedure;
  readonly #shown: Plan | undefined;
  /** The plan from before the script has applied anything. */
  #firstPlan: Plan | undefined;
  /** The ID with which the script holds the lock. */
  #run: string | undefined;
  #hasWritten = false;
  /** When the script has begun to start Milvus. */
  #startedAt: number | undefined;

  constructor(cluster: ProcedureSession, procedure: Procedure, shown: Plan | undefined) {
    this.#cluster = cluster;
    this.#procedure = procedure;
    this.#shown = shown;
    this.#firstPlan = shown;
  }

  /** Whether the script is starting Milvus. Its own commands do not say why a pod waits. */
  get isStarting(): boolean {
    return this.#startedAt !== undefined;
  }

  async run(task: string): Promise<void> {
    this.#run ??= (await this.#cluster.reader.readState()).lock?.run;
    if (task === "check") await this.#check();
    else if (task === "stop") await this.#prepareStop();
    else if (task === "write") await this.#write();
    else if (task === "install") await this.#install();
    else await this.#ask(task.replace(/^ask /, ""));
  }

  writeFiles(): void {
    const { builder, output } = this.#cluster;
    output.clearProgress();
    if (!this.#hasWritten) builder.writeFiles();
    this.#hasWritten = true;
  }

  async showStart(): Promise<void> {
    const { environment, installer, output } = this.#cluster;
    const waited = environment.machine.now() - (this.#startedAt ?? environment.machine.now());
    await catchFailure(installer.progress().then((progress) => output.progress(progress, waited)));
  }

  /** Shows the progress. Throws a `Failure` at the time limit. */
  async watchStart(): Promise<void> {
    const { request, environment, installer, output } = this.#cluster;
    const { machine, seconds } = environment;
    const waited = machine.now() - (this.#startedAt ?? machine.now());
    // A request can fail because the script replaces an object at that moment.
    await catchFailure(installer.progress().then((progress) => output.progress(progress, waited)));

    const hasLimit = !this.#procedure.isRolling || request.hasOwnTimeout;
    const isLate = this.#startedAt !== undefined && machine.now() > this.#startedAt + seconds;
    if (hasLimit && isLate)
      throw new Failure(`timed out after ${seconds} seconds waiting for Milvus to become ready`);
  }

  /** Another run may have begun or ended a procedure between the plan and the lock. */
  async #check(): Promise<void> {
    const { reader, state } = this.#cluster;
    const now = await reader.readState();
    requireSamePlan([state.roles, state.lock?.from], [now.roles, now.lock?.from]);
    await this.#requireSameCopies();
    if (this.#shown === undefined) return;

    const { fields, removed } = await this.#readAcceptedPlan();
    requireSamePlan([this.#shown.fields, this.#shown.removed], [fields, removed]);

    const refusals = await tryOut(this.#cluster);
    if (refusals.length > 0) throw new Refused(refusals);

    if (this.#procedure.isRolling) await this.#count();
  }

  /** On Docker, the script has created an empty volume for its own copy by now. */
  async #requireSameCopies(): Promise<void> {
    const { copies, reader } = this.#cluster;
    const isComplete = ({ state }: Copy): boolean => state !== "making";
    requireSamePlan(copies.filter(isComplete), (await reader.readCopies()).filter(isComplete));
  }

  /** Only now does the user know the downtime. A rollback has no estimate, and so no second question. */
  async #prepareStop(): Promise<void> {
    if (this.#cluster.state.lock?.procedure.isUnfinished) return;

    // The script of a move has no task `check`.
    if (this.#procedure.name === "move") await this.#requireSameCopies();

    const hasEstimate = this.#procedure.name !== "rollback";
    if (hasEstimate && !(await isAgreed(this.#cluster, "Stop Milvus now?"))) throw new Declined();
    await this.#count();
  }

  async #count(): Promise<void> {
    this.baseline = await takeBaseline(this.#cluster, this.#procedure);
  }

  async #ask(request: string): Promise<void> {
    const { environment, output } = this.#cluster;
    if (!environment.user.canAnswer)
      throw new Failure(`this step needs your confirmation, but there is no terminal: ${request}`);

    output.error(`\n${request}. When you're done, type "yes": `);
    if (!/^y(?:es)?$/i.test((await environment.user.answer()).trim())) throw new Declined();
  }

  async #write(): Promise<void> {
    // The stores were stopped when this run began, so the program is compared with them only now.
    this.#firstPlan ??= await this.#readAcceptedPlan();
    await recordStart(this.#cluster, this.#firstPlan);
    this.writeFiles();
    this.#startedAt = this.#cluster.environment.machine.now();
  }

  /** A script that lets `apply` start Milvus asks for this a second time at its end. */
  async #install(): Promise<void> {
    const { installer, reader, state } = this.#cluster;
    if (this.hasInstalled) return;
    this.#startedAt = undefined;
    this.writeFiles();
    const plan = await this.#readAcceptedPlan();
    await recordStart(this.#cluster, plan);

    const check = async (): Promise<void> => {
      if ((await reader.readState()).lock?.run !== this.#run)
        throw new Failure("this run no longer holds the lock on the cluster");
    };
    const underScript: Installer = {
      ...installer,
      lock: { ...installer.lock, check },
      progress: () => installer.progress(),
    };
    const run = createRun({ ...this.#cluster, installer: underScript });
    await run.carryOut(withEarlierRemnants(this.#firstPlan?.steps ?? [], plan.steps));

    // A Compose that was killed can leave a half-made container. That shows only once it runs.
    if (state.lock?.procedure.isUnfinished)
      await run.carryOut((await this.#readAcceptedPlan()).steps);
    if (this.#procedure.restores) await replaceDefaultPassword(this.#cluster);
    await recordEnd(this.#cluster);
    this.hasInstalled = true;
  }

  async #readAcceptedPlan(): Promise<Plan> {
    const plan = await readSettledPlan(this.#cluster, this.#procedure.settles ?? []);
    if (plan.refusals.length > 0) throw new Refused(plan.refusals);
    return plan;
  }
}

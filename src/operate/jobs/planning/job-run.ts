/** Gives a job what it needs of `apply`: the progress display, the questions, the row counts and the installation. */

import { contentOf } from "../../../review/repository/files/sources.ts";
import { createRun } from "../../apply/flow/finding.ts";
import { recordEnd, recordStart } from "../../apply/flow/record.ts";
import { catchFailure, isAgreed, requireSamePlan, tryOut } from "../../apply/flow/session.ts";
import type { Installer, Refusal } from "../../apply/installer.ts";
import { withEarlierRemnants } from "../../apply/kubernetes/operator/remnants.ts";
import type { Plan } from "../../apply/plan.ts";
import { rollbackMarker } from "../../apply/procedures/launch.ts";
import type { Copy } from "../../apply/procedures/state.ts";
import { seriesCodes } from "../../apply/refusals.ts";
import { replaceDefaultPassword } from "../../apply/secrets/root-password.ts";
import { hasUsers } from "../../apply/secrets/store.ts";
import { updateUsers } from "../../apply/users/update.ts";
import { Failure } from "../../cluster/tools.ts";
import type { JobRun } from "../job.ts";
import type { Runner } from "../runner.ts";
import {
  describeCopyTime,
  type Procedure,
  type ProcedureSession,
  readSettledPlan,
} from "./cluster.ts";
import { takeBaseline, withoutCount } from "./verify.ts";

export class Declined extends Error {}

export class Refused extends Error {
  readonly refusals: readonly Refusal[];
  constructor(refusals: readonly Refusal[]) {
    super();
    this.refusals = refusals;
  }
}

const pollSeconds = 3;

export class ProcedureRun implements JobRun {
  readonly session: ProcedureSession;
  readonly script: string | undefined;
  readonly command: string;
  baseline = withoutCount("an earlier run had already stopped Milvus");
  /** Whether Milvus has been started from the cluster file. */
  hasStarted = false;
  readonly #procedure: Procedure;
  readonly #runner: Runner;
  readonly #shown: Plan | undefined;
  /** The plan from before the job has applied anything. */
  #firstPlan: Plan | undefined;
  #hasWritten = false;
  #hasInstalled = false;

  /** `shown` is the plan that the user has agreed to. */
  constructor(
    session: ProcedureSession,
    procedure: Procedure,
    { runner, shown, command }: { runner: Runner; shown: Plan | undefined; command: string },
  ) {
    this.session = session;
    this.script = session.request.launch?.script;
    this.command = command;
    this.#procedure = procedure;
    this.#runner = runner;
    this.#shown = shown;
    this.#firstPlan = shown;
  }

  print(line: string): void {
    this.session.output.print(`${line}\n`);
  }

  showAmount(amount: string): void {
    this.#runner.showAmount(amount);
  }

  pause(seconds = 1): Promise<void> {
    return this.#runner.pause(seconds);
  }

  async ask(task: string): Promise<void> {
    const { environment, output } = this.session;
    const { user } = environment;
    if (this.script !== undefined) {
      this.print(`${task}, then press Enter.`);
      if (!(await user.awaitEnter())) throw new Declined();
      return;
    }
    if (!user.canAnswer)
      throw new Failure(`this step needs your confirmation, but there is no terminal: ${task}`);

    output.error(`\n${task}. When you're done, type "yes": `);
    if (!/^y(?:es)?$/i.test((await user.answer()).trim())) throw new Declined();
  }

  /** Another run may have begun or ended a procedure between the plan and the lock. */
  async confirmPlan(): Promise<void> {
    const { reader, state, copies } = this.session;
    const now = await reader.readState();
    requireSamePlan([state.roles, state.lock?.from], [now.roles, now.lock?.from]);
    // On Docker, the job has created an empty volume for its own copy by now.
    const isComplete = (copy: Copy): boolean => copy.state !== "making";
    requireSamePlan(copies.filter(isComplete), (await reader.readCopies()).filter(isComplete));
    if (this.#shown === undefined) return;

    const { fields, removed } = await this.#readAcceptedPlan();
    requireSamePlan([this.#shown.fields, this.#shown.removed], [fields, removed]);

    // A migration tries its new files itself, because some of their objects can't exist next to the old ones.
    const refusals = this.#procedure.name === "move" ? [] : await tryOut(this.session);
    if (refusals.length > 0) throw new Refused(refusals);

    if (this.#procedure.isRolling) await this.#count();
  }

  /** Only now does the user know the downtime. A rollback has no estimate, and so no second question. */
  async confirmStop(): Promise<void> {
    const { name, restores } = this.#procedure;
    if (restores && this.script !== undefined)
      this.print(
        `Everything written since ${describeCopyTime(this.session, restores)} will be lost. ` +
          "Users and passwords will also go back to that time.",
      );
    if (this.session.state.lock?.procedure.isUnfinished) return;

    if (name !== "rollback" && !(await isAgreed(this.session, "Stop Milvus now?")))
      throw new Declined();
    await this.#count();
  }

  invalidateFiles(): void {
    if (this.script !== undefined) this.#rewriteMainFile(rollbackMarker);
  }

  async writeFiles(): Promise<void> {
    // The stores were stopped when this run began, so the cluster file is compared with them only now.
    this.#firstPlan ??= await this.#readAcceptedPlan();
    await recordStart(this.session, this.#firstPlan);
    this.#write();
  }

  async watchStart(start: () => Promise<void>): Promise<void> {
    const { environment, installer, output } = this.session;
    const { machine } = environment;
    const began = machine.now();
    const showProgress = async (): Promise<void> =>
      await output.progress(await installer.progress(), machine.now() - began);

    let isOver = false;
    const starting = start();
    const end = Promise.allSettled([starting]).then(() => {
      isOver = true;
    });
    while (!isOver) {
      await Promise.race([end, machine.wait(pollSeconds)]);
      // A request can fail because the job replaces an object at that moment.
      if (!isOver) await catchFailure(showProgress());
    }
    await starting;
    this.hasStarted ||= this.#hasWritten;
  }

  async install(): Promise<void> {
    const { installer, state } = this.session;
    if (this.#hasInstalled) return;
    this.#write();
    const plan = await this.#readAcceptedPlan();
    await recordStart(this.session, plan);

    const underJob: Installer = {
      ...installer,
      lock: { ...installer.lock, check: () => this.#runner.checkLock() },
      progress: () => installer.progress(),
    };
    const run = createRun({ ...this.session, installer: underJob });
    await run.carryOut(withEarlierRemnants(this.#firstPlan?.steps ?? [], plan.steps));

    // A Compose that was killed can leave a half-made container. That shows only once it runs.
    if (state.lock?.procedure.isUnfinished)
      await run.carryOut((await this.#readAcceptedPlan()).steps);
    if (this.#procedure.restores) await replaceDefaultPassword(this.session);
    if (hasUsers(this.session.built.resolved.deployment, plan.history?.record)) {
      // The data is in place, so this is no reason to leave the job unfinished.
      const failure = await catchFailure(updateUsers(this.session));
      if (failure)
        this.session.output.error(
          `warning: couldn't update the users: ${failure.message}. Run \`milvusc apply\` afterwards.\n`,
        );
    }
    await recordEnd(this.session);
    this.#hasInstalled = true;
    this.hasStarted = true;
  }

  async #count(): Promise<void> {
    const { session } = this;
    const { task } = this.#procedure;
    const { view } = session.built;
    const source = task.kind === "move" ? task.comparison.before : view;
    if (source.target !== view.target) {
      this.baseline = withoutCount("Milvus was on another platform");
      return;
    }

    // Until a renamed cluster has moved, Milvus runs in the old project.
    const built = { ...session.built, view: view.target === "compose" ? source : view };
    this.baseline = await takeBaseline({ ...session, built }, this.#procedure);
  }

  #write(): void {
    const { builder, output } = this.session;
    output.clearProgress();
    if (this.#hasWritten) return;
    builder.writeFiles();
    // A file that already had the old version isn't written, and would keep the marker.
    if (this.#procedure.name === "rollback") this.#rewriteMainFile("");
    this.#hasWritten = true;
  }

  /** The host of a rollback reads the file without the marker. */
  #rewriteMainFile(ending: string): void {
    const { host, built } = this.session;
    const path = host.paths.join(built.folder, built.files[0]?.path ?? "");
    const text = contentOf(host, path);
    if (text !== undefined) host.rename(host.writeTemporary(path, text + ending), path);
  }

  async #readAcceptedPlan(): Promise<Plan> {
    const plan = await readSettledPlan(this.session, this.#procedure.settles ?? []);
    if (plan.refusals.length === 0) return plan;

    // The usual remedy for another version is an upgrade, which can't begin until the migration has finished.
    const installed = plan.history?.last.milvus;
    const blocksUpgrade = this.#procedure.task.kind === "move" && installed !== undefined;
    const remedy = [
      `First finish the migration: set \`milvus ${installed}\` in the cluster file, and run \`milvusc apply --move\`.`,
    ];
    throw new Refused(
      plan.refusals.map((refusal) =>
        blocksUpgrade && seriesCodes.includes(refusal.code) ? { ...refusal, remedy } : refusal,
      ),
    );
  }
}

/** The procedure of `milvusc apply`: build, read, show, ask, lock, run, wait, and ask the doctor. */
import { Run } from "../../apply/carry-out.ts";
import type { Built, Installer } from "../../apply/installer.ts";
import { type Plan, planOf } from "../../apply/plan.ts";
import { renderPlan } from "../../apply/render.ts";
import { changeCodes } from "../../changes/diagnostics.ts";
import type { Diagnosis } from "../../doctor/diagnosis.ts";
import { renderReport } from "../../doctor/report.ts";
import type { BuildPlan } from "../../guard/plan.ts";
import type { Machine } from "../../host/machine.ts";
import type { User } from "../../host/user.ts";
import { parseDuration } from "../../model/quantity.ts";
import { type Environment, Failure, Interruption } from "../../running/tools.ts";
import { isChange } from "../build/files.ts";
import { type PlannedBuild, planFolders, writeFolders } from "../build/folders.ts";
import { printErrors, printLines, printPlan, printRefusal } from "../build/report.ts";
import { type Call, exitCodes, UsageError } from "../command.ts";
import { report } from "../compiler.ts";
import { withDefaultProgram } from "../default-program.ts";
import { tokenOf } from "../doctor/client.ts";
import { onlyOutput, subjectOf } from "./built.ts";
import { diagnose, isServing } from "./finding.ts";
import { Output } from "./output.ts";

/** As a shell reports a program that Ctrl-C has ended. */
const interruptedCode = 130;
/** For so long after the last pod is ready, Milvus may still be finding its roles and stores. */
const settlingSeconds = 60;

export async function applyProgram(given: Call, machine: Machine, user: User): Promise<number> {
  const call = withDefaultProgram(given);
  const seconds = checkOptions(call);
  const planned = await planFolders(call);
  if (planned === undefined) return exitCodes.errors;
  if (planned.plan.isRefused) return await refuseBuild(call, planned);

  const { built, sources, open } = await subjectOf(call, onlyOutput(planned));
  const output = new Output(call.host, sources);
  const environment: Environment = {
    machine,
    user,
    seconds,
    context: call.value("context"),
    prunes: !call.has("no-prune"),
    takeOver: call.host.variable("TAKE_OVER"),
    onOutput: (line) => output.activity(line),
  };

  try {
    const installer = await open(environment);
    output.print(`Looking at ${installer.subject}\n\n`);
    await reportBuild(call, planned);
    return await new Session({
      call,
      environment,
      output,
      built,
      installer,
      build: planned.plan,
    }).run();
  } catch (error) {
    // Ctrl-C also reaches the tools, which then fail.
    if (error instanceof Interruption || user.interruption.aborted) {
      output.error("\nInterrupted. Run `milvusc apply` again to finish.\n");
      return interruptedCode;
    }
    if (!(error instanceof Failure)) throw error;
    output.failure(error);
    return exitCodes.errors;
  }
}

/** Returns the seconds of `--timeout`. */
function checkOptions(call: Call): number {
  if (call.has("out") && !call.has("target")) throw new UsageError("--out needs --target NAME");
  if (call.operands.includes("-")) throw new UsageError("apply cannot read standard input");
  tokenOf(call);

  const text = call.value("timeout") ?? "20m";
  const seconds = parseDuration(text);
  if (!seconds || seconds > 7 * 24 * 3600)
    throw new UsageError(
      `--timeout takes a time of up to a week, such as 90s or 20m, not "${text}"`,
    );
  return seconds;
}

async function refuseBuild(call: Call, { plan, diagnostics }: PlannedBuild): Promise<number> {
  await printPlan(call, plan, diagnostics);
  if (plan.errors.length > 0) printErrors(call.host, plan.errors);
  else await printRefusal(call, plan);
  printLines(call.host, ["Nothing was applied. The options above are those of `milvusc build`."]);
  return exitCodes.errors;
}

/** The changes from the earlier files are left out: the plan has those from what is installed. */
async function reportBuild({ host }: Call, { plan, diagnostics }: PlannedBuild): Promise<void> {
  const ofGuard = plan.folders
    .flatMap((folder) => folder.diagnostics)
    .filter(({ code }) => !Object.hasOwn(changeCodes, code) && code !== "unused-allow");
  await report(host, [...diagnostics, ...ofGuard]);
  printLines(
    host,
    plan.warnings.map((warning) => `warning: ${warning}`),
  );
}

interface Parts {
  readonly call: Call;
  readonly environment: Environment;
  readonly output: Output;
  readonly built: Built;
  readonly installer: Installer;
  readonly build: BuildPlan;
}

class Session {
  readonly #parts: Parts;
  readonly #run: Run;
  #hint = "";

  constructor(parts: Parts) {
    const { installer, environment, output } = parts;
    this.#parts = parts;
    this.#run = new Run(installer, environment, {
      onStep: (text) => output.print(`+ ${text}\n`),
      onProgress: (progress) => output.progress(progress),
      onStall: () => this.#showHint(),
    });
  }

  async run(): Promise<number> {
    const { call, output, built, installer, build } = this.#parts;
    const locked = await installer.lock.refusal();
    // What a job has half changed is no ground for a plan.
    if (locked) return this.#refuse([locked]);

    const plan = await this.#plan();
    output.print(renderPlan(plan, installer.folder ?? built.folder, output.style));
    if (plan.refusals.length > 0) return this.#refuse(plan.refusals);
    if (call.has("dry-run")) return exitCodes.success;

    const hasNewFiles = build.folders.some(({ states }) => states.some(isChange));
    if (plan.steps.length === 0 && hasNewFiles)
      output.print("\nThe cluster stays as it is, and only the files are written.\n");
    if ((plan.steps.length > 0 || hasNewFiles) && !(await this.#isAgreed())) {
      output.error("Nothing was changed.\n");
      return exitCodes.errors;
    }

    const failure =
      plan.steps.length > 0 ? await this.#change(plan) : await this.#keep(hasNewFiles);
    return await this.#conclude(plan, failure);
  }

  async #plan(): Promise<Plan> {
    const installed = await this.#parts.installer.read();
    this.#parts.output.hideSecretsOf(installed.sources ?? []);
    return await planOf(this.#parts.built, installed);
  }

  #refuse(refusals: Plan["refusals"]): number {
    this.#parts.output.refusals(refusals);
    this.#parts.output.error("\nNothing was changed.\n");
    return exitCodes.errors;
  }

  async #isAgreed(): Promise<boolean> {
    const { call, environment, output, installer } = this.#parts;
    if (call.has("yes")) return true;
    if (!environment.user.canAnswer) {
      output.error("\nThere is no terminal to ask in. To apply this, add --yes.\n");
      return false;
    }

    output.error(`\nApply this to ${installer.subject}? Type yes: `);
    const answer = await environment.user.answer();
    return /^y(?:es)?$/i.test(answer.trim());
  }

  /** Returns what has failed after the first step began. The doctor may know why. */
  async #change(shown: Plan): Promise<Failure | undefined> {
    const { call, output, installer, build } = this.#parts;
    output.print("\n");
    try {
      await installer.lock.take();
      const plan = await this.#plan();
      if (fingerprint(plan) !== fingerprint(shown))
        throw new Failure("the cluster has changed since the plan was made", [
          "Nothing was changed. Run this command again.",
        ]);

      output.clearProgress();
      writeFolders(call.host, build);
      return await failureIn(this.#run.carryOut(plan.steps));
    } finally {
      const failure = await failureIn(installer.lock.release());
      if (failure) output.error(`warning: the lock stays until the next run: ${failure.message}\n`);
    }
  }

  /** An earlier run may have been interrupted while it waited. */
  #keep(hasNewFiles: boolean): Promise<Failure | undefined> {
    if (hasNewFiles) writeFolders(this.#parts.call.host, this.#parts.build);
    return failureIn(this.#run.wait(false));
  }

  async #conclude(plan: Plan, failure: Failure | undefined): Promise<number> {
    const { output, environment } = this.#parts;
    if (environment.user.interruption.aborted) throw new Interruption();
    if (failure) output.failure(failure);

    const deadline = environment.machine.now() + Math.min(settlingSeconds, environment.seconds);
    let diagnosis = await this.#diagnose();
    while (!failure && !isServing(diagnosis) && environment.machine.now() < deadline) {
      if (plan.steps.length === 0 && diagnosis.status === "failing") break;
      await this.#run.pause();
      diagnosis = await this.#diagnose();
    }

    const isDone = failure === undefined && isServing(diagnosis);
    // The list of containers says nothing new when all are ready.
    output.print(renderReport(isDone ? { ...diagnosis, containers: [] } : diagnosis, output.style));
    if (!isDone)
      output.error("\nThe cluster is not finished. Remove the cause, and apply again.\n");
    return isDone ? exitCodes.success : exitCodes.errors;
  }

  #diagnose(): Promise<Diagnosis> {
    const { call, environment, built, installer, output } = this.#parts;
    output.activity("asking the doctor");
    return diagnose(call, environment.machine, built, installer);
  }

  /** Many faults of a start pass by themselves, such as a pod that waits for a new node. So the wait goes on. */
  async #showHint(): Promise<void> {
    const { diagnostics } = await this.#diagnose();
    const finding = diagnostics.find(
      ({ severity, code }) => severity === "error" && code !== "unfinished-procedure",
    );
    if (finding === undefined || finding.code === this.#hint) return;

    this.#hint = finding.code;
    this.#parts.output.error(
      `So far, the doctor finds ${finding.code}: ${finding.message}\n` +
        "  To correct the program, press Ctrl-C. `milvusc doctor` says more.\n",
    );
  }
}

function fingerprint({ difference, fields, refusals, steps }: Plan): string {
  const changes = difference.changes.map(({ object, message }) => [object, message]);
  return JSON.stringify([changes, fields, refusals, steps.map(({ text }) => text)]);
}

async function failureIn(work: Promise<void>): Promise<Failure | undefined> {
  try {
    await work;
    return undefined;
  } catch (error) {
    if (error instanceof Failure) return error;
    throw error;
  }
}

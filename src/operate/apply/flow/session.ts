/** What each command that changes a cluster does: open it, refuse, ask, hold the lock, and report how it ended. */

import type { Machine } from "../../../base/host/machine.ts";
import type { User } from "../../../base/host/user.ts";
import { onlyOutput, subjectOf } from "../../../cli/apply/built.ts";
import { checkOptions } from "../../../cli/apply/options.ts";
import { Output } from "../../../cli/apply/output.ts";
import { type PlannedBuild, planFolders } from "../../../cli/build/folders.ts";
import { printErrors } from "../../../cli/build/report.ts";
import { type Call, exitCodes } from "../../../cli/command.ts";
import { withDefaultProgram } from "../../../cli/default-program.ts";
import { type Environment, Failure, Interruption } from "../../running/tools.ts";
import type { Built, Installer, Refusal } from "../installer.ts";
import { type Outcome, type Report, renderJsonReport, renderMarkdownReport } from "../report.ts";

export interface Session {
  readonly call: Call;
  readonly environment: Environment;
  readonly output: Output;
  readonly planned: PlannedBuild;
  readonly built: Built;
  readonly installer: Installer;
  readonly report: Report;
}

const exitCodeByOutcome: Readonly<Record<Outcome, number>> = {
  planned: exitCodes.success,
  unchanged: exitCodes.success,
  applied: exitCodes.success,
  refused: exitCodes.errors,
  declined: exitCodes.errors,
  failed: exitCodes.errors,
  // As a shell reports a program that Ctrl-C has ended.
  interrupted: 130,
};

/** Returns the exit code of `work`, which gets the one cluster of the program. */
export async function runSession(
  typed: Call,
  computer: { readonly machine: Machine; readonly user: User },
  work: (session: Session) => Promise<Outcome>,
): Promise<number> {
  const call = withDefaultProgram(typed);
  const format = call.value("format") ?? "pretty";
  const output = new Output(call.host, [], format !== "pretty");
  const report: Report = { outcome: "failed", folder: ".", refusals: [] };

  try {
    const cluster = await openCluster(call, computer, output);
    if (cluster === undefined) report.failure = "the program cannot be built";
    else {
      report.subject = cluster.installer.subject;
      report.folder = cluster.installer.folder ?? cluster.built.folder;
      report.outcome = await work({ call, output, report, ...cluster });
    }
  } catch (error) {
    // Ctrl-C also reaches the tools, which then fail.
    if (error instanceof Interruption || computer.user.interruption.aborted) {
      output.error("\nInterrupted. Run the same command again to finish.\n");
      report.outcome = "interrupted";
    } else if (error instanceof Failure) {
      output.failure(error);
      report.failure = error.message;
    } else throw error;
  }

  const render = format === "json" ? renderJsonReport : renderMarkdownReport;
  if (format !== "pretty") call.host.writeOutput(render(report, (text) => output.hide(text)));
  return exitCodeByOutcome[report.outcome];
}

/** Undefined after an error of the program, which has been printed. */
async function openCluster(
  call: Call,
  computer: Pick<Environment, "machine" | "user">,
  output: Output,
): Promise<Omit<Session, "call" | "output" | "report"> | undefined> {
  const seconds = checkOptions(call);
  const planned = await planFolders(call);
  if (planned === undefined) return undefined;
  if (planned.plan.errors.length > 0) {
    printErrors(call.host, planned.plan.errors);
    return undefined;
  }

  const { built, sources, open } = await subjectOf(call, onlyOutput(planned));
  output.hideSecretsOf(sources);
  const environment: Environment = {
    ...computer,
    seconds,
    context: call.value("context") ?? built.view.context,
    prunes: !call.has("no-prune"),
    takeOver: call.host.variable("TAKE_OVER"),
    onOutput: (line) => output.activity(line),
  };

  const installer = await open(environment);
  output.print(`Looking at ${installer.subject}\n\n`);
  return { environment, planned, built, installer };
}

/** Returns the outcome of a run that ends before its first change, and prints why. */
export function refuse({ output, report }: Session, refusals: readonly Refusal[]): Outcome {
  report.refusals = refusals;
  output.refusals(refusals);
  output.error("\nNothing was changed.\n");
  return "refused";
}

/** Returns whether the user agrees, with `--yes` or in the terminal. */
export async function isAgreed(session: Session, question: string): Promise<boolean> {
  const { call, environment, output } = session;
  if (call.has("yes")) return true;

  if (environment.user.canAnswer) {
    output.error(`\n${question} Type yes: `);
    const answer = await environment.user.answer();
    if (/^y(?:es)?$/i.test(answer.trim())) return true;
  } else output.error("\nThere is no terminal to ask in. To apply this, add --yes.\n");

  output.error("Nothing was changed.\n");
  return false;
}

/** Returns the result of `work`, which runs while this run holds the lock of the cluster. */
export async function withLock<T>(session: Session, work: () => Promise<T>): Promise<T> {
  const { installer, output } = session;
  try {
    await installer.lock.take();
    return await work();
  } finally {
    const failure = await catchFailure(installer.lock.release());
    if (failure) output.error(`warning: the lock stays until the next run: ${failure.message}\n`);
  }
}

/** Throws unless what was read under the lock equals what the user has agreed to. */
export function requireSamePlan(shown: unknown, current: unknown): void {
  if (JSON.stringify(shown) === JSON.stringify(current)) return;
  throw new Failure("the cluster has changed since the plan was made", [
    "Nothing was changed. Run this command again.",
  ]);
}

/** Returns the `Failure` that `work` throws, if any. */
export async function catchFailure(work: Promise<void>): Promise<Failure | undefined> {
  try {
    await work;
    return undefined;
  } catch (error) {
    if (error instanceof Failure) return error;
    throw error;
  }
}

import { layOutRelease } from "../../../../targets/helm/layout.ts";
import type { RunningScript } from "../../../base/host/script.ts";
import { Failure } from "../../cluster/tools.ts";
import { createJob } from "../../procedures/jobs.ts";
import { Runner } from "../../procedures/runner.ts";
import { renderUpgradeScript } from "../../scripts/scripts.ts";
import { scriptName } from "../../scripts/upgrade/commands.ts";
import type { UpgradeJob } from "../../scripts/upgrade/job.ts";
import { conclude } from "../flow/conclusion.ts";
import { catchFailure, reportRefusals } from "../flow/session.ts";
import { findChart } from "../helm/chart.ts";
import type { Plan } from "../plan.ts";
import type { Outcome } from "../report.ts";
import { applyCommand, type Procedure, type ProcedureSession } from "./cluster.ts";
import { createJobRun } from "./job-run.ts";
import { Declined, Refused, Tasks } from "./tasks.ts";
import { verifyResult } from "./verify.ts";

const pollSeconds = 3;
/** What kubectl and Compose print for each object. A terminal shows these lines only while they are new. */
const routineLine =
  /^\S+\/\S+ (?:unchanged|configured|created)$|^ ?Container \S+ +\w+ ?$|^Waiting for /;
const stepLine = /(?<=^\[\d+:\d+\] Step )\d+ of \d+/;

/** Returns the script of a job that runs in the current folder. */
export function renderJob(job: UpgradeJob): string {
  return renderUpgradeScript(job, { fileName: scriptName, folder: "" });
}

/** Returns how the script has ended. `plan` is what the user has agreed to, and `command` repeats this run. */
export async function runScript(
  cluster: ProcedureSession,
  procedure: Procedure,
  { plan, command }: { readonly plan: Plan | undefined; readonly command: string },
): Promise<Outcome | undefined> {
  const { host, environment, installer, output, reader, state, built } = cluster;
  const { interruption } = environment.user;
  const tasks = new Tasks(cluster, procedure, plan);
  output.print("\n");
  if (procedure.writesFilesFirst) tasks.writeFiles();
  const needsChart = built.view.target === "helm" && procedure.settles !== undefined;
  if (needsChart) await findChart(installer.tools, layOutRelease(built.resolved, "helm"));
  cluster.beginChanges();

  const runner = new Runner(environment, output);
  const job = await createJob(procedure.task, createJobRun(cluster, tasks, runner, command));
  if (job !== undefined) {
    try {
      await runner.run(job);
    } catch (error) {
      return await explainEnd(cluster, procedure, error);
    }
    return await finish(cluster, procedure, tasks);
  }

  const script = environment.machine.startScript(procedure.script, procedure.words, host.cwd, {
    ...reader.variables,
    PATH: host.variable("PATH"),
    MILVUSC_APPLY: command,
    MILVUSC_PULLED: needsChart ? environment.machine.temporaryFolder() : undefined,
    MILVUSC_FOLDER: host.paths.resolve(host.cwd, installer.folder ?? built.folder),
    MILVUSC_COPY: procedure.restores?.objects.find(({ kind }) => kind === "volume")?.name,
    MILVUSC_KILLED: state.lock?.procedure.isUnfinished ? "yes" : undefined,
    // The lock of a rename stays with the old project.
    TAKE_OVER: state.lock?.run ?? environment.takeOver,
    REHEARSE: undefined,
    // Such a plan has shown each hotfix that is undone. That of a rename has not seen the old project.
    ...(plan?.presence === "whole" && { OVERWRITE: "1" }),
  });
  interruption.addEventListener("abort", script.stop);
  const error = await converse(cluster, script, tasks);
  const status = await script.status;

  if (error === undefined && status === 0) return await finish(cluster, procedure, tasks);
  if (status === "missing")
    throw new Failure("upgrades and migrations need a POSIX shell, but `sh` wasn't found");
  return await explainEnd(cluster, procedure, error);
}

/** Prints the script's lines and does its tasks, until it has ended. Returns what made a task or the wait fail. */
async function converse(
  cluster: ProcedureSession,
  script: RunningScript,
  tasks: Tasks,
): Promise<unknown> {
  const { output, environment } = cluster;
  let error: unknown;
  let lastStep: string | undefined;
  // A script repeats its step with the time. A terminal shows that in place, and a log needs the sign of life.
  const printLine = (line: string): void => {
    const [step] = stepLine.exec(line) ?? [];
    const isRepeated =
      step !== undefined && step === lastStep && output.style.columns !== undefined;
    lastStep = step ?? lastStep;
    if (isRepeated || routineLine.test(line)) output.activity(line);
    else output.print(`${line}\n`);
  };

  for (let reading = script.readLine(); ;) {
    const isWatching = tasks.isStarting && error === undefined;
    const pause = isWatching ? [environment.machine.wait(pollSeconds).then(() => null)] : [];
    const line = await Promise.race([reading, ...pause]);
    if (line === undefined) return error;
    if (line !== null) reading = script.readLine();

    const task = line?.match(/^milvusc:task (.*)/)?.[1];
    try {
      if (line === null) await tasks.watchStart();
      else if (task !== undefined) {
        if (error === undefined) await tasks.run(task);
        script.writeLine(error === undefined ? "ok" : "failed");
      } else printLine(line);
    } catch (thrown) {
      error = thrown;
      if (task === undefined) script.stop();
      else script.writeLine("failed");
    }
  }
}

/** Undefined if a move has ended without applying the program, which a plain `apply` then does. */
async function finish(
  cluster: ProcedureSession,
  procedure: Procedure,
  tasks: Tasks,
): Promise<Outcome | undefined> {
  if (procedure.settles === undefined) return "applied";
  if (!tasks.hasInstalled) return undefined;

  // The data has been upgraded or moved, so a plain undo of the edit would be refused.
  const advice = [`Fix the cause, then run \`${applyCommand(cluster, "")}\`.`];
  const conclusion = await conclude(cluster, { isUnchanged: false, advice });
  return await verifyResult(cluster, conclusion, tasks.baseline, procedure);
}

/** The script has printed its own error, and whether Milvus runs. */
async function explainEnd(
  cluster: ProcedureSession,
  procedure: Procedure,
  error: unknown,
): Promise<Outcome> {
  const { environment, output, reader, report } = cluster;
  const isInterrupted = environment.user.interruption.aborted;
  if (error instanceof Refused) {
    reportRefusals(cluster, error.refusals);
  } else if (error instanceof Failure && !isInterrupted) output.failure(error);
  else if (error !== undefined && !(error instanceof Declined) && !isInterrupted) throw error;

  const advise = async (): Promise<void> => {
    const { lock } = await reader.readState();
    if (!lock?.procedure.isUnfinished || !lock.isOver) return;
    const name = procedure.name === "move" ? "migration" : procedure.name;
    const advice = `The ${name} didn't finish. To continue it, run the same command again.`;
    const diagnosis = isInterrupted ? [] : ["If the cause is unclear, run `milvusc doctor`."];
    output.error(`\n${[advice, ...diagnosis, ...procedure.wayBack].join("\n")}\n`);
  };
  const unread = await catchFailure(advise());
  if (unread) output.failure(unread);

  if (isInterrupted) return "interrupted";
  if (error instanceof Declined) return "declined";
  if (error instanceof Refused) return "refused";
  report.failure =
    error instanceof Failure ? error.message : "the script stopped before it finished";
  return "failed";
}

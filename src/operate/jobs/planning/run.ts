/** Runs the job of a procedure, and says how it has ended. */

import { layOutRelease } from "../../../../targets/helm/layout.ts";
import type { Host } from "../../../base/host/host.ts";
import { conclude } from "../../apply/flow/conclusion.ts";
import { catchFailure, reportRefusals } from "../../apply/flow/session.ts";
import { findChart } from "../../apply/helm/chart.ts";
import type { Plan } from "../../apply/plan.ts";
import type { Outcome } from "../../apply/report.ts";
import { Failure } from "../../cluster/tools.ts";
import { commandOf } from "../../scripts/launch.ts";
import type { Job } from "../job.ts";
import { createJob } from "../jobs.ts";
import { Runner, Unsuited } from "../runner.ts";
import { applyCommand, type Procedure, type ProcedureSession } from "./cluster.ts";
import { Declined, ProcedureRun, Refused } from "./job-run.ts";
import { verifyResult } from "./verify.ts";

/**
 * Returns how the job has ended, or undefined if a migration has left the rest to a plain `apply`. `shown` is the plan
 * that the user has agreed to, and `command` repeats this run.
 */
export async function runJob(
  cluster: ProcedureSession,
  procedure: Procedure,
  { shown, command }: { readonly shown: Plan | undefined; readonly command: string },
): Promise<Outcome | undefined> {
  const { environment, installer, output, built, request } = cluster;
  const runner = new Runner(environment, output);
  const run = new ProcedureRun(cluster, procedure, { runner, shown, command });
  output.print("\n");
  if (built.view.target === "helm" && procedure.settles !== undefined && !built.view.hasParent)
    await findChart(installer.tools, layOutRelease(built.resolved, "helm"));

  const job = await createJob(procedure.task, run);
  cluster.beginChanges();
  try {
    await runner.run(job);
  } catch (error) {
    return await explainEnd(cluster, procedure, job, error);
  }

  if (procedure.name === "deletion") deleteOldFiles(cluster, procedure);
  if (!run.hasStarted)
    return procedure.settles === undefined || request.launch ? "applied" : undefined;

  // The data has been upgraded or moved, so a plain undo of the edit would be refused.
  const advice = [
    `Fix the cause, then run \`${request.launch ? command : applyCommand(cluster, "")}\`.`,
  ];
  const conclusion = await conclude(cluster, { isUnchanged: false, advice });
  return await verifyResult(cluster, conclusion, run.baseline, procedure);
}

/** The job has already said whether Milvus runs. */
async function explainEnd(
  cluster: ProcedureSession,
  procedure: Procedure,
  job: Job,
  error: unknown,
): Promise<Outcome> {
  const { environment, output, reader, report, request } = cluster;
  const isInterrupted = environment.user.interruption.aborted;
  if (error instanceof Refused) reportRefusals(cluster, error.refusals);
  else if (error instanceof Failure && !isInterrupted) output.failure(error);
  else if (!(error instanceof Declined) && !isInterrupted) throw error;

  const advise = async (): Promise<void> => {
    const { lock } = await reader.readState();
    if (!lock?.procedure.isUnfinished || !lock.isOver) return;

    const { launch } = request;
    // The step that has failed may have been out of order. On Kubernetes, the lock names the one that goes on.
    const { finish = "" } = lock.procedure;
    const isStep =
      launch && cluster.cluster.kind === "namespace" && finish.startsWith(launch.script);
    const goesBack = isStep ? / (?:rollback|cancel)$/.test(finish) : procedure.name === "rollback";
    const name = lock.job.startsWith("move") ? "migration" : goesBack ? "rollback" : "upgrade";
    const again = launch ? `: ${isStep ? finish : commandOf(launch)}` : " the same command again.";
    const lines = [
      error instanceof Unsuited
        ? `The ${name} is unfinished. To finish it: ${lock.procedure.finish}`
        : `The ${name} didn't finish. To continue it, run${again}`,
      ...(isInterrupted || error instanceof Unsuited
        ? []
        : ["If the cause is unclear, run `milvusc doctor`."]),
      ...(job.canGoBack?.() === false ? [] : procedure.wayBack),
    ];
    output.error(`\n${lines.join("\n")}\n`);
  };
  const unread = await catchFailure(advise());
  if (unread) output.failure(unread);

  if (isInterrupted) return "interrupted";
  if (error instanceof Refused) return "refused";
  if (!(error instanceof Failure)) return "declined";
  report.failure = error.message;
  return "failed";
}

/** An upgrade.sh of milvusc 0.19 or earlier has kept the old generated files in `.milvus-VERSION`. */
function deleteOldFiles({ host, built, request }: ProcedureSession, { task }: Procedure): void {
  const change = request.launch?.change;
  const versions = [
    ...(task.kind === "delete-copy" ? task.copies.flatMap(({ version }) => version ?? []) : []),
    ...(change && change.kind !== "move" ? [change.versions[0]] : []),
  ];
  for (const version of versions)
    removeTree(host, host.paths.join(built.folder, `.milvus-${version}`));
}

function removeTree(host: Host, path: string): void {
  const kind = host.kindOf(path);
  if (kind === "directory") {
    for (const name of host.list(path)) removeTree(host, host.paths.join(path, name));
    if (host.kindOf(path) !== "nothing") host.removeEmptyFolder(path);
  } else if (kind !== "nothing") host.removeFile(path);
}

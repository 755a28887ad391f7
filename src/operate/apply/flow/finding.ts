/** Asks the doctor about the cluster, while `apply` waits and when it ends. */

import { analyse } from "../../doctor/analyse.ts";
import type { LogChoice } from "../../doctor/collect/needed-logs.ts";
import type { Diagnosis } from "../../doctor/diagnosis.ts";
import { renderReport, renderSummary } from "../../doctor/report.ts";
import { type Failure, Interruption } from "../../running/tools.ts";
import { Run } from "../carry-out.ts";
import { warnOfDroppedProtections } from "../record/protections.ts";
import type { Outcome } from "../report.ts";
import { type Session, withSelection } from "./session.ts";

/** For so long after the last pod is ready, Milvus may still be finding its roles and stores. */
const settlingSeconds = 60;

/** The first is this run's own lock. For the second, the progress has shown the log already. */
const needlessHints = ["unfinished-procedure", "unknown-failure"];

const undoAdvice = "Remove the cause or undo the edit, and run `milvusc apply` again.";

/** No edit of the program repairs these. */
const nodeFaults = ["unready-node", "stranded-volume"];
const nodeAdvice = "Bring the node back or replace it, and run `milvusc apply` again.";

/** Returns a `Run` that prints its steps and its progress, and the doctor's finding if it stalls. */
export function createRun(session: Session): Run {
  const { installer, environment, output } = session;
  const startedAt = environment.machine.now();
  const elapsed = (): number => environment.machine.now() - startedAt;
  const isTerminal = output.style.columns !== undefined;
  const shownHints = new Set(needlessHints);

  // Many faults of a start pass by themselves, such as a pod that waits for a new node. So the wait goes on.
  const onStall = async (): Promise<void> => {
    const diagnosis = await diagnose(session);
    const healing = diagnosis.diagnostics.find(({ code }) => code === "healing-member");
    for (const line of healing?.seen ?? []) output.error(`So far, ${line}.\n`);

    const finding = diagnosis.diagnostics.find(
      ({ severity, code }) => severity === "error" && !shownHints.has(code),
    );
    if (finding === undefined) return;

    shownHints.add(finding.code);
    const advice = nodeFaults.includes(finding.code)
      ? "`milvusc doctor` prints the remedy."
      : "This may pass. If the program is wrong, press Ctrl-C.";
    output.error(
      `So far, the doctor finds ${finding.code}: ${finding.message}\n` +
        `  ${describeService(diagnosis)} ${advice}\n`,
    );
  };

  return new Run(installer, environment, {
    onStep: (text) => output.print(`+ ${text}\n`),
    onProgress: (progress) => output.progress(progress, elapsed()),
    onTick: isTerminal ? () => output.activity("still running", elapsed()) : undefined,
    onStall,
  });
}

/** Returns `success` if nothing has failed and the doctor finds no fault, and prints the doctor's report. */
export async function conclude(
  session: Session,
  success: "applied" | "unchanged",
  failure: Failure | undefined,
  advice: readonly string[] = [undoAdvice],
): Promise<Outcome> {
  const { output, environment, report } = session;
  if (environment.user.interruption.aborted) throw new Interruption();
  if (failure) output.failure(failure);

  const deadline = environment.machine.now() + Math.min(settlingSeconds, environment.seconds);
  let diagnosis = await diagnose(session, success === "unchanged" && !failure ? "needed" : "all");
  while (!failure && !isHealthy(diagnosis) && environment.machine.now() < deadline) {
    if (success === "unchanged" && diagnosis.status === "failing") break;
    await createRun(session).pause();
    diagnosis = await diagnose(session);
  }

  const isDone = failure === undefined && isHealthy(diagnosis);
  const caveat = warnOfDroppedProtections(report.plan?.history);
  if (isDone) {
    const render = success === "unchanged" ? renderSummary : renderReport;
    // The list of containers says nothing new when all are ready.
    output.print(render({ ...diagnosis, containers: [] }, output.style, caveat));
    return success;
  }
  output.print(renderReport(diagnosis, output.style));
  if (caveat) output.error(`warning: ${caveat}\n`);

  const service = describeService(diagnosis);
  if (failure === undefined && diagnosis.status === "unseen") {
    output.error(`\nAll workloads are ready. ${service} Run \`milvusc doctor\` later.\n`);
    return success;
  }

  const lacksNode = diagnosis.diagnostics.some(
    ({ severity, code }) => severity === "error" && nodeFaults.includes(code),
  );
  const nextSteps = advice.map((line) => (line === undoAdvice && lacksNode ? nodeAdvice : line));
  report.failure = `${failure?.message ?? "the doctor finds a fault"}. ${service}`;
  output.error(
    `\nThe cluster is not finished. ${service}\n${withSelection(nextSteps.join("\n"), session.request)}\n`,
  );
  return "failed";
}

/** Returns what `milvusc doctor` finds now. */
export async function diagnose(session: Session, logs: LogChoice = "all"): Promise<Diagnosis> {
  const { host, doctor, built, installer, output } = session;
  output.activity("asking the doctor");

  const options = installer.doctorOptions;
  const main = built.files.slice(0, 1).map(({ path }) => host.paths.join(built.folder, path));
  // Compose's folder may also have the files of an application.
  const operands = options.project === undefined ? [built.folder] : main;
  return await analyse(await doctor.observe(operands, logs));
}

/** `running`: all is up and no check has failed, but the doctor could not make each of them, and says so. */
function isHealthy({ status }: Diagnosis): boolean {
  return status === "ready" || status === "running";
}

/** Returns a sentence on whether clients can use Milvus. "Serving" rests on a request that Milvus has answered. */
export function describeService({ status, checks, mayBeServing }: Diagnosis): string {
  const answers = checks.some(({ name, outcome }) => name === "request" && outcome === "passed");
  const hasFailed = checks.some(({ outcome }) => outcome === "failed");
  if (answers)
    return hasFailed ? "Milvus answers, but is not fully serving." : "Milvus is serving.";

  const isDown = !mayBeServing && (hasFailed || (checks.length === 0 && status !== "unseen"));
  return isDown ? "Milvus is not serving." : "The doctor could not see whether Milvus is serving.";
}

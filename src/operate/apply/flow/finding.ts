/** Asks the doctor about the cluster, while `apply` waits and when it ends. */

import { createCache } from "../../../base/text/once.ts";
import type { Diagnosis, LogChoice } from "../../doctor/diagnosis.ts";
import { withoutApplications } from "../../doctor/verdict.ts";
import { BreakdownWatch } from "../breakdown.ts";
import { type Listener, Run } from "../carry-out.ts";
import type { Session } from "./session.ts";

/** The first is this run's own lock. For the second, the progress has shown the log already. */
const needlessHints = ["unfinished-procedure", "unknown-failure"];

/** No edit of the program repairs these. */
export const nodeFaults = ["unready-node", "stranded-volume"];

const watches = createCache<BreakdownWatch>();

/** Returns the one watch that follows all steps and waits of a session. */
export function watchOf({ environment, request }: Session): BreakdownWatch {
  return watches(
    [environment],
    () => new BreakdownWatch(request.allowed.includes("unschedulable-pod"), environment.seconds),
  );
}

/** Returns a `Run` that prints its steps and its progress, and the doctor's finding if it stalls. */
export function createRun(session: Session, reverts = false): Run {
  const { installer, environment, output } = session;
  const startedAt = environment.machine.now();
  const elapsed = (): number => environment.machine.now() - startedAt;
  const isTerminal = output.style.columns !== undefined;
  const shownHints = new Set(needlessHints);

  // Many faults of a start pass by themselves, such as a pod that waits for a new node. So the wait goes on.
  const onStall = async (): Promise<void> => {
    const diagnosis = await diagnose(session);
    const healing = diagnosis.diagnostics.find(({ code }) => code === "healing-member");
    for (const line of healing?.seen ?? []) output.error(`Still waiting: ${line}.\n`);

    const finding = withoutApplications(diagnosis).diagnostics.find(
      ({ severity, code }) => severity === "error" && !shownHints.has(code),
    );
    if (finding === undefined) return;

    shownHints.add(finding.code);
    const advice = nodeFaults.includes(finding.code)
      ? "To see how to fix it, run `milvusc doctor`."
      : "This may resolve itself. If the cluster file has a mistake, press Ctrl-C and fix it.";
    output.error(
      `Still waiting, and a health check reports: ${finding.message} (code: ${finding.code})\n  ` +
        `${describeService(diagnosis)} ${advice}\n`,
    );
  };

  const listener: Listener = {
    onStep: (text) => output.print(`+ ${text}\n`),
    onProgress: (progress) => output.progress(progress, elapsed()),
    onTick: isTerminal ? () => output.activity("still running", elapsed()) : undefined,
    onStall,
  };
  return new Run(installer, environment, listener, watchOf(session), reverts);
}

/** Returns what `milvusc doctor` finds now. `seconds` is its `--timeout`. */
export async function diagnose(
  session: Session,
  logs: LogChoice = "all",
  seconds?: number,
): Promise<Diagnosis> {
  session.output.activity("running health checks");
  return await session.doctor.diagnose(logs, seconds);
}

/** Returns a sentence on whether clients can use Milvus. "Serving" rests on a request that Milvus has answered. */
export function describeService({ status, checks, mayBeServing }: Diagnosis): string {
  const answers = checks.some(({ name, outcome }) => name === "request" && outcome === "passed");
  const hasFailed = checks.some(({ outcome }) => outcome === "failed");
  if (answers)
    return hasFailed
      ? "Milvus responds, but some of its health checks fail."
      : "Milvus is serving requests.";

  const isDown = !mayBeServing && (hasFailed || (checks.length === 0 && status !== "unseen"));
  return isDown
    ? "Milvus isn't serving requests."
    : "milvusc couldn't tell whether Milvus is serving requests.";
}

/** Ends a run of `apply`: decides whether it has succeeded, and prints the doctor's report and the next step. */

import {
  defineNotices,
  message,
  type Notice,
  renderNotice,
} from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import { Failure, Interruption } from "../../cluster/tools.ts";
import type { Check, Diagnosis } from "../../doctor/diagnosis.ts";
import { renderReport, renderSummary } from "../../doctor/report.ts";
import { withoutApplications } from "../../doctor/verdict.ts";
import { Breakdown } from "../breakdown.ts";
import { Timeout } from "../carry-out.ts";
import { warnOfDroppedProtections } from "../record/protections.ts";
import type { Outcome } from "../report.ts";
import { createRun, describeService, diagnose, nodeFaults } from "./finding.ts";
import { describeWayBack } from "./history.ts";
import {
  awaitSearches,
  type Ending,
  isHealthy,
  listAwaited,
  nameUnfinished,
  type Start,
} from "./searches.ts";
import { catchFailure, type Session } from "./session.ts";

const notice = defineNotices({
  "released-collections": {
    effect: "none",
    text: message`No longer loaded: ${"collections"}. Check that a client released or dropped them on purpose.`,
  },
});

const nodeAdvice = "Bring the node back or replace it, then run `milvusc apply` again.";
const deletionAdvice =
  "The cluster's namespace is being deleted. To keep the data, follow the help above right away.";
const oldFaultAdvice =
  "The cluster already had this problem before your change. Follow the help above, then run " +
  "`milvusc apply` again.";
const waitAdvice =
  "Milvus will continue in the background, so you don't need to revert your change. To keep " +
  "waiting, run `milvusc apply` again, or use a longer --timeout.";

const mostNames = 4;

interface Steps extends Start {
  /** Why they have ended early. */
  readonly failure?: Failure | undefined;
  /** How to go on after a fault, if the edit cannot be undone. */
  readonly advice?: readonly string[] | undefined;
  /** The revision to which the user can go back. */
  readonly fallback?: number | undefined;
  /** Prints what is worth knowing after a success. It comes before the report, whose verdict is the last line. */
  readonly onSuccess?: (session: Session, diagnosis: Diagnosis) => void;
}

export interface Conclusion {
  readonly outcome: Outcome;
  /** The run has failed only because the wait has ended. Going back would load everything once more. */
  readonly isLate?: true;
  /** The run has failed although the change works. */
  readonly isWorking?: true;
  /** Set if the change has to be reverted. */
  readonly breakdown?: Breakdown;
  /** After a success: Milvus has answered a request. */
  readonly isConfirmed?: true;
}

/** Returns a success if nothing has failed and searches work, and prints the doctor's report. */
export async function conclude(session: Session, steps: Steps): Promise<Conclusion> {
  const { output, environment, report } = session;
  const { isUnchanged, failure, before } = steps;
  if (environment.user.interruption.aborted) throw new Interruption();
  if (failure) output.failure(failure);

  const breakdown = failure && steps.reverts && (await findBreakdown(session, failure, steps));
  if (breakdown) {
    if (breakdown !== failure) output.failure(breakdown);
    return { outcome: "failed", breakdown };
  }

  const ending = failure
    ? await lookAfterFailure(session, failure)
    : await awaitSearches(session, steps).catch(keepBreakdown);
  if (ending instanceof Breakdown) return await conclude(session, { ...steps, failure: ending });

  const { diagnosis, awaited, searched = {} } = ending;
  const answers = diagnosis.checks.some(
    ({ name, outcome }) => name === "request" && outcome === "passed",
  );
  const success: Conclusion = {
    outcome: isUnchanged ? "unchanged" : "applied",
    ...(answers && { isConfirmed: true }),
  };
  const hasEnded = failure === undefined && awaited.length === 0 && !searched.failure;
  if (searched.obstacle && steps.searches?.kind === "known")
    output.error(`warning: couldn't repeat the test searches: ${searched.obstacle}\n`);
  const caveat = warnOfDroppedProtections(report.plan?.history);

  if (hasEnded && (isHealthy(diagnosis) || diagnosis.status === "unseen"))
    steps.onSuccess?.(session, diagnosis);

  if (hasEnded && isHealthy(diagnosis)) {
    const render = isUnchanged || saysNothingNew(diagnosis, before) ? renderSummary : renderReport;
    // The list of containers says nothing new when all are ready.
    const caveats = [caveat, warnOfReleased(before, diagnosis)].filter(
      (found) => found !== undefined,
    );
    const closing = caveats.map(renderNotice).join(" ") || undefined;
    output.print(render({ ...diagnosis, containers: [] }, output.style, closing));
    return failForOpenStores(session, diagnosis) ?? success;
  }
  output.print(renderReport(diagnosis, output.style));
  if (caveat) output.error(`warning: ${renderNotice(caveat)}\n`);

  const service = searched.failure ? "Clients' searches fail." : describeService(diagnosis);
  if (hasEnded && diagnosis.status === "unseen") {
    output.error(
      `\nAll workloads are ready. ${service} To check again later, run \`milvusc doctor\`.\n`,
    );
    return success;
  }

  const isLate = awaited.length > 0;
  const cause = isLate ? `timed out waiting for ${nameSome(awaited)}` : searched.failure;
  const advice = isLate ? adviseOnDelay(diagnosis) : adviseOnFault(session, diagnosis, steps);
  report.failure = `${cause ?? failure?.message ?? "the health checks found a problem"}. ${service}`;

  const lines = [
    `The apply didn't complete${cause ? `: ${cause}` : ""}. ${service}`,
    ...describeEarlierLoads(before, diagnosis),
    ...advice,
  ];
  output.error(`\n${lines.join("\n")}\n`);
  return { outcome: "failed", ...(isLate && { isLate }) };
}

/** A step can fail for a passing reason, so the same test as after any other change decides whether to revert. */
async function findBreakdown(
  session: Session,
  failure: Failure,
  steps: Steps,
): Promise<Breakdown | undefined> {
  if (failure instanceof Breakdown) return failure;
  if (failure instanceof Timeout) return undefined;

  const test = async (): Promise<void> => {
    await createRun(session, true).wait(false);
    await awaitSearches(session, steps);
  };
  const result = await catchFailure(test());
  return result instanceof Breakdown ? result : undefined;
}

/** Returns whether the doctor found the same before the change, and no check has a worse outcome now. */
function saysNothingNew(
  { diagnostics, checks }: Diagnosis,
  before: Diagnosis | undefined,
): boolean {
  const isKnown = ({ name, outcome }: Check): boolean =>
    outcome === "passed" ||
    before?.checks.some((check) => check.name === name && check.outcome === outcome) === true;
  return (
    before !== undefined &&
    checks.every(isKnown) &&
    diagnostics.every(({ code }) => before.diagnostics.some((earlier) => earlier.code === code))
  );
}

/** Authentication protects nothing while every pod can read and replace root's password in etcd. */
function failForOpenStores(
  { built, request, output, report }: Session,
  { diagnostics }: Diagnosis,
): Conclusion | undefined {
  const code = "unenforced-policies";
  const isOpen = diagnostics.some((diagnostic) => diagnostic.code === code);
  if (!isOpen || !built.resolved.deployment.authorization || request.allowed.includes(code))
    return undefined;

  const failure = new Failure(
    "Milvus is running, but any pod can replace its root password in etcd, because this Kubernetes cluster " +
      "doesn't enforce NetworkPolicies",
    [
      `Turn on their enforcement. To accept the risk instead, run \`milvusc apply --allow ${code}\`.`,
    ],
  );
  output.failure(failure);
  report.failure = failure.message;
  return { outcome: "failed", isWorking: true };
}

function keepBreakdown(error: unknown): Breakdown {
  if (error instanceof Breakdown) return error;
  throw error;
}

/** A new pod may have to wait for the name or the room of an old one, which hands its segments over. */
async function lookAfterFailure(session: Session, failure: Failure): Promise<Ending> {
  const diagnosis = await diagnose(session);
  const waitsForOldPod = failure instanceof Timeout && diagnosis.stopping !== undefined;
  return { diagnosis, awaited: waitsForOldPod ? listAwaited(diagnosis, []) : [] };
}

/** Advises waiting if the only errors are in-memory replicas that are still loading, because those clear up. */
function adviseOnDelay(diagnosis: Diagnosis): readonly string[] {
  const isOnlySlow = listErrorCodes(diagnosis).every((code) => code === "incomplete-copy");
  if (isOnlySlow) return [waitAdvice];
  return ["If the error above persists, fix its cause, then run `milvusc apply` again."];
}

function adviseOnFault(
  session: Session,
  diagnosis: Diagnosis,
  { advice, before, failure, fallback }: Steps,
): readonly string[] {
  const errors = listErrorCodes(diagnosis);
  if (errors.includes("deleted-namespace")) return [deletionAdvice];
  if (advice) return advice;
  if (errors.some((code) => nodeFaults.includes(code))) return [nodeAdvice];

  // The edit may be a cure that does not yet suffice, such as more memory.
  const earlier = before ? listErrorCodes(before) : [];
  const isOldFault = errors.length > 0 && errors.every((code) => earlier.includes(code));
  if (isOldFault && failure === undefined) return [oldFaultAdvice];
  return describeWayBack(session, session.report.plan, fallback);
}

function listErrorCodes(diagnosis: Diagnosis): readonly string[] {
  const { diagnostics } = withoutApplications(diagnosis);
  return diagnostics.filter(({ severity }) => severity === "error").map(({ code }) => code);
}

function describeEarlierLoads(before: Diagnosis | undefined, after: Diagnosis): readonly string[] {
  const earlier = before ? nameUnfinished(before) : [];
  const names = nameUnfinished(after).filter((name) => earlier.includes(name));
  return names.length > 0
    ? [`Even before this change, loading hadn't finished for ${nameSome(names)}.`]
    : [];
}

/** Clients release and drop collections at any time, so this is no failure. */
function warnOfReleased(before: Diagnosis | undefined, after: Diagnosis): Notice | undefined {
  const { loaded, isComplete } = after.collections ?? {};
  const released = before?.collections?.loaded.filter((name) => !loaded?.includes(name)) ?? [];
  if (!isComplete || released.length === 0) return undefined;

  return notice("released-collections", { collections: nameSome(released) });
}

function nameSome(names: readonly string[]): string {
  const rest = names.length - mostNames;
  return listed(rest > 0 ? [...names.slice(0, mostNames), `${rest} more`] : names);
}

/** The procedure of `milvusc stop` and `milvusc destroy`: read, show, ask, lock, remove, and look again. */

import { listed } from "../../base/text/lists.ts";
import { nameCluster } from "../../review/changes/headings.ts";
import { createRun } from "../apply/flow/finding.ts";
import { readDestruction, recordInstalled } from "../apply/flow/record.ts";
import { endRevision } from "../apply/flow/revisions.ts";
import {
  isAgreed,
  refuse,
  refuseDeletion,
  requireSamePlan,
  type Session,
  withLock,
} from "../apply/flow/session.ts";
import { nameGaps } from "../apply/flow/verdict.ts";
import type { Destruction, StopCommand } from "../apply/installer.ts";
import { openReader } from "../apply/procedures/reader.ts";
import { warnBeforeStop } from "../apply/record/long-stop.ts";
import { renderDestruction, renderSections } from "../apply/render.ts";
import type { Outcome } from "../apply/report.ts";
import { printStep } from "../apply/steps/print.ts";
import { adviseCommand } from "../cluster/advice.ts";
import { Failure } from "../cluster/tools.ts";
import { withKeptCopies } from "./planning/notes.ts";

export async function stopCluster(session: Session, command: StopCommand): Promise<Outcome> {
  const isStop = command === "stop";
  const { request, output, installer, built } = session;
  const { cluster, target } = built.snapshot;
  const obstacle = (await refuseDeletion(session)) ?? (await installer.lock.refusal());
  if (obstacle) return refuse(session, [obstacle]);

  const plan = await withKeptCopies(session, await readDestruction(session, command));
  if (plan.refusals.length > 0) return refuse(session, plan.refusals);

  await requireNoOrphans(session);

  const heading =
    plan.steps.length > 0
      ? "Milvus will be stopped, and its data will be kept"
      : `there is nothing to ${isStop ? "stop" : "remove"}`;
  output.print(`${nameCluster({ cluster, target })}: ${heading}\n`);
  const warnings = [...plan.warnings, ...(plan.steps.length > 0 ? warnBeforeStop(built) : [])];
  output.print(renderDestruction({ ...plan, warnings }, output.style));
  if (request.isDryRun || plan.steps.length === 0) {
    if (!isStop) printDataDeletions(session, plan);
    const hasData = plan.dataDeletions.length > 0;
    const restart = isStop ? "To start it again" : "To keep the cluster instead and start it again";
    printLastLine(session, plan, undefined, hasData ? restart : undefined);
    return request.isDryRun ? "planned" : "unchanged";
  }

  const question = isStop ? `Stop ${cluster} in` : `Remove ${cluster} from`;
  if (!(await isAgreed(session, `${question} ${installer.subject}?`))) return "declined";
  output.print("\n");
  const dataDeletions = await withLock(session, () => remove(session, plan, command));

  if (!isStop) printDataDeletions(session, { ...plan, dataDeletions });
  printLastLine(
    session,
    plan,
    `${cluster} is ${isStop ? "stopped" : "removed"}.`,
    "To start it again",
  );
  return "applied";
}

/** Returns the commands that delete the data, and the record as it is named now. */
async function remove(
  session: Session,
  shown: Destruction,
  command: StopCommand,
): Promise<Destruction["dataDeletions"]> {
  const plan = await readDestruction(session, command);
  requireSamePlan([listAffected(shown), shown.refusals], [listAffected(plan), plan.refusals]);

  const { roles } = await (await openReader(session)).readState();
  await recordInstalled(
    session,
    plan.data,
    roles.map(({ image }) => image),
  );

  const run = createRun(session);
  for (const step of plan.steps) await run.runStep({ ...step, isFinal: true });

  const remaining = listAffected(await session.installer.readDestruction({}, command));
  if (remaining.length > 0)
    throw new Failure(
      `some parts of the cluster weren't ${command === "stop" ? "stopped" : "removed"}`,
      [...remaining, `Run \`milvusc ${command}\` again.`],
    );
  await requireNoOrphans(session);
  await endRevision(session, "succeeded");
  // On Docker, each write gives the saved state another name.
  return (await readDestruction(session, command)).dataDeletions;
}

function listAffected({ removed, stopped = [] }: Destruction): readonly string[] {
  return [...removed, ...stopped];
}

/** The steps only remove workloads, so a pod that has lost its own would go on running, perhaps without its stores. */
async function requireNoOrphans({ cluster, built }: Session): Promise<void> {
  if (cluster.kind === "project") return;

  const { findComponents } = await import("../cluster/kubernetes/components.ts");
  const objects = await cluster.list("deployments,statefulsets,pods");
  const names = findComponents(objects, cluster, built.view)
    .workloads.filter(
      ({ isOrphan, replicas }) => isOrphan && !replicas.every((pod) => pod.isLeaving),
    )
    .map(({ name }) => name);
  if (names.length === 0) return;

  throw new Failure(
    `these pods are running without a StatefulSet or Deployment: ${listed(names)}`,
    [
      "Run `milvusc apply` to create the missing workloads, which will adopt the pods. Then run this command again.",
    ],
  );
}

function printDataDeletions(
  { output, environment }: Session,
  { dataDeletions }: Destruction,
): void {
  const title = "To delete the data permanently after the cluster is removed, run:";
  const commands = dataDeletions.map((step) => printStep(step, environment.context));
  output.print(renderSections([[title, commands]], output.style));
}

/** The command that starts the cluster comes last, because people paste the last command that they see. */
function printLastLine(
  { output, request }: Session,
  { unchecked }: Destruction,
  result: string | undefined,
  restart: string | undefined,
): void {
  const command = adviseCommand(request.selection, "apply");
  const sentences = [
    result,
    nameGaps(unchecked),
    restart && `${restart} with its data, run \`${command}\`.`,
  ].filter(Boolean);
  if (sentences.length > 0) output.print(`\n${sentences.join(" ")}\n`);
}

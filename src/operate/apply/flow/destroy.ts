/** The procedure of `milvusc destroy`: read, show, ask, lock, remove, and look again. */

import { Failure } from "../../running/tools.ts";
import type { Destruction } from "../installer.ts";
import { withKeptCopies } from "../procedures/notes.ts";
import { renderDestruction, renderSections } from "../render.ts";
import type { Outcome } from "../report.ts";
import { createRun } from "./finding.ts";
import { isAgreed, refuse, requireSamePlan, type Session, withLock } from "./session.ts";

export async function destroyCluster(session: Session): Promise<Outcome> {
  const { request, output, installer, built } = session;
  const { cluster, target } = built.snapshot;
  const locked = await installer.lock.refusal();
  if (locked) return refuse(session, [locked]);

  const plan = await withKeptCopies(session, await installer.readDestruction());
  output.print(`${cluster}, ${target}: ${chooseHeading(plan)}\n`);
  output.print(renderDestruction(plan, output.style));
  if (plan.refusals.length > 0) return refuse(session, plan.refusals);
  if (request.isDryRun || plan.steps.length === 0) {
    printDataDeletions(session, plan);
    return request.isDryRun ? "planned" : "unchanged";
  }

  if (!(await isAgreed(session, `Remove ${cluster} from ${installer.subject}?`))) return "declined";
  output.print("\n");
  await withLock(session, () => remove(session, plan));

  output.print(`\n${cluster} is removed. \`milvusc apply\` starts it again, with its data.\n`);
  printDataDeletions(session, plan);
  return "applied";
}

function chooseHeading({ refusals, steps }: Destruction): string {
  if (refusals.length > 0) return "refused";
  return steps.length > 0 ? "Milvus stops, and its data stays" : "nothing to remove";
}

async function remove(session: Session, shown: Destruction): Promise<void> {
  const plan = await session.installer.readDestruction();
  requireSamePlan([shown.removed, shown.refusals], [plan.removed, plan.refusals]);

  const run = createRun(session);
  for (const step of plan.steps) await run.runStep(step);

  const { removed: remaining } = await session.installer.readDestruction();
  if (remaining.length > 0)
    throw new Failure("a part of the cluster is still there", [
      ...remaining,
      "Run `milvusc destroy` again.",
    ]);
}

function printDataDeletions({ output }: Session, { dataDeletions }: Destruction): void {
  const title = "To delete the data for good, once the cluster is removed:";
  output.print(renderSections([[title, dataDeletions]], output.style));
}

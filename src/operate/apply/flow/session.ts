/** What each command that changes a cluster does: refuse, ask, and hold the lock. */

import { renderNotice } from "../../../base/diagnostics/notice.ts";
import type { Host } from "../../../base/host/host.ts";
import type { Allowance } from "../../../ir/schema.ts";
import type { ClusterView } from "../../../review/changes/pair.ts";
import type { PlannedBuild } from "../../../review/guard/plan.ts";
import { withSelection } from "../../cluster/advice.ts";
import type { Built } from "../../cluster/built.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import { type Environment, Failure } from "../../cluster/tools.ts";
import type { Installer, Refusal } from "../installer.ts";
import { withFindings } from "../plan.ts";
import type { RevisionFiles } from "../record/archive.ts";
import type { SavedRevision } from "../record/format.ts";
import type { Outcome, Report } from "../report.ts";
import type { Builder, Doctor, Printer, Request } from "./request.ts";

export interface Session {
  readonly request: Request;
  readonly host: Host;
  readonly builder: Builder;
  readonly doctor: Doctor;
  readonly environment: Environment;
  readonly output: Printer;
  readonly planned: PlannedBuild;
  readonly built: Built;
  readonly cluster: Cluster;
  readonly installer: Installer;
  readonly report: Report;
  readonly revisions: RevisionOpener;
  /** Set if the files are those of an earlier revision, and not those of the cluster file. */
  readonly restored?: SavedRevision;
  /** Call it before the first change. Until then, Ctrl-C ends every call of a tool at once. */
  beginChanges(): void;
}

/** Reads the files that a revision has stored. Both functions throw a `Failure` if they don't fit this cluster. */
export interface RevisionOpener {
  readView(files: RevisionFiles): Promise<ClusterView>;
  /** Returns a session that applies them. Only the one-time `allow` statements in `allowances` accept a change. */
  open(files: RevisionFiles, allowances: readonly Allowance[]): Promise<Session>;
}

/** Returns the outcome of a run that ends before its first change, and prints why. */
export function refuse(session: Session, refusals: readonly Refusal[]): Outcome {
  reportRefusals(session, refusals);
  const more = `For more help, run \`milvusc explain ${refusals[0]?.code}\`.`;
  session.output.error(`\nNothing was changed. ${more}\n`);
  return "refused";
}

/** Returns a refusal if the cluster's namespace is being deleted. */
export async function refuseDeletion({ cluster }: Session): Promise<Refusal | undefined> {
  if (cluster.kind === "project") return undefined;

  const { refuseDeletedNamespace } = await import("../kubernetes/deleted-namespace.ts");
  return await refuseDeletedNamespace(cluster);
}

/** Prints the refusals, and adds them to the report. */
export function reportRefusals(
  { request, output, report }: Session,
  refusals: readonly Refusal[],
): void {
  report.refusals = refusals.map((refusal) => ({
    ...refusal,
    remedy: refusal.remedy.map((line) => withSelection(line, request.selection)),
  }));
  output.refusals(report.refusals);
}

/** Returns whether the user agrees, with `--yes` or in the terminal. */
export async function isAgreed(session: Session, question: string): Promise<boolean> {
  const { request, environment, output } = session;
  if (request.isApproved) return true;

  if (environment.user.canAnswer) {
    output.error(`\n${question} Type "yes" to continue: `);
    const answer = await environment.user.answer();
    if (/^y(?:es)?$/i.test(answer.trim())) return true;
  } else output.error("\nCan't ask for confirmation without a terminal. To go ahead, add --yes.\n");

  output.error("Nothing was changed.\n");
  return false;
}

/** Returns the result of `work`, which runs while this run holds the lock of the cluster. */
export async function withLock<T>(session: Session, work: () => Promise<T>): Promise<T> {
  const { installer, output } = session;
  session.beginChanges();
  try {
    await installer.lock.take();
    return await work();
  } finally {
    const failure = await catchFailure(installer.lock.release());
    if (failure)
      output.error(
        `warning: couldn't release the cluster's lock, so it will remain until the next run: ${failure.message}\n`,
      );
  }
}

/** Returns the refusals of the trials that need the lock, and reports their other findings. */
export async function tryOut({ installer, output, report }: Session): Promise<readonly Refusal[]> {
  const findings = await installer.tryOut();

  for (const warning of findings.warnings) output.print(`warning: ${renderNotice(warning)}\n`);
  for (const gap of findings.unchecked) output.print(`Not checked: ${renderNotice(gap)}\n`);
  if (report.plan) report.plan = withFindings(report.plan, findings);
  return findings.refusals;
}

/** Throws unless what was read under the lock equals what the user has agreed to. */
export function requireSamePlan(shown: unknown, current: unknown): void {
  if (JSON.stringify(shown) === JSON.stringify(current)) return;
  throw new Failure("the cluster changed after the plan was made", [
    "milvusc didn't change anything. Run this command again to get a new plan.",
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

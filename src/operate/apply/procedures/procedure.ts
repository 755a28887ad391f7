/** Plans the procedure of an option such as `--upgrade copy`, shows it, asks, and has its script run. */
import type { Refusal } from "../../../operate/apply/installer.ts";
import { nothingInstalled } from "../../../operate/apply/installer.ts";
import { type Plan, planOf, withFindings } from "../../../operate/apply/plan.ts";
import { refuseLocked } from "../../../operate/apply/procedures/decisions.ts";
import { mentionCopies } from "../../../operate/apply/procedures/state.ts";
import { renderPlan } from "../../../operate/apply/render.ts";
import type { Outcome } from "../../../operate/apply/report.ts";
import { loadTarget } from "../../../operate/scripts/upgrade/plan.ts";
import type { ProcedureOption } from "../flow/request.ts";
import { isAgreed, refuse, type Session } from "../flow/session.ts";
import {
  applyCommand,
  type Cluster,
  type Decision,
  openReader,
  type Procedure,
  readSettledPlan,
} from "./cluster.ts";
import { decideDeletion, decideRollback } from "./copies.ts";
import { decideMove } from "./move.ts";
import { runScript } from "./script-run.ts";
import { decideCopy, decideRolling, refuseInPlace } from "./upgrade.ts";
import { withNextEdit } from "./versions.ts";

interface Choice {
  /** The unfinished jobs with which it can go on. */
  readonly jobs: readonly string[];
  decide(cluster: Cluster): Promise<Decision> | Decision;
}

const choices: Readonly<Partial<Record<ProcedureOption, Choice>>> = {
  "--upgrade copy": { jobs: ["upgrade"], decide: decideCopy },
  "--upgrade rolling": { jobs: ["rolling upgrade"], decide: decideRolling },
  "--rollback": { jobs: ["upgrade", "rolling upgrade"], decide: decideRollback },
  "--move": { jobs: ["move", "move to Kubernetes"], decide: decideMove },
  "--delete-copy": { jobs: [], decide: decideDeletion },
};

/** Returns how the procedure has ended. Undefined if a plain `apply` does the rest, as for `--upgrade in-place`. */
export async function runProcedure(
  session: Session,
  option: ProcedureOption,
): Promise<Outcome | undefined> {
  const cluster = await readCluster(session);
  const choice = choices[option];
  const { name } = session.built.resolved.deployment;

  const obstacle =
    refuseLocked(name, cluster.state, choice?.jobs ?? []) ??
    (choice ? refuseEngine(session) : await refuseInPlace(cluster));
  if (obstacle) return refuse(session, [obstacle]);
  if (choice === undefined) return undefined;

  if (cluster.state.lock?.procedure.isUnfinished) session.installer.lock.followsKilledRun = true;
  const decision = await choice.decide(cluster);
  if (typeof decision === "string") return await skipProcedure(cluster, option, decision);
  if ("reason" in decision) return refuse(session, [decision]);

  const plan = await readPlan(cluster, decision);
  const refusals = await showPlan(cluster, decision, plan);
  if (refusals.length > 0) return refuse(session, refusals);
  if (session.request.isDryRun) return "planned";

  const unattended = refuseUnattended(session, decision);
  if (unattended) return refuse(session, [unattended]);
  if (!(await isAgreed(session, decision.question))) return "declined";
  return await runScript(cluster, decision, { plan, command: applyCommand(session, option) });
}

async function readCluster(session: Session): Promise<Cluster> {
  const { built } = session;
  const { operands, root } = session.planned.request;
  const reader = await openReader(session);
  const [state, copies] = await Promise.all([reader.readState(), reader.readCopies()]);

  const { platform, viewOf } = await loadTarget(built.snapshot.entry);
  const view = viewOf(built.resolved);
  const options = {
    root: root === undefined ? [] : [root],
    cluster: [built.resolved.deployment.name],
    target: [view.target],
  };
  const rebuild = { files: operands, options, out: built.folder };
  const emitted = {
    platform,
    rebuild,
    folder: "",
    context: undefined,
    running: view,
    later: [view],
  };
  return { ...session, reader, state, copies, emitted };
}

/** A repeated command ends well. But other changes would be made without the protection that the user has asked for. */
async function skipProcedure(
  cluster: Cluster,
  option: ProcedureOption,
  why: string,
): Promise<Outcome | undefined> {
  const plan = option === "--delete-copy" ? undefined : await readSettledPlan(cluster, []);
  const hasChanges = plan !== undefined && plan.difference.changes.length + plan.fields.length > 0;
  if (plan?.refusals.length === 0 && (hasChanges || plan.presence === "none")) {
    const remedy = [`To make the program's changes, run \`${applyCommand(cluster, "")}\`.`];
    const reason = `${option} has nothing to do: ${why}`;
    return refuse(cluster, [{ code: "needless-procedure", reason, remedy }]);
  }

  cluster.output.print(`Nothing to do for ${option}: ${why}.\n`);
  return plan === undefined ? "unchanged" : undefined;
}

/** Undefined if the procedure applies nothing, or if a script has left the stores in no state to compare with. */
async function readPlan(cluster: Cluster, { settles }: Procedure): Promise<Plan | undefined> {
  const { lock, hasStoppedStores } = cluster.state;
  const isHalfDone = lock?.procedure.isUnfinished && (hasStoppedStores || lock.job === "move");
  return settles === undefined || isHalfDone ? undefined : await readSettledPlan(cluster, settles);
}

/** Returns the refusals of the plan that it has printed. */
async function showPlan(
  cluster: Cluster,
  procedure: Procedure,
  plan: Plan | undefined,
): Promise<readonly Refusal[]> {
  const { built, installer, output, report, state, copies } = cluster;
  const { job, step, isUnfinished } = state.lock?.procedure ?? {};
  // In a move to another project, the old containers still have the ports.
  const findings =
    plan?.refusals.length === 0 && plan.presence !== "none" ? await installer.check() : undefined;
  const base = withFindings(plan ?? (await planOf(built, nothingInstalled)), findings ?? {});

  const ofState = isUnfinished
    ? [`An unfinished ${job} has stopped at the step "${step}".`]
    : mentionCopies(procedure.deleted || procedure.words.includes("rollback") ? [] : copies);
  // How each workload would be replaced says nothing if the procedure stops them all.
  const changes = base.difference.changes.filter(
    ({ rank }) => procedure.isRolling || rank !== "restart",
  );
  const rank = procedure.isRolling || procedure.deleted ? base.difference.rank : "outage";
  report.plan = {
    ...base,
    difference: { ...base.difference, changes, rank, note: procedure.heading },
    notes: [...base.notes, ...ofState, ...procedure.notes],
    removed: procedure.deleted ?? base.removed,
    steps: procedure.steps.map((description) => ({ action: "script", description })),
  };

  output.print(renderPlan(report.plan, report.folder, output.style));
  return await withNextEdit(cluster, base.refusals);
}

function refuseEngine({ installer }: Session): Refusal | undefined {
  if (installer.doctorOptions.engine !== "podman") return undefined;
  return {
    code: "unsupported-engine",
    reason:
      "the scripts of upgrades and moves need `docker compose`, and this project runs with podman",
    remedy: [
      "Make a backup, and use `--upgrade in-place`. Or set DOCKER_HOST to Podman's socket, and add `--engine docker`.",
    ],
  };
}

function refuseUnattended(
  { environment }: Session,
  { manualTask }: Procedure,
): Refusal | undefined {
  if (manualTask === undefined || environment.user.canAnswer) return undefined;
  return {
    code: "unattended-step",
    reason: `you must ${manualTask}, and --yes does not answer for that`,
    remedy: ["Run this command in a terminal. It waits for you at that step."],
  };
}

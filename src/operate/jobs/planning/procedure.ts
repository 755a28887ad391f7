/** Plans the procedure of an option such as `--upgrade copy`, shows it, asks, and runs it. */

import { findRenames } from "../../../review/changes/renames.ts";
import { nameInProgram } from "../../../view/groups.ts";
import type { ProcedureOption } from "../../apply/flow/request.ts";
import { weighRoom } from "../../apply/flow/room.ts";
import { isAgreed, refuse, type Session } from "../../apply/flow/session.ts";
import type { Refusal } from "../../apply/installer.ts";
import { nothingInstalled } from "../../apply/installer.ts";
import { refuseLocked } from "../../apply/locks.ts";
import { type Plan, planOf, withFindings } from "../../apply/plan.ts";
import { openReader } from "../../apply/procedures/reader.ts";
import { mentionCopies } from "../../apply/procedures/state.ts";
import { refuseNamesake } from "../../apply/record/records.ts";
import { explainRefusals } from "../../apply/record/texts.ts";
import { renderPlan } from "../../apply/render.ts";
import type { Outcome } from "../../apply/report.ts";
import { withTeamFindings } from "../../apply/teamwork/check.ts";
import { loadTarget } from "../../platforms/upgrade-target.ts";
import { commandOf, type Launch } from "../../scripts/launch.ts";
import {
  applyCommand,
  type Decision,
  type Procedure,
  type ProcedureSession,
  readSettledPlan,
  toRefuse,
} from "./cluster.ts";
import { decideDeletion, decideRollback } from "./copies.ts";
import { refuseHotfixes } from "./hotfixes.ts";
import { decideMove, decideMoveBack } from "./move.ts";
import { runJob } from "./run.ts";
import { decideStep } from "./scripted.ts";
import { decideCopy, decideRolling, refuseInPlace } from "./upgrade.ts";
import { withNextEdit } from "./versions.ts";

interface Choice {
  /** The unfinished jobs with which it can go on. */
  readonly jobs: readonly string[];
  decide(cluster: ProcedureSession): Promise<Decision> | Decision;
}

const migrations = ["move", "move to Kubernetes"];

function isMigrating({ state: { lock } }: ProcedureSession): boolean {
  return lock?.procedure.isUnfinished === true && migrations.includes(lock.job);
}

const choices: Readonly<Record<Exclude<ProcedureOption, "--upgrade in-place">, Choice>> = {
  "--upgrade copy": { jobs: ["upgrade"], decide: decideCopy },
  "--upgrade rolling": { jobs: ["rolling upgrade"], decide: decideRolling },
  "--rollback": {
    jobs: ["upgrade", "rolling upgrade", ...migrations],
    decide: (cluster) => (isMigrating(cluster) ? decideMoveBack(cluster) : decideRollback(cluster)),
  },
  "--move": { jobs: migrations, decide: decideMove },
  "--delete-copy": { jobs: [], decide: decideDeletion },
};

/** Returns how the procedure has ended. Undefined if a plain `apply` does the rest, as for `--upgrade in-place`. */
export async function runProcedure(
  session: Session,
  option: ProcedureOption,
): Promise<Outcome | undefined> {
  // The plain `apply` that follows checks this itself, and only it can take a cluster over.
  const namesake =
    option === "--upgrade in-place" ? [] : refuseNamesake(await session.installer.records.survey());
  if (namesake.length > 0) return refuse(session, namesake);

  const cluster = await readCluster(session);
  const { launch } = session.request;
  const ofOption = option === "--upgrade in-place" ? undefined : choices[option];
  const choice = launch ? chooseStep(launch) : ofOption;
  const { name } = session.built.resolved.deployment;

  const { lock } = cluster.state;
  const obstacle =
    (lock && refuseLocked(name, lock, choice?.jobs.includes(lock.job) === true)) ??
    (choice ? refuseEngine(session) : await refuseInPlace(cluster));
  if (obstacle) return refuse(session, [obstacle]);
  if (choice === undefined) return undefined;

  if (lock?.procedure.isUnfinished) session.installer.lock.followsKilledRun = true;
  const decision = await choice.decide(cluster);
  if (decision.kind === "skip") return await skipProcedure(cluster, option, decision.why);
  if (decision.kind === "refuse") {
    const { refusal } = decision;
    const plan = refusal.code === "not-installed" && (await readSettledPlan(cluster, []));
    return refuse(session, plan ? explainRefusals([refusal], plan) : [refusal]);
  }

  const { procedure } = decision;
  const plan = await readPlan(cluster, procedure);
  const rename = refuseRename(cluster, procedure, plan);
  if (rename) return refuse(session, [rename]);

  const described = await describePlan(cluster, procedure, plan);
  const shown = await withTeamFindings(session, described, procedure.name === "rollback");
  const { output, report, request } = session;
  if (shown.refusals.length > 0)
    return refuse(session, explainRefusals(await withNextEdit(cluster, shown.refusals), shown));
  const unattended = !request.isDryRun && refuseUnattended(session, procedure);
  if (unattended) return refuse(session, [unattended]);

  await refuseHotfixes(cluster, procedure, plan);

  if (launch === undefined) output.print(renderPlan(shown, report.folder, output.style));
  if (request.isDryRun) return "planned";
  if (!(await (launch ? isRightCluster(session) : isAgreed(session, procedure.question))))
    return "declined";
  const command = launch ? commandOf(launch) : applyCommand(session, option);
  return await runJob(cluster, procedure, { shown: plan, command });
}

function chooseStep(launch: Launch): Choice {
  const { kind } = launch.change;
  return {
    jobs: kind === "move" ? migrations : [kind],
    decide: (cluster) => decideStep(cluster, launch),
  };
}

/** A script only asks if nothing names the Kubernetes context. */
async function isRightCluster(session: Session): Promise<boolean> {
  const { cluster, environment, request } = session;
  if (
    cluster.kind === "project" ||
    environment.context !== undefined ||
    !environment.user.canAnswer
  )
    return true;
  const asking = { ...session, request: { ...request, isApproved: false } };
  return await isAgreed(
    asking,
    "Is that the right cluster? To choose another one, set CONTEXT=NAME.",
  );
}

/** Returns what an option would lead to. A remedy offers the option only if that is a procedure. */
export async function decideOption(
  cluster: ProcedureSession,
  option: keyof typeof choices,
): Promise<Decision> {
  const obstacle = refuseEngine(cluster);
  return obstacle ? toRefuse(obstacle) : await choices[option].decide(cluster);
}

export async function readCluster(session: Session): Promise<ProcedureSession> {
  const { built } = session;
  const { operands, root } = session.planned.request;
  const reader = await openReader(session);
  const [installed, copies] = await Promise.all([reader.readState(), reader.readCopies()]);
  const survey =
    installed.roles.length === 0 ? await session.installer.records.survey() : undefined;
  const state = { ...installed, recordedVersion: survey?.record?.cluster.milvus };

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
  cluster: ProcedureSession,
  option: ProcedureOption,
  why: string,
): Promise<Outcome | undefined> {
  if (cluster.request.launch) {
    cluster.output.print(`Nothing to do: ${why}.\n`);
    return "unchanged";
  }

  const plan = option === "--delete-copy" ? undefined : await readSettledPlan(cluster, []);
  const hasChanges = plan !== undefined && plan.difference.changes.length + plan.fields.length > 0;
  if (plan?.refusals.length === 0 && (hasChanges || plan.presence === "none")) {
    const remedy = [
      `To apply the changes in the cluster file, run \`${applyCommand(cluster, "")}\`.`,
    ];
    const reason = `${option} isn't needed: ${why}`;
    return refuse(cluster, [{ code: "needless-procedure", reason, remedy }]);
  }

  cluster.output.print(`Nothing to do for ${option}: ${why}.\n`);
  return plan === undefined ? "unchanged" : undefined;
}

/** Undefined if the procedure applies nothing, or if a job has left the stores in no state to compare with. */
async function readPlan(
  cluster: ProcedureSession,
  { settles }: Procedure,
): Promise<Plan | undefined> {
  const { lock, hasStoppedStores } = cluster.state;
  const isHalfDone = lock?.procedure.isUnfinished && (hasStoppedStores || lock.job === "move");
  return settles === undefined || isHalfDone ? undefined : await readSettledPlan(cluster, settles);
}

/** Returns the plan as the user sees it: checked, and with the notes and steps of the procedure. */
async function describePlan(
  cluster: ProcedureSession,
  procedure: Procedure,
  plan: Plan | undefined,
): Promise<Plan> {
  const { built, installer, state, copies } = cluster;
  const { step, isUnfinished } = state.lock?.procedure ?? {};
  // In a move to another project, the old containers still have the ports.
  const findings =
    plan?.refusals.length === 0 && plan.presence !== "none" ? await installer.check() : undefined;
  const checked = withFindings(plan ?? (await planOf(built, nothingInstalled)), findings ?? {});
  const base = findings ? await weighRoom(cluster, checked) : checked;

  const otherCopies = procedure.name === "upgrade" || procedure.name === "move" ? copies : [];
  // The lock counts the steps of one run, and the user has seen those of the whole procedure.
  const stepName = step?.replace(/^\d+ of \d+: /, "");
  const ofState = isUnfinished
    ? [`An earlier run stopped at the step "${stepName}".`]
    : mentionCopies(otherCopies, applyCommand(cluster, "--delete-copy"));
  // How each workload would be replaced says nothing if the procedure stops them all.
  const changes = base.difference.changes.filter(
    ({ rank }) => procedure.isRolling || rank !== "restart",
  );
  const ownRank = procedure.restores ? "data" : "outage";
  const rank = procedure.isRolling || procedure.deleted ? base.difference.rank : ownRank;
  return {
    ...base,
    difference: { ...base.difference, changes, rank, note: procedure.heading },
    notes: [...base.notes, ...ofState, ...procedure.notes],
    removed: procedure.deleted ?? base.removed,
    steps: procedure.steps.map((description) => ({ action: "script", description })),
  };
}

/** A move has the old files, and decides this itself. */
function refuseRename(
  { built }: ProcedureSession,
  { name }: Procedure,
  plan: Plan | undefined,
): Refusal | undefined {
  const [rename] = plan?.installedView ? findRenames(plan.installedView, built.view) : [];
  if (rename === undefined || name === "move") return undefined;

  const { old, now } = rename;
  return {
    code: "renamed-service",
    reason: `service "${old.name}" can't be renamed to "${now.name}" during the ${name}`,
    remedy: [
      `Keep the old name for now: set \`service-name ${nameInProgram(old)} "${old.name}"\` in the cluster ` +
        `file's \`target compose\` block. You can rename the service after the ${name}.`,
    ],
  };
}

function refuseEngine({ cluster }: Session): Refusal | undefined {
  if (cluster.kind !== "project" || cluster.engine.program !== "podman") return undefined;
  return {
    code: "unsupported-engine",
    reason:
      "upgrades and migrations need `docker compose`, but this project runs with the `podman` command",
    remedy: [
      "Point the DOCKER_HOST environment variable at the Podman socket, and run this command with `--engine docker`.",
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
    reason: `one step needs you to ${manualTask} and confirm it, which --yes can't do for you`,
    remedy: [
      "Run this command in an interactive terminal, without --yes. milvusc will wait for you at that step.",
    ],
  };
}

/** `apply --upgrade`: the program has the new version, and the cluster tells the old one. */

import { listed } from "../../../base/text/lists.ts";
import type { ProcedureObstacle } from "../../../review/changes/platform.ts";
import type { Refusal } from "../../apply/installer.ts";
import { findOverlays } from "../../apply/kubernetes/manifests/find-overlays.ts";
import type { Copy } from "../../apply/procedures/state.ts";
import { changeNotes, externalStores } from "../../scripts/upgrade/notes.ts";
import { findDiskOff } from "../../scripts/upgrade/plan.ts";
import { findBasicObstacle, findObstacle } from "../../scripts/upgrade/rolling.ts";
import { findBackup } from "../../scripts/upgrade/rolling-job.ts";
import { restoreNotes, rollingNotes } from "../../scripts/upgrade/rolling-steps.ts";
import {
  applyCommand,
  type Decision,
  describeCopyTime,
  type ProcedureSession,
  toRefuse,
  toRun,
} from "./cluster.ts";
import { chooseOldVersion, refuseSecondCopy, settledCodes } from "./decisions.ts";
import { withInstalledRoles } from "./installed-roles.ts";
import { compileProgram, refuseLeap, withVersion } from "./versions.ts";

/** Returns the upgrade that stops Milvus, and copies its data for a rollback. */
export async function decideCopy(cluster: ProcedureSession): Promise<Decision> {
  const { emitted, state, reader, installer } = cluster;
  const versions = await chooseVersions(cluster);
  if (versions.kind !== "versions") return versions;
  const { from, to } = versions;

  const diskless = findDiskOff(emitted.running);
  if (diskless) {
    const remedy = [
      "If you can afford to lose the data, run `milvusc apply --upgrade in-place`, which upgrades without " +
        "copying it first.",
    ];
    return toRefuse({ code: "diskless-store", reason: diskless.reason, remedy });
  }
  const secondCopy = refuseSecondCopy(state, cluster.copies, from);
  if (secondCopy) return toRefuse(secondCopy);

  const earlierCopy = cluster.copies.find(({ version }) => version === state.lock?.from && version);
  const hasBegun = earlierCopy?.state === "ready";
  const otherUpgrade = hasBegun && refuseOtherUpgrade(cluster, earlierCopy, to);
  if (otherUpgrade) return toRefuse(otherUpgrade);

  const program = await compileProgram(cluster);
  const before = withVersion(program, from);
  const context = { ...emitted, running: withInstalledRoles(emitted.running, from, state.roles) };
  const data = await reader.describeData(cluster.built.view);
  const external = externalStores(emitted.running);
  const manualTask =
    external.length > 0 && !hasBegun ? `copy the Milvus data in ${listed(external)}` : undefined;
  const copying = [
    "check the free disk space and the new images, estimate the downtime, and count the rows",
    "stop Milvus, and copy its data",
    ...(manualTask ? [`wait while you ${manualTask}`] : []),
  ];
  const unlessCurrent = earlierCopy?.state === "copied" ? "if Milvus has run since the copy, " : "";
  const wayBack = [
    `To roll back to Milvus ${from}, revert the cluster file and run \`${applyCommand(cluster, "--rollback")}\`.`,
  ];

  return toRun({
    name: "upgrade",
    heading: `this will upgrade Milvus from ${from} to ${to}, with a rollback copy and an outage`,
    question: `Upgrade ${installer.subject}?`,
    notes: [
      ...(before ? changeNotes(before, program.current, emitted.platform) : []),
      hasBegun
        ? `No new copy will be made. The rollback copy has the data from ${describeCopyTime(cluster, earlierCopy)}.`
        : `The rollback copy needs ${emitted.platform.upgrade.needs}. The data is currently in ${data}.`,
      `If the upgrade fails, milvusc won't revert it automatically. To go back, set \`milvus ${from}\` again and ` +
        `run \`${applyCommand(cluster, "--rollback")}\`, which restores the rollback copy.`,
    ],
    steps: [
      ...(hasBegun ? [] : copying.map((step) => unlessCurrent + step)),
      `write the generated files, start Milvus ${to}, and count the rows again`,
    ],
    manualTask,
    settles: settledCodes.upgradeWithCopy,
    task: { ...context, kind: "upgrade", from, verbs: ["copy", "upgrade"] },
    afterwards: [
      ...wayBack,
      "When you're sure that you won't roll back, free the disk space with " +
        `\`${applyCommand(cluster, "--delete-copy")}\`.`,
    ],
    wayBack,
    afterLoss: wayBack,
  });
}

/** Milvus may have served since the copy of an unfinished upgrade, so that copy protects no other upgrade. */
function refuseOtherUpgrade(
  cluster: ProcedureSession,
  { version: from, startedVersion }: Copy,
  to: string,
): Refusal | undefined {
  const begun =
    startedVersion ??
    cluster.state.roles.find(({ version }) => version && version !== from)?.version;
  if (begun === undefined || begun === to) return undefined;
  return {
    code: "unfinished-upgrade",
    reason: `the upgrade from Milvus ${from} to ${begun} is unfinished, and the cluster file now specifies ${to}`,
    remedy: [
      `To finish it, set \`milvus ${begun}\` and run this command again. Then upgrade to ${to}.`,
      `To go back instead, set \`milvus ${from}\` and run \`${applyCommand(cluster, "--rollback")}\`.`,
    ],
  };
}

/** Returns the upgrade that replaces the roles one by one while Milvus runs. */
export async function decideRolling(cluster: ProcedureSession): Promise<Decision> {
  const { emitted, state, built, installer } = cluster;
  const { platform } = emitted;
  const versions = await chooseVersions(cluster);
  if (versions.kind !== "versions") return versions;
  const { from, to } = versions;

  const basic = findBasicObstacle(
    { ...built.resolved.deployment, milvusVersion: from },
    to,
    platform,
  );
  if (basic) return refuseRolling(basic.reason);
  const program = await compileProgram(cluster);
  const [old, after] = [withVersion(program, from), program.current];
  if (old === undefined || platform.rolling === undefined)
    return refuseRolling(`the cluster file has statements that Milvus ${from} doesn't support`);
  const obstacle =
    findObstacle(old, after, platform) ?? findOtherRoles(cluster) ?? findOverlay(cluster);
  if (obstacle) return refuseRolling(obstacle.reason, obstacle.help);

  const running = withInstalledRoles(emitted.running, from, state.roles);
  const hasBegun = state.lock?.from !== undefined;
  const manualTask = hasBegun || findBackup(after) ? undefined : "back up all collections";

  return toRun({
    name: "upgrade",
    heading: `this will do a rolling upgrade from Milvus ${from} to ${to}`,
    question: `Upgrade ${installer.subject}?`,
    notes: [
      ...rollingNotes(old, after, platform),
      ...restoreNotes(from),
      ...changeNotes(old, after, platform),
      "Kubernetes needs capacity for extra pods, because each role starts its new pods before it " +
        "stops the old ones.",
      "If the upgrade fails, milvusc won't revert it automatically. A rolling upgrade makes no rollback copy, so " +
        "once a pod has started with the new version, you can only go back by restoring the backup.",
    ],
    steps: [
      "check that the new image can be pulled, and count the rows",
      ...(hasBegun ? [] : [manualTask ? `wait while you ${manualTask}` : "make a backup"]),
      `write the generated files, upgrade the roles to Milvus ${to} one at a time, and count the rows again`,
    ],
    manualTask,
    settles: settledCodes.upgrade,
    isRolling: true,
    task: {
      ...emitted,
      running,
      kind: "rolling upgrade",
      from,
      verbs: hasBegun ? ["upgrade", "clean"] : ["backup", "upgrade", "clean"],
    },
    afterwards: [],
    wayBack: [
      "If no pod has started with the new version, you can revert the cluster file and run " +
        `\`${applyCommand(cluster, "--rollback")}\`.`,
    ],
  });
}

/** Returns why the cluster cannot take the program's version without a copy either. */
export async function refuseInPlace(cluster: ProcedureSession): Promise<Refusal | undefined> {
  if (cluster.state.roles.every(({ version }) => version === undefined)) return undefined;
  const versions = await chooseVersions(cluster);
  return versions.kind === "refuse" ? versions.refusal : undefined;
}

async function chooseVersions(
  cluster: ProcedureSession,
): Promise<{ kind: "versions"; from: string; to: string } | Decision> {
  const to = cluster.built.resolved.deployment.milvusVersion;
  const from = chooseOldVersion(cluster.state, to);
  if (typeof from !== "string") return toRefuse(from);
  if (from === to) return { kind: "skip", why: `Milvus ${to} is already installed` };

  const leap = await refuseLeap(cluster, from);
  return leap ? toRefuse(leap) : { kind: "versions", from, to };
}

/** The program with the old version does not show a role that the same edit has removed. */
function findOtherRoles({ emitted, state }: ProcedureSession): ProcedureObstacle | undefined {
  const installed = state.roles.map(({ role }) => role);
  const wanted = emitted.running.workloads.map(({ component }) => component);
  const gone = installed.filter((role) => role !== "cdc" && !wanted.includes(role));
  return gone.length === 0
    ? undefined
    : { reason: `the cluster file no longer has ${listed(gone)}` };
}

function findOverlay({ host, built }: ProcedureSession): ProcedureObstacle | undefined {
  const [overlay] = built.view.values === undefined ? findOverlays(host, built) : [];
  return (
    overlay && { reason: `it would apply the roles without the Kustomize overlay ${overlay.file}` }
  );
}

function refuseRolling(reason: string, help?: string): Decision {
  return toRefuse({
    code: "no-rolling-upgrade",
    reason: `a rolling upgrade isn't possible: ${reason}`,
    remedy: [
      help ??
        "Run `milvusc apply --upgrade copy` instead. It stops Milvus and copies the data first, so you can roll back.",
    ],
  });
}

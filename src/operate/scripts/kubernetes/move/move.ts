/**
 * Plans the script that moves a cluster's data within one namespace, when PVCs get another storage class or size, or
 * stores another number of replicas. The script stops Milvus, copies the data into temporary "spare" PVCs, replaces the
 * original PVCs, and copies the data back. The shell functions that it calls are in this folder and in ../copy.
 */

import { wrap } from "../../../../base/diagnostics/render/style.ts";
import { listed } from "../../../../base/text/lists.ts";
import { familyOf } from "../../../../compiler/catalog/products.ts";
import type { Mount } from "../../../../compiler/read/view.ts";
import { unusedDisks } from "../../../../review/changes/kinds/data.ts";
import type { Comparison, StoreChange } from "../../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../../review/changes/platform.ts";
import { needPasswords } from "../../../../review/changes/procedures/passwords.ts";
import { inSteps } from "../../../../review/changes/procedures/procedure.ts";
import { changedPvcs, keptPvcs, type Pvc } from "../../../../review/changes/procedures/pvcs.ts";
import { type Commands, indented, type Rebuild } from "../../../../review/changes/shell.ts";
import type { Step } from "../../../../review/changes/step.ts";
import type { Installer } from "../installer.ts";
import { ownNames, shownWorkloads } from "../own-workloads.ts";
import { withoutContext } from "../workloads.ts";
import { type MemberMove, memberMove } from "./members.ts";
import {
  allowUnquotedWords,
  checkSecrets,
  enterFolder,
  goneFiles,
  scriptCommands,
  shellCall,
  stageAndEnterFolder,
  variablesOf,
} from "./script.ts";

export interface MoveInstaller extends Installer {
  /** Replaces the default `memberMove`, which handles only the StatefulSets that milvusc writes itself. */
  readonly memberMove?: (
    comparison: Comparison,
    change: StoreChange,
  ) => MemberMove | ProcedureObstacle;
}

interface PlannedCopies {
  readonly members: readonly MemberMove[];
  readonly pvcs: readonly Pvc[];
  /**
   * Set if the old and the new files have the same stores and PVCs. The change may have been built earlier without
   * being applied, so the script compares the files with the running cluster.
   */
  readonly comparesWithCluster: boolean;
}

/**
 * Returns the step that moves the data, or the reason why no script can. `rebuild` has the arguments with which the
 * script runs `milvusc build`.
 */
export function moveWith(
  installer: MoveInstaller,
  comparison: Comparison,
  rebuild: Rebuild,
): Step | ProcedureObstacle {
  const { before, after, changedStores, kept, isOtherInstallation } = comparison;
  if (isOtherInstallation) return { reason: "the cluster's namespace or name changes" };
  if (before.folder !== after.folder) return { reason: "the output folder changes" };
  if (kept.flatMap(unusedDisks).length > 0)
    return { reason: "a data store would use different PVCs" };
  const changed = changedPvcs(comparison);
  const comparesWithCluster = changedStores.length + changed.length === 0;
  const moveOf = installer.memberMove ?? memberMove;
  const attempts = (comparesWithCluster ? kept : changedStores).map((change) =>
    moveOf(comparison, change),
  );
  const obstacle = attempts.find((attempt) => "reason" in attempt);
  if (obstacle && !comparesWithCluster) return obstacle;
  const members = attempts.flatMap((attempt) => ("reason" in attempt ? [] : attempt));
  const pvcs = comparesWithCluster ? keptPvcs(comparison) : changed;
  if (members.length + pvcs.length === 0) return { reason: "the cluster has no PVCs" };
  return (
    stepsBeforeMove(comparison) ??
    scriptedMove(installer, comparison, { members, pvcs, comparesWithCluster }, rebuild)
  );
}

/** Returns what the user must do first, if one script cannot make the whole change. */
function stepsBeforeMove(comparison: Comparison): Step | undefined {
  const { before, after, changedStores } = comparison;
  if (changedStores.length > 0 && before.mode !== after.mode)
    return inSteps(after, "This change also switches the Milvus mode.", [
      `Migrate the data while the cluster is still ${before.mode}.`,
      `Change the cluster to ${after.mode}.`,
    ]);
  // Helm or the operator would remove the storage class from the PVC, which Kubernetes refuses.
  const unnamed = changedPvcs(comparison).find(
    (one) => one.isInstalled && one.before.storageClass && !one.after.storageClass,
  );
  return (
    unnamed && {
      title: `PVC "${unnamed.name}" can't go back to having no explicit storage class:`,
      commands: [
        "# 1. Set `storage-class` to the name of the default class, which `kubectl get storageclass` shows.",
        "# 2. Run this command again.",
      ],
    }
  );
}

function scriptedMove(
  installer: Installer,
  comparison: Comparison,
  planned: PlannedCopies,
  rebuild: Rebuild,
): Step {
  const { changedStores } = comparison;
  // A store whose number of replicas changes gets new PVCs anyway, so its PVCs are not copied a second time.
  const resized = changedStores.flatMap(({ before }) =>
    before.disks.map(({ source }) => source.text),
  );
  const copies = { ...planned, pvcs: planned.pvcs.filter(({ name }) => !resized.includes(name)) };
  return {
    title:
      "To make this change and keep the data, generate a migration script, review it, and run it. " +
      "Milvus will be down while it runs:",
    commands: scriptCommands(rebuild),
    summary: openingPlan(comparison, copies),
    script: {
      out: rebuild.out,
      variables: variablesOf(comparison, { resized: resized.join(" ") }),
      commands: (_, hashes) => [
        "on_end end_move",
        ...stageAndEnterFolder(comparison, rebuild, hashes),
        ...checkCommands(installer, comparison, copies, resized),
        ...moveCommands(installer, comparison, copies),
      ],
      back: ["on_end end_move", ...enterFolder(comparison, rebuild), "give_up"],
      comparison,
      rebuild,
      platforms: ["kubernetes"],
    },
  };
}

function openingPlan({ before, after }: Comparison, copies: PlannedCopies): readonly string[] {
  const { members, pvcs, comparesWithCluster } = copies;
  const deleted = [
    ...members.map(({ deletes }) => deletes),
    ...(members.length > 0 ? ["the ConfigMap data-check, which records the replica counts"] : []),
    ...deletedPvcs(pvcs),
  ];
  return [
    ...(comparesWithCluster
      ? [
          "The migration stops Milvus and copies each data store whose PVCs or replicas differ from " +
            "the generated files.",
        ]
      : ["The migration stops Milvus and copies the data:", ...indented(describedCopies(copies))]),
    "It first copies the data to spare PVCs and verifies the copy. Then it DELETES " +
      `and recreates${comparesWithCluster ? " whichever of these differ" : ""}:`,
    ...indented(deleted),
    "Finally, it copies the data back, replaces and applies the generated files, and starts Milvus again.",
    "The spare PVCs are kept until you delete them.",
    `Only these workloads are stopped: ${shownWorkloads(ownNames(before, after))}.`,
  ];
}

function deletedPvcs(pvcs: readonly Pvc[]): readonly string[] {
  const single = pvcs.filter(({ isInstalled }) => isInstalled).map(({ name }) => `PVC ${name}`);
  const numbered = pvcs.filter(({ isInstalled }) => !isInstalled).map(({ name }) => `${name}-N`);
  if (numbered.length === 0) return single;

  const owners = numbered.length === 1 ? "StatefulSet" : "StatefulSets";
  return [...single, ...wrap(`the PVCs ${listed(numbered)}, and their ${owners}`, 108)];
}

function describedCopies({ members, pvcs }: PlannedCopies): readonly string[] {
  const disk = ({ size, storageClass }: Mount): string =>
    `${size?.text} (${storageClass ? `storage class ${storageClass.text}` : "default storage class"})`;
  return [
    ...members.map(({ summary }) => summary),
    ...pvcs.map(({ name, before, after }) => `PVC ${name}: from ${disk(before)} to ${disk(after)}`),
  ];
}

function sizeAndClass({ size, storageClass }: Mount): readonly string[] {
  return [size?.text ?? "", storageClass?.text ?? ""];
}

function plannedPvcs({ pvcs, comparesWithCluster }: PlannedCopies): Commands {
  return pvcs.map(({ name, before, after }) => {
    const mounts = comparesWithCluster ? [after] : [after, before];
    return shellCall("plan_pvcs", name, ...mounts.flatMap(sizeAndClass));
  });
}

function forEachPlanned(pvcs: readonly Pvc[], shellFunction: string): Commands {
  return pvcs.length > 0 ? [`each_planned ${shellFunction}`] : [];
}

/** Returns checks that each running store matches the old files or, after an interrupted move, the new ones. */
function expectedStateChecks(
  comparison: Comparison,
  { members, pvcs, comparesWithCluster }: PlannedCopies,
  resized: readonly string[],
): Commands {
  const replicas = [...comparison.changedStores, ...comparison.kept].flatMap(
    ({ before, after }) => {
      const pvc = before.disks[0]?.source.text;
      if (pvc === undefined || !["etcd", "minio"].includes(familyOf(before.product))) return [];
      return shellCall("expect_replicas", pvc, ...new Set([before.members, after.members]));
    },
  );
  if (comparesWithCluster) return members.length > 0 ? [] : replicas;

  const changing = [...resized, ...pvcs.map(({ name }) => name)];
  const disks = keptPvcs(comparison)
    .filter(({ name }) => !changing.includes(name))
    .map(({ name, before }) => shellCall("expect_pvcs", name, ...sizeAndClass(before)));
  return [...replicas, ...disks];
}

function checkCommands(
  { programs, prepare, render }: Installer,
  comparison: Comparison,
  copies: PlannedCopies,
  resized: readonly string[],
): Commands {
  const { before, after } = comparison;
  const { members, pvcs, comparesWithCluster } = copies;
  const change = comparesWithCluster
    ? pvcs.map(({ name, after }) => [name, ...sizeAndClass(after)].join(" ").trim())
    : describedCopies(copies);
  const rendering = render(after, '"$new"');
  // If the files were built for other replicas already, most of the cluster differs from them.
  const isDifferenceExpected = `[ -n "$unfinished${comparesWithCluster ? "$renewed" : ""}" ]`;
  const trial = [
    ...needPasswords(after),
    ...(programs.includes("helm") ? ["check_release"] : []),
    ...(prepare?.(after) ?? []),
    ...rendering,
    'try_objects "$objects" $replaced',
    ...(pvcs.length > 0 ? ["check_fixed_fields"] : []),
    `${isDifferenceExpected} || check_drift . "$new"`,
  ];
  return [
    "",
    shellCall("begin_move", change.join("; "), ...programs),
    shellCall("show_step", "1 of 5: check that the migration can finish"),
    "check_cluster",
    ...expectedStateChecks(comparison, copies, resized),
    ...plannedPvcs(copies),
    ...checkSecrets(after.required.filter((name) => !before.required.includes(name))),
    ...members.flatMap(({ check }) => check),
    ...forEachPlanned(pvcs, "check_pvcs"),
    "check_covered",
    shellCall("end_if_moved", ...goneFiles(comparison)),
    "check_quota",
    "check_restart",
    ...(rendering.length === 0 ? [] : unlessManaged(trial)),
    "finish_checks",
  ];
}

function moveCommands(
  { start }: Installer,
  comparison: Comparison,
  { members, pvcs }: PlannedCopies,
): Commands {
  return [
    "",
    shellCall("begin_downtime", "2 of 5: stop Milvus"),
    '[ -z "$handled" ] || stop_milvus',
    "",
    "# A new run skips what has moved already.",
    shellCall("begin_step", "3 of 5: copy the data"),
    ...members.flatMap(({ move }) => move),
    ...forEachPlanned(pvcs, "move_pvcs"),
    "check_stopped",
    "",
    shellCall("begin_step", "4 of 5: replace the StatefulSets and the files", "final", "yes"),
    ...forEachPlanned(pvcs, "set_template"),
    shellCall("replace_files", ...goneFiles(comparison)),
    "start_stores",
    "",
    "# If Flux or Argo CD deploys the files, they are not applied here.",
    shellCall("begin_step", "5 of 5: start Milvus"),
    ...unlessManaged(start(comparison.before, withoutContext(comparison.after), [])),
    "start_milvus",
    "finish_move",
  ];
}

/** Makes the script skip the commands if a tool such as Flux or Argo CD manages the cluster. */
function unlessManaged(commands: Commands): Commands {
  return [allowUnquotedWords, 'if [ -z "$managers" ]; then', ...indented(commands), "fi"];
}

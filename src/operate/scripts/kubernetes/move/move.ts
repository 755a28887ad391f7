/**
 * Describes the migration of a cluster's data within one namespace, when PVCs get another storage class or size, or
 * stores another number of replicas. Its stages are in src/operate/jobs/kubernetes/move.
 */

import { wrap } from "../../../../base/diagnostics/render/style.ts";
import { listed } from "../../../../base/text/lists.ts";
import type { Comparison } from "../../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../../review/changes/platform.ts";
import { inSteps } from "../../../../review/changes/procedures/procedure.ts";
import { changedPvcs, type Pvc } from "../../../../review/changes/procedures/pvcs.ts";
import {
  buildCommand,
  type Commands,
  indented,
  type Rebuild,
} from "../../../../review/changes/shell.ts";
import type { Step } from "../../../../review/changes/step.ts";
import { ownNames, shownWorkloads } from "../own-workloads.ts";
import { describeCopies, type PlannedCopies, planCopies } from "./copies.ts";
import { referToStore, type StoreMove } from "./stores.ts";

/** Returns the step that moves the data, or the reason why milvusc can't. `rebuild` writes the new files. */
export function planMove(comparison: Comparison, rebuild: Rebuild): Step | ProcedureObstacle {
  const copies = planCopies(comparison);
  if ("reason" in copies) return copies;

  return (
    stepsBeforeMove(comparison) ?? {
      title:
        "To make this change and keep the data, generate a migration script, review it, and run it. " +
        "Milvus will be down while it runs:",
      commands: scriptCommands(rebuild),
      summary: openingPlan(comparison, copies),
      script: { comparison, rebuild },
    }
  );
}

/** Returns the commands that write and run move.sh. */
export function scriptCommands({ files, options, out }: Rebuild): Commands {
  return [buildCommand(files, { ...options, out: [out], script: ["move.sh"] }), "sh move.sh"];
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

function openingPlan({ before, after }: Comparison, copies: PlannedCopies): readonly string[] {
  const { stores, pvcs, comparesWithCluster } = copies;
  const deleted = [
    ...stores.map(describeDeletion),
    ...(stores.length > 0 ? ["the ConfigMap data-check, which records the replica counts"] : []),
    ...deletedPvcs(pvcs),
  ];
  return [
    ...(comparesWithCluster
      ? [
          "The migration stops Milvus and copies each data store whose PVCs or replicas differ from " +
            "the generated files.",
        ]
      : ["The migration stops Milvus and copies the data:", ...indented(describeCopies(copies))]),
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

function describeDeletion({ from, to }: StoreMove): string {
  const [old, now] = [referToStore(from), referToStore(to)];
  return `${old}${old === now ? " with" : ", but not"} its PVCs`;
}

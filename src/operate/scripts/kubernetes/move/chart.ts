/**
 * Plans the move of the data when the MinIO of the Milvus chart gets another number of replicas. The chart runs one
 * replica as a Deployment, and several as a StatefulSet.
 */

import type { Store } from "../../../../compiler/read/view.ts";
import type { Comparison, StoreChange } from "../../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../../review/changes/platform.ts";
import { contentCopyFor } from "../../contents.ts";
import { type MemberMove, mirrorMove } from "./members.ts";
import { shellCall } from "./script.ts";

/** Returns the move's commands, or why no script can make it. */
export function chartMemberMove(
  { after }: Comparison,
  change: StoreChange,
): MemberMove | ProcedureObstacle {
  const { before: old, after: now } = change;
  const isResized =
    old.product === "minio" && now.product === "minio" && old.members !== now.members;
  if (!isResized || !contentCopyFor(change))
    return {
      reason:
        "with the Helm chart, milvusc can only migrate changes to the number of MinIO replicas",
    };
  if (after.hasParent) return { reason: "MinIO is installed by a parent chart" };
  const [from, to] = [workloadOf(old), workloadOf(now)];
  const name = nameWithoutKind(to);
  const mount = after.workloads
    .find((one) => now.workloads.includes(one.name))
    ?.mounts.find(({ kind }) => kind === "claim");
  // Both names are derived from PVC names, so they differ if the values name an existing PVC.
  if (nameWithoutKind(from) !== name || !mount?.size)
    return { reason: "the MinIO PVC isn't created by the Helm chart" };
  const server = `http://${name}:9000 MINIO_ACCESS_KEY MINIO_SECRET_KEY`;
  const { check, ...rest } = mirrorMove(change, {
    workloads: [from, to],
    servers: [server, server],
    // The copying pod gets MinIO's labels, because the network policies let MinIO's replicas reach each other.
    labels: `app: minio, release: ${JSON.stringify(after.place.release?.text)}`,
    size: mount.size.text,
    storageClass: mount.storageClass?.text ?? "",
  });
  return {
    ...rest,
    check: [shellCall("use_chart", to), ...(old.members === 1 ? ["try_policies"] : []), ...check],
  };
}

function workloadOf({ members, disks }: Store): string {
  const pvc = disks[0]?.source.text ?? "";
  return members === 1 ? `deployment/${pvc}` : `statefulset/${pvc.replace(/^export-/, "")}`;
}

function nameWithoutKind(workload: string): string {
  return workload.replace(/.*\//, "");
}

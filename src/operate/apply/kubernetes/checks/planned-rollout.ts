/** What the steps do to the pods of one workload. */
import { fieldsOf, isSame } from "../../../../base/fields.ts";
import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { findTemplate } from "./pods.ts";

/** A workload or a Job, before and after the steps. */
export interface Rollout {
  readonly wanted: KubeObject;
  readonly live: KubeObject | undefined;
  readonly replicas: number;
  readonly isTemplateChanged: boolean;
  /** Only its image, its size and its placement are known. */
  readonly isEstimate?: boolean;
}

/** Returns the rollout from `live` to `wanted`. Without a count in the file, an autoscaler's count stays. */
export function planRollout(wanted: KubeObject, live: KubeObject | undefined): Rollout {
  return {
    wanted,
    live,
    replicas: Number(wanted.spec?.replicas ?? live?.spec?.replicas ?? 1),
    isTemplateChanged: live === undefined || !isSame(findTemplate(wanted), findTemplate(live)),
  };
}

/** Returns whether new pods are created. The checks judge no others, so that an old fault blocks no unrelated edit. */
export function startsPods({ live, replicas, isTemplateChanged }: Rollout): boolean {
  return replicas > 0 && (isTemplateChanged || replicas > Number(live?.spec?.replicas ?? 1));
}

/** Returns whether a ready pod stops before the pod that replaces it is ready. */
export function stopsReadyPod({ wanted, live, replicas, isTemplateChanged }: Rollout): boolean {
  if (!isTemplateChanged || !live?.status?.readyReplicas) return false;
  if (wanted.kind === "StatefulSet") return true;

  // Kubernetes rounds a percentage down.
  const { type, rollingUpdate } = fieldsOf(wanted.spec?.strategy);
  const { maxUnavailable = "25%", maxSurge } = fieldsOf(rollingUpdate);
  const amount = Number.parseInt(String(maxUnavailable), 10);
  const unavailable = String(maxUnavailable).endsWith("%") ? (replicas * amount) / 100 : amount;
  return type === "Recreate" || unavailable >= 1 || Number.parseInt(String(maxSurge), 10) === 0;
}

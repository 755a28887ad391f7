/** Reads what the checks compare: the objects that the steps apply, and what the namespace has. */
import { uniqueBy } from "../../../../base/text/lists.ts";
import { type DryRunError, dryRunApply } from "../../../cluster/kubernetes/dry-run.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { findSame, isWorkload, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { runningKinds } from "../rollout.ts";
import { predictWorkloads } from "./operator-workloads.ts";
import { listBoundVolumes } from "./planned-pods.ts";
import { planRollout, type Rollout, startsPods } from "./planned-rollout.ts";

export interface WantedDisk {
  /** The name of its PVCs, without the number of a member. */
  readonly name: string;
  readonly storageClass: string | undefined;
}

export interface Intent {
  /** All objects of the cluster, changed or not. */
  readonly objects: readonly KubeObject[];
  /** What the steps delete. */
  readonly removed: readonly KubeObject[];
  /** The PVCs that grow, if `objects` does not show that. */
  readonly grown?: readonly KubeObject[];
  /** The disks that `objects` does not show. */
  readonly disks?: readonly WantedDisk[];
  /** The server would reject a StatefulSet with other disks, which the steps create again. */
  readonly withPresentDisks?: ((object: KubeObject) => KubeObject) | undefined;
  /** Helm keeps its release in Secrets. */
  readonly writesSecrets?: boolean;
}

export interface Situation extends Intent {
  /**
   * Those of `objects` that exist, all workloads, pods, PVCs, ServiceAccounts, quotas, nodes and classes, and the
   * volumes that new pods will mount.
   */
  readonly live: readonly KubeObject[];
  readonly rollouts: readonly Rollout[];
  /** The resources that the user may not read. */
  readonly forbidden: readonly string[];
  readonly unknownKinds: readonly string[];
  /** The server's answers to a dry run of `objects`. */
  readonly errors: readonly DryRunError[];
}

const listedKinds = `${runningKinds},persistentvolumeclaims,serviceaccounts,resourcequotas,nodes,storageclasses`;

/** Returns the situation, after a fixed number of calls that change nothing. */
export async function readSituation(namespace: Namespace, intent: Intent): Promise<Situation> {
  const [named, listed] = await Promise.all([
    namespace.tryFind(intent.objects),
    namespace.tryList(listedKinds),
  ]);
  const live = [
    ...listed.objects,
    ...named.objects.filter((object) => !findSame(listed.objects, object)),
  ];

  // The server looks up the Role of a new binding, which a dry run has not created.
  const tried = intent.objects.filter(
    (object) => !object.kind.endsWith("RoleBinding") || findSame(live, object),
  );
  const dryRun = await dryRunApply(
    namespace.tools,
    namespace.name,
    tried.map((object) => intent.withPresentDisks?.(object) ?? object),
    live,
    "--validate=false",
  );

  const rollouts = intent.objects.flatMap((object) => {
    if (object.kind === "Milvus") return predictWorkloads(object, live);
    const hasPods = isWorkload(object) || object.kind === "Job" || object.kind === "CronJob";
    return hasPods
      ? planRollout(findSame(dryRun.objects, object) ?? object, findSame(live, object))
      : [];
  });
  const volumes = rollouts
    .filter(startsPods)
    .flatMap(({ wanted, replicas }) =>
      Array.from({ length: replicas }, (_, index) => listBoundVolumes(wanted, index, live)).flat(),
    );
  const bound = await namespace.tryFind(uniqueBy(volumes, ({ metadata }) => metadata.name));

  const { unknownKinds } = named;
  return {
    ...intent,
    live: [...live, ...bound.objects],
    rollouts,
    forbidden: listed.forbidden,
    unknownKinds,
    errors: dryRun.errors,
  };
}

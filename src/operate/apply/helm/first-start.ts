/**
 * Recognises a first installation that has never started. The subcharts set etcd and Pulsar up only in Helm's first
 * revision, so a plain upgrade would leave them waiting for ever. Setting up a store that has lost its disks would
 * instead start Milvus without its metadata. So it takes evidence that no client can have written anything.
 */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import type { Release } from "../../cluster/helm/release.ts";
import { milvusIn } from "../../cluster/kubernetes/namespace.ts";
import {
  conditionOf,
  findSame,
  isWorkload,
  type KubeObject,
} from "../../cluster/kubernetes/objects.ts";
import { instanceOf } from "../../cluster/kubernetes/pods.ts";
import { timeOf } from "../../cluster/session.ts";
import { servesClients } from "../../cluster/system.ts";
import { isComplete } from "../kubernetes/rollout.ts";

/** How far apart the objects of one installation may have been created. */
const installSeconds = 120;
/** How long the controller may take to mark a new Deployment as unavailable. */
const controllerSeconds = 10;

function createdAt({ metadata }: KubeObject): number {
  return timeOf(metadata.creationTimestamp) ?? Number.NaN;
}

/** `live` are the objects of the release, and `claims` all PVCs of the namespace. */
export function hasNeverServed(
  release: Release,
  instance: string,
  live: readonly KubeObject[],
  claims: readonly KubeObject[],
): boolean {
  // Services outlast upgrades and the scripts, so the oldest one is as old as the installation.
  const services = live.filter(({ kind }) => kind === "Service");
  const installedAt = Math.min(...services.map(createdAt));

  const entrances = release.objects.filter((object) => {
    const milvus = isWorkload(object) ? milvusIn(object) : undefined;
    return milvus !== undefined && servesClients({ role: "milvus", component: milvus.component });
  });
  const wasNeverAvailable = (object: KubeObject): boolean => {
    const deployment = findSame(live, object);
    if (deployment === undefined) return release.base.status !== "deployed";
    return (
      createdAt(deployment) <= installedAt + installSeconds && isUnavailableSinceBirth(deployment)
    );
  };

  const mounted = release.objects.flatMap(claimNamesIn);
  const isNew = (claim: KubeObject): boolean =>
    createdAt(claim) >= installedAt - installSeconds && claim.spec?.dataSource === undefined;
  const own = claims.filter(
    (claim) => instanceOf(claim) === instance || mounted.includes(claim.metadata.name),
  );

  return entrances.length > 0 && entrances.every(wasNeverAvailable) && own.every(isNew);
}

/** Returns whether an upgrade adds this subchart: neither the release nor a PVC shows that it has ever run. */
export function isNewSubchart(
  { objects }: Release,
  name: string,
  claims: readonly KubeObject[],
): boolean {
  return ![...objects, ...claims].some(({ metadata }) => metadata.name.includes(name));
}

/** An interrupted installation may not have got as far as creating its Jobs. */
export function hasUnfinishedJob({ objects, base }: Release, live: readonly KubeObject[]): boolean {
  return objects
    .filter(({ kind }) => kind === "Job")
    .map((job) => findSame(live, job))
    .some((job) => (job === undefined ? base.status !== "deployed" : !isComplete(job)));
}

function isUnavailableSinceBirth(deployment: KubeObject): boolean {
  const { status, lastTransitionTime } = conditionOf(deployment, "Available") ?? {};
  const since = timeOf(String(lastTransitionTime)) ?? Number.POSITIVE_INFINITY;
  return (
    status === "False" &&
    since <= createdAt(deployment) + controllerSeconds &&
    !deployment.status?.readyReplicas
  );
}

function claimNamesIn({ spec }: KubeObject): readonly unknown[] {
  const { volumes } = fieldsOf(fieldsOf(spec?.template).spec);
  return listOf(volumes).map(
    (volume) => fieldsOf(fieldsOf(volume).persistentVolumeClaim).claimName,
  );
}

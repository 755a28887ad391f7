/** Stops and starts Milvus and its data stores. A stopped workload keeps its number of replicas in an annotation. */

import { listed } from "../../../base/text/lists.ts";
import type { Progress } from "../../apply/installer.ts";
import { progressOf, readRunning } from "../../apply/kubernetes/rollout.ts";
import { FinalStop } from "../../apply/steps/final-stop.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { Failure } from "../../cluster/tools.ts";
import { cksum } from "../cksum.ts";
import { handBack, patchObject } from "./changes.ts";
import { findObject, type Reference, type Site, waitUntil } from "./site.ts";
import {
  findUsers,
  isOwn,
  listMilvus,
  listMilvusPods,
  listWorkloads,
  mountsClaim,
} from "./workloads.ts";

const replicasKey = "milvusc/replicas";
export const stoppedKey = "milvusc/stopped-for";
export const pauseKey = "milvus.io/pause-reconcile";
const notStopped = { [replicasKey]: null, [stoppedKey]: null };
export const hourSeconds = 3600;

/** Returns a text that changes whenever Milvus is scaled or deployed. Rollback copies and spare PVCs store it. */
export async function readGeneration(site: Site): Promise<string> {
  const lines = (await listMilvus(site)).map(
    ({ object: { metadata } }) => `${metadata.uid}:${metadata.generation}`,
  );
  const text = `${lines.join("\n")}\n`;
  return `${cksum(text)} ${text.length}`;
}

/** Returns the replicas of a workload, also if a procedure has stopped it. */
export function countReplicas({ metadata, spec }: KubeObject): number {
  return Number(spec?.replicas ?? 1) || Number(metadata.annotations?.[replicasKey] ?? 0);
}

/** Scales a workload to zero, if it exists. It doesn't wait. */
export async function stopWorkload(site: Site, reference: Reference): Promise<void> {
  const replicas = Number((await findObject(site, reference))?.spec?.replicas ?? 0);
  if (replicas === 0) return;

  const annotations = { [replicasKey]: String(replicas), [stoppedKey]: site.namespace.instance };
  await patchObject(site, reference, annotations, { spec: { replicas: 0 } });
}

/** Gives a workload its replicas again, if a procedure has stopped it. It doesn't wait. */
export async function startWorkload(site: Site, reference: Reference): Promise<void> {
  const workload = await findObject(site, reference);
  if (!workload?.metadata.annotations?.[stoppedKey]) return;

  await patchObject(site, reference, notStopped, { spec: { replicas: countReplicas(workload) } });
  await handBack(site, reference);
}

/** Returns when the pods of Milvus are gone. From then on, `requireStopped` notices if something starts Milvus. */
export async function stopMilvus(site: Site): Promise<void> {
  const { namespace, notes } = site;
  await pauseOperator(site, true);
  for (const { reference } of await listMilvus(site)) await stopWorkload(site, reference);
  notes.stopped = await readGeneration(site);

  const finalStop = new FinalStop(namespace.tools);
  await awaitNoPods(site, async () => {
    const pods = await listMilvusPods(site);
    await finalStop.endOverdue(pods, namespace.name);
    return pods;
  });
}

/** Stops the workloads that mount these PVCs, and waits until no pod does. */
export async function stopStores(site: Site, claims: readonly string[]): Promise<void> {
  for (const workload of await listWorkloads(site))
    if (isOwn(workload) && claims.some((claim) => mountsClaim(workload, claim)))
      await stopWorkload(site, workload.reference);
  await awaitUnused(site, claims);
}

/** Waits until no pod mounts one of these PVCs. */
export function awaitUnused(site: Site, claims: readonly string[]): Promise<void> {
  return awaitNoPods(site, () => findUsers(site, ...claims));
}

async function awaitNoPods(site: Site, list: () => Promise<readonly KubeObject[]>): Promise<void> {
  let names: readonly string[] = [];
  const isEmpty = async (): Promise<boolean> => {
    await requireStopped(site);
    names = (await list()).map(({ metadata }) => metadata.name);
    site.run.showAmount(names.length > 0 ? `waiting for ${listed(names)} to stop` : "");
    return names.length === 0;
  };
  await waitUntil(site, isEmpty, {
    seconds: hourSeconds,
    onTimeout: () => new Failure(`these pods didn't stop within an hour: ${listed(names)}`),
  });
}

/** Throws if Milvus has been started since `stopMilvus`, or if a pod uses one of the PVCs. */
export async function requireStopped(site: Site, ...claims: readonly string[]): Promise<void> {
  const { stopped } = site.notes;
  if (stopped === undefined) return;

  const advice = [
    "Suspend whatever started it, such as Flux, Argo CD or an autoscaler, and run this command again.",
  ];
  if ((await readGeneration(site)) !== stopped) {
    await site.lock.check();
    throw new Failure("something started Milvus again", advice);
  }
  const [user] = await findUsers(site, ...claims);
  if (user) {
    await site.lock.check();
    const names = claims.join(" or ");
    throw new Failure(
      `something started pod ${user.metadata.name}, which uses PVC ${names}`,
      advice,
    );
  }
}

/** Starts what a procedure has stopped, except Milvus. It doesn't wait. */
export async function startStores(site: Site): Promise<void> {
  for (const { reference, part, object } of await listWorkloads(site))
    if (part !== "milvus" && object.metadata.annotations?.[stoppedKey] === site.namespace.instance)
      await startWorkload(site, reference);
}

/** Starts Milvus as it was, and waits until it is ready. */
export async function startMilvus(site: Site): Promise<void> {
  site.notes.stopped = undefined;
  const workloads = await listMilvus(site);
  for (const { reference } of workloads) await startWorkload(site, reference);
  await pauseOperator(site, false);
  await awaitWorkloads(
    site,
    workloads.map(({ object }) => object),
    hourSeconds,
  );
}

/** Waits until all pods of these workloads have their template, and are ready. Only their kinds and names matter. */
export function awaitWorkloads(
  site: Site,
  workloads: readonly KubeObject[],
  seconds: number,
): Promise<void> {
  const { namespace } = site;
  const read = async (): Promise<Progress> =>
    progressOf(namespace, workloads, await readRunning(namespace));
  return awaitReady(site, read, seconds);
}

/** Waits until `read` reports nothing that is waiting. Throws as soon as something can't start. */
export async function awaitReady(
  site: Site,
  read: () => Promise<Progress>,
  seconds: number,
): Promise<void> {
  let progress: Progress | undefined;
  const isReady = async (): Promise<boolean> => {
    progress = await read();
    const { waiting, causes = [] } = progress;
    const cause = causes.find(({ isPermanent }) => isPermanent);
    if (cause) throw new Failure(`${cause.component} can't start: ${cause.reason}`);

    site.run.showAmount(waiting.length > 0 ? `waiting for ${listed(waiting)}` : "");
    return waiting.length === 0;
  };
  await waitUntil(site, isReady, {
    seconds,
    onTimeout: () =>
      new Failure(
        `timed out after ${seconds} seconds waiting for ${listed(progress?.waiting ?? [])} to become ready`,
        progress?.causes?.map(({ component, reason }) => `${component}: ${reason}`),
      ),
  });
}

/** Removes the marks of `stopWorkload` from Milvus, once its new files have started it. */
export async function forgetStop(site: Site): Promise<void> {
  for (const { reference, object } of await listMilvus(site))
    if (object.metadata.annotations?.[stoppedKey]) await patchObject(site, reference, notStopped);
}

/** While it is paused, the operator leaves this Milvus alone. */
export async function pauseOperator(site: Site, isPaused: boolean): Promise<void> {
  if (site.own.installer !== "operator") return;

  const annotations = { [pauseKey]: isPaused ? "true" : null };
  await patchObject(site, `milvus/${site.namespace.instance}`, annotations);
}

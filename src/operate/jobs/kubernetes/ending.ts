/** What each job on Kubernetes does at its end, however that comes. */

import { catchFailure } from "../../apply/flow/session.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Site } from "./site.ts";
import { readMilvusState } from "./workloads.ts";

/**
 * Lets `cleanUp` delete what the run has only tried, releases the lock, and says whether Milvus runs. It throws no
 * `Failure`, because that would hide why the run has ended.
 */
export async function closeSite(
  site: Site,
  hasFailed: boolean,
  cleanUp: (site: Site) => Promise<void>,
  isMilvusHere = true,
): Promise<void> {
  const { lock, run } = site;
  const { output } = run.session;
  const warn = (text: string): void => output.error(`warning: ${text}\n`);

  if (lock.isHeld && (await catchFailure(lock.check())) === undefined) {
    const failure = await catchFailure(cleanUp({ ...site, isCleaningUp: true }));
    if (failure) warn(`couldn't delete the test copies, so the next run will: ${failure.message}`);
  }

  if ((await catchFailure(lock.release())) && (await catchFailure(lock.release())))
    warn(`this run may still hold the lock. If the next run says so, set TAKE_OVER=${lock.run}.`);

  // After an installation, `apply` says more than this.
  if (isMilvusHere && lock.isHeld && (hasFailed || run.script !== undefined))
    run.print(`Milvus ${await describeMilvus(site)}.`);
}

async function describeMilvus(site: Site): Promise<string> {
  try {
    return `is ${await readMilvusState(site)}`;
  } catch (error) {
    if (error instanceof Failure) return "may be stopped, but Kubernetes isn't responding";
    throw error;
  }
}

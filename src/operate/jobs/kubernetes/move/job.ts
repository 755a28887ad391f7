/** Takes the lock for a migration, and chooses its stages: within the namespace, from Compose, or back. */

import { invariant } from "../../../../base/diagnostics/diagnostic.ts";
import { Failure } from "../../../cluster/tools.ts";
import { describeCopies, planCopies } from "../../../scripts/kubernetes/move/copies.ts";
import { planTransfers } from "../../../scripts/kubernetes/move/transfers.ts";
import type { Job, JobRun, MoveTask, Stage } from "../../job.ts";
import { closeSite } from "../ending.ts";
import { findObject, openSite, type Site } from "../site.ts";
import { deleteSpares, noteClaims } from "../spares.ts";
import { listMilvus } from "../workloads.ts";
import { Adoption } from "./adoption.ts";
import { createAbandonment, Migration } from "./migration.ts";
import {
  closeMove,
  findObstacleToBack,
  refuseUnlockedMove,
  requireSameContext,
} from "./progress.ts";
import { listReceivers } from "./receivers.ts";
import { findSource, type Source } from "./source.ts";

export class NamespaceMove implements Job {
  readonly #task: MoveTask;
  readonly #site: Site;
  #course: Migration | Adoption | undefined;
  #canGoBack = false;

  constructor(task: MoveTask, run: JobRun) {
    const { before, after } = task.comparison;
    const otherViews = before.target === after.target ? [before] : [];
    this.#task = task;
    this.#site = openSite(run, after, { suffix: "spare", otherViews });
  }

  async open(): Promise<readonly Stage[]> {
    const [site, task] = [this.#site, this.#task];
    const { lock, run } = site;
    requireSameContext(site);
    if (this.#isFromCompose()) await requireNamespace(site);

    // The next run only looks for a killed run's process if this text starts with `milvusc apply`.
    const command = run.script === undefined ? run.command : `run \`${run.script}\``;
    const finish = `${command} in a checkout with this change: ${this.#describeChange()}`;
    await lock.take({ name: "move", finish, step: "checks" });
    if (!lock.isResumed) await refuseUnlockedMove(site);
    await noteClaims(site);

    if (task.verb === "back" && !lock.isResumed) return await reportNoMigration(site);
    if (this.#isFromCompose() || (await isAdopting(site))) return await this.#openAdoption();
    if (task.verb === "back") return [createAbandonment(site)];

    const copies = planCopies(task.comparison);
    invariant(!("reason" in copies), "the platform has offered this migration");
    this.#course = new Migration(site, task, copies);
    return this.#course.listStages();
  }

  async checkLock(): Promise<void> {
    await this.#site.lock.check();
    await this.#findSource()?.checkLock();
  }

  async close(hasFailed: boolean): Promise<void> {
    const site = this.#site;
    const course = this.#course;
    const cleanUp = async (cleaning: Site): Promise<void> => {
      this.#canGoBack = hasFailed && (await findObstacleToBack(cleaning)) === undefined;
      await (course ? course.cleanUp(cleaning) : deleteSpares(cleaning, "unfinished"));
    };

    const isMilvusHere = course instanceof Adoption ? course.hasData : !this.#isFromCompose();
    await closeSite(site, hasFailed, cleanUp, isMilvusHere);
    await this.#findSource()?.close();
  }

  canGoBack(): boolean {
    return this.#canGoBack;
  }

  #isFromCompose(): boolean {
    return this.#task.comparison.before.target === "compose";
  }

  #findSource(): Source | undefined {
    return this.#course instanceof Adoption ? this.#course.source : undefined;
  }

  #describeChange(): string {
    if (this.#isFromCompose()) return "from Compose to Kubernetes, on the Docker host";

    const copies = planCopies(this.#task.comparison);
    if ("reason" in copies) return "that of the unfinished migration";
    if (!copies.comparesWithCluster) return describeCopies(copies).join("; ");
    return copies.pvcs
      .map(({ name, after }) => [name, after.size?.text, after.storageClass?.text].join(" ").trim())
      .join("; ");
  }

  async #openAdoption(): Promise<readonly Stage[]> {
    const site = this.#site;
    const { comparison } = this.#task;
    const transfers = this.#isFromCompose() ? planTransfers(comparison) : [];
    invariant(!("reason" in transfers), "the platform has offered this migration");

    const adoption = new Adoption(site, this.#task, transfers);
    this.#course = adoption;
    const source = site.lock.data.final ? undefined : await findSource(site.run, comparison);
    return await adoption.open(source);
  }
}

/** The lock is kept in the namespace. A missing one may also mean that this is the wrong cluster. */
async function requireNamespace(site: Site): Promise<void> {
  const { namespace } = site;
  if (await findObject(site, `namespace/${namespace.name}`)) return;

  throw new Failure(`${namespace.subject} doesn't exist`, [
    "If that is the right cluster, create the namespace:",
    `  ${namespace.advice(["kubectl", "create", "namespace", namespace.name])}`,
    "This run didn't stop Milvus.",
  ]);
}

/**
 * Returns whether the unfinished migration is one from Compose, which a checkout without compose.yaml can't tell from
 * its files. A migration within the namespace has a Milvus, and has receivers only after it has set `final`.
 */
async function isAdopting(site: Site): Promise<boolean> {
  const { unfinished, copied, final } = site.lock.data;
  if (copied) return true;
  if (!unfinished || final) return false;
  return (await listReceivers(site)).length > 0 || (await listMilvus(site)).length === 0;
}

async function reportNoMigration(site: Site): Promise<readonly Stage[]> {
  const { namespace, run } = site;
  await closeMove(site);
  run.print(
    `"${namespace.instance}" has no unfinished migration in ${namespace.subject}. ` +
      "To undo a finished one, revert your change and migrate again.",
  );
  return [];
}

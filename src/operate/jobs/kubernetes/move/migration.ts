/** The stages of a migration within one namespace. Each run finds out anew what is left to do. */

import type { Comparison } from "../../../../review/changes/pair.ts";
import type { View } from "../../../../view/view.ts";
import { objectsOf } from "../../../apply/kubernetes/applied.ts";
import { referTo } from "../../../apply/kubernetes/removal.ts";
import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { Failure } from "../../../cluster/tools.ts";
import type { PlannedCopies } from "../../../scripts/kubernetes/move/copies.ts";
import { referToStore, type StoreMove } from "../../../scripts/kubernetes/move/stores.ts";
import type { MoveTask, Stage } from "../../job.ts";
import {
  adviseResumption,
  announceWorkloads,
  checkMilvus,
  checkRestart,
  checkRights,
  type Restarters,
} from "../checks.ts";
import { describeEstimates } from "../estimate.ts";
import { installFiles } from "../install.ts";
import type { Site } from "../site.ts";
import { deleteSpares, listSpares, nameSpare, readSpareState } from "../spares.ts";
import { requireStopped, startMilvus, startStores, stopMilvus } from "../stopping.ts";
import {
  checkExchanges,
  type Exchange,
  tryKeptObjects,
  tryReplacements,
  tryStoreExchange,
} from "./admission.ts";
import { prepareMirror, restoreBuckets, saveBuckets } from "./buckets.ts";
import {
  type ClaimMove,
  finishTemplate,
  moveClaim,
  planTemplate,
  prepareClaims,
  replaceTemplate,
} from "./claims.ts";
import { prepareSnapshot, restoreSnapshot, saveSnapshot } from "./etcd.ts";
import { checkStores, checkVersion, requireCovered } from "./expected.ts";
import {
  applyObjects,
  readNewObjects,
  requireExecRight,
  requireSecrets,
  selectKinds,
  selectStore,
} from "./objects.ts";
import {
  addToHistory,
  beginDowntime,
  checkHistory,
  closeMove,
  hasNewFiles,
  requireWayBack,
} from "./progress.ts";
import { finishStore, markStoreCopied, readStoreNeed, removeStore } from "./stores.ts";

export class Migration {
  readonly #site: Site;
  readonly #verb: MoveTask["verb"];
  readonly #comparison: Comparison;
  readonly #copies: PlannedCopies;

  // The checks find these.
  #restarters: Restarters = { managers: [], scalers: [] };
  #objects: readonly KubeObject[] = [];
  readonly #stores = new Map<StoreMove, readonly KubeObject[]>();
  readonly #claims: ClaimMove[] = [];
  readonly #statefulSets: KubeObject[] = [];
  readonly #exchanges: Exchange[] = [];
  #hasTriedPolicies = false;
  /** Whether this run or an earlier one has begun to change the cluster. */
  #hasBegun = false;

  constructor(site: Site, { verb, comparison }: MoveTask, copies: PlannedCopies) {
    this.#site = site;
    this.#verb = verb;
    this.#comparison = comparison;
    this.#copies = copies;
  }

  listStages(): readonly Stage[] {
    const check = { name: "check that the migration can finish", run: () => this.#check() };
    if (this.#verb === "check") return [check];

    const isDone = (): boolean => !this.#isNeeded();
    return [
      check,
      { name: "stop Milvus", isDone, run: (step) => this.#stop(step) },
      { name: "copy the data", isDone, run: (step) => this.#copy(step) },
      { name: "replace the StatefulSets", isDone, run: (step) => this.#replaceTemplates(step) },
      { name: "write the files, and start Milvus", isDone, run: (step) => this.#start(step) },
    ];
  }

  /** Deletes the spares that were only tried. If the migration hasn't begun, the old network policies come back. */
  async cleanUp(site: Site): Promise<void> {
    await deleteSpares(site, "unfinished");
    if (this.#hasTriedPolicies && !this.#hasBegun)
      await applyObjects(site, listPolicies(this.#comparison.before));
  }

  #hasCopies(): boolean {
    return this.#stores.size + this.#claims.length > 0;
  }

  #isNeeded(): boolean {
    return this.#hasCopies() || this.#statefulSets.length > 0 || this.#site.lock.isResumed;
  }

  async #check(): Promise<void> {
    const site = this.#site;
    const { before, after } = this.#comparison;
    this.#hasBegun = site.lock.isResumed;
    await site.run.confirmPlan();

    // An interrupted migration may have left a StatefulSet deleted, and the checks need it.
    await finishTemplate(site);
    this.#restarters = await checkMilvus(site);
    await checkVersion(site);
    await checkHistory(site);
    await checkStores(site, this.#comparison, this.#copies);
    await announceWorkloads(site);
    await requireSecrets(
      site,
      after.required.filter((title) => !before.required.includes(title)),
    );

    this.#objects = await readNewObjects(site);
    for (const move of this.#copies.stores) await this.#prepareStore(move);
    await this.#prepareClaims();
    await requireCovered(site, [
      ...[...this.#stores.keys()].map(({ from }) => from.claims),
      ...this.#claims.map(({ name }) => name),
    ]);
    if (!this.#isNeeded()) return this.#reportNoChange();

    await this.#tryLaterRequests();
    await finishChecks(site, this.#verb);
  }

  async #prepareStore(move: StoreMove): Promise<void> {
    const site = this.#site;
    const need = await readStoreNeed(site, move);
    if (need.kind === "none") return;

    await requireExecRight(site);
    this.#stores.set(move, selectStore(site, this.#objects, move.to));
    if (need.kind !== "copy") return;

    // The chart's policies for a single MinIO would keep the copying pod out.
    if (move.from.kind === "deployment") {
      this.#hasTriedPolicies = true;
      await applyObjects(site, listPolicies(this.#comparison.after));
    }
    if (move.method === "snapshot") await prepareSnapshot(site, move);
    else await prepareMirror(site, move, need.old);
    this.#exchanges.push(await tryStoreExchange(site, move, need.old));
  }

  async #prepareClaims(): Promise<void> {
    const renewed = [...this.#stores.keys()].flatMap(({ from, to }) => [from.claims, to.claims]);
    for (const pvc of this.#copies.pvcs.filter(({ name }) => !renewed.includes(name))) {
      const statefulSet = await planTemplate(this.#site, pvc);
      if (statefulSet) this.#statefulSets.push(statefulSet);
      this.#claims.push(...(await prepareClaims(this.#site, pvc)));
    }

    for (const { exchange } of this.#claims)
      if (exchange) this.#exchanges.push({ removed: [exchange.old], created: [exchange.now] });
  }

  #reportNoChange(): void {
    const { run } = this.#site;
    run.print("Nothing to migrate: the PVCs and replicas already match the cluster file.");
    if (this.#verb === "check" || hasNewFiles(this.#site)) return;

    run.session.builder.writeFiles();
    if (run.script !== undefined)
      run.print(
        "This folder now has the new generated files. Apply them if they include other changes.",
      );
  }

  async #tryLaterRequests(): Promise<void> {
    const site = this.#site;
    const stores = [...this.#stores.keys()];
    const claims = this.#claims.map(({ name }) => name);
    const statefulSets = this.#statefulSets;

    await checkRights(site, claims, [
      ...stores.flatMap(({ from }) => [referToStore(from), `pvc/${from.claims}-0`]),
      ...statefulSets.map(referTo),
    ]);
    await checkExchanges(site, this.#exchanges);
    await checkRestart(site);
    const replacements = { stores, claims, statefulSets };
    if (!this.#isManaged()) await tryKeptObjects(site, this.#objects, replacements);
    await tryReplacements(site, this.#objects, replacements);
  }

  /** Argo CD or Flux deploys the files of such a cluster, so the migration only writes them. */
  #isManaged(): boolean {
    return this.#restarters.managers.length > 0;
  }

  async #stop(step: string): Promise<void> {
    await beginDowntime(this.#site, step);
    this.#hasBegun = true;
    if (this.#hasCopies()) await stopMilvus(this.#site);
  }

  async #copy(step: string): Promise<void> {
    const site = this.#site;
    await site.lock.update({ step });
    for (const [move, objects] of this.#stores) await this.#moveStore(move, objects);
    for (const move of this.#claims) await moveClaim(site, move);
    await requireStopped(site);
  }

  /** `objects` are those of the new store. */
  async #moveStore(move: StoreMove, objects: readonly KubeObject[]): Promise<void> {
    const site = this.#site;
    const name = move.from.claims;
    const state = await readSpareState(site, name);
    if (state === "unfinished") {
      await (move.method === "snapshot" ? saveSnapshot(site, move) : saveBuckets(site, move));
      await markStoreCopied(site, move);
    } else if (state !== "only")
      throw new Failure(`someone has changed or deleted PVC ${nameSpare(site, name)}`);

    await removeStore(site, move, this.#objects);
    if (move.method === "snapshot") await restoreSnapshot(site, move, objects);
    else await restoreBuckets(site, move, objects);
    await finishStore(site, move);
  }

  async #replaceTemplates(step: string): Promise<void> {
    await this.#site.lock.update({ step, final: "yes" });
    for (const pvc of this.#copies.pvcs) await replaceTemplate(this.#site, pvc);
    await startStores(this.#site);
  }

  async #start(step: string): Promise<void> {
    const site = this.#site;
    await site.lock.update({ step });
    if (this.#isManaged()) await startWithoutFiles(site);
    else await installFiles(site);

    await addToHistory(site);
    await closeMove(site);
    for (const line of adviseResumption(this.#restarters)) site.run.print(line);
    if (site.run.script !== undefined) await adviseDeletion(site);
  }
}

/** Returns the stage that starts Milvus as it was before an unfinished migration. */
export function createAbandonment(site: Site): Stage {
  return {
    name: "abandon the migration and start Milvus",
    async run(step) {
      await requireWayBack(site);
      await site.lock.update({ step });
      await deleteSpares(site, "unfinished", "verified");
      await startStores(site);
      await startMilvus(site);
      await closeMove(site);
      site.run.print(
        "The migration was abandoned. PVCs that were already migrated keep their new class and size.",
      );
    },
  };
}

/** Shows the estimate, and asks whether Milvus may stop, unless the user only wants the checks. */
export async function finishChecks({ run, notes }: Site, verb: MoveTask["verb"]): Promise<void> {
  for (const line of describeEstimates(notes.estimates)) run.print(line);
  if (verb === "check") run.print(`All checks passed. To migrate the data, run: ${run.script}`);
  else await run.confirmStop();
}

function listPolicies({ files }: View): readonly KubeObject[] {
  return selectKinds(objectsOf(files), "NetworkPolicy");
}

/** The saved state would lead `apply` to the old stores, so it's marked as outdated. */
async function startWithoutFiles(site: Site): Promise<void> {
  const { builder, installer } = site.run.session;
  builder.writeFiles();
  await startMilvus(site);

  const record = await installer.records.read();
  if (record) await installer.records.write({ ...record, isOutdated: true });
}

async function adviseDeletion(site: Site): Promise<void> {
  const { namespace, run } = site;
  const spares = (await listSpares(site, true)).map((name) => nameSpare(site, name));
  if (spares.length === 0)
    return run.print("The migration is finished. No data needed to be copied.");

  run.print("The data was migrated. Count your rows, and then DELETE the spare copies:");
  run.print(`  ${namespace.advice(namespace.kubectl("delete", "pvc", ...spares))}`);
}

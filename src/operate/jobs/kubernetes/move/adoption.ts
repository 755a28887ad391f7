/**
 * The stages of a migration from Compose to Kubernetes manifests. Until the Compose project is retired, it has the
 * valid data, and each run copies that anew.
 */

import { referTo } from "../../../apply/kubernetes/removal.ts";
import { findSame, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { Failure } from "../../../cluster/tools.ts";
import { referToStore } from "../../../scripts/kubernetes/move/stores.ts";
import type { VolumeTransfer } from "../../../scripts/kubernetes/move/transfers.ts";
import type { MoveTask, Stage } from "../../job.ts";
import { Unsuited } from "../../runner.ts";
import { deleteObject } from "../changes.ts";
import { installFiles } from "../install.ts";
import type { Site } from "../site.ts";
import { noteClaims } from "../spares.ts";
import { toKibibytes } from "../trials.ts";
import { listWorkloads } from "../workloads.ts";
import { finishChecks } from "./migration.ts";
import {
  applyObjects,
  readNewObjects,
  requireExecRight,
  requireSecrets,
  tryObjects,
} from "./objects.ts";
import { beginDowntime, closeMove, requireWayBack } from "./progress.ts";
import {
  createReceiver,
  deleteStore,
  deleteWorkload,
  findStatefulSet,
  inReceiver,
  isReceiver,
  listReceivers,
  listStoreClaims,
  restoreEtcd,
  runTask,
  type Sender,
  send,
  stream,
} from "./receivers.ts";
import { retireFiles, type Source } from "./source.ts";

/** How much is sent to measure the line to the cluster. */
const sampleMebibytes = 16;

export class Adoption {
  readonly #site: Site;
  readonly #verb: MoveTask["verb"];
  readonly #comparison: MoveTask["comparison"];
  readonly #transfers: readonly VolumeTransfer[];
  /** Set while the Compose project has the valid data. */
  source: Source | undefined;
  /** Set once the Compose project has been retired, so that Milvus belongs on Kubernetes. */
  hasData = false;
  /** Set once it's known that the receivers in the namespace have no valid data. */
  #mayDeleteReceivers = false;
  /** The objects that this run has created for the receivers. */
  #created: readonly KubeObject[] = [];

  constructor(site: Site, { verb, comparison }: MoveTask, transfers: readonly VolumeTransfer[]) {
    this.#site = site;
    this.#verb = verb;
    this.#comparison = comparison;
    this.#transfers = transfers;
  }

  /** `source` is undefined if this checkout doesn't have the old files, or if the project has been retired. */
  async open(source: Source | undefined): Promise<readonly Stage[]> {
    const { lock } = this.#site;
    if (this.#verb === "back") await requireWayBack(this.#site);

    if (source !== undefined) {
      this.source = source;
      await source.open();
      await this.#requireNoMilvus();
      if (lock.data.copied) await lock.update({ copied: "" });
      this.#mayDeleteReceivers = true;
    } else if (lock.data.copied) await lock.update({ final: "yes" });
    // A migration that has finished, or has lost the old files, must not start an empty Milvus.
    else
      throw new Unsuited(
        "can't find the old Compose files to migrate from, " +
          `and there is no complete copy in ${this.#site.namespace.subject}`,
      );

    this.hasData = source === undefined;
    return this.#listStages();
  }

  /** Deletes a partial copy, and what this run has created for it. */
  async cleanUp(site: Site): Promise<void> {
    if (!this.#mayDeleteReceivers) return;

    await deleteReceivers(site);
    for (const object of this.#created) await deleteObject(site, referTo(object));
  }

  #listStages(): readonly Stage[] {
    const source = this.source;
    if (this.#verb === "back")
      return [{ name: "abandon the migration and start Milvus", run: (step) => this.#back(step) }];

    const check = {
      name: "create the PVCs, and check that the data fits",
      run: () => this.#check(),
    };
    if (this.#verb === "check") return [check];

    const isDone = (): boolean => source === undefined;
    return [
      check,
      { name: "stop the old cluster", isDone, run: (step) => this.#stop(step) },
      { name: "copy the data", isDone, run: (step) => this.#copy(step) },
      { name: "start Milvus on Kubernetes", run: (step) => this.#start(step) },
    ];
  }

  /** Throws if the namespace has a Milvus or a store of its own. The receivers of an earlier run don't count. */
  async #requireNoMilvus(): Promise<void> {
    const { namespace } = this.#site;
    const workloads = await listWorkloads(this.#site);
    const names = this.#transfers.map(({ to }) => referToStore(to));
    const taken = workloads.find(
      ({ reference, part, object }) =>
        (part === "milvus" || part === "unnamed" || names.includes(reference)) &&
        !isReceiver(object),
    );
    const remedy = "Choose another namespace or context.";
    if (taken)
      throw new Failure(`${taken.reference} already exists in ${namespace.subject}`, [remedy]);

    for (const { to } of this.#transfers) {
      const claims = await listStoreClaims(this.#site, to);
      if (claims.length > 0 && !workloads.some(({ reference }) => reference === referToStore(to)))
        throw new Failure(`PVC ${claims[0]} already exists in ${namespace.subject}`, [remedy]);
    }
  }

  async #check(): Promise<void> {
    const site = this.#site;
    const source = this.source;
    if (source === undefined) return await finishChecks(site, this.#verb);

    await site.run.confirmPlan();
    await source.check();
    await requireExecRight(site);
    await requireSecrets(site, site.run.session.built.view.required);
    await deleteReceivers(site);

    const objects = await readNewObjects(site);
    await tryObjects(site, objects);
    await this.#provideForPods(objects);
    for (const transfer of this.#transfers) {
      const { to, services, needsSnapshot } = transfer;
      await createReceiver(site, findStatefulSet(objects, to.name), needsSnapshot);
      for (const [index, service] of services.entries()) {
        const sender = await source.openVolume(service, transfer);
        await tryVolume(site, sender, service, `${to.name}-${index}`, to.mount.size?.text);
      }
    }
    await finishChecks(site, this.#verb);
  }

  /** Applies what the pods of a receiver need to start, and to find each other. */
  async #provideForPods(objects: readonly KubeObject[]): Promise<void> {
    const needed = objects.filter(
      ({ kind, metadata }) =>
        kind === "ServiceAccount" ||
        kind === "ConfigMap" ||
        (kind === "Service" && metadata.name.endsWith("-headless")),
    );
    const present = await this.#site.namespace.find(needed);
    this.#created = needed.filter((object) => !findSame(present, object));
    await applyObjects(this.#site, needed);
  }

  async #stop(step: string): Promise<void> {
    await beginDowntime(this.#site, step);
    await this.#requireSource().stop(this.#transfers);
  }

  async #copy(step: string): Promise<void> {
    const site = this.#site;
    const source = this.#requireSource();
    await site.lock.update({ step });

    for (const transfer of this.#transfers) {
      const { to, services, needsSnapshot } = transfer;
      const pods = services.map((_, index) => `${to.name}-${index}`);
      if (needsSnapshot)
        await restoreEtcd(site, await source.openVolume(String(services[0]), transfer), pods);
      else
        for (const [index, service] of services.entries())
          await send(site, await source.openVolume(service, transfer), String(pods[index]));
    }
  }

  async #start(step: string): Promise<void> {
    const site = this.#site;
    await site.lock.update({ step });
    if (this.source !== undefined) {
      await this.source.requireStopped();
      // From here on, the PVCs have the valid data.
      this.#mayDeleteReceivers = false;
      await site.lock.update({ copied: "yes" });
      await this.source.retire();
      await this.source.close();
      this.source = undefined;
      this.hasData = true;
    }
    retireFiles(site.run, this.#comparison);
    await site.lock.update({ final: "yes" });

    for (const receiver of await listReceivers(site)) await deleteWorkload(site, receiver);
    await installFiles(site);
    await closeMove(site);
    site.run.print(
      "The data was migrated. Count your rows before you delete the old volumes or folders.",
    );
  }

  async #back(step: string): Promise<void> {
    const site = this.#site;
    await requireWayBack(site);
    await site.lock.update({ step });
    await deleteReceivers(site);
    await this.#requireSource().start();
    await closeMove(site);
  }

  #requireSource(): Source {
    if (this.source === undefined) throw new Error("the Compose project was already retired");
    return this.source;
  }
}

/** DELETES the receivers of an unfinished copy, and their PVCs. */
async function deleteReceivers(site: Site): Promise<void> {
  const receivers = await listReceivers(site);
  await noteClaims(site);
  for (const receiver of receivers) await deleteStore(site, receiver);
}

/** Throws unless the service's data fits into the PVC of that pod, which has this size. It adds an estimate. */
async function tryVolume(
  site: Site,
  sender: Sender,
  service: string,
  pod: string,
  size: string | undefined,
): Promise<void> {
  const { tools } = site.namespace;
  const { machine } = tools.environment;
  const volume = `the volume of ${service}`;
  const measure = sender.command(`measure '${volume}'`);
  const amount = await runTask(sender.tools, measure, "the container that reads the data");
  const [kibibytes = 0, files = 0] = amount.split(" ").map(Number);
  if (!files)
    throw new Failure(`${volume} is empty`, ["Check the .env file and the project name."]);

  const fits = `fits '${volume}' ${kibibytes} ${files} ${toKibibytes(size)}; copy_speed`;
  const speed = await runTask(tools, inReceiver(site, pod, fits), `pod ${pod}`);

  // The data goes through kubectl, so the line to the cluster counts too.
  const began = machine.now();
  const sample = sender.command(`head -c ${sampleMebibytes}M /dev/urandom`);
  await stream(site, [sender.tools, sample], pod, "cat >/dev/null");
  const ofLine = ((machine.now() - began) * 1e6) / sampleMebibytes;

  const [perMebibyte, perFile] = speed.split(" ");
  site.notes.estimates.push({
    name: service,
    kibibytes,
    files,
    copies: 1,
    podSeconds: 5,
    speed: `${Number(perMebibyte) + ofLine} ${perFile}`,
  });
}

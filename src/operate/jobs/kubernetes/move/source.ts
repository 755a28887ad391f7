/** The Compose project that a cluster leaves when it moves to Kubernetes. Its volumes are only read. */

import type { Comparison } from "../../../../review/changes/pair.ts";
import { currentText } from "../../../../view/value.ts";
import { readCopies } from "../../../apply/procedures/docker-copies.ts";
import { chooseEngine } from "../../../cluster/docker/engine.ts";
import { Failure } from "../../../cluster/tools.ts";
import type { VolumeTransfer } from "../../../scripts/kubernetes/move/transfers.ts";
import { ComposeFiles } from "../../docker/compose-files.ts";
import { helperCommand, recordOldLocation, requireNoWriters } from "../../docker/locations.ts";
import { MoveFolders } from "../../docker/move-folders.ts";
import { Site } from "../../docker/site.ts";
import type { JobRun } from "../../job.ts";
import { refuseMoveBesideCopy } from "../../planning/decisions.ts";
import { locateSnapshot, type Sender } from "./receivers.ts";

/** Returns undefined if this checkout has no compose.yaml to migrate from. */
export async function findSource(run: JobRun, comparison: Comparison): Promise<Source | undefined> {
  const { before } = comparison;
  const folders = new MoveFolders(run.session, comparison);
  if (before.target !== "compose" || !folders.hasOldFile("")) return undefined;

  // The context that the user has named is that of Kubernetes.
  const environment = { ...run.session.environment, context: before.context };
  const engine = await chooseEngine("docker", currentText(before.place.project) ?? "", environment);
  const files = new ComposeFiles(run, engine, before, folders.old);
  const site = new Site(run, engine, (await files.readModel()).name, [before]);
  return new Source(site, files, comparison);
}

/** Renames this checkout's compose.yaml, if it has one, so that nothing starts a second Milvus on the old data. */
export function retireFiles({ session }: JobRun, comparison: Comparison): void {
  const folders = new MoveFolders(session, comparison);
  if (comparison.before.target !== "compose" || !folders.hasOldFile("")) return;

  folders.keepOldFiles();
  session.host.removeFile(session.host.paths.join(folders.old, "compose.yaml"));
}

export class Source {
  readonly #site: Site;
  readonly #files: ComposeFiles;
  readonly #comparison: Comparison;
  /** The volume or folder of each service whose data is copied. */
  readonly #locations = new Map<string, string>();

  constructor(site: Site, files: ComposeFiles, comparison: Comparison) {
    this.#site = site;
    this.#files = files;
    this.#comparison = comparison;
  }

  /** Keeps other jobs away from the project. */
  async open(): Promise<void> {
    const site = this.#site;
    await site.open("move to Kubernetes");
    if (site.lock.isUnfinished)
      site.run.print(`An earlier run already stopped Compose project "${site.project}".`);
    await this.#files.requireSameImage(site);
  }

  checkLock(): Promise<void> {
    return this.#site.lock.check();
  }

  close(): Promise<void> {
    return this.#site.close();
  }

  /** Throws if the migration would make the rollback copy of an upgrade useless. */
  async check(): Promise<void> {
    const { engine, project, helperImage, lock, run, services } = this.#site;
    const copies = lock.isUnfinished
      ? []
      : await readCopies(engine, project, async () => helperImage);
    const refusal = refuseMoveBesideCopy(copies, false);
    if (refusal)
      throw new Failure(refusal.reason, [
        "When you no longer need to roll back the last upgrade, revert your change and run",
        "`milvusc apply --delete-copy`. Then make the change again, and migrate.",
      ]);
    run.print(`On Compose, milvusc only stops or deletes these services: ${services.join(" ")}`);
  }

  /** Returns a helper that reads the service's data. Throws if another container could write to it. */
  async openVolume(service: string, { to }: VolumeTransfer): Promise<Sender> {
    const site = this.#site;
    const from = this.#locations.get(service) ?? (await this.#locate(service, to.mount.path));
    this.#locations.set(service, from);
    await requireNoWriters(site, from, site.services);
    return { tools: site.engine.tools, command: (task) => helperCommand(site, task, { from }) };
  }

  #locate(service: string, path: string): Promise<string> {
    const workload = this.#comparison.before.workloads.find(({ name }) => name === service);
    if (workload === undefined) throw new Error(`the old files have no service ${service}`);
    return this.#files.findUsedLocation(this.#site, workload, path);
  }

  /** Stops the cluster. Where a transfer needs a snapshot, that is left in the volume of the first member. */
  async stop(transfers: readonly VolumeTransfer[]): Promise<void> {
    const site = this.#site;
    await site.enter("copy the data");

    for (const { services, to } of transfers.filter(({ needsSnapshot }) => needsSnapshot)) {
      const etcdctl = ["exec", "-T", String(services[0]), "etcdctl"];
      await site.stop();
      await site.lock.check();
      await this.#files.run(["up", "-d", "--wait", "--no-deps", ...services]);
      await this.#files.run([...etcdctl, "endpoint", "health"]);
      await this.#files.run([...etcdctl, "snapshot", "save", locateSnapshot(to.mount.path)]);
    }
    await site.stopForCopy();
  }

  async requireStopped(): Promise<void> {
    await this.#site.requireStopped();
    if ((await this.#site.containers()).some(({ State }) => State?.Status === "running"))
      throw new Failure("something started the Compose project again", ["Run this command again."]);
  }

  async start(): Promise<void> {
    await this.#files.start(this.#site);
    await this.#site.lock.finish();
  }

  /** Removes the containers, but not the volumes. */
  async retire(): Promise<void> {
    const site = this.#site;
    const { engine, project, lock } = site;
    await lock.check();

    // This keeps `milvusc apply` in an older checkout from starting Milvus on the old data.
    const filter = `--filter=label=milvusc.record=${project}`;
    const records = await engine.tools.read([engine.program, "volume", "ls", "--quiet", filter]);
    if (records.trim() !== "")
      for (const location of new Set(this.#locations.values()))
        await recordOldLocation(site, project, location);

    await this.#files.removeProject(site);
    await lock.finish();
  }
}

/** An upgrade with a rollback copy on Compose: copying, upgrading, cancelling and rolling back. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { listed } from "../../../base/text/lists.ts";
import { compareVersions } from "../../../catalog/version.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { readImageVersion } from "../../apply/procedures/state.ts";
import { composeWords, type Project } from "../../cluster/docker/project.ts";
import { absolutePath } from "../../cluster/docker/running-view.ts";
import { Failure } from "../../cluster/tools.ts";
import { mountsOf } from "../../platforms/compose/docker.ts";
import { nameUpgradeStep } from "../../scripts/launch.ts";
import { findFirstRoles } from "../../scripts/upgrade/job.ts";
import { externalStores } from "../../scripts/upgrade/notes.ts";
import type { Job, JobRun, Stage, UpgradeTask } from "../job.ts";
import { CopyVolume, type StoreData } from "./copy-volume.ts";
import { checkRoom, mountedAt, requireData, requireNoWriters } from "./locations.ts";
import { Site } from "./site.ts";

export class ComposeUpgrade implements Job {
  readonly #task: UpgradeTask;
  readonly #run: JobRun;
  readonly #project: Project;
  readonly #site: Site;
  readonly #copy: CopyVolume;
  #stores: readonly StoreData[] = [];

  constructor(task: UpgradeTask, run: JobRun, project: Project) {
    this.#task = task;
    this.#run = run;
    this.#project = project;
    this.#site = new Site(run, project.engine, project.name, [task.running, ...task.later]);
    // `apply` also finds a copy that has an earlier name of the project.
    this.#copy = new CopyVolume(this.#site, task.from, task.copy?.objects[0]?.name);
  }

  async open(): Promise<readonly Stage[]> {
    const { engine, lock, undo } = this.#site;
    const { name } = this.#copy;
    await this.#site.open(`upgrade from ${this.#task.from}`);
    lock.keptVolumes.add(name);
    if (!(await engine.volumeNames()).includes(name))
      undo.push(() => engine.tools.attempt([engine.program, "volume", "rm", name]));
    await this.#copy.read();
    await this.#run.confirmPlan();

    if (await this.#isOver()) {
      this.#run.print(
        "Nothing to do: this upgrade has finished, and its rollback copy was deleted.",
      );
      return [];
    }

    const stages: Stage[] = [];
    for (const verb of this.#task.verbs) {
      if (verb === "check") stages.push({ name: "checks", run: () => this.#check() });
      else if (verb === "copy") stages.push(...(await this.#copyStages()));
      else if (verb === "upgrade") stages.push(...this.#upgradeStages());
      else if (verb === "cancel") stages.push(...this.#cancelStages());
      else stages.push(...this.#rollbackStages());
    }
    return stages;
  }

  checkLock(): Promise<void> {
    return this.#site.lock.check();
  }

  close(): Promise<void> {
    return this.#site.close();
  }

  canGoBack(): boolean {
    const { state } = this.#copy;
    const isOnlyCopying = this.#run.script !== undefined && !this.#task.verbs.includes("upgrade");
    return !isOnlyCopying || state === undefined || state === "copied";
  }

  async #copyStages(): Promise<readonly Stage[]> {
    const [site, copy] = [this.#site, this.#copy];
    const isKept = await this.#hasValidCopy();
    const isDone = (): boolean => isKept;

    const check = async (): Promise<void> => {
      await this.#check();
      await this.#run.confirmStop();
    };
    const stop = async (step: string): Promise<void> => {
      // From here on, an earlier copy would pass for that of this upgrade.
      await copy.empty();
      await site.enter(step);
      await site.stopForCopy();
    };
    const save = async (step: string): Promise<void> => {
      await site.enter(step);
      site.undo.push(() => copy.deleteIfPartial());
      await copy.save(this.#stores, async () => {
        await this.#askForExternal("Copy the Milvus data in");
        await site.requireStopped();
      });
      await site.lock.record("the copy is complete", this.#nextCommand());
      this.#run.print("The rollback copy is complete.");
    };
    return [
      { name: "checks", isDone, run: check },
      { name: "stop Milvus", isDone, run: stop },
      { name: "copy and compare the data", isDone, run: save },
    ];
  }

  #nextCommand(): string {
    const { script, command } = this.#run;
    const { later } = this.#task;
    return script && later[0]
      ? `${script} ${nameUpgradeStep(later[0].milvus.text, later.length)}`
      : command;
  }

  /** `apply` runs all stages again after an interruption, so it keeps the copy of the earlier run. */
  async #hasValidCopy(): Promise<boolean> {
    const { state } = this.#copy;
    if (this.#run.script !== undefined || !this.#site.lock.isUnfinished) return false;
    if (state !== "copied") return state === "changed";
    return await this.#copy.isCurrent(await this.#findStores());
  }

  async #check(): Promise<void> {
    const { running, later } = this.#task;
    if (this.#hasBegun())
      throw new Failure("the upgrade has already begun, so its rollback copy can't be replaced");
    await this.#requireOldVersion();

    const stores = await this.#findStores();
    const added = later.flatMap(imagesOf).filter((image) => !imagesOf(running).includes(image));
    await this.#site.pullMissing(added);
    const locations = stores.map(({ location }) => location);
    if (locations.length > 0) await requireData(this.#site, locations);
    const to = this.#copy.name;
    await checkRoom(
      this.#site,
      stores.map(({ name, location }) => ({ name, from: location, to })),
    );
  }

  #upgradeStages(): readonly Stage[] {
    const { running, later } = this.#task;
    const [site, [after = running]] = [this.#site, later];
    const version = after.milvus.text;

    const write = async (step: string): Promise<void> => {
      await site.enter(step);
      await this.#copy.setState("changed", version);
      // Between two steps of a plan, the version before this one is running.
      await site.stop();
      await this.#run.writeFiles();
    };
    const start = async (step: string): Promise<void> => {
      await site.enter(step);
      const first = findFirstRoles(running, after);
      const { engine, folder } = this.#project;
      for (const { name } of after.workloads.filter(({ component }) => first.includes(component)))
        await this.#run.watchStart(() =>
          engine.tools.change([...composeWords(this.#project), "up", "-d", name], { cwd: folder }),
        );
      await this.#run.install();
      await site.lock.finish();
    };
    return [
      {
        name: "verify the copy",
        isDone: () => this.#run.script === undefined && this.#copy.state === "changed",
        run: () => this.#verifyForUpgrade(running.milvus.text, version),
      },
      { name: "write the files", run: write },
      { name: `start Milvus ${version}`, run: start },
    ];
  }

  async #verifyForUpgrade(before: string, after: string): Promise<void> {
    const { state, startedVersion } = this.#copy;
    if (state === undefined || state === "restored")
      throw new Failure("there is no rollback copy yet", ["Run the copy step first."]);
    if (state === "restoring") throw new Failure("a rollback is unfinished", ["Finish it first."]);

    const current = state === "copied" ? this.#task.from : (startedVersion ?? before);
    if (current !== before && (state === "copied" || current !== after))
      throw new Failure(`the cluster is on Milvus ${current}`, ["Run the plan's steps in order."]);

    const stores = await this.#findStores();
    if (state !== "copied") return;
    if (!(await this.#copy.isCurrent(stores))) {
      const { script, command } = this.#run;
      throw new Failure(
        "Milvus was started after the rollback copy was made, so the copy may be missing rows",
        [`To copy the data again, run: ${script ? `${script} copy` : command}`],
      );
    }
    await this.#copy.verify(stores);
  }

  #cancelStages(): readonly Stage[] {
    if (this.#hasBegun())
      throw new Failure(
        "can't cancel, because the upgrade has already begun and the old version may not be able to read the data",
      );
    if (!this.#site.lock.isUnfinished) {
      this.#run.print(`Project "${this.#site.project}" has no unfinished upgrade.`);
      return [];
    }

    const start = async (): Promise<void> => {
      if (this.#run.script !== undefined) await this.#requireOldVersion();
      await this.#copy.deleteIfPartial();
      await this.#startOldVersion();
    };
    return [{ name: `start Milvus ${this.#task.from}`, run: start }];
  }

  #rollbackStages(): readonly Stage[] {
    const [site, copy] = [this.#site, this.#copy];
    const isDone = (): boolean => copy.state === "restored";

    const stop = async (step: string): Promise<void> => {
      await site.enter(step);
      await copy.setState("restoring");
      this.#run.invalidateFiles();
      await site.stopForCopy();
    };
    const restore = async (step: string): Promise<void> => {
      await site.enter(step);
      await copy.restore(this.#stores);
      await this.#askForExternal("Restore your own copy of");
      await site.requireStopped();
      await this.#useUpLaterCopies();
      await copy.setState("restored");
    };
    const start = async (step: string): Promise<void> => {
      await site.enter(step);
      await this.#startOldVersion();
    };
    return [
      { name: "checks", run: () => this.#checkRollback() },
      { name: "stop Milvus", isDone, run: stop },
      { name: "restore and compare the data", isDone, run: restore },
      { name: `start Milvus ${this.#task.from}`, run: start },
    ];
  }

  async #checkRollback(): Promise<void> {
    const [{ lock }, copy] = [this.#site, this.#copy];
    if (copy.state === undefined) throw new Failure("there is no complete rollback copy");

    // Milvus has run on the old data since these copies were made or used, so they lack rows that nobody has given up.
    const isRollingBack = lock.isUnfinished && /^\d of 4:/.test(lock.step);
    if (copy.state === "copied" && !lock.isUnfinished)
      throw new Failure("the upgrade was cancelled, so its rollback copy is out of date");
    if (copy.state === "restored" && (await this.#findOtherImage())) {
      if (!isRollingBack) throw new Failure("an earlier rollback already used this copy");
      // While the container of the newer Milvus exists, somebody may have started it on the restored data.
      copy.state = "restoring";
    }

    const stores = await this.#findStores();
    if (copy.state === "restored") return;
    await copy.verify(stores);
    await this.#run.confirmStop();
  }

  async #startOldVersion(): Promise<void> {
    await this.#run.writeFiles();
    await this.#run.install();
    await this.#site.lock.finish();
  }

  /** The copies of later upgrades only have data that this rollback gives up. */
  async #useUpLaterCopies(): Promise<void> {
    for (const name of await this.#site.engine.volumeNames()) {
      const [, project, version = ""] = /^(.+)-(\d+\.\d+\.\d+)$/.exec(name) ?? [];
      if (project !== this.#site.project || compareVersions(version, this.#task.from) <= 0)
        continue;

      const later = new CopyVolume(this.#site, version);
      await later.read();
      if (later.state !== undefined) await later.setState("restored");
    }
  }

  #hasBegun(): boolean {
    return this.#copy.state === "changed" || this.#copy.state === "restoring";
  }

  /** Somebody may have started the new version by hand. Its data must not replace the copy of the old one. */
  /** Returns whether a script repeats its upgrade step after the last step of its plan. */
  async #isOver(): Promise<boolean> {
    const { verbs, later } = this.#task;
    if (
      verbs.join() !== "upgrade" ||
      this.#copy.state !== undefined ||
      this.#site.lock.isUnfinished
    )
      return false;

    const image = await this.#findOtherImage();
    return image !== undefined && readImageVersion(image) === later[0]?.milvus.text;
  }

  async #requireOldVersion(): Promise<void> {
    const { from } = this.#task;
    const remedy = [
      "If the new version has already run on the data, roll back or keep that version.",
    ];
    const image = await this.#findOtherImage();
    if (image !== undefined)
      throw new Failure(
        `Milvus in project "${this.#site.project}" has image ${image}, but this upgrade starts from Milvus ${from}`,
        remedy,
      );

    // Without containers, only the generated file tells what may have run.
    if (this.#copy.state !== "copied" || (await this.#site.milvusContainers()).length > 0) return;
    const written = readStamp(this.#project.built.read("compose.yaml")?.text ?? "")?.milvusVersion;
    if (written !== undefined && written !== from)
      throw new Failure(
        `compose.yaml was built for Milvus ${written}, but this upgrade starts from Milvus ${from}`,
        remedy,
      );
  }

  /** Returns the image of Milvus' containers, unless one of them has the old version. */
  async #findOtherImage(): Promise<string | undefined> {
    const { from, verbs } = this.#task;
    const images = (await this.#site.milvusContainers()).flatMap(
      ({ Config }) => Config?.Image ?? [],
    );
    const hasOldFile = !verbs.includes("upgrade");
    const isOld = (image: string): boolean =>
      readImageVersion(image) === from || (hasOldFile && image === this.#site.helperImage);
    return images.some(isOld) ? undefined : images[0];
  }

  /** The job notes each location, in case somebody removes the containers. Backups and metrics aren't copied. */
  async #findStores(): Promise<readonly StoreData[]> {
    const site = this.#site;
    const { running } = this.#task;
    const holders = running.stores.flatMap(({ workloads }) => workloads);
    const hasData = running.stores.some(({ disks }) => disks.length > 0);
    const mounts = mountsOf(running).filter(
      ({ workload: { name, product } }) =>
        hasData && (product === "milvus" || holders.includes(name)),
    );

    const stores: StoreData[] = [];
    for (const { key: name, workload, path } of mounts) {
      const container = (await site.containers([workload.name])).at(-1);
      const noted = site.lock.note.split("\n").find((line) => line.startsWith(`${name} `));
      const location = container
        ? mountedAt(container, path)
        : (noted?.slice(name.length + 1) ?? this.#findInFiles(workload.name, path));
      if (!location)
        throw new Failure(
          `couldn't find the data of service "${workload.name}", ` +
            `because none of its containers has a volume or folder at ${path}`,
          [
            "Create the containers from the files that were last applied: docker compose up --no-start",
          ],
        );
      await requireNoWriters(site, location, site.services);
      stores.push({ name, location });
    }

    site.lock.note = stores.map(({ name, location }) => `${name} ${location}`).join("\n");
    this.#stores = stores;
    return stores;
  }

  /** A prune removes the containers and the marker together. The plan has compared the files with the saved state. */
  #findInFiles(service: string, path: string): string | undefined {
    const { whole, files } = this.#project;
    const { kind, source } =
      whole.workloads
        .find(({ name }) => name === service)
        ?.mounts.find((mount) => mount.path === path) ?? {};
    if (kind === "folder") return absolutePath(currentText(source), files.folder);
    return kind === "volume" ? currentText(source) : undefined;
  }

  async #askForExternal(task: string): Promise<void> {
    const external = externalStores(this.#task.running);
    if (external.length > 0) await this.#run.ask(`${task} ${listed(external)}`);
  }
}

/** The images that `up` starts. One whose name depends on `.env` is only pulled by the stage that needs it. */
function imagesOf({ workloads }: View): readonly string[] {
  return workloads.flatMap(({ image, count }) =>
    count > 0 && image?.kind === "known" ? image.text : [],
  );
}

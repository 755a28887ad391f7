/**
 * A migration on Compose. It never deletes the old data. Until the copy is complete, the old data is the valid one, and
 * each run copies it anew.
 */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { invariant } from "../../../base/diagnostics/diagnostic.ts";
import { mainFileHash } from "../../../review/changes/procedures/compose-variables.ts";
import { findUnfinishedRename } from "../../apply/compose/checkouts.ts";
import { projectLabel } from "../../cluster/docker/objects.ts";
import type { Project } from "../../cluster/docker/project.ts";
import { Failure } from "../../cluster/tools.ts";
import { dataCheckOf, mountsOf, ownServices } from "../../platforms/compose/docker.ts";
import { type Moves, movesOf } from "../../platforms/compose/move.ts";
import type { Job, JobRun, MoveTask, Stage } from "../job.ts";
import { Unsuited } from "../runner.ts";
import { ComposeFiles } from "./compose-files.ts";
import {
  checkRoom,
  copyLocation,
  isFolder,
  type PlannedCopy,
  recordOldLocation,
  requireData,
} from "./locations.ts";
import { checkMembers, copyMembers, sizePercent } from "./members.ts";
import { checkDestinations, eraseCopies } from "./move-checks.ts";
import { MoveFolders } from "./move-folders.ts";
import { parseNote, printNote, readFingerprints, selectMoved } from "./move-note.ts";
import { Site } from "./site.ts";

/** Returns the job. Its lock stays with the old project, also if the new files have another name. */
export async function createMove(task: MoveTask, run: JobRun, project: Project): Promise<Job> {
  const { before, after } = task.comparison;
  const { engine, built, main } = project;
  const folders = new MoveFolders(run.session, task.comparison);
  const now = new ComposeFiles(run, engine, built.view, built.folder, main.text);
  // Without the earlier files, `before` is the cluster file, whose view has no hash.
  const oldHash = mainFileHash(before);
  const hasOldFile = oldHash !== "" && folders.hasOldFile(oldHash);
  const old = hasOldFile ? new ComposeFiles(run, engine, before, folders.old) : undefined;

  const name = old
    ? (await old.readModel()).name
    : (findUnfinishedRename(project, await engine.containers("milvusc.unfinished"))?.project ??
      project.name);
  const site = new Site(run, engine, name, [before, after]);
  return new ComposeMove(task, { site, project, folders, old, now });
}

interface Parts {
  readonly site: Site;
  readonly project: Project;
  readonly folders: MoveFolders;
  /** Undefined if this checkout doesn't have the file that the migration starts from. */
  readonly old: ComposeFiles | undefined;
  readonly now: ComposeFiles;
}

class ComposeMove implements Job {
  readonly #task: MoveTask;
  readonly #parts: Parts;
  readonly #site: Site;
  #copies: readonly PlannedCopy[] = [];
  /** Whether an earlier run has made a copy that is still valid. */
  #isCopied = false;

  constructor(task: MoveTask, parts: Parts) {
    this.#task = task;
    this.#parts = parts;
    this.#site = parts.site;
  }

  async open(): Promise<readonly Stage[]> {
    this.#parts.folders.refuseOldMigration();
    await this.#site.open("move");
    if (this.#task.verb === "back") return await this.#backStages();

    await this.#site.run.confirmPlan();
    const checks = { name: "checks", run: () => this.#check() };
    if (this.#task.verb === "check") return [checks];

    const isDone = (): boolean => this.#isCopied;
    return [
      checks,
      { name: "stop Milvus", isDone, run: (step) => this.#stop(step) },
      { name: "copy and compare the data", isDone, run: (step) => this.#copy(step) },
      { name: "start Milvus on the copy", run: (step) => this.#start(step) },
    ];
  }

  checkLock(): Promise<void> {
    return this.#site.lock.check();
  }

  close(): Promise<void> {
    return this.#site.close();
  }

  canGoBack(): boolean {
    return parseNote(this.#site.lock.note).copied === undefined;
  }

  async #check(): Promise<void> {
    const { site, now, folders } = this.#parts;
    const earlier = parseNote(site.lock.note);
    this.#isCopied = await this.#hasValidCopy();
    if (!this.#isCopied) this.#requireOld();

    folders.provideScript(site);
    await now.pullImages(site);
    await this.#undoNewObjects();
    if (this.#isCopied) {
      this.#copies = earlier.copies;
      await this.#requireSameDestinations();
      if (this.#task.verb === "check") site.run.print("The data was already copied.");
      return;
    }

    const old = this.#requireOld();
    this.#copies = await this.#planCopies(old);
    await old.requireSameImage(site);
    await requireData(
      site,
      this.#copies.map(({ from }) => from),
    );
    for (const move of this.#moves().members) await checkMembers(site, move, this.#copies);
    await checkDestinations(site, this.#copies, earlier.copies);
    const dataCheck = dataCheckOf(this.#task.comparison.before);
    if (dataCheck) await old.run(["run", "--rm", "-T", site.lock.helperLabel, dataCheck]);
    await checkRoom(site, selectMoved(this.#copies));
    if (this.#task.verb === "move") await site.run.confirmStop();
  }

  async #hasValidCopy(): Promise<boolean> {
    const { lock, run } = this.#site;
    const { copies, copied } = parseNote(lock.note);
    if (copied === undefined) return false;

    const { ofOld, ofNew } = await readFingerprints(this.#site, copies);
    if (ofOld === copied.ofOld) return true;
    if (ofNew !== copied.ofNew)
      throw new Failure("Milvus has run on both the old data and the copy", [
        "Keep the files for whichever has your rows.",
        lock.unlockAdvice,
      ]);
    run.print(
      "Milvus has run on the old data since it was copied, so the data will be copied again.",
    );
    return false;
  }

  /** The locations decide, and not the hash of the files, so that the user can still correct a bad setting. */
  async #requireSameDestinations(): Promise<void> {
    const { site, now } = this.#parts;
    const { after } = this.#task.comparison;
    const holders = after.stores.flatMap(({ disks }) => disks.map(({ workload }) => workload));
    const destinations = this.#copies.map(({ to }) => to);
    const refuse = (why: string): Failure =>
      new Failure(`the data was already copied for a different change: ${why}`, [
        "Use the same cluster file, folder and .env file as when the migration started.",
        site.lock.unlockAdvice,
      ]);

    const found: string[] = [];
    const services = new Set([...holders, ...this.#copies.map(({ name }) => name)]);
    for (const { workload, path } of mountsOf(after)) {
      if (!services.has(workload.name)) continue;
      const location = await now.findLocation(site, workload, path);
      const holdsData = after.stores
        .flatMap(({ disks }) => disks)
        .some((disk) => disk.workload === workload.name && disk.path === path);
      if (holdsData && !destinations.includes(location))
        throw refuse(`these files point to ${location}, but the data wasn't copied there`);
      found.push(location);
    }
    const unused = selectMoved(this.#copies).find(({ to }) => !found.includes(to));
    if (unused) throw refuse(`these files don't use the copy in ${unused.to}`);
  }

  async #planCopies(old: ComposeFiles): Promise<readonly PlannedCopy[]> {
    const { site, now } = this.#parts;
    const { files, members } = this.#moves();
    const pairs = [
      ...files.map((pair) => ({ ...pair, percent: undefined })),
      ...members.flatMap((move) =>
        move.to.map((to) => ({ from: move.from[0], to, percent: sizePercent(move) })),
      ),
    ];

    const copies: PlannedCopy[] = [];
    for (const { from, to, percent } of pairs)
      copies.push({
        name: to.workload.name,
        to: await now.findLocation(site, to.workload, to.path),
        from: await old.findUsedLocation(site, from.workload, from.path),
        percent,
      });
    return copies;
  }

  /** Compose creates the volumes and networks of the new files when it first runs a container from them. */
  async #undoNewObjects(): Promise<void> {
    const { engine, undo } = this.#site;
    const { tools, program } = engine;
    const filter = `--filter=label=${projectLabel}=${this.#parts.project.name}`;
    for (const kind of ["volume", "network"]) {
      const list = async (): Promise<readonly string[]> =>
        (await tools.read([program, kind, "ls", "--quiet", filter])).match(/\S+/g) ?? [];
      const present = await list();
      undo.push(async () => {
        const added = (await list()).filter((name) => !present.includes(name));
        if (added.length > 0) await tools.attempt([program, kind, "rm", ...added]);
      });
    }
  }

  async #stop(step: string): Promise<void> {
    this.#site.lock.note = printNote({ copies: this.#copies });
    await this.#enter(step);
    await this.#site.stopForCopy();
  }

  async #copy(step: string): Promise<void> {
    const { site, now, project } = this.#parts;
    const { before, after, isOtherInstallation } = this.#task.comparison;
    const [old, copies] = [this.#requireOld(), this.#copies];
    await this.#enter(step);
    await eraseCopies(site, copies);
    for (const move of this.#moves().members) await copyMembers({ site, old, now }, move, copies);
    for (const copy of selectMoved(copies))
      if (copy.percent === undefined) await copyLocation(site, copy);

    // The data check forgets the locations. It still compares the markers, which have moved with the data.
    const dataCheck = dataCheckOf(after);
    await site.lock.check();
    if (dataCheck)
      await now.run(["run", "--rm", "-T", site.lock.helperLabel, dataCheck, "rm -f /data/is"]);

    const hash = readStamp(project.built.files[0]?.text ?? "")?.hash ?? "";
    const copied = { hash, ...(await readFingerprints(site, copies)) };
    await site.requireStopped();
    site.lock.note = printNote({ copies, copied });

    const remaining = after.workloads.map(({ name }) => name);
    if (isOtherInstallation) await old.removeProject(site);
    else await site.remove(ownServices(before).filter((name) => !remaining.includes(name)));
  }

  async #start(step: string): Promise<void> {
    const { site, project, folders, old } = this.#parts;
    await this.#enter(step);
    if (old) folders.keepOldFiles();
    site.milvusProject = project.name;
    for (const { from } of selectMoved(this.#copies))
      await recordOldLocation(site, project.name, from);
    await site.run.install();
    await site.lock.finish();
    if (site.run.script !== undefined)
      site.run.print(
        "The data was migrated. Count your rows before you delete the old volumes or folders.",
      );
  }

  async #backStages(): Promise<readonly Stage[]> {
    const { site } = this.#parts;
    const { lock, run } = site;
    if (!lock.isUnfinished) {
      run.print(`Project "${site.project}" has no unfinished migration.`);
      return [];
    }
    const { copies, copied } = parseNote(lock.note);
    if (copied)
      throw new Unsuited(
        "can't go back, because the data was already copied and Milvus may have written to the copy",
      );

    const old = this.#parts.old ?? (await this.#findRevertedFiles());
    await old.requireSameImage(site);
    for (const { workload, path } of mountsOf(this.#task.comparison.before)) {
      const location = await old.findUsedLocation(site, workload, path);
      if (selectMoved(copies).some(({ to }) => to === location)) throw missingOldFile();
    }
    const start = async (): Promise<void> => {
      await old.start(site);
      await lock.finish();
      run.print(
        "The migration was abandoned. If the cluster file still has your change, revert it.",
      );
    };
    return [
      { name: "delete the unfinished copy", run: () => eraseCopies(site, copies) },
      { name: "start Milvus on the old data", run: start },
    ];
  }

  /** If the user has already reverted the cluster file, both sides of the comparison are the old one. */
  async #findRevertedFiles(): Promise<ComposeFiles> {
    const { site, folders, project } = this.#parts;
    if (!folders.hasOldFile("")) throw missingOldFile();
    return new ComposeFiles(site.run, site.engine, project.built.view, folders.old);
  }

  #enter(step: string): Promise<void> {
    for (const { to } of selectMoved(this.#copies))
      if (!isFolder(to)) this.#site.lock.keptVolumes.add(to);
    return this.#site.enter(step);
  }

  #requireOld(): ComposeFiles {
    if (this.#parts.old === undefined) throw missingOldFile();
    return this.#parts.old;
  }

  #moves(): Moves {
    const moves = movesOf(this.#task.comparison);
    invariant(!("reason" in moves), "the platform has offered this migration");
    return moves;
  }
}

function missingOldFile(): Failure {
  return new Failure(
    "the data hasn't been copied yet, and this checkout lacks either the old compose.yaml or the changed cluster file",
    [
      "If you've reverted the cluster file, make your change again.",
      "If compose.yaml is missing or already new, restore it from compose.old.yaml or from Git.",
      "Or revert your change, run `milvusc build`, and make the change again.",
    ],
  );
}

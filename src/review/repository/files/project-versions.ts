/**
 * Applies the project file (.milvusc.yaml) in `diff`, where it has an old and a new version. Together they decide which
 * files are excluded, which defaults each side has, and which risky changes an `allow` accepts.
 */

import type { Files } from "../../../base/host/host.ts";
import { disposalCode, isFor } from "../../../view/allow.ts";
import { type Acceptance, allowCodeOf } from "../../changes/allow.ts";
import type { Difference } from "../../changes/difference.ts";
import { acceptUnmountedDataLoss } from "../../changes/disposal.ts";
import { type Snapshot, sideOf, sourcesOf } from "../../changes/files/snapshot.ts";
import { guardOf } from "../../changes/guards.ts";
import type { Change } from "../../changes/kind.ts";
import type { ProjectAllow } from "../../lint/project.ts";
import { Projects, type ProjectsView } from "./projects.ts";
import { isInside } from "./sources.ts";

export class ProjectFiles {
  /** The project files on the disk. Only their mistakes are reported. */
  readonly current: Projects;
  readonly #earlier: Projects;
  readonly #disk: Files;
  readonly #old: Files;
  /** The absolute paths of the two sides, if each is a folder of the disk. */
  #folders: readonly string[] = [];

  /** `old` reads the old side. It is a commit, or the same object as `disk`. */
  constructor(disk: Files, old: Files) {
    this.#disk = disk;
    this.#old = old;
    this.current = new Projects(disk);
    this.#earlier = old === disk ? this.current : new Projects(old);
  }

  setFolders(oldFolder: string, newFolder: string): void {
    const { paths, cwd } = this.#disk;
    if (oldFolder !== newFolder)
      this.#folders = [oldFolder, newFolder].map((one) => paths.resolve(cwd, one));
  }

  /** The old and the new path of a file of either side. */
  #versionsOf(name: string): readonly [old: string, now: string] {
    const { paths, cwd } = this.#disk;
    const [own] = this.#folders
      .filter((one) => isInside(this.#disk, paths.resolve(cwd, name), one))
      .sort((a, b) => b.length - a.length);
    const [old = name, now = name] = own
      ? this.#folders.map((one) => paths.join(one, paths.relative(own, paths.resolve(cwd, name))))
      : [];
    return [old, now];
  }

  /** A file is excluded only if both versions exclude it, so that a change cannot hide itself. */
  isExcluded(name: string, isFolder = false): boolean {
    const [old, now] = this.#versionsOf(name);
    return this.current.isExcluded(now, isFolder) && this.#earlier.isExcluded(old, isFolder);
  }

  /** The project files as they apply to the new side. */
  readonly now: ProjectsView = {
    load: async (folder, names) => {
      const project = await this.current.load(folder, names);
      if (project) await this.#earlier.load(this.#versionsOf(folder)[0]);
      return project;
    },
    // A deployment that is new has no data, so it can be excluded at once.
    isExcluded: (name, isFolder) =>
      this.current.isExcluded(name, isFolder) &&
      (this.isExcluded(name, isFolder) ||
        this.#old.kindOf(this.#versionsOf(name)[0]) === "nothing"),
    defaultsOf: (name) => this.current.defaultsOf(name),
  };

  /** The project files as they apply to the old side. */
  readonly old: ProjectsView = {
    load: async (folder, names) => {
      const project = await this.current.load(folder);
      // Each read from Git starts a process. For a single file, it is skipped if the disk has no project file.
      return project || names ? await this.#earlier.load(folder, names) : undefined;
    },
    // A deployment that was excluded can be deleted together with its pattern.
    isExcluded: (name, isFolder) =>
      this.#earlier.isExcluded(name, isFolder) &&
      (this.isExcluded(name, isFolder) ||
        this.#disk.kindOf(this.#versionsOf(name)[1]) === "nothing"),
    // A default that only the new project file has, such as the Milvus version, applies to the old files too.
    defaultsOf: (name) => {
      const [now, then] = [this.current.defaultsOf(name), this.#earlier.defaultsOf(name)];
      return { ...now, ...then, isValues: Boolean(now.isValues || then.isValues) };
    },
  };

  /** Applies `allow` to hand-written and deleted deployments. A program accepts a loss with its own statement. */
  async applyAllows(difference: Difference): Promise<Difference> {
    const { before, after } = difference;
    const latest = after ?? before;
    if (latest === undefined || after?.resolved) return difference;
    // A new file has no path in an old folder. In an old commit, it has the same one.
    const oldPaths = before || this.#earlier !== this.current ? [pathOf(before ?? latest)] : [];
    const changes: Change[] = [];
    for (const change of difference.changes) {
      const isOpen = guardOf(change) !== undefined && change.allowed === undefined;
      const all = isOpen ? this.allowsFor(allowCodeOf(change), oldPaths, [pathOf(latest)]) : [];
      const allows = all.filter(({ isUsedUp }) => !isUsedUp);
      const view = after && allows.length > 0 ? (await sideOf(after)).value : undefined;
      const allow = allows.find((entry) => isFor(entry, change.store, view));
      changes.push(allow ? { ...change, allowed: allow.reason } : change);
    }

    // In production, data without a volume is an error, which no `allow` accepts.
    const [accepted, path] = [{ ...difference, changes }, pathOf(latest)];
    if (this.current.defaultsOf(path).environment === "production") return accepted;
    return await acceptUnmountedDataLoss(accepted, this.current.allowsFor(path, disposalCode));
  }

  /**
   * Returns the `allow` entries that cover one of the new paths. An entry accepts only the change with which it is
   * added, so an entry that the old side already had is marked as used up.
   */
  allowsFor(
    code: string,
    oldPaths: readonly string[],
    newPaths: readonly string[],
  ): readonly (ProjectAllow & Acceptance)[] {
    const earlier = oldPaths.flatMap((path) => this.#earlier.allowsFor(path, code));
    return newPaths
      .flatMap((path) => this.current.allowsFor(path, code))
      .map((allow) => ({
        ...allow,
        isUsedUp: earlier.some(
          ({ name, reason }) => name === allow.name && reason === allow.reason,
        ),
      }));
  }
}

/** The file that the user edits: the program, or the YAML file that has Milvus. */
function pathOf(snapshot: Snapshot): string {
  const { resolved, found } = snapshot;
  const source =
    resolved?.origins.placeOf([]).source ?? found?.sources[0] ?? sourcesOf(snapshot)[0];
  return source?.name ?? "";
}

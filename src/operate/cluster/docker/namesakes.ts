/**
 * Tells another checkout of a program from a "namesake": another program with the same Compose project. Two programs
 * differ if they are in unrelated repositories, or stand side by side in one. So do two clusters of one file.
 */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Host } from "../../../base/host/host.ts";
import type { Machine } from "../../../base/host/machine.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { settingsNamed } from "../../../ir/target-settings.ts";
import { contentOf } from "../../../review/repository/files/sources.ts";
import { findTop, hadOtherRepository, readMarks, searchedCommits } from "./marks.ts";
import { type Inspected, labelOf } from "./objects.ts";
import { listComposeFiles } from "./origin.ts";
import type { Project } from "./project.ts";

/** What the saved state keeps of a checkout. Earlier releases kept less. */
export interface Checkout {
  readonly folder: string;
  readonly program?: string | undefined;
  readonly file?: string | undefined;
  readonly marks: string[];
  readonly origins?: string[] | undefined;
}

/** The files of this checkout. Paths may be relative to the current folder. */
export interface CheckoutFiles {
  readonly project: string;
  readonly resolved: Resolved;
  /** The generated Compose file. */
  readonly main: string;
  /** Where Compose runs, which is an application's folder if that includes the file. */
  readonly folder: string;
}

/** Returns the checkouts as they look from an open project. */
export function checkoutsOf({ name, built, main, folder, engine }: Project, host: Host): Checkouts {
  const files = { project: name, resolved: built.resolved, main: main.path, folder };
  return new Checkouts(files, host, engine.tools.environment.machine);
}

/** Who has started a project: a checkout, and the name of the cluster in its program. */
export type Owner = Checkout & { readonly cluster?: string | undefined };

type ProgramPath = Pick<Owner, "folder" | "program" | "cluster">;

export class Checkouts {
  /** The folder of the program. */
  readonly folder: string;
  /** The emitted Compose file, which need not exist yet. */
  readonly file: string;
  readonly hasWrittenProject: boolean;
  readonly #program: string;
  readonly #files: CheckoutFiles;
  readonly #host: Host;
  readonly #machine: Machine;
  #marks: string[] | undefined;

  constructor(files: CheckoutFiles, host: Host, machine: Machine) {
    const { paths, cwd } = host;
    const { origins, deployment } = files.resolved;
    const program = paths.resolve(cwd, origins.placeOf([]).source.name);
    this.#files = { ...files, folder: paths.resolve(cwd, files.folder) };
    this.#host = host;
    this.#machine = machine;
    this.#program = paths.basename(program);
    this.folder = this.#realPath(paths.dirname(program));
    this.file = paths.resolve(cwd, files.main);
    this.hasWrittenProject = settingsNamed(deployment, "compose", "project").length > 0;
  }

  /** Returns what the record keeps of this checkout. `containers` are those of Milvus. */
  describe(containers: readonly Inspected[]): Checkout {
    this.#marks ??= readMarks(this.#host, this.folder, 1);
    const origins = [...new Set(containers.flatMap((container) => readOrigin(container) ?? []))];
    return {
      folder: this.folder,
      program: this.#program,
      file: this.file,
      marks: this.#marks,
      origins,
    };
  }

  /** Names another program that has started Milvus' containers, or is recorded for data that exists. */
  findNamesake(containers: readonly Inspected[], recorded: Owner | undefined): string | undefined {
    return this.#listOwners(containers, recorded)
      .map((owner) => this.nameIfOther(owner))
      .find(Boolean);
  }

  /** Returns the program of this checkout as a message names it, unless that is our program. */
  nameIfOther(checkout: Owner): string | undefined {
    const host = this.#host;
    const owner = { ...checkout, folder: this.#realPath(checkout.folder) };
    const { folder, program, marks } = owner;
    if (folder === this.folder)
      return hadOtherRepository(host, folder, marks)
        ? "a different Git repository that used to be in this folder"
        : this.#nameIfBeside(owner);

    const ours = readMarks(host, this.folder, searchedCommits);
    const onDisk = readMarks(host, folder, searchedCommits);
    // `docker compose` may have started the containers from another repository than the recorded one.
    const isAsRecorded = onDisk.length === 0 || onDisk.some((mark) => marks.includes(mark));
    const theirs = isAsRecorded ? [...marks, ...onDisk] : onDisk;
    // Before its first commit, a repository has only its path, which a rename changes.
    const hasMoved = this.isGone(program ? host.paths.join(folder, program) : folder);
    if (ours.length === 0 || theirs.length === 0 || (theirs.length === 1 && hasMoved)) {
      const isOurs = hasMoved || (program === undefined && this.#isWithin(folder, this.folder));
      return isOurs ? undefined : `a cluster file in ${folder}`;
    }
    if (!theirs.some((mark) => ours.includes(mark)))
      return `a different Git repository, last seen in ${folder}`;

    const [ourTop, theirTop] = [findTop(host, this.folder, ours), findTop(host, folder, theirs)];
    if (ourTop === undefined || theirTop === undefined) return undefined;
    return this.#nameIfBeside({
      ...owner,
      folder: host.paths.join(ourTop, host.paths.relative(theirTop, folder)),
    });
  }

  /** Returns whether the owner is another checkout of our cluster file. */
  isCloneOf(owner: Owner): boolean {
    const ours = readMarks(this.#host, this.folder, searchedCommits);
    return owner.marks.some((mark) => ours.includes(mark)) && this.nameIfOther(owner) === undefined;
  }

  /** Returns whether a folder exists, and is none of those from which this checkout starts the cluster. */
  isOtherFolder(folder: string): boolean {
    const folders = [this.folder, this.#files.folder, this.#host.paths.dirname(this.file)];
    const own = folders.map((path) => this.#realPath(path));
    return (
      this.#host.kindFollowingLinks(folder) === "directory" && !own.includes(this.#realPath(folder))
    );
  }

  isGone(folder: string): boolean {
    return this.#machine.statusOf(folder) === null;
  }

  /** A program that has moved leaves no file behind that names its cluster or its project. */
  #nameIfBeside({ folder, program, cluster }: ProgramPath): string | undefined {
    const host = this.#host;
    const isOurFile = folder === this.folder && (program ?? this.#program) === this.#program;
    if (isOurFile) return this.#nameIfSibling(cluster);
    if (host.kindFollowingLinks(folder) !== "directory") return undefined;

    const { project, resolved } = this.#files;
    const names = [project, resolved.deployment.name, cluster];
    const files = program ? [program] : host.list(folder).filter((file) => file.endsWith(".mvs"));
    const path = files
      .map((file) => host.paths.join(folder, file))
      .find((file) =>
        contentOf(host, file)
          ?.match(/[\w-]+/g)
          ?.some((word) => names.includes(word)),
      );
    return path && `another cluster file, ${path}`;
  }

  /** A child inherits `project`. A cluster that was only renamed is no longer in the file. */
  #nameIfSibling(cluster: string | undefined): string | undefined {
    if (cluster === undefined || cluster === this.#files.resolved.deployment.name) return undefined;

    const text = contentOf(this.#host, this.#host.paths.join(this.folder, this.#program)) ?? "";
    const headers = text.matchAll(/(?:^|>)\s*cluster\s+([\w-]+)/gm);
    const isDeclared = [...headers].some(([, name]) => name === cluster);
    return isDeclared ? `cluster "${cluster}" in the same cluster file` : undefined;
  }

  /** Compose keeps the old folder in the labels of an unchanged container, so the record speaks for those it knows. */
  #listOwners(containers: readonly Inspected[], recorded: Owner | undefined): readonly Owner[] {
    const { paths } = this.#host;
    const isRecorded = (origin: string): boolean =>
      recorded !== undefined &&
      (this.isGone(origin) ||
        (recorded.origins?.includes(origin) ??
          this.#isWithin(recorded.file ?? recorded.folder, origin)));

    const starters = uniqueBy(containers, (container) => readOrigin(container) ?? "").flatMap(
      (container) => {
        const origin = readOrigin(container);
        if (
          origin === undefined ||
          isRecorded(origin) ||
          this.#realPath(origin) === this.#realPath(this.#files.folder)
        )
          return [];

        const program = this.#findProgram(
          listComposeFiles(container, paths).flatMap((file) => this.#withIncluded(file)),
        );
        return { folder: origin, ...program, marks: recorded?.marks ?? [] };
      },
    );
    if (recorded === undefined) return starters;

    // A record of milvusc 0.11 has only the program's folder.
    const program =
      recorded.program ?? this.#findProgram(recorded.file ? [recorded.file] : [])?.program;
    return [{ ...recorded, program }, ...starters];
  }

  /** Returns the program that the header of an emitted file among these names. */
  #findProgram(files: readonly string[]): ProgramPath | undefined {
    const { paths } = this.#host;
    for (const file of files) {
      const stamp = readStamp(contentOf(this.#host, file) ?? "");
      if (stamp?.path === undefined) continue;

      const path = paths.resolve(file.slice(0, -stamp.path.length), stamp.source);
      return { folder: paths.dirname(path), program: paths.basename(path), cluster: stamp.cluster };
    }
    return undefined;
  }

  #withIncluded(file: string): readonly string[] {
    const { paths } = this.#host;
    const included = contentOf(this.#host, file)?.match(/[\w./-]+\/compose\.yaml/g) ?? [];
    return [file, ...included.map((path) => paths.resolve(paths.dirname(file), path))];
  }

  #isWithin(path: string, folder: string): boolean {
    return !this.#host.paths.relative(folder, path).startsWith("..");
  }

  #realPath(path: string): string {
    return this.#machine.realPath(path);
  }
}

function readOrigin(container: Inspected): string | undefined {
  return labelOf(container, "project.working_dir");
}

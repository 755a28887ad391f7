/**
 * Tells another checkout of a cluster from an unrelated one with the same project name. A "mark" is the hash of
 * something that two checkouts of one repository can share: a commit, or the address of a remote.
 */
import { withoutMonitor } from "../../../base/host/git-command.ts";
import type { Host } from "../../../base/host/host.ts";
import { contentHash } from "../../../base/text/hash.ts";
import { settingsNamed } from "../../../compiler/model/target-settings.ts";
import { isWithin } from "../../../compiler/read/paths.ts";
import { isMilvus } from "../../doctor/collect/survey.ts";
import { type Inspected, labelOf } from "../../running/docker/objects.ts";
import type { Project } from "../compose/project.ts";
import type { Refusal } from "../installer.ts";
import type { Checkout } from "./format.ts";

/** So far back, a checkout looks for the commit of a shallow clone. */
const searchedCommits = 1000;

export class Checkouts {
  /** The folder of the program. */
  readonly folder: string;
  /** The emitted Compose file, which need not exist yet. */
  readonly file: string;
  readonly #project: Project;
  readonly #host: Host;
  #marks: string[] | undefined;

  constructor(project: Project, host: Host) {
    const { paths, built } = project;
    const program = paths.resolve(built.resolved.origins.placeOf([]).source.name);
    this.#project = project;
    this.#host = host;
    this.folder = this.#realPath(paths.dirname(program));
    this.file = paths.resolve(project.main.path);
  }

  describe(): Checkout {
    this.#marks ??= readMarks(this.#host, this.folder, 1);
    return { folder: this.folder, file: this.file, marks: this.#marks };
  }

  /** Returns a refusal if the project has only its name in common with this checkout. */
  refuseNamesake(
    containers: readonly Inspected[],
    recorded: Checkout | undefined,
    hasData: boolean,
  ): readonly Refusal[] {
    const { name, built } = this.#project;
    if (settingsNamed(built.resolved.deployment, "compose", "project").length > 0) return [];

    const folders = containers
      .filter((container) => isMilvus(container))
      .flatMap((container) => labelOf(container, "project.working_dir") ?? []);
    const owners = [...new Set(folders)].map((folder) => ({
      folder,
      marks: recorded?.marks ?? [],
    }));
    if (owners.length === 0 && recorded && hasData) owners.push(recorded);
    const [owner] = owners;
    if (owner === undefined) return [];

    const isReplaced = recorded !== undefined && hasData && this.#replaces(recorded);
    if (!isReplaced && owners.some((other) => this.#isSame(other))) return [];

    const origin = isReplaced
      ? "another repository in this folder"
      : `${owner.folder}, which is no checkout of this repository`;
    return [
      {
        code: "foreign-project",
        reason: `the project ${name} was started from ${origin}`,
        remedy: [
          "If that is another cluster, give this one another `project` in `target compose`.",
          `If it is this one, write \`target compose { project "${name}" }\` to take it over with its data.`,
        ],
      },
    ];
  }

  /** The CI jobs of several repositories may check out into one folder. The reflog has an amended first commit. */
  #replaces({ folder, marks }: Checkout): boolean {
    if (folder !== this.folder) return false;

    const ask = (...words: readonly string[]) => askGit(this.#host, folder, words);
    const [path] = ask("rev-parse", "--show-toplevel").map(normalizeAddress).map(contentHash);
    const theirs = marks.filter((mark) => mark !== path);
    const isTheirs = (mark: string): boolean => theirs.includes(mark);
    if (path === undefined || theirs.length === 0 || this.describe().marks.some(isTheirs))
      return false;

    return !ask("rev-list", "--all", "--reflog", `-${searchedCommits}`)
      .map(contentHash)
      .some(isTheirs);
  }

  #isSame(other: Checkout): boolean {
    const { paths, folder: output, engine } = this.#project;
    const folder = this.#realPath(other.folder);
    if (folder === this.folder || folder === this.#realPath(paths.resolve(output))) return true;

    const ours = new Set(readMarks(this.#host, this.folder, searchedCommits));
    const onDisk = readMarks(this.#host, folder, searchedCommits);
    // Plain commands may have started the containers from another repository than the recorded one.
    const isAsRecorded = onDisk.length === 0 || onDisk.some((mark) => other.marks.includes(mark));
    const theirs = isAsRecorded ? [...other.marks, ...onDisk] : onDisk;
    if (ours.size > 0 && theirs.length > 0) return theirs.some((mark) => ours.has(mark));

    // Without Git, a folder that is gone may have been renamed to this one.
    const isGone = engine.tools.environment.machine.statusOf(folder) === null;
    return isGone || isWithin(folder, this.folder) || this.#hasSameOutput(folder);
  }

  /** Whether this is a copy of that folder, which has the program or is where Compose runs. */
  #hasSameOutput(folder: string): boolean {
    const { paths, built, main, folder: output } = this.#project;
    const path = paths.resolve(main.path);
    const texts = [main.text, built.read(path)?.text];

    return [this.folder, paths.resolve(output)].some((own) => {
      const theirs = built.read(paths.join(folder, paths.relative(own, path)));
      return theirs !== undefined && texts.includes(theirs.text);
    });
  }

  #realPath(path: string): string {
    return this.#project.engine.tools.environment.machine.realPath(path);
  }
}

/** Returns the marks of the repository that has this folder, with its last `commits`. Empty without one. */
export function readMarks(host: Host, folder: string, commits: number): string[] {
  const ask = (repository: string, ...words: readonly string[]) => askGit(host, repository, words);
  const top = ask(folder, "rev-parse", "--show-toplevel");
  if (top.length === 0) return [];

  const remotes = ask(folder, "config", "--local", "--get-regexp", "^remote\\..*\\.url$").map(
    (line) => line.replace(/^\S+ (?:file:\/\/)?/, ""),
  );
  // A shallow clone lacks the first commit, which a remote on this computer can tell.
  const roots = [folder, ...remotes.filter((remote) => host.paths.isAbsolute(remote))].flatMap(
    (repository) => ask(repository, "rev-list", "--max-parents=0", "--first-parent", "HEAD", "--"),
  );
  const recent = ask(folder, "rev-list", "--first-parent", `-${commits}`, "HEAD", "--");
  return [...[...remotes, ...top].map(normalizeAddress), ...roots, ...recent].map(contentHash);
}

function askGit(host: Host, repository: string, words: readonly string[]): readonly string[] {
  const result = host.runGit(["-C", repository, ...withoutMonitor, ...words], "");
  return result?.status === 0 ? result.output.split(/\r?\n/).filter(Boolean) : [];
}

/** `git@example.com:shop/app.git` and `https://token@example.com/shop/app` are one repository. */
function normalizeAddress(address: string): string {
  return address
    .replace(/^[\w+]+:\/\/(?:[^/]*@)?([^/:]+)(?::\d+)?/, "$1")
    .replace(/^(?:[^/]*@)?([^/:]+):\/?/, "$1/")
    .replace(/\/*(?:\.git)?\/*$/, "")
    .toLowerCase();
}

/** Asks Git for files that the working tree no longer has. All paths are absolute. */
import { askGit, askGitIfPresent, type GitQuery, literally, recordsIn } from "./git-command.ts";
import type { Host } from "./host.ts";
import { GitError } from "./host.ts";

/** A commit, or `index` for the files that are staged. */
export type Revision = string;

export const index: Revision = "index";

export interface StoredFile {
  readonly path: string;
  readonly revision: Revision;
  /** The commit that deleted it. Undefined if the index or the current commit has it. */
  readonly deletedBy?: string;
}

/** A first build in a long history must not take minutes. */
const mostCommits = 1000;

/** Undefined without Git, or outside of a repository. Throws a `GitError` if Git cannot read the repository. */
export function openHistory(host: Host, path: string): History | undefined {
  const { dirname, resolve } = host.paths;
  let folder = resolve(host.cwd, path);
  while (host.kindFollowingLinks(folder) !== "directory" && dirname(folder) !== folder)
    folder = dirname(folder);
  const top = askGitIfPresent(host, folder, ["rev-parse", "--show-toplevel"]);
  return top === undefined ? undefined : new History(host, resolve(top.replace(/\r?\n$/, "")));
}

export class History {
  readonly #host: Host;
  readonly top: string;

  constructor(host: Host, top: string) {
    this.#host = host;
    this.top = top;
  }

  /** The files with one of these names that contain `text`: those of the index, then those of the current commit. */
  filesWith(names: readonly string[], text: string): readonly StoredFile[] {
    const grep = (where: string) =>
      recordsIn(
        this.#ask(["grep", "-lzF", "-e", text, where, "--", ...patternsFor(names)], {
          mayFindNothing: true,
        }),
      );
    const staged = grep("--cached").map((name) => ({
      path: this.#absolute(name),
      revision: index,
    }));
    const head = this.#idOf("HEAD");
    const committed = (head === "" ? [] : grep(head)).map((name) => ({
      path: this.#absolute(name.slice(head.length + 1)),
      revision: head,
    }));
    return [...staged, ...committed];
  }

  /** The same for files that a commit has deleted, the newest first. */
  deletedFilesWith(names: readonly string[], text: string): readonly StoredFile[] {
    const pairs = this.#askAbout("HEAD", [
      "rev-list",
      "--first-parent",
      "--parents",
      `-${mostCommits}`,
      "HEAD",
      "--",
    ]);
    const parents = new Map([...pairs.matchAll(/^(\w+) (\w+)/gm)].map(([, a, b]) => [a, b]));
    const options = ["--stdin", "-r", "-z", "--name-only", "--diff-filter=D", `-S${text}`];
    const input = [...parents].map((pair) => `${pair.join(" ")}\n`).join("");
    const deleted: StoredFile[] = [];
    let deletedBy = "";
    const output = this.#ask(["diff-tree", ...options, "--", ...patternsFor(names)], { input });
    // Each commit is followed by the names of its files.
    for (const word of recordsIn(output)) {
      if (parents.has(word)) deletedBy = word;
      else {
        const revision = parents.get(deletedBy) as string;
        deleted.push({ path: this.#absolute(word), revision, deletedBy });
      }
    }
    return deleted;
  }

  /** Empty if the revision has no such file. */
  read(revision: Revision, path: string): string {
    const name = `${revision === index ? ":0" : revision}:${this.#relative(path)}`;
    return this.#askAbout(name, ["cat-file", "blob", name]);
  }

  /** The names in a folder. */
  list(revision: Revision, folder: string): readonly string[] {
    const prefix = `${this.#relative(folder)}/`.replace(/^\/$/, "");
    const command = revision === index ? ["ls-files"] : ["ls-tree", "--name-only", revision];
    const [verb = "", ...rest] = command;
    const words = [verb, "-z", ...rest, "--", prefix || "."];
    return recordsIn(
      revision === index ? this.#ask(words, literally) : this.#askAbout(revision, words),
    )
      .map((name) => name.slice(prefix.length))
      .filter((name) => !name.includes("/"));
  }

  /** Our and their text of a file in the last conflict, also after `git add`. Undefined if it had none. */
  readConflict(path: string): { readonly ours: string; readonly theirs: string } | undefined {
    const words = ["ls-files", "-z", "--unmerged", "--resolve-undo", "--", this.#relative(path)];
    const entries = recordsIn(this.#ask(words, literally)).map((entry) => entry.split(/\s/));
    const [ours, theirs] = ["2", "3"].map((wanted) => {
      const id = entries.find(([, , stage]) => stage === wanted)?.[1];
      return id && this.#ask(["cat-file", "blob", id]);
    });
    return ours && theirs ? { ours, theirs } : undefined;
  }

  /** The commits of `range` that changed a file, the newest first. */
  commitsOf(path: string, range: string, most: number): readonly string[] {
    const words = ["rev-list", "--first-parent", `-${most}`, range, "--", this.#relative(path)];
    return this.#askAbout("HEAD", words).match(/\w+/g) ?? [];
  }

  isIgnored(path: string): boolean {
    return (
      this.#ask(["check-ignore", "--", `./${this.#relative(path)}`], { mayFindNothing: true }) !==
      ""
    );
  }

  isShallow(): boolean {
    return this.#ask(["rev-parse", "--is-shallow-repository"]).trim() === "true";
  }

  #absolute(name: string): string {
    return this.#host.paths.resolve(this.top, name);
  }

  #relative(path: string): string {
    return this.#host.paths.relative(this.top, path).replaceAll("\\", "/");
  }

  /** Empty if there is no such commit or file. */
  #idOf(object: string): string {
    return this.#ask(["rev-parse", "--quiet", "--verify", object], { mayFindNothing: true }).trim();
  }

  /** For a command that fails if `object` does not exist, such as HEAD in a new repository. That answer is empty. */
  #askAbout(object: string, words: readonly string[]): string {
    try {
      return this.#ask(words, literally);
    } catch (error) {
      if (error instanceof GitError && this.#idOf(object) === "") return "";
      throw error;
    }
  }

  /** A partial clone would otherwise fetch missing files, and a build must not wait for the network. */
  #ask(words: readonly string[], query: GitQuery = {}): string {
    const settings = ["protocol.allow=never", "color.grep=never", "submodule.recurse=false"];
    const options = [
      "-C",
      this.top,
      ...settings.flatMap((one) => ["-c", one]),
      ...(query.options ?? []),
    ];
    return askGit(this.#host, words, { ...query, options });
  }
}

function patternsFor(names: readonly string[]): readonly string[] {
  return names.map((name) => `:(glob)**/${name}`);
}

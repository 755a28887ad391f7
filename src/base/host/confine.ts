/** Keeps a command inside its checkout: a pull request can add a link to any file of the machine. */
import { oneLine } from "../text/lines.ts";
import { pathWord } from "../text/shell.ts";
import { withoutMonitor } from "./git-command.ts";
import { extendHost, type Host, HostError } from "./host.ts";
import { commonFolder, followLinks, isInside, repositoryOf, staysInside } from "./paths.ts";
import { trustedPath } from "./programs.ts";
import { createToolWatcher } from "./tool-path.ts";

export interface Permissions {
  /** The files and folders that the user has named, with `--root`. */
  readonly named: readonly string[];
  /** Whether the command has `--root`. */
  readonly takesRoot?: boolean;
  /** A refused file ends the command. Docker and Helm would still read it, so a plan without it would be wrong. */
  readonly isStrict?: boolean;
}

interface Refusal {
  readonly reason: string;
  readonly remedy: string;
}

/** Returns a host that reads, lists and writes nothing behind a link that leaves its checkout. It warns of each. */
export function confine(host: Host, permissions: Permissions): Host {
  const { paths, cwd, entries } = host;
  const guard = new LinkGuard(host, permissions);
  const { checkouts } = guard;

  const warned = new Set<string>();
  const warnOnce = (warning: string): void => {
    if (!warned.has(warning)) host.writeError(`warning: ${warning}\n`);
    warned.add(warning);
  };

  const reasonNotToRead = (path: string, isStrict = permissions.isStrict): string | undefined => {
    const refusal = guard.refusalOf(path);
    if (refusal === undefined) return undefined;
    if (isStrict) throw errorOf(refusal);

    warnOnce(`${refusal.reason}, so milvusc won't read it\n${refusal.remedy}`);
    return refusal.reason;
  };
  const readable = (folder: string): string => {
    const reason = reasonNotToRead(folder);
    if (reason !== undefined) throw new HostError(reason);
    return folder;
  };
  const writable = (path: string, judged = path): string => {
    const refusal = guard.refusalOf(judged);
    if (refusal !== undefined) throw errorOf(refusal);
    return path;
  };
  const unreadable = (path: string | undefined) => {
    const reason = path === undefined ? undefined : reasonNotToRead(path);
    return reason === undefined ? undefined : ({ kind: "failed", reason } as const);
  };

  const tools = createToolWatcher(host, checkouts, warnOnce);

  return extendHost(host, {
    checkouts,
    tools,
    skipsLink: (path) => reasonNotToRead(path, false) !== undefined,
    read: (path, mostBytes) => unreadable(path) ?? host.read(path, mostBytes),
    readInput: (path) => unreadable(path) ?? host.readInput(path),
    list: (folder) => host.list(readable(folder)),
    ...(entries && { entries: (folder: string) => entries(readable(folder)) }),
    // A refused link stays in the path. Otherwise, a caller that resolves it first would get past the guard.
    realPath: (path) => {
      const real = host.realPath(path);
      const written = paths.resolve(cwd, path);
      return real !== undefined && real !== written && guard.refusalOf(path) ? written : real;
    },
    writeTemporary: (path, text, isPrivate) => host.writeTemporary(writable(path), text, isPrivate),
    rename: (from, to) => host.rename(writable(from), writable(to)),
    // These remove a link, and not its target.
    removeFile: (path) => host.removeFile(writable(path, paths.dirname(path))),
    removeEmptyFolder: (path) => host.removeEmptyFolder(writable(path, paths.dirname(path))),
    variable: (name) => {
      const value = host.variable(name);
      return name === "PATH" && value ? trustedPath(value, checkouts) : value;
    },
    runGit: (words, input) => {
      tools.beforeStart("git");
      return host.runGit(words, input, checkouts);
    },
  });
}

function errorOf({ reason, remedy }: Refusal): HostError {
  return new HostError(`${reason}\n${remedy}`);
}

class LinkGuard {
  readonly #host: Host;
  readonly #takesRoot: boolean;
  /** Where any link may lead: the current repository, and what the user has named. */
  readonly #opened: readonly string[];
  /** The links on the way to what the user has named. */
  readonly #namedLinks: ReadonlySet<string>;
  readonly checkouts: readonly string[];

  constructor(host: Host, { named, takesRoot = false }: Permissions) {
    const { paths, cwd } = host;
    const ways = named.map((name) => followLinks(host, name));
    const places = ways.flatMap(({ real }) => real ?? []);
    const here = followLinks(host, cwd).real ?? cwd;
    const repository = repositoryOf(host, here);

    this.#host = host;
    this.#takesRoot = takesRoot;
    this.#opened = repository === undefined ? places : [repository, ...places];
    this.#namedLinks = new Set(ways.flatMap(({ links }) => links));

    const folders = places.map((place) =>
      host.kindOf(place) === "directory" ? place : paths.dirname(place),
    );
    // A container often starts in `/`, which is no checkout.
    const starts = new Set(paths.dirname(here) === here ? folders : [here, ...folders]);
    this.checkouts = [...new Set([...starts].map((start) => repositoryOf(host, start) ?? start))];
  }

  refusalOf(path: string): Refusal | undefined {
    const host = this.#host;
    const { paths, cwd } = host;
    const hasNoLink = host.realPath(path) === paths.resolve(cwd, path);
    if (hasNoLink) return undefined;

    const { real, links } = followLinks(host, path);
    for (const link of links.filter((place) => !this.#namedLinks.has(place))) {
      const repository = repositoryOf(host, paths.dirname(link));
      const checkout = repository ?? this.checkouts.find((folder) => isInside(host, link, folder));
      // A link outside of all checkouts belongs to the machine, as /tmp does on macOS.
      if (checkout === undefined || staysInside(host, path, [checkout, ...this.#opened])) continue;
      if (repository !== undefined && this.#isIgnored(link, repository)) continue;

      return {
        reason: `the symbolic link ${oneLine(paths.relative(cwd, link))} points outside the checkout`,
        remedy:
          this.#remedyFor(link, checkout, real, repository !== undefined) +
          this.#untrackingHint(link, repository),
      };
    }
    return undefined;
  }

  /** A link that Git ignores and does not track came with no commit, so the user has made it. */
  #isIgnored(link: string, repository: string): boolean {
    // A package manager makes the links that a commit asks for.
    const parts = this.#host.paths.relative(repository, link).split(/[\\/]/);
    if (parts.includes("node_modules")) return false;
    return this.#isListed(link, repository, ["--others", "--ignored", "--exclude-standard"]);
  }

  #untrackingHint(link: string, repository: string | undefined): string {
    if (repository === undefined || !this.#isListed(link, repository, ["--cached"])) return "";
    const name = pathWord(oneLine(this.#host.paths.relative(this.#host.cwd, link)));
    return `\nGit tracks this link, so .gitignore has no effect until you run \`git rm --cached ${name}\`.`;
  }

  /** Whether `git ls-files` lists the link with these options. */
  #isListed(link: string, repository: string, options: readonly string[]): boolean {
    const name = this.#host.paths.relative(repository, link).replaceAll("\\", "/");
    const question = ["ls-files", "-z", ...options, "--"];
    const words = ["-C", repository, ...withoutMonitor, ...question, `:(literal)${name}`];
    return this.#host.runGit(words, "", this.checkouts)?.output === `${name}\0`;
  }

  #remedyFor(link: string, checkout: string, real: string | undefined, hasGit: boolean): string {
    const host = this.#host;
    const root = real && commonFolder(host, checkout, real);
    const canWiden = this.#takesRoot && root && staysInside(host, real, [root]);

    const ways = [
      ...(hasGit ? ["add it to .gitignore"] : []),
      ...(canWiden
        ? [`add \`--root ${pathWord(host.paths.relative(host.cwd, root) || ".")}\``]
        : []),
      ...(!canWiden && link.endsWith(".mvs") ? ["pass it on the command line"] : []),
    ];
    const copy = "Remove the link, or replace it with a copy of its target.";
    return ways.length === 0 ? copy : `${copy} If you trust the link, ${ways.join(", or ")}.`;
  }
}

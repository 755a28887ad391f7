/** Reads one file or folder of a Git commit, also through links and inside submodules. */
import { stripByteOrderMark } from "../text/decode.ts";
import { askGit, type GitQuery, literally } from "./git-command.ts";
import { type EntryKind, GitError, type Host } from "./host.ts";
import { isInside, repositoryOf } from "./paths.ts";

export interface GitObject {
  readonly kind: EntryKind;
  readonly id: string;
  readonly text: string;
  /** Sends a further question about this object to the repository or submodule that has it. */
  readonly query?: GitQuery;
  /** The absolute path to which a link of the commit leads, if that is outside the repository. */
  readonly outsideTarget?: string;
}

const nothing: GitObject = { kind: "nothing", id: "", text: "" };

/** Returns what the commit has at a path, which is relative to `folder`. */
export function readObject(host: Host, commit: string, name: string, folder = host.cwd): GitObject {
  const { relative, resolve } = host.paths;
  const path = resolve(folder, name);
  const query = { options: folder === host.cwd ? [] : ["-C", folder] };
  const answer = askGit(host, ["cat-file", "--batch", "--follow-symlinks"], {
    ...query,
    input: `${commit}:./${name}\n`,
  });

  const [, id = "", type, text = ""] =
    /^([0-9a-f]+) (blob|tree) \d+\n([\s\S]*)\n$/.exec(answer) ?? [];
  // The host decodes UTF-16 only if the output starts with its byte order mark, which is no valid UTF-8.
  if (type === "blob" && text.startsWith("\ufffd\ufffd"))
    return { kind: "file", id, text: askGit(host, ["cat-file", "blob", id], query) };
  if (type !== undefined)
    return {
      kind: type === "blob" ? "file" : "directory",
      id,
      text: stripByteOrderMark(text),
      query,
    };

  const top = repositoryOf(host, folder) ?? folder;
  const [, target] = /^symlink \d+\n([\s\S]*)\n$/.exec(answer) ?? [];
  if (target !== undefined) return { ...nothing, outsideTarget: resolve(top, target) };

  const entryAt = (place: string): string =>
    askGit(host, ["ls-tree", commit, "--", relative(folder, place)], {
      options: [...query.options, ...(literally.options ?? [])],
    });
  const submodule = findNestedRepository(host, top, path);
  const [, pinned] = (submodule && /^160000 commit (\w+)/.exec(entryAt(submodule))) || [];
  if (submodule && pinned) return readInSubmodule(host, submodule, pinned, path);

  // Git also answers "missing" for a file of the commit whose content is lost, which must not count as new.
  const isLost = host.kindOf(path) === "file" && entryAt(path).startsWith("100");
  if (isLost) throw lostObject(relative(host.cwd, path));
  return nothing;
}

/**
 * Returns the files with these object ids, read by one process. A file that is missing or isn't UTF-8 ends the list,
 * because Git counts in bytes and the output is already text. `readObject` can read the rest.
 */
export function readBlobs(host: Host, ids: readonly string[]): ReadonlyMap<string, GitObject> {
  const input = ids.map((id) => `${id}\n`).join("");
  const answer = new TextEncoder().encode(askGit(host, ["cat-file", "--batch"], { input }));
  const textOf = (start: number, end: number) =>
    new TextDecoder().decode(answer.subarray(start, end));

  const blobs = new Map<string, GitObject>();
  for (let at = 0; at < answer.length;) {
    const start = answer.indexOf(lineFeed, at) + 1;
    const [, id, size] = /^(\w+) blob (\d+)\n$/.exec(textOf(at, start)) ?? [];
    const text = textOf(start, start + Number(size));
    if (id === undefined || text.includes("\ufffd")) break;

    blobs.set(id, { kind: "file", id, text });
    at = start + Number(size) + 1;
  }
  return blobs;
}

const lineFeed = 0x0a;

/** Returns the outermost repository below `top` that contains the path. */
function findNestedRepository(host: Host, top: string, path: string): string | undefined {
  const nearest = repositoryOf(host, host.paths.dirname(path));
  if (nearest === undefined || nearest === top || !isInside(host, nearest, top)) return undefined;
  return findNestedRepository(host, top, nearest) ?? nearest;
}

function readInSubmodule(host: Host, submodule: string, commit: string, path: string): GitObject {
  const { relative } = host.paths;
  const found = askGit(host, ["rev-parse", "--quiet", "--verify", `${commit}^{commit}`], {
    options: ["-C", submodule],
    mayFindNothing: true,
  });
  if (found === "")
    throw new GitError(
      `The old version of ${relative(host.cwd, path)} is in commit ${commit} of a submodule, which this clone ` +
        `doesn't have. Run \`git fetch origin ${commit}\` in ${relative(host.cwd, submodule)}.`,
    );

  return readObject(host, commit, relative(submodule, path).replaceAll("\\", "/"), submodule);
}

export function lostObject(name: string): GitError {
  return new GitError(
    `Git cannot read the old version of ${name}. Run \`git fsck\`, or clone the repository again.`,
  );
}

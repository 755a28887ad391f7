/** The files of the working tree that differ from a commit. */
import { compareText } from "../text/lists.ts";
import { askGit, recordsIn, withoutMonitor } from "./git-command.ts";
import type { ChangedFile, Files, Host } from "./host.ts";

const statesByLetter: Readonly<Record<string, ChangedFile["state"]>> = { A: "added", D: "deleted" };
const kindsByMode: Readonly<Record<string, ChangedFile["kind"]>> = {
  "120000": "link",
  "160000": "submodule",
};

/** With the files that Git does not track yet. `top` is the way to the top of the repository. */
export function changesSince(
  host: Host,
  commit: Files & { readonly id: string },
  top: string,
): readonly ChangedFile[] {
  const files = new Map(trackedChanges(host, commit.id).map((file) => [file.id, file]));
  const words = ["ls-files", "-zv", "--cached", "--others", "--exclude-standard"];
  const records = recordsIn(askGit(host, words, { options: ["-C", top, ...withoutMonitor] }));
  for (const record of records.filter((one) => !one.startsWith("H"))) {
    const [tag, id] = [record.charAt(0), record.slice(2)];
    const path = host.paths.join(top, id);
    if (tag === "?") {
      // The host may hide untracked files.
      if (host.kindOf(path) === "nothing") continue;
      // `git diff` calls a file deleted that has only left the index.
      const state = files.has(id) ? "edited" : "added";
      files.set(id, { id, state, kind: host.kindOf(path) === "link" ? "link" : undefined });
    } else if (!files.has(id)) {
      const state = hiddenStateOf(host, commit, path, tag);
      if (state) files.set(id, { id, state });
    }
  }
  return [...files.values()].sort((one, other) => compareText(one.id, other.id));
}

export function trackedChanges(host: Host, commit: string): readonly ChangedFile[] {
  // The last option overrides `ignore = all` in .gitmodules, which would hide a raised submodule.
  const options = ["--no-relative", "--no-renames", "--raw", "-z", "--ignore-submodules=untracked"];
  const output = askGit(host, ["diff", ...options, commit, "--"], { options: withoutMonitor });
  return Array.from(
    output.matchAll(/:(\d+) (\d+) [^\0]* ([A-Z])\0([^\0]+)\0/g),
    ([, oldMode = "", newMode = "", letter = "", id = ""]) => ({
      id,
      state: statesByLetter[letter] ?? "edited",
      kind: kindsByMode[oldMode] ?? kindsByMode[newMode],
      oldTarget:
        kindsByMode[oldMode] === "link"
          ? askGit(host, ["cat-file", "blob", `${commit}:${id}`])
          : undefined,
    }),
  );
}

/** `git diff` does not look at a file with `--assume-unchanged` (the tag `h`) or `--skip-worktree` (`S`). */
function hiddenStateOf(
  disk: Files,
  commit: Files,
  path: string,
  tag: string,
): ChangedFile["state"] | undefined {
  // A sparse checkout marks the files that it leaves out with `S`.
  if (disk.kindOf(path) === "nothing") return tag === "h" ? "deleted" : undefined;
  const [old, now] = [commit.read(path), disk.read(path)];
  return "text" in old && "text" in now && old.text === now.text ? undefined : "edited";
}

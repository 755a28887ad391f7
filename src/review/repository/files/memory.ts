/** A read-only file system in memory, for texts that are not on the disk, such as the output of Helm. */
import type { EntryKind, Files, Reading } from "../../../base/host/host.ts";

/** `texts` maps paths to contents. The first argument only supplies the current folder and the path functions. */
export function filesInMemory({ cwd, paths }: Files, texts: ReadonlyMap<string, string>): Files {
  const absolute = (path: string): string => paths.resolve(cwd, path);
  const files = new Map([...texts].map(([path, text]) => [absolute(path), text]));
  const folders = new Map<string, Set<string>>([[absolute("."), new Set()]]);
  for (const file of files.keys())
    for (let path = file; path !== paths.dirname(path); path = paths.dirname(path)) {
      const parent = paths.dirname(path);
      folders.set(parent, (folders.get(parent) ?? new Set<string>()).add(paths.basename(path)));
    }
  const kindOf = (path: string): EntryKind => {
    if (files.has(absolute(path))) return "file";
    return folders.has(absolute(path)) ? "directory" : "nothing";
  };
  const read = (path = ""): Reading => {
    const text = files.get(absolute(path));
    return text === undefined ? { kind: "failed", reason: "no such file" } : { kind: "text", text };
  };
  return {
    cwd,
    paths,
    read,
    readInput: read,
    kindOf,
    kindFollowingLinks: kindOf,
    realPath: (path) => (kindOf(path) === "nothing" ? undefined : absolute(path)),
    list: (path) => [...(folders.get(absolute(path)) ?? [])].sort(),
  };
}

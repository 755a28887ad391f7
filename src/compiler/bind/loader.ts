/** Finds the files that a source names, among those that a caller of the API gives. */
import { own } from "../../../grammar/entry.ts";
import { type Load, normalizeSource, type SourceFile } from "../../base/text/source.ts";

/** Returns the text of the file at a path, or undefined if there is none. */
export type ReadText = (path: string) => string | undefined;

export function loaderOf(
  sources: readonly SourceFile[],
  files: Readonly<Record<string, string>> | ReadText | Load = {},
): Load {
  const given = new Map(sources.map((one) => [one.name, one.within?.file ?? one]));
  const find: Load = (file, from) => {
    const name = pathFrom(from.name, file);
    // A `Load` has a second parameter, and resolves the path itself.
    const found =
      typeof files === "function" && files.length > 1
        ? files(file, from)
        : (given.get(name)?.text ??
          (typeof files === "function" ? files(name, from) : own(files, name)));
    return typeof found === "string"
      ? { name, text: found }
      : (found ?? { problem: "missing", text: "no such file" });
  };
  return (file, from) => {
    const found = find(file, from);
    return "problem" in found ? found : (given.get(found.name) ?? normalizeSource(found));
  };
}

/** Resolves an import path: `pathFrom("clusters/prod.mvs", "../base.mvs")` returns `base.mvs`. */
function pathFrom(from: string, file: string): string {
  const path = from.split("/").slice(0, -1);
  for (const part of file.split("/"))
    if (part === "..") path.pop();
    else if (part !== ".") path.push(part);
  return path.join("/");
}

/** Finds the files that a source names, among those that a caller of the API gives. */
import { own } from "../../../grammar/entry.ts";
import { type Load, normalizeSource, type SourceFile } from "../../base/text/source.ts";

export function loaderOf(
  sources: readonly SourceFile[],
  files: Readonly<Record<string, string>> | Load = {},
): Load {
  const given = new Map(sources.map((one) => [one.name, one.within?.file ?? one]));
  const find: Load = (file, from) => {
    if (typeof files === "function") return files(file, from);
    const name = pathFrom(from.name, file);
    const text = given.get(name)?.text ?? own(files, name);
    return text === undefined ? { problem: "missing", text: "no such file" } : { name, text };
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

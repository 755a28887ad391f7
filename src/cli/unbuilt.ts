/** Leaves out the advice for clusters that already have data, if a cluster file has never been built. */
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import type { Host } from "../base/host/host.ts";
import { once } from "../base/text/once.ts";
import type { SourceFile } from "../base/text/source.ts";

export function forUsersSituation(
  host: Host,
  diagnostics: readonly Diagnostic[],
): readonly Diagnostic[] {
  const isNew = once((source: SourceFile) => isUnbuilt(host, source));
  return diagnostics.map((finding) => {
    const { help, dataWarning, primary } = finding;
    if (!dataWarning || !help?.endsWith(` ${dataWarning}`) || !isNew(primary.source))
      return finding;
    return { ...finding, help: help.slice(0, -dataWarning.length - 1), dataWarning: undefined };
  });
}

/**
 * Whether nothing suggests a running cluster. The file may have errors, so its `out` folders are read from its text. A
 * committed file may have been built in another checkout, and one next to other cluster files may be imported by them.
 */
function isUnbuilt(host: Host, { name, text }: SourceFile): boolean {
  const { paths } = host;
  const outs = [...text.matchAll(/\bout\s+"?([^"\s;}]+)/g)].map(([, out = ""]) => out);
  if (!name.endsWith(".mvs") || host.kindOf(name) !== "file") return false;

  const folder = paths.dirname(name);
  const hasOthers = host.list(folder).filter((entry) => entry.endsWith(".mvs")).length > 1;
  const hasOutput = (out: string): boolean => {
    const path = paths.join(folder, out);
    if (out.startsWith("..") || paths.isAbsolute(out)) return true;
    return out === "."
      ? host.list(path).some((entry) => /\.ya?ml$/.test(entry))
      : host.kindOf(path) !== "nothing";
  };
  // Without `out`, any subfolder may be the one that --out named.
  const isFolder = (entry: string): boolean =>
    !entry.startsWith(".") && host.kindOf(paths.join(folder, entry)) !== "file";
  const candidates = outs.length > 0 ? outs : [".", ...host.list(folder).filter(isFolder)];
  if (hasOthers || candidates.some(hasOutput)) return false;

  const question = ["-C", folder, "ls-files", "--", paths.basename(name)];
  return !host.runGit(question, "", host.checkouts)?.output;
}

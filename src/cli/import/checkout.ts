/** What the disk and Git tell an import about the project around the imported file. */

import { listEntries } from "../../base/host/entries.ts";
import { recordsIn, withoutMonitor } from "../../base/host/git-command.ts";
import type { Host } from "../../base/host/host.ts";
import { once } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { exposureOf } from "../../review/guard/secret-files.ts";
import type { Checkout } from "../../review/import/importer.ts";
import { listMainFilesAbove } from "../../review/includers/candidates.ts";
import { Projects } from "../../review/repository/files/projects.ts";

/** `folder` is the absolute folder of the imported file. Git is asked only when an answer is needed. */
export async function openCheckout(host: Host, folder: string): Promise<Checkout> {
  const { paths } = host;
  const projects = new Projects(host);
  await projects.load(folder);

  // Where Git gives no answer, nothing counts as tracked, so no password enters the program.
  const ask = (where: string, ...words: string[]): string => {
    const result = host.runGit(["-C", where, ...withoutMonitor, ...words], "");
    return result?.status === 0 ? result.output : "";
  };
  const isIgnoredIn = (where: string, path: string): boolean =>
    ask(where, "check-ignore", "--", `./${path}`) !== "";
  const filesIn = (subfolder: string): readonly string[] =>
    listEntries(host, paths.join(folder, subfolder))
      .map(([name]) => subfolder + name)
      .filter((path) => host.kindFollowingLinks(paths.join(folder, path)) === "file");

  const locate = ({ name }: SourceFile): readonly [folder: string, name: string] => {
    const path = host.realPath(name) ?? paths.resolve(host.cwd, name);
    return [paths.dirname(path), paths.basename(path)];
  };

  return {
    filesIn,
    listOtherFiles: () => [
      ...listMainFilesAbove((path) => host.kindFollowingLinks(paths.join(folder, path)) === "file"),
      ...filesIn(""),
      ...recordsIn(ask(folder, "ls-files", "-z", "--", ":(top)*compose*.y*ml")),
    ],
    isExcluded: (path) => projects.isExcluded(paths.join(folder, path)),
    shortestPath: (path) =>
      paths.relative(folder, paths.resolve(folder, path)).replaceAll("\\", "/"),
    nameOfFolder: (path) => paths.basename(paths.resolve(folder, path)),
    isTracked: (path) => exposureOf(host, paths.join(folder, path)) === "tracked",
    wouldIgnore: (path) => isIgnoredIn(folder, path),
    isIgnored: once((source: SourceFile) => isIgnoredIn(...locate(source))),
    readTracked: once((source: SourceFile) => {
      const [home, name] = locate(source);
      return ask(home, "cat-file", "blob", `:0:./${name}`);
    }),
  };
}

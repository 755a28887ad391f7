/** Keeps the data folders of Compose, and the ports of one machine, out of Git. */
import { withoutMonitor } from "../../base/host/git-command.ts";
import { type Host, HostError } from "../../base/host/host.ts";
import { findLine, patternOf, withPatterns } from "../../base/text/gitignore.ts";
import type { Deployment } from "../../ir/schema.ts";
import { dataSettingsOf, within } from "../../ir/target-settings.ts";
import { backedPlacesOf } from "../../ir/volume-options.ts";
import type { NewFiles } from "../../review/guard/file-states.ts";
import { exposureOf } from "../../review/guard/secret-files.ts";
import { contentOf, isInside, topOf } from "../../review/repository/files/sources.ts";
import { asEdit, writeAll } from "../write.ts";

/** How messages and the .gitignore name some paths. */
interface Subject {
  readonly name: string;
  readonly comment: string;
}

const dataFolders: Subject = { name: "the data folders", comment: "Milvus data" };
const portFile: Subject = { name: ".env", comment: "Port settings for this machine" };

/** Adds `.env` to the .gitignore beside it when a port first comes from a variable, unless the team commits it. */
export function ignorePortFile(host: Host, { resolved, target, main, states }: NewFiles): void {
  const { dirname, join } = host.paths;
  const hasNewVariable = resolved.deployment.publications.some(
    ({ variable }) => variable !== undefined && !states[0]?.before?.includes(`\${${variable}`),
  );
  if (target !== "compose" || !hasNewVariable) return;

  if (exposureOf(host, join(dirname(main), ".env")) !== "tracked")
    addPaths(host, join(dirname(main), ".gitignore"), [".env"], portFile);
}

/** Adds each data folder to a .gitignore above it. In the folder itself, that file would count as data. */
export function ignoreDataFolders(
  host: Host,
  { resolved, target, main }: Omit<NewFiles, "states">,
): void {
  const { resolve, dirname, relative, join } = host.paths;
  if (target !== "compose") return;

  const output = resolve(host.cwd, dirname(main));
  const folders = listDataFolders(resolved.deployment)
    .map((folder) => resolve(output, folder))
    .filter((folder) => !isInside(host, output, folder));
  const homeOf = (folder: string): string | undefined =>
    [output, host.cwd, topOf(host, output, undefined)].find((home) => isInside(host, folder, home));

  for (const [home, own] of Map.groupBy(folders, homeOf)) {
    if (home === undefined) continue;
    const paths = own.map((folder) => `${relative(home, folder).replaceAll("\\", "/")}/`);
    addPaths(host, relative(host.cwd, join(home, ".gitignore")), [...new Set(paths)], dataFolders);
  }
}

/** Returns the relative ones. Of `data all "./data"` only the subfolders count: the user may keep more there. */
function listDataFolders(deployment: Deployment): readonly string[] {
  const ofHelpers = dataSettingsOf(deployment)
    .filter(({ subject }) => subject === "all")
    .flatMap(({ sources }) => sources)
    .flatMap((source) => [
      within(source, "data-check"),
      ...(deployment.logFiles ? [within(source, "log-files")] : []),
    ]);

  return [...backedPlacesOf(deployment).flatMap(({ source }) => source ?? []), ...ofHelpers]
    .filter(({ kind }) => kind === "folder")
    .flatMap(({ base, rest }) => {
      const start = typeof base === "string" ? base : base.default;
      return start?.startsWith(".") ? start + rest : [];
    });
}

function addPaths(
  host: Host,
  file: string,
  paths: readonly string[],
  { name, comment }: Subject,
): void {
  const before = contentOf(host, file);
  // A line with `!` says that the user wants the folder in Git.
  const unlisted = paths.filter((path) => findLine(before, patternOf(path)) === undefined);

  const question = [
    "-C",
    host.paths.dirname(file),
    ...withoutMonitor,
    "check-ignore",
    "--no-index",
  ];
  const isIgnored = (path: string): boolean =>
    host.runGit([...question, `./${path}`], "")?.status === 0;
  const patterns = unlisted.filter((path) => !isIgnored(path)).map(patternOf);
  if (patterns.length === 0) return;

  host.writeError(
    tryAppend(host, file, patterns, comment)
      ? `added ${name} to ${file}\n`
      : `note: to keep ${name} out of Git, add this to ${file}: ${patterns.join(" ")}\n`,
  );
}

function tryAppend(
  host: Host,
  path: string,
  patterns: readonly string[],
  comment: string,
): boolean {
  const reading = host.read(path);
  const before = reading.kind === "text" ? reading.text : undefined;
  if (host.kindOf(path) !== (before === undefined ? "nothing" : "file")) return false;

  const after = withPatterns(before, patterns, comment);
  try {
    if (after !== undefined) writeAll(host, [asEdit({ path, before, after })]);
    return true;
  } catch (error) {
    if (error instanceof HostError) return false;
    throw error;
  }
}

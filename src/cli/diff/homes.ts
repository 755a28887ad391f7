/** For `diff` of two programs: finds the folder of their Compose output, whose `.env` and override file count. */

import { readStamp } from "../../../targets/shared/stamp.ts";
import type { GitHost } from "../../base/host/git.ts";
import type { Files } from "../../base/host/host.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { YamlFolder } from "../../review/changes/files/snapshot.ts";
import { folderWith, readFolder } from "../../review/repository/files/folders.ts";
import { contentOf } from "../../review/repository/files/sources.ts";
import { liveFile } from "../../review/repository/pairs/history.ts";
import type { Call } from "../command.ts";

const main = "compose.yaml";
const stamped = "milvusc:hash";

/** The old and the new `--out`. Undefined if it is not clear which folder that is. */
export async function homesOf(
  { host, value }: Call,
  git: GitHost | undefined,
  clusters: readonly Resolved[],
): Promise<readonly [YamlFolder, YamlFolder] | undefined> {
  const programs = [...new Set(clusters.map(({ origins }) => origins.placeOf([]).source.name))];
  const beside = host.paths.dirname(programs.at(-1) ?? "");
  const near = readFolder(host, beside, value("root")).files.map(({ name }) => name);
  const find = (where: Files, files: readonly string[]) =>
    outputFolders(where, files, programs, value("cluster"));
  const found = find(host, [...near, ...(git?.find(main, stamped, "disk") ?? [])]);
  const isFree =
    found.length === 0 && (await liveFile(host, host.paths.join(beside, main))) === undefined;
  const [now, ...more] = isFree ? [beside] : found;
  if (now === undefined || more.length > 0) return undefined;
  const committed = git === undefined ? [] : find(git, git.find(main, stamped, "commit"));
  const old = committed.length === 1 && !isFree ? (committed[0] as string) : now;
  const at = (where: Files, path: string): YamlFolder =>
    folderWith(where, path, [], value("root"), {});
  return [at(git ?? host, old), at(host, now)];
}

/** The folders into which one of the programs was built, going by the headers of `files`. */
function outputFolders(
  host: Files,
  files: readonly string[],
  programs: readonly string[],
  cluster: string | undefined,
): readonly string[] {
  const { basename, dirname, join, resolve } = host.paths;
  const folders = files.flatMap((file) => {
    const stamp = basename(file) === main ? readStamp(contentOf(host, file) ?? "") : undefined;
    if (stamp === undefined || stamp.cluster !== (cluster ?? stamp.cluster)) return [];
    const written = stamp.path ?? main;
    const out = join(file, written.replace(/[^/]+/g, ".."));
    const source = resolve(host.cwd, out, stamp.source);
    if (!programs.some((one) => resolve(host.cwd, one) === source)) return [];
    // The comparison adds the subfolder of a cluster, but not that of a target.
    return written === `${stamp.cluster}/${main}` && cluster === undefined ? out : dirname(file);
  });
  return [...new Set(folders)];
}

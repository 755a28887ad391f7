/** Lets a hook pass a commit that has nothing to do with Milvus, without parsing YAML. In doubt, it runs in full. */
import { isUnborn } from "../../base/host/git.ts";
import { trackedChanges } from "../../base/host/git-changes.ts";
import { askGit, recordsIn, withoutMonitor } from "../../base/host/git-command.ts";
import type { ChangedFile, Host } from "../../base/host/host.ts";
import { isToolFile } from "../repository/files/walk.ts";
import { type FileText, isPlainName, isReferrerName, mayConcernMilvus } from "./reach.ts";

interface IndexEntry {
  readonly id: string;
  readonly path: string;
  readonly isLink: boolean;
  /** False in a conflict, outside a sparse checkout, and with `--assume-unchanged`. */
  readonly isWatched: boolean;
}

/** Returns whether tracked files differ from `base`, and no deployment can read any of them, or of the `named` ones. */
export function isUnrelatedCommit(
  host: Host,
  base: string,
  named: readonly string[] = [],
): boolean {
  const { resolve } = host.paths;
  if (isUnborn(host, base)) return false;

  // A rename counts with both of its names.
  const changes = trackedChanges(host, base);
  if (changes.length === 0 || changes.some(({ kind }) => kind)) return false;

  const top = resolve(host.cwd, askGit(host, ["rev-parse", "--show-cdup"]).trim());
  const paths = new Set(changes.map(({ id }) => resolve(top, id)));
  if (!named.every((path) => paths.has(resolve(host.cwd, path)))) return false;

  const changed = readChanged(host, base, top, changes);
  if (changed === undefined || mayConcernMilvus(changed, [])) return false;

  const index = readIndex(host, top);
  if (!index.every(({ isWatched }) => isWatched)) return false;
  // A link gives a file another name. A broken one may have led to a deleted file.
  const deletes = changes.some(({ state }) => state === "deleted");
  const links = index
    .filter(({ isLink }) => isLink)
    .map(({ id, path }) => ({ id, target: host.realPath(path) }));
  if (deletes && links.some(({ target }) => target === undefined)) return false;
  const aliases = links.flatMap(({ id, target }) =>
    changed.filter((file) => target === resolve(top, file.id)).map(({ text }) => ({ id, text })),
  );

  const referrers = readReferrers(host, top, index);
  return referrers !== undefined && !mayConcernMilvus([...changed, ...aliases], referrers);
}

/** Returns the old and the new text of each changed file that isn't plain. Undefined if one can't be read. */
function readChanged(
  host: Host,
  base: string,
  top: string,
  changes: readonly ChangedFile[],
): readonly FileText[] | undefined {
  const read = changes.filter(({ id }) => !isPlainName(host.paths.basename(id)));
  const input = read.map(({ id }) => `${base}:${id}\n`).join("");
  const batch = read.length === 0 ? "" : askGit(host, ["cat-file", "--batch"], { input });
  // One process prints all old texts, each after a header line.
  const oldTexts = batch.split(/^(?:[\da-f]{40,64} blob \d+|\S+:.* missing)\n/m).slice(1);
  if (oldTexts.length !== read.length) return undefined;

  const texts = new Map<string, string>();
  for (const [index, { id, state }] of read.entries()) {
    const reading = state === "deleted" ? { text: "" } : host.read(`${top}/${id}`);
    if (!("text" in reading)) return undefined;
    texts.set(id, `${oldTexts[index]}\n${reading.text}`);
  }
  return changes.map(({ id }) => ({ id, text: texts.get(id) ?? "" }));
}

function readIndex(host: Host, top: string): readonly IndexEntry[] {
  const options = ["-C", top, ...withoutMonitor];
  return recordsIn(askGit(host, ["ls-files", "-zv", "--stage"], { options })).map((record) => {
    const [tag, mode] = record.split(" ", 2);
    const id = record.slice(record.indexOf("\t") + 1);
    return { id, path: `${top}/${id}`, isLink: mode === "120000", isWatched: tag === "H" };
  });
}

/** Reads the files that can name an input, with the `.env` beside them, which Git often ignores. */
function readReferrers(
  host: Host,
  top: string,
  index: readonly IndexEntry[],
): readonly FileText[] | undefined {
  const { basename } = host.paths;
  const tracked = index
    .map(({ id }) => id)
    .filter((id) => isReferrerName(basename(id)))
    .filter((id) => !isToolFile(id) || /compose|milvus|values/i.test(basename(id)));
  const local = [...new Set(tracked.map((id) => id.replace(/[^/]*$/, ".env")))].filter(
    (id) => host.kindFollowingLinks(`${top}/${id}`) === "file",
  );

  const files: FileText[] = [];
  for (const id of new Set([...tracked, ...local])) {
    const reading = host.read(`${top}/${id}`);
    if ("text" in reading) files.push({ id, text: reading.text });
    else if (host.kindFollowingLinks(`${top}/${id}`) !== "nothing") return undefined;
  }
  return files;
}

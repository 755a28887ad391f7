/**
 * Lets a hook pass a commit of notes and source code without parsing any YAML. The answer rests on names and words, so
 * each doubt means that the hook does all its work. An id is a path from the top of the repository.
 */
import { isUnborn } from "../../base/host/git.ts";
import { trackedChanges } from "../../base/host/git-changes.ts";
import { askGit, recordsIn, withoutMonitor } from "../../base/host/git-command.ts";
import type { Host } from "../../base/host/host.ts";
import { dockerfileName, isTemplateName, isToolFile } from "../repository/files/walk.ts";

const notes = /\.(?:mdx?|rst|adoc)$|^(?:README|LICEN[CS]E|NOTICE|CODEOWNERS)(?:\.txt)?$/;

/** No search finds these files, and in a mounted folder they are no settings. A deployment must name them. */
const plainFiles = [
  notes,
  /\.(?:txt|csv|jsonl|png|jpe?g|gif|svg|ico|webp|pdf|woff2?|html|s?css|less)$/,
  /\.(?:pyi?|ipynb|[cm]?[jt]sx?|vue|svelte|go|rs|java|kts?|scala|cs|rb|php|swift|dart|[ch](?:pp)?|cc|sql|proto)$/,
  /^(?:(?:uv|poetry|yarn|Cargo)\.lock|package-lock\.json|go\.(?:mod|sum)|pom\.xml)$/,
];

/** With the templates, these are the files in which milvusc follows a path. */
const referrerName = /\.(?:ya?ml|mvs|env)$|^\.env|compose.*\.json$/i;

interface IndexEntry {
  readonly id: string;
  readonly path: string;
  readonly isLink: boolean;
  /** False in a conflict, outside a sparse checkout, and with `--assume-unchanged`. */
  readonly isWatched: boolean;
}

/** Returns whether tracked files differ from HEAD, and no deployment can read any of them, or of the `named` ones. */
export function isUnrelatedCommit(host: Host, named: readonly string[] = []): boolean {
  const { basename, resolve } = host.paths;
  const isPlain = (path: string) => isPlainName(basename(path));
  const areNamedPlain = named.every((path) => isPlain(path) && host.kindOf(path) === "file");
  if (!areNamedPlain || isUnborn(host, "HEAD")) return false;

  // A rename counts with both of its names.
  const changes = trackedChanges(host, "HEAD");
  if (changes.length === 0 || changes.some(({ id, kind }) => kind || !isPlain(id))) return false;

  const top = resolve(host.cwd, askGit(host, ["rev-parse", "--show-cdup"]).trim());
  const paths = new Set(changes.map(({ id }) => resolve(top, id)));
  if (!named.every((path) => paths.has(resolve(host.cwd, path)))) return false;

  const index = readIndex(host, top);
  if (!index.every(({ isWatched }) => isWatched)) return false;
  if (changes.some(({ id }) => isPartOfChart(id, index))) return false;
  // A link gives a file another name. A broken one may have led to a deleted file.
  const deletes = changes.some(({ state }) => state === "deleted");
  const targets = index.filter(({ isLink }) => isLink).map(({ path }) => host.realPath(path));
  if (targets.some((target) => (target === undefined ? deletes : paths.has(target)))) return false;

  // No referrer has changed, so the disk answers for HEAD too.
  const names = [...new Set(changes.map(({ id }) => basename(id)))];
  return !listReferrers(host, index).some((path) => mayReferTo(host, path, names));
}

export function isPlainName(name: string): boolean {
  return plainFiles.some((pattern) => pattern.test(name)) && !isReferrerName(name);
}

function isReferrerName(name: string): boolean {
  return referrerName.test(name) || isTemplateName(name);
}

function readIndex(host: Host, top: string): readonly IndexEntry[] {
  const options = ["-C", top, ...withoutMonitor];
  return recordsIn(askGit(host, ["ls-files", "-zv", "--stage"], { options })).map((record) => {
    const [tag, mode] = record.split(" ", 2);
    const id = record.slice(record.indexOf("\t") + 1);
    return { id, path: `${top}/${id}`, isLink: mode === "120000", isWatched: tag === "H" };
  });
}

/** Helm loads each file of a chart. Only its README is certainly no template. */
function isPartOfChart(changed: string, index: readonly IndexEntry[]): boolean {
  return index
    .filter(({ id }) => id.endsWith("Chart.yaml"))
    .map(({ id }) => id.slice(0, -"Chart.yaml".length))
    .some((folder) => changed.startsWith(folder) && changed !== `${folder}README.md`);
}

/** Returns the files that can name an input, with the `.env` beside them, which Git often ignores. */
function listReferrers(host: Host, index: readonly IndexEntry[]): readonly string[] {
  const { basename, dirname, join } = host.paths;
  const tracked = index
    .filter(({ id }) => isReferrerName(basename(id)))
    .filter(({ id }) => !isToolFile(id) || /compose|milvus|values/i.test(basename(id)))
    .map(({ path }) => path);

  const folders = new Set(tracked.map((path) => dirname(path)));
  const local = [...folders].map((folder) => join(folder, ".env"));
  return [...tracked, ...local.filter((path) => host.kindFollowingLinks(path) === "file")];
}

function mayReferTo(host: Host, referrer: string, names: readonly string[]): boolean {
  const reading = host.read(referrer);
  if (reading.kind !== "text") return true;
  const { text } = reading;

  const isDockerfile = dockerfileName.test(referrer);
  return names.some((name) => {
    // Many images copy their README.
    if (isDockerfile && notes.test(name)) return false;
    return hasFileName(text, name) || (isDockerfile && mayCopyByPattern(text, name));
  });
}

/** Also finds a name that a variable or a wildcard completes, such as `${STAGE}-vars.txt`. */
function hasFileName(text: string, name: string): boolean {
  const extension = name.replace(/.*\./, ".");
  if (!text.includes(extension)) return false;

  const lines = text.split(/[\r\n]/).filter((line) => line.includes(extension));
  return lines
    .filter((line) => !/^\s*#/.test(line))
    .map((line) => line.replace(/\bhttps?:\/\/[^\s"',]*/g, "").normalize())
    .some((line) => {
      const endings = line.match(/(?<=[*}]|\$\w{1,80})[\w-]*\.[\w.-]+/g) ?? [];
      return (
        line.includes(name.normalize()) || endings.some((ending) => ending.endsWith(extension))
      );
    });
}

/** Whether a Dockerfile has a word such as `conf/*` or `start*` that fits the name. */
function mayCopyByPattern(dockerfile: string, name: string): boolean {
  const instructions =
    dockerfile.replace(/\\\r?\n/g, " ").match(/^[ \t]*(?:COPY|ADD)\s.*/gim) ?? [];
  return instructions
    .flatMap((instruction) => instruction.split(/[\s"[\],/]+/))
    .filter((word) => word.includes("*"))
    .some(
      (word) =>
        name.startsWith(word.replace(/\*.*/, "")) && name.endsWith(word.replace(/.*\*/, "")),
    );
}

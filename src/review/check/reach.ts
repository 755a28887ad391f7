/**
 * Tells from names and words alone whether a changed file may concern Milvus, so that a hook can skip all parsing. The
 * answer must be yes for each file that `check` or `diff` would read. An id is a path from the top of the repository.
 */

import { isWithin, normalPath } from "../../base/text/posix-paths.ts";
import { mayDeployMilvus } from "../../view/find/signs.ts";
import { dockerfileName, isTemplateName, scriptOrSettings } from "../repository/files/walk.ts";

export interface FileText {
  readonly id: string;
  /** For a changed file, the old and the new text together. */
  readonly text: string;
}

const notes = /\.(?:mdx?|rst|adoc)$|^(?:README|LICEN[CS]E|NOTICE|CODEOWNERS)(?:\.txt)?$/;

/** No search finds these files, and in a mounted folder they are no settings. A deployment must name them. */
const plainFiles = [
  notes,
  /\.(?:txt|csv|jsonl|png|jpe?g|gif|svg|ico|webp|mp4|pdf|woff2?|html|s?css|less)$/,
  /\.(?:pyi?|ipynb|[cm]?[jt]sx?|vue|svelte|go|rs|java|kts?|scala|cs|rb|php|swift|dart|[ch](?:pp)?|cc|sql|proto)$/,
  /^(?:(?:uv|poetry|yarn|Cargo)\.lock|(?:package|pnpm)-lock\.json|go\.(?:mod|sum)|pom\.xml)$/,
];

/** With the templates, these are the files in which milvusc follows a path. */
const referrerName = /\.(?:ya?ml|mvs|env)$|^\.env|compose.*\.json$/i;

export function isPlainName(name: string): boolean {
  return plainFiles.some((pattern) => pattern.test(name)) && !isReferrerName(name);
}

export function isReferrerName(name: string): boolean {
  return referrerName.test(name) || isTemplateName(name);
}

/** `referrers` are all files with a name for which `isReferrerName` holds. */
export function mayConcernMilvus(
  changed: readonly FileText[],
  referrers: readonly FileText[],
): boolean {
  const settings = changed.filter(
    ({ id, text }) =>
      !isPlainName(nameOf(id)) && (isReferrerName(nameOf(id)) || !text.includes("\0")),
  );
  if (settings.some((file) => isAboutMilvus(file) || decidesAboutOthers.test(file.id))) return true;

  const isNamedBy = (files: readonly FileText[]) =>
    changed.some(({ id }) => files.some((file) => mayReferTo(file, id)));
  // Most commits end here, before any text is split into words.
  if (settings.length === 0 && !isNamedBy(referrers)) return false;

  const own = referrers.filter(mayDeploy);
  if (own.length === 0) return false;

  const near = listNearFiles(own, referrers);
  return isNamedBy(near) || settings.some(createSettingsTest(near));
}

const decidesAboutOthers = /(?:^|\/)\.(?:git(?:ignore|attributes|modules)|sourceignore)$/;

const store = /etcd|minio|pulsar|kafka|seaweed|rustfs|garage|ceph|silo\b/i;

function runsStore({ id, text }: FileText): boolean {
  if (dockerfileName.test(id)) return store.test(text.match(/^FROM .*/gim)?.join() ?? "");
  return /^(?:kind|services|releases):/m.test(text) && store.test(text);
}

/** Unlike a client's settings or a translation, these files say more than that there is a Milvus. */
function mayDeploy(file: FileText): boolean {
  const { id, text } = file;
  if (!isAboutMilvus(file)) return false;
  if (dockerfileName.test(id)) return /^FROM .*(?:milvus|\$)/im.test(text);
  return (
    !/\.ya?ml$/.test(id) ||
    /milvus/i.test(id) ||
    /^(?:kind|services|releases|dependencies|resources):|\{\{/m.test(text) ||
    mayDeployMilvus({ name: id, text })
  );
}

function isAboutMilvus({ id, text }: FileText): boolean {
  return (
    /milvus|\.mvs$/i.test(id) || /milvus|19530/i.test(text) || mayDeployMilvus({ name: id, text })
  );
}

/** Returns `own`, the files next to them, the stores and objects that they may use, and all that installs these. */
function listNearFiles(
  own: readonly FileText[],
  referrers: readonly FileText[],
): readonly FileText[] {
  const folders = new Set(own.map(({ id }) => folderOf(id)));
  const direct = [
    ...own,
    ...referrers.filter(
      ({ id, text }) =>
        (folders.has(folderOf(id)) && !dockerfileName.test(id)) || runsStore({ id, text }),
    ),
  ];
  const words = lazyWordsOf(direct);
  const near = new Set([
    ...direct,
    ...referrers.filter(
      (file) => definesAny(file, words) || /^kind: *["']?Component|^FROM +\$/m.test(file.text),
    ),
  ]);

  const installers = referrers.filter(isInstaller);
  for (let size = 0; size < near.size;) {
    size = near.size;
    const installsNear = createInstallTest([...near]);
    for (const file of installers) if (!near.has(file) && installsNear(file)) near.add(file);
  }
  return [...near];
}

function isInstaller({ id, text }: FileText): boolean {
  return (
    /(?:^|\/)(?:kustomization\.ya?ml|Kustomization|Chart\.yaml|requirements\.yaml)$|\.tf$/.test(
      id,
    ) || /\bkind["']?: *["']?(?:Application|Kustomization|HelmRelease)|^releases:/m.test(text)
  );
}

/** Returns a test for whether a file has the path of one of `files` or of a folder above it, or is its Chart.yaml. */
function createInstallTest(files: readonly FileText[]): (installer: FileText) => boolean {
  const paths = new Set(
    files
      .filter(({ id }) => !dockerfileName.test(id))
      .flatMap(({ id }) => [id, ...foldersAbove(id)]),
  );
  // Flux and Argo CD count from the top of a repository, which may be any folder above them.
  return (file) =>
    (/(?:Chart|requirements)\.yaml$/.test(file.id) && paths.has(folderOf(file.id))) ||
    /\bkind["']?: *["']?ApplicationSet|\bpath["']?:.*\{\{/.test(file.text) ||
    pathWordsOf(file).some(
      (word) =>
        // Elsewhere, a word such as `docs` or `/` is rarely a path.
        (isInstaller(file) || /\w\/\w|^\.\/\w/.test(word)) &&
        foldersAbove(file.id)
          .slice(0, /\bpath["']?:|\bchart["']?:/.test(file.text) ? undefined : 1)
          .some((folder) => paths.has(resolve(folder, word))),
    );
}

/** Returns a test for a changed file that is no source code or note, and that none of the `near` files names. */
function createSettingsTest(near: readonly FileText[]): (file: FileText) => boolean {
  const deploying = near.filter(({ id }) => !dockerfileName.test(id));
  const words = lazyWordsOf(deploying);
  const marks = new Set(
    deploying
      .filter((file) => mayDeploy(file))
      .flatMap(({ text }) => text.match(/\{[{%].{0,400}?[%}]\}|\$\{?\w+/g) ?? []),
  );
  const variables = new Set([...marks].flatMap(wordsIn));
  const folders = new Set(deploying.map(({ id }) => folderOf(id)));
  // These can mount, copy or load all files of a folder.
  const namedFolders = new Set(
    near
      .filter(
        ({ id, text }) =>
          dockerfileName.test(id) || /^(?:services|transformers|generators):/m.test(text),
      )
      .flatMap((file) => pathWordsOf(file).map((word) => resolve(folderOf(file.id), word))),
  );
  namedFolders.delete("");
  const installsNear = createInstallTest(near);
  const hasTerraform = deploying.some(({ id }) => id.endsWith(".tf"));

  return (file) => {
    const { id, text } = file;
    const isBeside =
      isReferrerName(nameOf(id)) &&
      folders.has(
        folderOf(id).replace(/(?:^|\/)(?:values|envs?|environments|overrides)(?:\/.*)?$/, ""),
      );
    const isScript = scriptOrSettings.some((name) => name.test(id)) && !/^kind:/m.test(text);
    if (!isScript && !isReferrerName(nameOf(id))) return false;

    const keys = text.match(/\b[A-Z][A-Z\d_]{1,80}(?=["']? *[:=])|^[\w-]{1,80}(?= *[:=])/gm) ?? [];
    return (
      isBeside ||
      runsStore(file) ||
      /^kind: *["']?Component|^FROM +\$|COMPOSE_|docker[ -]compose/m.test(text) ||
      (hasTerraform && /\.tf(?:vars)?\b/.test(id)) ||
      definesAny(file, words) ||
      (isScript && keys.some((key) => variables.has(key))) ||
      ((isInstaller(file) || (isScript && !id.endsWith(".json"))) && installsNear(file)) ||
      (isScript && deploying.some((other) => text.includes(nameOf(other.id)))) ||
      foldersAbove(id).some((folder) => namedFolders.has(folder))
    );
  };
}

const namedKinds =
  "ConfigMap|\\w*Secret|PersistentVolume|Namespace|\\w+Repository|HelmChart|Service|Endpoint";
const namedKind = new RegExp(`\\bkind["']?: *["']?(?:${namedKinds})|Generator:`);

/** Whether a file has a ConfigMap or a similar object, and one of its names is among `words`. */
function definesAny({ text }: FileText, words: () => ReadonlySet<string>): boolean {
  if (!namedKind.test(text)) return false;
  const names = text.matchAll(/(?:^[ -]{1,6}|\{ *|: &\S+ +)name["']?: *(?:&\S+ +)?["']?([\w-]+)/gm);
  return names.some(([, name = ""]) => words().has(name));
}

function wordsIn(text: string): readonly string[] {
  return text.split(/[^\w-]+/);
}

function lazyWordsOf(files: readonly FileText[]): () => ReadonlySet<string> {
  let words: ReadonlySet<string> | undefined;
  return () => {
    words ??= new Set(files.flatMap(({ text }) => wordsIn(text)));
    return words;
  };
}

/** Returns the words that may be paths. Of a Compose file, these are the folders that it mounts. */
function pathWordsOf(file: FileText): readonly string[] {
  const isCompose = /\.ya?ml\b/.test(file.id) && /^services:/m.test(file.text);
  const words = file.text.match(
    isCompose ? /\.\.?\/[\w./-]*(?=:)|(?<=source: .?)\.[\w./-]+/g : /[\w./-]+/g,
  );
  return [...new Set(words)].filter(({ length }) => length < 300);
}

function resolve(folder: string, path: string): string {
  return normalPath(`/${folder}/${path}`).replace(/^\/|\/$/g, "");
}

function nameOf(id: string): string {
  return id.slice(id.lastIndexOf("/") + 1);
}

function folderOf(id: string): string {
  return id.slice(0, Math.max(0, id.lastIndexOf("/")));
}

/** The nearest folder comes first, and the top of the repository, which is "", comes last. */
function foldersAbove(id: string): readonly string[] {
  return id === "" ? [] : [folderOf(id), ...foldersAbove(folderOf(id))];
}

function isBelow(id: string, folder: string): boolean {
  return folder === "" || isWithin(id, folder);
}

function mayReferTo({ id, text }: FileText, changed: string): boolean {
  const name = nameOf(changed);
  // Helm loads each file of a chart. Only its README is certainly no template.
  if (nameOf(id) === "Chart.yaml")
    return isBelow(changed, folderOf(id)) && changed !== id.replace(/Chart\.yaml$/, "README.md");

  const isDockerfile = dockerfileName.test(id);
  // Many images copy their README.
  if (isDockerfile && notes.test(name)) return false;
  return hasFileName(text, changed) || (isDockerfile && mayCopyByPattern(text, name));
}

/** Also finds a name that a variable or a wildcard completes, such as `${STAGE}-vars.txt`. */
function hasFileName(text: string, id: string): boolean {
  const name = nameOf(id);
  const extension = name.replace(/.*\./, ".");
  if (!text.includes(extension)) return false;

  const lines = text.split(/[\r\n]/).filter((line) => line.includes(extension));
  return lines
    .filter((line) => !/^\s*#/.test(line))
    .map((line) => line.replace(/\bhttps?:\/\/[^\s"',]*/g, "").normalize())
    .some((line) => {
      const endings = line.match(/(?<=[*}]|\$\w{1,80})[\w-]*\.[\w.-]+/g) ?? [];
      const folders = line.match(/(?<=^|[\s"'/:])[\w-]+(?=\/)/g) ?? [];
      const mayBeThere = folders.length === 0 || folders.some((one) => id.includes(`${one}/`));
      return (
        line.includes(name.normalize()) ||
        (mayBeThere && endings.some((ending) => name.endsWith(ending)))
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

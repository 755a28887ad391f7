/** `check` for hooks: of the tracked files, of the deployments that changed files belong to, and against a commit. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { baseCommitOf, createGitTree } from "../../base/host/git.ts";
import { withTrackedFiles } from "../../base/host/git-tracked.ts";
import { type Host, type ListedCommit, UsageError } from "../../base/host/host.ts";
import { type SourceFile, spanOf } from "../../base/text/source.ts";
import { readStamp } from "../../compiler/emit/stamp.ts";
import { mayBeCompose, mayDeployMilvus } from "../../compiler/read/find/signs.ts";
import { uncheckedNote } from "../lint/unread.ts";
import { contentOf, isInside } from "../repository/files/sources.ts";
import { oldFindings } from "./baseline.ts";
import { withBindings } from "./bindings.ts";
import { type CheckOutcome, type Compile, checkPaths } from "./check.ts";
import { hookNamesChangedFiles } from "./hook-config.ts";
import { type CheckRequest, emptyTally } from "./run.ts";
import { Scope } from "./scope.ts";
import { withProgramSubjects, withYamlSubjects } from "./subjects.ts";
import { isUnrelatedCommit } from "./unrelated.ts";

export interface ChangeOptions {
  readonly against: string | undefined;
  readonly isTracked: boolean;
  /** The paths are changed files, which stand for their YAML deployments. */
  readonly isRelated: boolean;
  /** False if the paths are only the default, the current folder. */
  readonly hasNamedPaths: boolean;
  readonly compile: Compile;
  /** For the files of the commit. It fixes nothing. */
  readonly compileOld: Compile;
}

export interface ComparedOutcome extends CheckOutcome {
  /** The findings that the commit has too. */
  readonly old?: ReadonlySet<Diagnostic>;
}

const yamlName = /\.ya?ml$/i;

export async function checkChanges(
  named: CheckRequest,
  options: ChangeOptions,
): Promise<ComparedOutcome> {
  const { against, isTracked, isRelated, hasNamedPaths } = options;
  const [compile, compileOld] = [
    notingSubjects(options.compile),
    notingSubjects(options.compileOld),
  ];

  // pre-commit names no deleted file. Those are added below, from the commit.
  const hasNoChangedFile =
    isRelated && !hasNamedPaths && named.isInHook && hookNamesChangedFiles(named.host);
  const paths = hasNoChangedFile ? [] : named.paths;

  const isForCommit = against === "HEAD" && isTracked;
  if (isForCommit && isRelated && isUnrelatedCommit(named.host, paths))
    return { diagnostics: [], short: [], units: [], tally: emptyTally() };

  const host = isTracked ? withTrackedFiles(named.host, named.paths) : named.host;
  const base = against === undefined ? undefined : baseCommitOf(host, against);

  const plain: CheckRequest = {
    ...named,
    host,
    paths,
    skipsYamlCount: isForCommit && !isRelated && isUnrelatedCommit(named.host),
    mayBeEmpty: isTracked || isRelated,
    annotate: (finding, view) => withYamlSubjects(withBindings(finding, view), view),
  };
  const request = isRelated ? relatedRequest(plain) : plain;
  const { scope } = request;

  const first = await checkPaths(request, compile);
  const hasOnlyPrograms = !scope && !request.flags.all && first.tally.programs > 0;
  if (base === undefined || (hasOnlyPrograms && first.diagnostics.length === 0)) return first;

  // Only now, because `--fix` changes files.
  const commit = createGitTree(host, base);
  const deleted = commit.changedPaths().filter((path) => host.kindOf(path) === "nothing");
  const mayHaveLeft = (path: string) => yamlName.test(path) && (scope?.covers(path) ?? true);
  const needsCommit =
    first.diagnostics.length + deleted.length > 0 || commit.changedPaths().some(mayHaveLeft);
  if (!needsCommit) return first;

  const widened = (...outcomes: readonly CheckOutcome[]) =>
    scope && new Scope(host, [...scope.paths, ...deleted], outcomes.flatMap(mainsOf));
  const before = await checkPaths(
    { ...requestAt(commit, request), scope: widened(first) },
    compileOld,
  );

  // A deleted file, or a renamed Service, belongs to its deployment only in the commit.
  const hasMissed = scope && mainsOf(before).some((main) => !mainsOf(first).includes(main));
  const now = hasMissed ? await checkPaths({ ...request, scope: widened(before) }, compile) : first;

  const mayMove = (from: SourceFile, to: SourceFile): boolean =>
    (host.kindOf(from.name) === "nothing" && commit.kindOf(to.name) === "nothing") ||
    [...before.units, ...now.units].some(
      (unit) => unit.includes(from.name) && unit.includes(to.name),
    ) ||
    refersTo(host, from, to) ||
    refersTo(host, to, from);

  const changed = new Scope(host, commit.changedPaths());
  const notes = [...new Set(mainsOf(before))]
    .filter((name) => changed.covers(name) && !mentionsFile(now, name))
    .flatMap((name) => formerDeploymentNote(host, name, against ?? base) ?? []);
  return {
    ...now,
    diagnostics: [...now.diagnostics, ...notes],
    old: oldFindings(now.diagnostics, before.diagnostics, mayMove),
  };
}

function notingSubjects(compile: Compile): Compile {
  return async (files, sources) => {
    const compiled = await compile(files, sources);
    const diagnostics = compiled.diagnostics.map((finding) =>
      withProgramSubjects(finding, compiled.clusters),
    );
    return { ...compiled, diagnostics };
  };
}

function mentionsFile({ units, diagnostics }: CheckOutcome, name: string): boolean {
  return (
    units.some((unit) => unit.includes(name)) ||
    diagnostics.some(({ primary }) => primary.source.name === name)
  );
}

/** Returns only a note, because Milvus may be gone on purpose. A file that is deleted, or now emitted, gets none. */
function formerDeploymentNote(host: Host, name: string, revision: string): Diagnostic | undefined {
  const text = contentOf(host, name);
  if (text === undefined || readStamp(text) !== undefined) return undefined;

  return uncheckedNote({
    why: `it deployed Milvus in ${revision}, but milvusc no longer recognizes it as a Milvus deployment`,
    at: spanOf({ name, text }, 0, 0),
    help: "If that isn't what you intended, check your change for a misspelled key or image name.",
  });
}

function mainsOf({ units }: CheckOutcome): readonly string[] {
  return units.flatMap((unit) => unit.slice(0, 1));
}

/** Whether a file has the path of another, as in an import. */
function refersTo({ paths }: Host, { name, text }: SourceFile, other: SourceFile): boolean {
  return text.includes(paths.relative(paths.dirname(name), other.name).replaceAll("\\", "/"));
}

/** Searches as `check --all .` does, so that both give the same answer. */
function relatedRequest(request: CheckRequest): CheckRequest {
  const { host, paths, flags } = request;
  for (const path of paths) {
    if (host.kindOf(path) === "nothing")
      throw new UsageError(`couldn't read ${path}: no such file or folder`);
    if (!isInside(host, host.paths.resolve(host.cwd, path), host.cwd))
      throw new UsageError(
        `\`--related\` only searches the current folder, and ${path} is outside it`,
      );
  }

  // With `--merge`, the user has said what the deployment is. But a hook names all other changed files too.
  if (flags.merge) return { ...request, paths: paths.filter((path) => mayBeLayer(host, path)) };
  return {
    ...request,
    paths: ["."],
    flags: { ...flags, all: true },
    scope: new Scope(host, paths),
  };
}

function mayBeLayer(host: Host, name: string): boolean {
  if (!yamlName.test(name)) return host.kindOf(name) === "directory";
  const source = { name, text: contentOf(host, name) ?? "" };
  return /milvus|values/i.test(name) || mayBeCompose(source) || mayDeployMilvus(source);
}

/** The same request for the files of a commit, where a named file may have had another name. */
function requestAt(
  commit: ListedCommit & { readonly id: string },
  request: CheckRequest,
): CheckRequest {
  const host = hostAt(commit, request.host);
  const exists = (path: string) => host.kindFollowingLinks(path) !== "nothing";
  const formerPaths = (path: string) =>
    commit.formerPaths(path).filter((name) => /\.(?:mvs|ya?ml)$/i.test(name) && exists(name));

  const { root } = request.flags;
  return {
    ...request,
    host,
    paths: request.paths.flatMap((path) => (exists(path) ? path : formerPaths(path))),
    flags: { ...request.flags, root: root !== undefined && exists(root) ? root : undefined },
    mayBeEmpty: true,
    commit: { id: commit.id, disk: request.host, isIgnored: commit.isIgnored },
  };
}

/** A commit has neither the files of its submodules nor `.git`, which marks the top. They come from the disk. */
function hostAt(commit: ListedCommit, disk: Host): Host {
  const { basename, join } = disk.paths;
  const filesOf = (path: string) =>
    basename(path) === ".git" || commit.isInSubmodule(path) ? disk : commit;
  const kindOf = (path: string) => filesOf(path).kindOf(path);
  const list = (path: string) => filesOf(path).list(path);

  return {
    ...disk,
    kindOf,
    list,
    entries: (path) => list(path).map((name) => [name, kindOf(join(path, name))] as const),
    kindFollowingLinks: (path) => filesOf(path).kindFollowingLinks(path),
    read: (path, limit) => filesOf(path).read(path, limit),
    realPath: (path) => filesOf(path).realPath(path),
    // Git cannot start in a folder that has been deleted since.
    runGit: (words, input) =>
      words[0] === "-C" && disk.kindOf(words[1] ?? ".") === "nothing"
        ? undefined
        : disk.runGit(words, input),
  };
}

/** `check` for hooks: of the tracked files, of the deployments that changed files belong to, and against a commit. */

import { readStamp } from "../../../targets/shared/stamp.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { baseCommitOf, createGitTree } from "../../base/host/git.ts";
import { withTrackedFiles } from "../../base/host/git-tracked.ts";
import { type Host, type ListedCommit, UsageError } from "../../base/host/host.ts";
import { type SourceFile, spanOf } from "../../base/text/source.ts";
import { mayBeCompose, mayDeployMilvus } from "../../view/find/signs.ts";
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
  /** Whether the run also fixes files, whatever the commit changes. */
  readonly fixes: boolean;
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

  // In a hook, `against` is HEAD or the start of a range, and never a branch that has moved on.
  const isForCommit = against !== undefined && isTracked && (against === "HEAD" || named.isInHook);
  const changedOperands = isRelated ? paths : [];
  if (isForCommit && !options.fixes && isUnrelatedCommit(named.host, against, changedOperands))
    return nothingToReport();

  const host = isTracked ? withTrackedFiles(named.host, named.paths) : named.host;
  const base = against === undefined ? undefined : baseCommitOf(host, against);

  const plain: CheckRequest = {
    ...named,
    host,
    paths,
    mayBeEmpty: isTracked || isRelated,
    annotate: (finding, view) => withYamlSubjects(withBindings(finding, view), view),
  };
  const request = isRelated ? relatedRequest(plain) : plain;
  const { scope } = request;

  const first = await checkPaths(request, compile);
  const hasOnlyPrograms = !scope && !request.flags.all && first.tally.programs > 0;
  const isClean = first.diagnostics.length === 0 && !first.tally.open;
  if (base === undefined || (hasOnlyPrograms && isClean)) return first;

  // Only now, because `--fix` changes files.
  const commit = createGitTree(host, base);
  const deleted = commit.changedPaths().filter((path) => host.kindOf(path) === "nothing");
  const mayHaveLeft = (path: string) => yamlName.test(path) && (scope?.covers(path) ?? true);
  const needsCommit = !isClean || deleted.length > 0 || commit.changedPaths().some(mayHaveLeft);
  if (!needsCommit) return first;

  const widened = (...outcomes: readonly CheckOutcome[]) =>
    scope && new Scope(host, [...scope.paths, ...deleted], outcomes.flatMap(mainsOf));
  const checkCommit = (later: CheckOutcome) =>
    checkPaths(
      { ...requestAt(commit, request), scope: widened(later), wantedCodes: codesToCompare(later) },
      compileOld,
    );
  const earlier = await checkCommit(first);

  // A deleted file, or a renamed Service, belongs to its deployment only in the commit.
  const hasMissed = scope && mainsOf(earlier).some((main) => !mainsOf(first).includes(main));
  const now = hasMissed
    ? await checkPaths({ ...request, scope: widened(earlier) }, compile)
    : first;
  const before = hasMissed ? await checkCommit(now) : earlier;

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
  const old = oldFindings(now.diagnostics, before.diagnostics, mayMove);
  const diagnostics = [...now.diagnostics, ...notes];

  // A scope has already left out what the commit doesn't touch.
  const touched = new Scope(
    host,
    commit.changes().map(({ id }) => host.paths.join(commit.top, id)),
  );
  const checkedFiles = [
    ...now.units.flat(),
    ...diagnostics.map(({ primary }) => primary.source.name),
  ];
  const isAboutOthers =
    named.isInHook &&
    !scope &&
    diagnostics.every((finding) => old.has(finding)) &&
    !touched.paths.some((path) => path.endsWith(".mvs")) &&
    !checkedFiles.some((name) => touched.covers(name));
  return isAboutOthers && !options.fixes ? nothingToReport() : { ...now, diagnostics, old };
}

/** Returns the codes of the rules that can tell whether these findings are old. Undefined stands for all rules. */
function codesToCompare({ diagnostics }: CheckOutcome): readonly string[] | undefined {
  const codes = new Set(diagnostics.map(({ code }) => code));
  const dependsOnAllRules = codes.has("unused-allow") || codes.has("partly-checked");
  // A port on which nothing listens isn't reported as open.
  return dependsOnAllRules ? undefined : [...codes, "wrong-port"];
}

function nothingToReport(): ComparedOutcome {
  return { diagnostics: [], short: [], units: [], tally: emptyTally() };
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

/** Runs Git, and tells its answers from its failures. A failure is never taken for an empty answer. */
import { GitError, GitFailure, type GitResult, type Host } from "./host.ts";

export interface GitQuery {
  readonly input?: string;
  /** Options of Git itself, which stand before the command. */
  readonly options?: readonly string[];
  /** The command exits with 1 if it finds nothing, as `git grep` does. */
  readonly mayFindNothing?: boolean;
}

/** Git refuses a question about such a path. The answer is that the repository does not have the path. */
const foreignPath = /is outside repository|is in submodule|is beyond a symbolic link/;

/** The output of Git. Throws a `GitError` if Git is missing or fails. */
export function askGit(host: Host, words: readonly string[], query: GitQuery = {}): string {
  const { input = "", options = [], mayFindNothing = false } = query;
  const result = host.runGit([...options, ...words], input);
  if (result === undefined)
    throw new GitFailure("git is not installed, so milvusc can't read any commits");
  if (result.status === 0) return result.output;
  const isEmpty = mayFindNothing && result.status === 1 && errorLinesOf(result).length === 0;
  if (isEmpty || foreignPath.test(result.errors)) return "";
  if (isOutsideRepository(result)) throw new GitError(`${host.cwd} is not in a Git repository`);
  throw failureOf(words, result);
}

/** Like `askGit`, but undefined if Git is not installed, or if `folder` is in no repository. */
export function askGitIfPresent(
  host: Host,
  folder: string,
  words: readonly string[],
): string | undefined {
  const result = host.runGit(["-C", folder, ...withoutMonitor, ...words], "");
  if (result === undefined || isOutsideRepository(result)) return undefined;
  if (result.status !== 0) throw failureOf(words, result);
  return result.output;
}

/** Without this setting, Git would run a program that the repository's configuration names. */
export const withoutMonitor: readonly string[] = ["-c", "core.fsmonitor=false"];

/** For paths in which `*` is no pattern. */
export const literally: GitQuery = { options: ["--literal-pathspecs"] };

/** The records of a command that was given `-z`. */
export function recordsIn(output: string): readonly string[] {
  return output.split("\0").slice(0, -1);
}

function isOutsideRepository({ errors }: GitResult): boolean {
  return /not a git repository/i.test(errors);
}

function errorLinesOf({ errors }: GitResult): readonly string[] {
  return errors.split(/\r?\n/).filter((line) => !/^$|^(?:warning|hint): | trace: /.test(line));
}

function failureOf([command]: readonly string[], result: GitResult): GitFailure {
  const lines = errorLinesOf(result);
  const reason =
    lines.find((line) => line.startsWith("fatal: ")) ?? lines[0] ?? `exit code ${result.status}`;
  return new GitFailure(`\`git ${command}\` failed: ${reason.replace(/^(?:fatal|error): /, "")}`);
}

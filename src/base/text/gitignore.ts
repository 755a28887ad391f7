/** Adds patterns to a `.gitignore` of the user. Its other lines stay as they are. */

import { appendLines } from "./lines.ts";
import { pathWord } from "./shell.ts";

/** Returns the pattern that matches only this path, from the folder of the `.gitignore`. */
export function patternOf(path: string): string {
  return `/${path.replace(/[*?[]/g, "\\$&").replace(/[\r\n]/g, "?")}`;
}

/** Returns the text with the patterns that it lacks, below the comment. Undefined if it has them all. */
export function withPatterns(
  text: string | undefined,
  patterns: readonly string[],
  comment?: string,
): string | undefined {
  const missing = patterns.filter((pattern) => findLine(text, pattern) !== "ignores");
  if (missing.length === 0) return undefined;
  return appendLines(text ?? "", comment === undefined ? missing : [`# ${comment}`, ...missing]);
}

/** Returns what the last line with this pattern does. One with `!` keeps the files in Git. */
export function findLine(
  text: string | undefined,
  pattern: string,
): "ignores" | "keeps" | undefined {
  const spellings = [pattern, pattern.replace(/^\//, "")];
  const last = text?.split(/\r?\n/).findLast((line) => spellings.includes(line.replace(/^!/, "")));
  if (last === undefined) return undefined;
  return last.startsWith("!") ? "keeps" : "ignores";
}

/** Returns the shell command that keeps the `.env` at this path out of Git. */
export function printIgnoring(envFile: string): string {
  return `printf '\\n/.env\\n' >>${pathWord(envFile.replace(/\.env$/, ".gitignore"))}`;
}

/** Belongs to each advice to run `git rm --cached`. */
export const untrackingCaveat =
  "The next `git pull` will delete the file from other checkouts, so save a copy in each of them first.";

/** Says when a cluster was applied and from which Git commit, and whether a checkout contains that commit. */

import { withoutMonitor } from "../../../base/host/git-command.ts";
import type { GitResult, Host } from "../../../base/host/host.ts";
import { formatTime } from "../../../base/host/machine.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import type { Revision } from "./format.ts";

/** The cluster file, followed by the files that it imports. */
export type ClusterFiles = readonly [SourceFile, ...SourceFile[]];

/** Returns the revision of a run that applies these files now. Outside of Git, it has only the time. */
export function readRevision(host: Host, files: ClusterFiles, now: number): Revision {
  const time = formatTime(now);
  const head = readHead(host, files[0]);
  if (head === undefined) return { time };

  const isCommitted = ({ name, text }: SourceFile): boolean => {
    const result = runGit(host, name, "cat-file", "blob", `HEAD:./${host.paths.basename(name)}`);
    return result?.status === 0 && normalize(result.output) === normalize(text);
  };
  return { time, ...head, ...(!files.every(isCommitted) && { hasUncommittedChanges: true }) };
}

/** A checkout on Windows has other line ends than its commit. */
function normalize(text: string): string {
  return text.replaceAll("\r", "");
}

function readHead(
  host: Host,
  { name }: SourceFile,
): { readonly commit: string; readonly commitTime: string } | undefined {
  const result = runGit(host, name, "rev-list", "--timestamp", "-1", "HEAD", "--");
  const [, seconds, commit] = /^(\d+) ([\da-f]+)$/m.exec(result?.output ?? "") ?? [];
  return commit === undefined ? undefined : { commit, commitTime: formatTime(Number(seconds)) };
}

/** Returns whether the checkout of this file contains a commit. A shallow clone, as in CI, often can't tell. */
export function findCommit(
  host: Host,
  file: SourceFile,
  commit: string,
): "found" | "missing" | "unknown" {
  const ask = (...words: readonly string[]) => runGit(host, file.name, ...words);
  if (ask("merge-base", "--is-ancestor", commit, "HEAD")?.status === 0) return "found";
  if (!isShallow(host, file)) return "missing";

  // The text of a commit names its parents even if they weren't fetched.
  const [header = ""] = ask("cat-file", "commit", "HEAD")?.output.split("\n\n") ?? [];
  return header.split("\n").includes(`parent ${commit}`) ? "found" : "unknown";
}

export function isShallow(host: Host, { name }: SourceFile): boolean {
  return runGit(host, name, "rev-parse", "--is-shallow-repository")?.output.trim() === "true";
}

/** Returns a phrase such as `2027-01-05 08:10 UTC, from commit 3f2a9c1d0b`. */
export function describeRevision({ time, commit, hasUncommittedChanges }: Revision): string {
  const minute = `${toMinute(time)} UTC`;
  if (commit === undefined) return minute;

  const changes = hasUncommittedChanges ? " with uncommitted changes" : "";
  return `${minute}, from commit ${abbreviate(commit)}${changes}`;
}

/** Returns a time of ISO 8601 as `2027-01-05 08:10`. */
export function toMinute(time: string): string {
  return time.slice(0, 16).replace("T", " ");
}

export function abbreviate(commit: string): string {
  return commit.slice(0, 10);
}

function runGit(host: Host, file: string, ...words: readonly string[]): GitResult | undefined {
  return host.runGit(["-C", host.paths.dirname(file), ...withoutMonitor, ...words], "");
}

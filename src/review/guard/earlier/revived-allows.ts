/**
 * Finds an `allow` that has come back, as with a revert or a restored file. The old files lack it, so it looks new.
 * But Git's history shows that it was there and was removed, so it has accepted its one change.
 */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { askGitIfPresent, recordsIn } from "../../../base/host/git-command.ts";
import type { Host } from "../../../base/host/host.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { documentOf } from "../../../compiler/syntax/parse.ts";
import { allowancePath } from "../../../ir/origins.ts";
import { allowsInText } from "../../../view/allow.ts";
import { documentsInside } from "../../../view/leaves.ts";
import { itemsAt, nodeOf, textAt } from "../../../view/node.ts";
import { acceptsChange } from "../../changes/diagnostics.ts";
import type { Difference } from "../../changes/difference.ts";
import { guardOf } from "../../changes/guards.ts";
import type { Change } from "../../changes/kind.ts";
import { isProjectFile } from "../../lint/diagnostics.ts";

const notice = defineNotices({
  "shallow-allow-history": {
    effect: "none",
    text: message`whether the \`allow\` was already used for an earlier change (this Git clone is shallow)`,
  },
});

/** Returns the difference without the acceptances by an `allow` that a commit up to `base` has removed. */
export function withoutRevivedAllows(host: Host, difference: Difference, base: string): Difference {
  const changes = difference.changes.map((change): Change => {
    const reason = change.allowed;
    if (reason === undefined || guardOf(change) === undefined) return change;

    const files = findFilesWith(reason, host, difference, base);
    const [commit] = files.flatMap((file) => findRemoval(reason, host, file, base) ?? []);
    if (commit !== undefined) return withUsedUpAllow(change, commit);

    const isHistoryCut = files.some((file) => isInShallowClone(host, file));
    return isHistoryCut
      ? { ...change, gaps: [...(change.gaps ?? []), notice("shallow-allow-history")] }
      : change;
  });
  return { ...difference, changes };
}

function withUsedUpAllow(change: Change, commit: string): Change {
  const usedUp =
    "This `allow` was already used for an earlier change (it was in the file until commit " +
    `${commit}). To accept this change too, give it a new reason.`;
  return { ...change, allowed: undefined, help: [change.help, usedUp].filter(Boolean).join(" ") };
}

/** Returns the program with this `allow`, or else the edited files that may have it. */
function findFilesWith(
  reason: string,
  host: Host,
  { after }: Difference,
  base: string,
): readonly SourceFile[] {
  const program = after?.resolved;
  const allowance = program?.deployment.allowances.find((written) => written.reason === reason);
  if (program && allowance) return [program.origins.placeOf(allowancePath(allowance)).source];

  const top = askGitIfPresent(host, ".", ["rev-parse", "--show-cdup"])?.trim();
  if (top === undefined) return [];

  const words = ["diff", "--no-relative", "--name-only", "-z", ...touching(reason), base, "--"];
  return recordsIn(askGitIfPresent(host, ".", words) ?? "").flatMap((path) => {
    const reading = host.read(top + path);
    return reading.kind === "text" ? { name: top + path, text: reading.text } : [];
  });
}

/** The options that limit Git to edits of a line with the reason. One word suffices, and needs no escapes. */
function touching(reason: string): readonly string[] {
  return ["--no-textconv", "--no-ext-diff", `-G${/[a-z\d]+/i.exec(reason)?.[0] ?? "."}`];
}

/** Returns the short name of a commit that has removed an `allow` which the file has now. */
function findRemoval(
  reason: string,
  host: Host,
  { name, text }: SourceFile,
  base: string,
): string | undefined {
  const present = identifyAllows({ name, text }, reason);
  if (present.length === 0) return undefined;

  const git = (...words: string[]): string =>
    askGitIfPresent(host, host.paths.dirname(name), words) ?? "";
  const allowsInBlob = (id: string): readonly string[] =>
    /^0+$/.test(id) ? [] : identifyAllows({ name, text: git("cat-file", "blob", id) }, reason);

  const log = git(
    ...["log", "--follow", "--raw", "--no-abbrev", "--format=%H", "--no-show-signature"],
    ...[...touching(reason), "--ignore-missing", base, "--"],
    `:(literal)${host.paths.basename(name)}`,
  );
  const edits = [...log.matchAll(/^(\w{7})\w+\n+:\d+ \d+ (\w+) (\w+) /gm)];
  const removal = edits.find(([, , before = "", after = ""]) => {
    const kept = allowsInBlob(after);
    return allowsInBlob(before).some((allow) => present.includes(allow) && !kept.includes(allow));
  });
  return removal?.[1];
}

function isInShallowClone(host: Host, { name }: SourceFile): boolean {
  const words = ["rev-parse", "--is-shallow-repository"];
  return askGitIfPresent(host, host.paths.dirname(name), words)?.trim() === "true";
}

/** Returns a key for each single-use `allow` with this reason. One for another cluster or path has another key. */
function identifyAllows(source: SourceFile, reason: string): readonly string[] {
  const read = source.name.endsWith(".mvs")
    ? readStatements
    : isProjectFile(source.name)
      ? readEntries
      : readComments;

  return read(source)
    .filter((allow) => allow.reason === reason && acceptsChange(allow.code ?? ""))
    .map(({ code, scope }) => JSON.stringify([code, scope]));
}

interface WrittenAllow {
  readonly code: string | undefined;
  readonly reason: string | undefined;
  readonly scope: unknown;
}

function readStatements(source: SourceFile): readonly WrittenAllow[] {
  return documentOf(source).clusters.flatMap((cluster) =>
    cluster.entries
      .filter(({ name }) => name.text === "allow")
      .flatMap(({ items }) => items)
      .map(({ values }) => {
        const [code, ...rest] = values.map(({ text }) => text.text);
        return { code, reason: rest.at(-1), scope: [cluster.name?.text, ...rest.slice(0, -1)] };
      }),
  );
}

function readEntries(source: SourceFile): readonly WrittenAllow[] {
  const [root] = documentsInside(nodeOf(source.text, { source, start: 0, end: 0 }));
  return itemsAt(root, "allow").map((entry) => ({
    code: textAt(entry, "code"),
    reason: textAt(entry, "reason"),
    scope: [textAt(entry, "for"), entry.fields?.get("paths")?.value],
  }));
}

function readComments(source: SourceFile): readonly WrittenAllow[] {
  return allowsInText(source).map(({ code, reason, name }) => ({ code, reason, scope: name }));
}

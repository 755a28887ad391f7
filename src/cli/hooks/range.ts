/**
 * Makes a hook look at the commits that pre-commit asks about. Its entry says `--against HEAD`, which is right only for
 * a new commit. For a push, or `--from-ref` and `--to-ref`, pre-commit passes the two ends in variables.
 */
import {
  hasStagedChanges,
  isShallow,
  mergeBaseOf,
  requireCommit,
  shortNameOf,
} from "../../base/host/git.ts";
import { trackedChanges } from "../../base/host/git-changes.ts";
import { GitError, type Host } from "../../base/host/host.ts";
import { type Call, type Command, exitCodes, retyped } from "../command.ts";

export interface Range {
  /** Undefined for a push of the whole history. */
  readonly base: string | undefined;
  readonly tip: string;
}

/** Returns the exit code of the command for the range, if there is one, and otherwise for the working tree. */
export async function runAsHook(command: Command, call: Call): Promise<number> {
  const { host } = call;
  const isAgainstHead = call.value("against") === "HEAD";
  const isBuildCheck = command.name === "build" && call.has("check");
  const range = isAgainstHead || isBuildCheck ? findRange(host) : undefined;
  // Without a commit to judge, every finding would count as old, and `check` could never fail.
  const checksAll = command.name === "check" && isAgainstHead && !judgesCommits(host, range);
  const baseline = checksAll ? ["against"] : [];
  if (isBuildCheck && (await isAboutOthers(host, range))) return exitCodes.success;
  if (range === undefined) return await command.run(retyped(call, { omitted: baseline }));

  const options = isAgainstHead && range.base ? { against: shortNameOf(host, range.base) } : {};
  const differing = trackedChanges(host, range.tip).filter(({ kind }) => kind !== "submodule");
  if (differing.length === 0)
    return await command.run(retyped(call, { options, omitted: baseline }));

  // pre-commit names the changed files that the working tree has, which are not those of the other commit.
  const { inCheckoutOf } = await import("../../base/host/git-checkout.ts");
  return await inCheckoutOf(host, range.tip, async (checkout) => {
    const operands = call.has("related") ? listChanged(checkout, range) : call.operands;
    const omitted = [...baseline, "fix", "fix-yaml", "unsafe-fixes"];
    return await command.run(retyped({ ...call, host: checkout }, { operands, options, omitted }));
  });
}

/** Whether the hook is asked about commits that can't have made a generated file out of date. */
async function isAboutOthers(host: Host, range: Range | undefined): Promise<boolean> {
  const isCheckedOut = range === undefined || trackedChanges(host, range.tip).length === 0;
  const isCommit = range?.base !== undefined || host.variable("GIT_INDEX_FILE") !== undefined;
  if (!isCommit || !isCheckedOut || !judgesCommits(host, range)) return false;

  const { isUnrelatedCommit } = await import("../../review/check/unrelated.ts");
  return isUnrelatedCommit(host, range?.base ?? "HEAD");
}

/** False for `--all-files` without staged changes, and for a push of the whole history. */
function judgesCommits(host: Host, range: Range | undefined): boolean {
  if (range !== undefined) return range.base !== undefined;
  // Git sets this variable for the hooks of a commit, even if it only gets a new message.
  return host.variable("GIT_INDEX_FILE") !== undefined || hasStagedChanges(host);
}

/** Returns undefined for a commit, and for `--all-files` and `--files`. Throws if the clone lacks the base. */
export function findRange(host: Host): Range | undefined {
  const from = host.variable("PRE_COMMIT_FROM_REF");
  const pushed = host.variable("PRE_COMMIT_LOCAL_BRANCH");
  const to = host.variable("PRE_COMMIT_TO_REF") ?? pushed;
  // After `git checkout`, the variables have the former and the present branch.
  if (to === undefined || host.variable("PRE_COMMIT_CHECKOUT_TYPE")) return undefined;

  const tip = requireCommit(host, to);
  if (from === undefined) return { base: undefined, tip };

  // A push replaces what the remote has, so a forced one also undoes the commits that it drops.
  const start = requireCommit(host, from);
  const base = pushed === undefined ? mergeBaseOf(host, start, tip) : start;
  if (base === undefined && isShallow(host))
    throw new GitError(
      `nothing was compared, because this shallow clone doesn't contain the merge base of ${from} and ${to}. ` +
        "Run `git fetch --unshallow`, or set `fetch-depth: 0` for actions/checkout.",
    );
  return { base: base ?? start, tip };
}

function listChanged(checkout: Host, { base }: Range): readonly string[] {
  if (base === undefined) return ["."];
  return trackedChanges(checkout, base).flatMap(({ id, state }) => (state === "deleted" ? [] : id));
}

/**
 * The pipeline for a repository. `check` takes its first two steps, and `diff` all of them, for both sides.
 *
 *     Files                 the disk, or a commit
 *       │  files/           walk, with .gitignore and the project file
 *     FileListing
 *       │  deployments/     discover by words, then find/ by content
 *     Inventory             programs, hand-written deployments, and the files that may lead to them
 *       │  pairs/           match old with new, and compare what the readers understand
 *     Difference[]
 *       │  inputs/          follow references, from each deployment and to it
 *     Deployment[]          each with its inputs and routes
 *       │  edits/           find the changed inputs; render, if a tool can settle an edit
 *     Outcome               the findings, and the class of each changed file
 *
 * Nothing here starts a program: Git comes in through `Commit`, and the renderers through `DiffPlan.render`.
 */

import { defineNotices, message } from "../../base/diagnostics/notice.ts";
import type { ListedCommit } from "../../base/host/host.ts";
import type { Difference } from "../changes/difference.ts";
import { withSharedPrefixes } from "../changes/files/shared-prefix.ts";
import { withNewlySharedData } from "../changes/files/sharing.ts";
import { readErrors } from "../changes/files/versions.ts";
import type { Findings } from "../changes/verdict.ts";
import { type Inventory, type InventoryItem, inventoryOf } from "./deployments/inventory.ts";
import { type JudgedChanges, judgeChangedFiles } from "./edits/account.ts";
import { withoutInstalledPolicies } from "./edits/installed-policies.ts";
import { newExclusions, treesOfCommit, treesOfFolders } from "./edits/trees.ts";
import { filesInMemory } from "./files/memory.ts";
import { type Compared, compare, compareDeleted, compareNew } from "./pairs/compare.ts";
import { matchFluxReleases } from "./pairs/flux-releases.ts";
import { matchFilesAndIncluders } from "./pairs/imported.ts";
import { withoutChangesOfPrograms } from "./pairs/installed-output.ts";
import {
  type MatchedVersions,
  type Matches,
  matchMoved,
  unmatchedOutside,
} from "./pairs/matching.ts";
import { matchPrograms } from "./pairs/programs.ts";
import { withTakeovers } from "./pairs/takeover.ts";
import { withoutRepeatedChanges, withRiskToBase } from "./pairs/variants.ts";
import { createSession, type DiffPlan, type Session } from "./session.ts";

const notice = defineNotices({
  submodule: { effect: "none", text: message`${"path"} is in a submodule, and was not compared` },
});

/** What a run of `diff` prints. */
export interface Outcome extends Findings {
  /** If the errors are on the old side, the name by which the user knows that side. */
  readonly broken?: string | undefined;
  /** Set if the deployments were found by a search. The unchanged ones then get no heading. */
  readonly isSearch?: boolean;
}

/** The access to Git's history, which only `diff --against` has. */
export interface AgainstCommit {
  readonly commit: ListedCommit;
  /** Compares a file that has errors in the commit with its version in an earlier one. */
  compareEarlier(path: string): Promise<Compared>;
}

/** Finds the deployments in the old and in the new folder. */
export async function findAll(
  session: Session,
  oldFolder: string,
  newFolder: string,
): Promise<readonly [old: Inventory, now: Inventory]> {
  session.projects.setFolders(oldFolder, newFolder);
  // The new side comes first, because the search of the old side also uses the new project files.
  const now = await inventoryOf(session, session.now, newFolder);
  return [await inventoryOf(session, session.old, oldFolder), now];
}

/** Compares the deployments and the files on which they depend, and classifies each changed file. */
export async function compareAll(
  session: Session,
  old: Inventory,
  now: Inventory,
  history: AgainstCommit | undefined,
): Promise<Outcome> {
  const { differences, ...rest } = await compareDeployments(session, old, now, history);
  const trees = history
    ? await treesOfCommit(session, history.commit, [old, now])
    : treesOfFolders(session, old, now);
  const folders = session.cluster === undefined ? ([old.folder, now.folder] as const) : undefined;
  const warnings = [...rest.warnings, ...newExclusions(trees)];
  const judged = await judgeChangedFiles(session, trees, differences, folders);
  const reported = judged.differences.map((one) => withoutInstalledPolicies(one, trees[0]));
  return {
    ...rest,
    warnings,
    ...judged,
    differences: withoutChangesOfPrograms(withoutRepeatedChanges(reported)),
  };
}

/** Runs only the steps inputs/ and edits/, for a deployment that the user has named and that is already compared. */
export async function judgeChangedFilesOfNamed(
  session: Session,
  commit: ListedCommit,
  differences: readonly Difference[],
): Promise<JudgedChanges> {
  return await judgeChangedFiles(
    session,
    await treesOfCommit(session, commit, undefined),
    differences,
    undefined,
  );
}

async function compareDeployments(
  session: Session,
  old: Inventory,
  now: Inventory,
  history: AgainstCommit | undefined,
): Promise<Outcome> {
  const isOutsideSubmodules = ({ path }: InventoryItem<unknown>) =>
    !history?.commit.isInSubmodule(path);
  const programs = matchPrograms(
    history ? old.programs : [],
    now.programs.filter(isOutsideSubmodules),
  );
  const files = await matchFilesAndIncluders(
    session,
    old.files,
    now.files.filter(isOutsideSubmodules),
    now.includers,
  );
  const { pairs, fresh, gone } = await matchMoved(
    session,
    await matchFluxReleases(mergeMatches(programs, files)),
    async () =>
      history
        ? await unmatchedOutside(session, history.commit.top, now.folder)
        : { gone: [], fresh: [] },
  );
  const remaining = old.files.filter(({ side }) =>
    pairs.some(({ before, after }) => before === side && "prefix" in after),
  );
  const results: Compared[] = [];
  for (const pair of pairs) {
    const compared = await comparePair(session, pair, history);
    results.push(await withTakeovers(session, compared, pair.name, remaining));
  }
  if (history)
    for (const path of programs.repaired) results.push(await history.compareEarlier(path));
  for (const item of fresh) {
    const compared = await withRiskToBase(
      session,
      await compareNew(session, item),
      item,
      now.files,
    );
    results.push(await withTakeovers(session, compared, item.path, remaining));
  }
  for (const item of gone) results.push(await compareDeleted(session, item));
  const compared = withNewlySharedData(results.flatMap(({ value }) => value));
  const differences = (await withSharedPrefixes(compared)).map(async (one, index) =>
    one === compared[index] ? one : await session.projects.applyAllows(one),
  );
  const omitted = [...now.programs, ...now.files]
    .filter((item) => !isOutsideSubmodules(item))
    .map(({ path }) => path);
  return {
    differences: [...(await Promise.all(differences)), ...programs.untouched],
    errors: [...programs.errors, ...results.flatMap(({ diagnostics }) => diagnostics)],
    warnings: omitted.map((path) => notice("submodule", { path })),
    omitted,
    isSearch: true,
  };
}

/** Runs the whole pipeline on two maps from paths to texts, such as the old and the new output of a renderer. */
export async function compareTexts(
  plan: DiffPlan,
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
): Promise<Outcome> {
  const texts = new Map<string, string>();
  for (const [path, text] of before) texts.set(`old/${path}`, text);
  for (const [path, text] of after) texts.set(`new/${path}`, text);
  const disk = filesInMemory(plan.disk, texts);
  const own = { disk, git: undefined, root: undefined, render: undefined, targets: [] };
  const session = createSession({ ...plan, ...own, cluster: undefined });
  return await compareAll(session, ...(await findAll(session, "old", "new")), undefined);
}

function mergeMatches(one: Matches, other: Matches): Matches {
  return {
    pairs: [...one.pairs, ...other.pairs],
    gone: [...one.gone, ...other.gone],
    fresh: [...one.fresh, ...other.fresh],
  };
}

async function comparePair(
  session: Session,
  pair: MatchedVersions,
  history: AgainstCommit | undefined,
): Promise<Compared> {
  const { before, after, name, movedAway = [] } = pair;
  const wasBroken = "prefix" in before && before.found?.state === "invalid";
  if (history && wasBroken && (await readErrors(after)).length === 0)
    return await history.compareEarlier(name);
  const { value, diagnostics } = await compare(session, pair);
  // A cluster that has moved to another program is reported there, and not as deleted here.
  const own = value.filter((one) => one.after || !movedAway.includes(one.cluster));
  return { value: own, diagnostics };
}

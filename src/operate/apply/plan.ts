/** Compares what is installed with the new files, as `diff` compares two sets of files, and makes one plan of it. */

import { renderNotice, uniqueNotices } from "../../base/diagnostics/notice.ts";
import { isAtLeast } from "../../catalog/version.ts";
import { allowancesOf, withUsedUpAllow } from "../../review/changes/allow.ts";
import { compareViews, worstRank } from "../../review/changes/compare.ts";
import { type Difference, withCauseAndAcceptance } from "../../review/changes/difference.ts";
import { type Snapshot, sideOf, withoutFiles } from "../../review/changes/files/snapshot.ts";
import { guardOf, guards } from "../../review/changes/guards.ts";
import { noteOf, titles } from "../../review/changes/headings.ts";
import { findKeptNodes } from "../../review/changes/kept-nodes.ts";
import { type Change, type Limit, reaches } from "../../review/changes/kind.ts";
import { backupKey } from "../../review/changes/kinds/protections.ts";
import type { ClusterView, Comparison } from "../../review/changes/pair.ts";
import type { Platform } from "../../review/changes/platform.ts";
import { withSearchEffects } from "../../review/changes/searches.ts";
import { about } from "../../review/changes/sentences.ts";
import { patchedGraceIn } from "../../review/changes/stop-times.ts";
import { haveSameSubjects, partsNamed, titlesOf } from "../../review/changes/subject.ts";
import { compareTotals } from "../../review/changes/totals.ts";
import { unreadOnBothSides } from "../../review/changes/unread-parts.ts";
import type { YamlFile } from "../../view/node.ts";
import type { Built } from "../cluster/built.ts";
import { Failure } from "../cluster/tools.ts";
import { loadPlatform } from "../platforms/index.ts";
import type { Findings, Installed } from "./installer.ts";
import { isUsedUp, singleUseCodes } from "./record/allows.ts";
import type { DataRecord } from "./record/format.ts";
import { findOutdatedData, type History, readHistory, type Sides } from "./record/history.ts";
import { warnAfterStop } from "./record/long-stop.ts";
import { warnOfDroppedProtections } from "./record/protections.ts";
import { findRefusedMilvus, withoutMilvus, withRefusal } from "./record/refused.ts";
import { compareSummaries } from "./record/summary.ts";
import { describeHistory, describeStart } from "./record/texts.ts";
import { overruleUnstarted } from "./record/unstarted.ts";
import { findUndercutVersion, findUnpinnedImage, weighVersions } from "./record/versions.ts";
import { downgradeCodes, joinRefusals, refuseChanges, seriesCodes } from "./refusals.ts";
import { changesCluster } from "./steps/step.ts";

type Lists = "fields" | "notes" | "removed" | "kept" | "unchecked" | "refusals" | "steps";

export interface Plan extends Required<Pick<Installed, Lists>> {
  readonly difference: Difference;
  readonly addedFields?: Installed["addedFields"] | undefined;
  /** What is installed, as its files would describe it. */
  readonly installedView?: ClusterView | undefined;
  /** The components that a first start creates, such as `proxy x2`. */
  readonly created: readonly string[];
  /** Undefined if the installer has refused before it looked. */
  readonly history?: History | undefined;
  /** How much of the cluster is installed. Its data may exist in any case. */
  readonly presence: "none" | "part" | "whole";
}

/** The installers rank each patch by what it changes. The table of guards has the reasons for the others. */
const replacedCodes = [
  "changed-patch",
  ...Object.keys(guards).filter((code) => guards[code]?.exceptions?.apply),
];

/** Each installer removes such a component, or names it as kept. */
const removalCodes = ["removed-component", "removed-console"];

/** Returns the ranked changes, the steps and all refusals that need no further look at the cluster. */
export async function planOf(built: Built, installed: Installed): Promise<Plan> {
  const { snapshot } = built;
  const { before, after = snapshot.files, fields, steps } = installed;
  const { removed = [], kept = [], unchecked = [], missing = [], unstarted = [] } = installed;

  const platform = await loadPlatform(snapshot.entry);
  const wanted = await readSide(
    after === snapshot.files ? snapshot : { ...snapshot, files: after },
  );
  const record = installed.evidence?.survey.record;
  const compared = before && (await compareSides(snapshot, before, after, record));
  const found = { installed: compared?.installedView, missing, wanted };

  const { evidence } = installed;
  const refused = evidence && findRefusedMilvus(found, evidence);
  const overruled = refused
    ? withoutMilvus(found)
    : evidence && overruleUnstarted(found, unstarted, evidence, platform);
  const sides = overruled ?? found;
  const presence = measurePresence(sides);
  const history =
    evidence && weighVersions(withRefusal(readHistory(evidence, sides), refused), evidence);

  // Where no workload exists, only an object that cannot change is in the way.
  const hasWorkloads = (presence !== "none" && !overruled) || installed.hasOrphanedPods;
  const ofObjects = (compared?.changes ?? []).filter(
    // Only Milvus itself can tell which users it has.
    ({ code }) => (hasWorkloads || code === "immutable-field") && code !== "changed-user",
  );
  const ofHistory = history
    ? compareWithHistory(snapshot, history, wanted, platform, presence)
    : [];
  const isNew = (change: Change): boolean =>
    !ofObjects.some((other) => other.code === change.code && haveSameSubjects(other, change));

  const isSettled = (change: Change): boolean =>
    removalCodes.includes(change.code) ||
    change.code === "changed-store-login" ||
    (installed.isSettled?.(change) === true && !undoesStart(change, history));
  const ranked = [...ofHistory.filter(isNew), ...ofObjects, ...installed.changes]
    .filter(({ code }) => !replacedCodes.includes(code))
    .flatMap((change) => (isSettled(change) ? settle(change) : accept(change, built, history)))
    .map(dropVersionHelp);
  const changes = compared
    ? withSearchEffects(ranked, {
        before: compared.installedView,
        after: wanted,
        graceBefore: installed.grace ?? (() => undefined),
        graceAfter: patchedGraceIn(snapshot, built.view, platform),
        isProgram: true,
      })
    : ranked;
  const caveats = uniqueNotices(changes.flatMap((change) => change.caveats ?? []));
  const difference: Difference = {
    cluster: snapshot.cluster,
    target: snapshot.target,
    before: undefined,
    after: snapshot,
    rank: worstRank(changes),
    changes,
    warnings: [...(installed.warnings ?? []), ...caveats],
    diagnostics: [],
    ...(compared && presence === "whole" && compareSizes(compared.comparison, snapshot)),
  };

  const forget = platform.forget?.(built.view);
  const refusals = joinRefusals(installed.refusals, refuseChanges(difference, forget));
  const caveat = warnOfDroppedProtections(history);
  const usesAllow = caveat !== undefined || changes.some(({ allowed }) => allowed !== undefined);

  return {
    difference: { ...difference, note: chooseHeading(installed, difference, presence, history) },
    installedView: compared?.installedView,
    history,
    presence,
    created: presence === "none" && steps.length > 0 ? nameComponents(wanted) : [],
    notes: [
      ...(history ? describeHistory(history) : []),
      ...(presence === "none" && history?.existing.length ? warnAfterStop(built) : []),
      ...installed.notes,
      ...(caveat ? [renderNotice(caveat)] : []),
      ...remindOfAllows(built, usesAllow),
    ],
    fields,
    removed,
    kept,
    addedFields: installed.addedFields,
    unchecked,
    refusals,
    steps,
  };
}

function compareSizes(
  { before, after, components }: Comparison,
  { resolved }: Snapshot,
): Pick<Difference, "size" | "keptNodes"> {
  return {
    size: compareTotals(before, after),
    keptNodes: findKeptNodes(components, resolved, undefined),
  };
}

function nameComponents({ workloads }: ClusterView): readonly string[] {
  return workloads
    .filter(({ isTask, count }) => !isTask && count > 0)
    .map(({ name, count }) => (count > 1 ? `${name} x${count}` : name));
}

function measurePresence({ installed, missing }: Sides): Plan["presence"] {
  const holders = installed?.stores.flatMap(({ workloads }) => workloads) ?? [];
  const parts = (installed?.workloads ?? []).filter(
    ({ name, product, isTask }) => !isTask && (product === "milvus" || holders.includes(name)),
  );
  const present = parts.filter(({ name }) => !missing.includes(name));

  if (present.length === 0) return "none";
  return present.length < parts.length ? "part" : "whole";
}

/** Returns the changes that the installed workloads cannot show. */
function compareWithHistory(
  snapshot: Snapshot,
  history: History,
  view: ClusterView,
  platform: Platform,
  presence: Plan["presence"],
): readonly Change[] {
  const { last, wanted, source, existing, record } = history;
  const isProduction = view.isProduction || record?.isProduction;
  const isNew = source === "nothing" && existing.length === 0;
  const changes =
    presence === "whole" || isNew
      ? []
      : compareSummaries(last, wanted, { ...view, isProduction }, platform);

  const newest = findUndercutVersion(history);
  const downgrades = newest
    ? compareSummaries({ ...wanted, milvus: newest }, wanted, view, platform)
    : [];

  const outdated = findOutdatedData(history);
  const ofData = [
    ...downgrades.filter(({ code }) => downgradeCodes.includes(code)),
    ...changes.filter(({ code }) => !newest || !downgradeCodes.includes(code)),
  ];
  const others = ofData.filter(
    (change) => !outdated.some((other) => haveSameSubjects(other, change)),
  );
  return [...outdated, ...others].map((change) =>
    withCauseAndAcceptance(change, undefined, snapshot),
  );
}

/** Containers that have never started do not prove that their Milvus has never run on the data. */
function undoesStart({ code }: Change, history: History | undefined): boolean {
  if (history === undefined || !downgradeCodes.includes(code)) return false;

  const [ready, wanted] = [history.record?.ready, history.wanted.milvus];
  const wasNewerReady = ready !== undefined && wanted !== undefined && !isAtLeast(wanted, ready);
  return history.source !== "workloads" || wasNewerReady || history.doubt !== undefined;
}

/** Returns the plan with the results of further checks. */
export function withFindings(plan: Plan, findings: Partial<Findings>): Plan {
  const { refusals = [], warnings = [], unchecked = [] } = findings;
  return {
    ...plan,
    difference: { ...plan.difference, warnings: [...plan.difference.warnings, ...warnings] },
    refusals: [...plan.refusals, ...refusals],
    unchecked: uniqueNotices([...plan.unchecked, ...unchecked]),
  };
}

/**
 * Returns whether `--fail-on LIMIT` stops this plan. A step without a ranked change counts as the mildest change, so
 * that a deleted cluster is drift. That does not hold for a step that runs only because a tool could not compare.
 */
export function reachesRank(plan: Plan, limit: Limit): boolean {
  const { difference, steps, fields, removed, unchecked, presence } = plan;
  const isSeenToDiffer = presence === "none" || fields.length + removed.length > 0;
  const hasDrift = changesCluster(steps) && (isSeenToDiffer || unchecked.length === 0);
  if ((hasDrift || plan.addedFields?.length) && limit === "restart") return true;

  return difference.changes.some((change) => reaches(change, limit));
}

/** What remains of a change whose step the installer runs, or the user has taken. Its help would now mislead. */
function settle(change: Change): readonly Change[] {
  const { help: _, needsManualStep, ...rest } = change;
  if (downgradeCodes.includes(change.code)) {
    const why =
      "The newer Milvus version never started, so the data is still as the older version left it.";
    return [
      { ...rest, code: "replaced-together", subjects: partsNamed("milvus"), rank: "outage", why },
    ];
  }
  if (needsManualStep || change.claimFields) return [];
  if (change.rank !== "refused") return [rest];

  const why = "The object will be deleted and created again with the new fields.";
  return [
    {
      ...rest,
      code: "updated-in-place",
      rank: "restart",
      ...about(titlesOf(change), "will be recreated"),
      why,
    },
  ];
}

/** The help of `diff` leads to the plain commands, and the refusal to the options of `apply`. */
function dropVersionHelp(change: Change): Change {
  const { help: _, helpForProgram: __, usedUpAllow, ...rest } = change;
  return [...downgradeCodes, ...seriesCodes].includes(change.code) ? rest : change;
}

/** Returns the change with the `allow` that accepts it, unless that is used up. */
function accept(
  change: Change,
  { resolved: { deployment } }: Built,
  history: History | undefined,
): Change {
  const isConfirmable = guardOf(change)?.confirmation !== undefined;
  if (!isConfirmable && change.allowed === undefined) return change;

  const written = isConfirmable
    ? deployment.allowances.filter(({ code }) => code === guardOf(change)?.allow)
    : allowancesOf(change, deployment);
  if (written.length === 0) return change;

  const allowance = written.find((candidate) => !isUsedUp(candidate, history));
  if (allowance === undefined) return withUsedUpAllow(change);
  return { ...change, allowed: allowance.reason, ...(isConfirmable && { rank: "outage" }) };
}

function remindOfAllows({ resolved }: Built, isUsed: boolean): readonly string[] {
  const written = resolved.deployment.allowances.map(({ code }) => code);
  const verb = isUsed ? "After this apply, remove" : "Remove";

  return singleUseCodes
    .filter((code) => written.includes(code))
    .map(
      (code) =>
        `${verb} \`allow ${code}\` from the cluster file. It only applies once, so it won't cover later changes.`,
    );
}

export async function compareFiles(
  ...sides: Parameters<typeof compareSides>
): Promise<readonly Change[]> {
  return (await compareSides(...sides)).changes;
}

async function compareSides(
  snapshot: Snapshot,
  before: readonly YamlFile[],
  after: Snapshot["files"],
  record?: DataRecord,
): Promise<{ changes: readonly Change[]; installedView: ClusterView; comparison: Comparison }> {
  const counterpart = after.filter((file) => "documents" in file);
  const views = [
    {
      ...(await readSide({ ...snapshot, files: before, counterpart })),
      isProduction: record?.isProduction,
      ...(snapshot.target === "compose" && {
        hasBackup: record?.cluster.settings[backupKey] !== undefined,
      }),
    },
    await readSide(after === snapshot.files ? snapshot : { ...snapshot, files: after }),
  ] as const;

  const harmless = unreadOnBothSides(...views).map(({ why }) => why);
  const platform = await loadPlatform(snapshot.entry);
  const compared = compareViews(...views, platform, harmless);
  const changes = [
    ...findUnpinnedImage(compared.comparison, record, platform),
    ...compared.changes,
  ];
  const explained = changes.map((change) =>
    withCauseAndAcceptance(change, withoutFiles(snapshot), snapshot, views),
  );
  return { changes: explained, installedView: views[0], comparison: compared.comparison };
}

async function readSide(snapshot: Snapshot): Promise<ClusterView> {
  const { value, diagnostics } = await sideOf(snapshot);
  if (value !== undefined) return value;

  const why = diagnostics[0]?.message ?? "it doesn't deploy Milvus";
  throw new Failure(`couldn't compare the installed cluster with the generated files: ${why}`);
}

/** What the heading says in place of the rank. */
function chooseHeading(
  installed: Installed,
  difference: Difference,
  presence: Plan["presence"],
  history: History | undefined,
): string | undefined {
  const { steps, refusals, fields, removed = [], unchecked = [] } = installed;
  if (difference.changes.length > 0) return noteOf(difference, titles.nothing);
  if (refusals.length > 0) return "this change wasn't applied";
  if (presence === "none") return (history && describeStart(history)) ?? "new";
  if (installed.addedFields?.length && steps.length === 0) return "some fields were added manually";

  const isUnknown = unchecked.length > 0 && fields.length + removed.length === 0;
  if (isUnknown) return "no changes were found, but some checks were skipped";
  const onlyStarts = steps.every(({ action }) =>
    /^(?:replace-pod|repair|start-services)$/.test(action),
  );
  if (
    steps.length > 0 &&
    onlyStarts &&
    presence === "whole" &&
    fields.length + removed.length === 0
  )
    return "the cluster matches the generated files, but some of its containers have to be started again";
  if (changesCluster(steps)) return "the running cluster doesn't match the generated files yet";
  return steps.length > 0
    ? "the cluster won't change, but this checkout is missing its passwords"
    : undefined;
}

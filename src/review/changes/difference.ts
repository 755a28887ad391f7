/**
 * Compares the old and the new files of one cluster, and returns a `Difference`: each change with the line that caused
 * it, whether an `allow` accepts it, and the commands that move the data if that is needed.
 *
 * A snapshot is the files of one side, and a view is what those files deploy. A rank says how bad a change is; the
 * worst, `data`, means that data is at risk.
 */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import {
  defineNotices,
  message,
  type Notice,
  renderNotice,
  uniqueNotices,
} from "../../base/diagnostics/notice.ts";
import { isKubernetes } from "../../ir/queries.ts";
import { acceptanceOf, describeAllow, type OldAndNewViews, withUsedUpAllow } from "./allow.ts";
import { findCause } from "./cause.ts";
import { listChangedValues } from "./changed-values.ts";
import { changeOf, compareViews, worstRank } from "./compare.ts";
import { effectOnApplication } from "./files/application.ts";
import {
  hiddenFileWarnings,
  overrideFileWarnings,
  uncomparedFileWarnings,
} from "./files/neighbours.ts";
import type { SnapshotPair } from "./files/pairing.ts";
import {
  recordingLoader,
  type Snapshot,
  sideOf,
  sourcesOf,
  withoutFiles,
} from "./files/snapshot.ts";
import { stepsOfApply } from "./guards.ts";
import { canApply } from "./installers.ts";
import { findKeptNodes } from "./kept-nodes.ts";
import { type Change, hintAtApply, isRefusedDowngrade, isUnaccepted, type Rank } from "./kind.ts";
import { deletedDeployment } from "./kinds/deletions.ts";
import { foreignStore } from "./kinds/foreign-stores.ts";
import { movedNeighbour } from "./kinds/neighbours.ts";
import { unexplainedChange } from "./kinds/unexplained.ts";
import { warnOfOtherRelease } from "./other-release.ts";
import { passwordWarnings, spanOfCausingOwnValue } from "./own-values.ts";
import { type ClusterView, checksData } from "./pair.ts";
import { withMissingPause } from "./pauses.ts";
import type { LoadPlatform, Platform } from "./platform.ts";
import { consentsFor, procedureFor } from "./procedures/procedure.ts";
import { pvcProcedure } from "./procedures/pvcs.ts";
import { reclaimStep } from "./procedures/reclaim.ts";
import { judgeRelease } from "./releases/judge.ts";
import type { KeptNodes, ReportedRemoval, ReportedSize } from "./reported.ts";
import { withRoomEffects } from "./room-effects.ts";
import { withSearchEffects } from "./searches.ts";
import type { Rebuild } from "./shell.ts";
import { findHarmlessScripts, type ViewWithFiles, withScriptedDisks } from "./start-scripts.ts";
import type { Step } from "./step.ts";
import { patchedGraceIn } from "./stop-times.ts";
import { allData } from "./subject.ts";
import { compareTotals, findStatedSize } from "./totals.ts";
import {
  isUntouched,
  risksOfRelease,
  unknownChange,
  unreadValuesOf,
  unseenChartChange,
  withStandInChart,
} from "./unread.ts";
import { harmlessUnread, unreadOnBothSides } from "./unread-parts.ts";
import { needOfWorkload } from "./workload-needs.ts";

/** The `note` of a cluster that the old files don't have. Scripts may read it from the JSON. */
export const newClusterNote = "new";

const notice = defineNotices({
  "unreadable-file": { effect: "none", text: message`couldn't read ${"file"} (${"why"})` },
  "unread-part": {
    effect: "none",
    text: message`part of the deployment wasn't checked, but this change doesn't touch that part: ${"why"}`,
  },
});

/** The changes of one cluster for one target. */
export interface Difference {
  readonly cluster: string;
  readonly target: string;
  readonly before: Snapshot | undefined;
  readonly after: Snapshot | undefined;
  readonly rank: Rank;
  /** Why nothing was compared, for example because the cluster is new. */
  readonly note?: string | undefined;
  /** The worst change first. */
  readonly changes: readonly Change[];
  /** What `diff` couldn't check. Until its last step, these are among `changes`. */
  readonly unchecked?: readonly Change[];
  /** Commands that apply the change without losing data. Only set if data moves. */
  readonly procedure?: Step | undefined;
  /**
   * Set if nothing has changed. An earlier build may have changed a PVC in the files, but not in the running cluster.
   * This step replaces such PVCs and keeps their data. `build --script` writes it into a script.
   */
  readonly catchUp?: Step | undefined;
  /** The move into larger PVCs, which becomes the `procedure` if the user asks for a script. */
  readonly onRequest?: Step | undefined;
  /** Set if the build would replace or hide an application's Compose file. `procedure` then says how to keep it. */
  readonly hidesApplicationFile?: boolean;
  /**
   * Commands to run after an accepted change, the safe one first. Without one of them, the emitted data check refuses
   * to start Milvus with other stores.
   */
  readonly consents?: readonly Step[];
  readonly removal?: ReportedRemoval | undefined;
  readonly size?: ReportedSize | undefined;
  readonly keptNodes?: KeptNodes | undefined;
  /** What limits the comparison. */
  readonly warnings: readonly Notice[];
  /** The subset of `warnings` about parts that could not be read, but are the same on both sides. */
  readonly unread?: readonly Notice[];
  /** Errors in files that could not be read. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Compares a cluster and the application beside it. `earlier` has all old files, also those that deploy no Milvus. */
export async function comparePair(
  pair: SnapshotPair,
  rebuild: Rebuild,
  earlier: readonly Snapshot[],
  loadPlatform: LoadPlatform,
): Promise<Difference> {
  const own = await compareCluster(pair, rebuild, earlier, loadPlatform);
  const { before, after } = pair;
  const now = after?.resolved && after.baseFolder ? (await sideOf(after)).value : undefined;
  if (after === undefined || now === undefined) return own;
  const old = before && (await sideOf(before)).value;
  const effect = await effectOnApplication(
    after,
    [old, now],
    await loadPlatform(after.entry),
    rebuild,
  );
  const added = effect.found.map((one) =>
    withCauseAndAcceptance(changeOf(movedNeighbour, one), before, after),
  );
  const changes = [...added, ...own.changes];
  // A move copies only the data of Milvus, so none is offered while another service's data is at risk.
  const isNeighbourAtRisk = changes.some(
    (one) => one.code === movedNeighbour.code && isUnaccepted(one),
  );
  return {
    ...own,
    ...(added.length > 0 && { rank: "data", note: undefined, changes }),
    procedure: effect.recipe ?? (isNeighbourAtRisk ? undefined : own.procedure),
    hidesApplicationFile: effect.recipe !== undefined,
    warnings: [...own.warnings, ...effect.warnings],
  };
}

async function compareCluster(
  pair: SnapshotPair,
  rebuild: Rebuild,
  earlier: readonly Snapshot[],
  loadPlatform: LoadPlatform,
): Promise<Difference> {
  const { before, after } = pair;
  const { cluster, target } = after ?? before;
  const warnings = after?.resolved
    ? [
        ...(await hiddenFileWarnings(after, earlier)),
        ...(before ? [] : uncomparedFileWarnings(after, earlier)),
        ...(await overrideFileWarnings(after)),
      ]
    : [];
  const plain = {
    cluster,
    target,
    before,
    after,
    rank: "nothing",
    changes: [],
    warnings,
    diagnostics: [],
  } as const;
  if (after === undefined)
    return isHandWritten(before)
      ? asDeleted(plain)
      : {
          ...plain,
          note: "this cluster is no longer built, but the running cluster won't be touched",
        };
  const now = await sideOf(before ? withStandInChart(after, before) : after);
  const missing = `no Milvus found${now.whyUnreadable ? `: ${now.whyUnreadable}` : ""}`;
  if (before === undefined)
    return { ...plain, note: now.value ? newClusterNote : missing, diagnostics: now.diagnostics };
  const old = await sideOf(withStandInChart(before, after));
  if (old.value === undefined || now.value === undefined) {
    const [problem] = [...old.diagnostics, ...now.diagnostics];
    const file = problem?.primary.source ?? sourcesOf(old.value ? after : before)[0];
    const whyUnreadable = (old.value ? now : old).whyUnreadable;
    const why =
      problem?.message ??
      whyUnreadable ??
      "no Milvus found; if the deployment has several files, pass their folder";
    const unreadable = notice("unreadable-file", { file: file?.name ?? cluster, why });
    if (await isUntouched(before, after))
      return {
        ...plain,
        note: "its files are unchanged",
        warnings: [unreadable],
        unread: [unreadable],
      };
    const change = unknownChange(renderNotice(unreadable));
    const diagnostics = problem === undefined ? [] : [problem];
    return {
      ...plain,
      rank: "data",
      changes: [withCauseAndAcceptance(change, before, after)],
      diagnostics,
    };
  }
  const isBuiltOnBothSides =
    after.resolved !== undefined && (before.resolved ?? before.stamp) !== undefined;
  const sides = [withFileReader(before, old.value), withFileReader(after, now.value)] as const;
  // A build does not change the user's files beside its output, so their unread parts cannot move data.
  const reasons =
    isBuiltOnBothSides && !before.baseFolder?.isCommit
      ? unreadOnBothSides(old.value, now.value)
      : harmlessUnread(...sides);
  const harmlessReasons = [...new Set(reasons.map(({ why }) => why))];
  const platform = await loadPlatform(after.entry);
  const { comparison, changes: viewChanges } = compareViews(
    withScriptedDisks(sides[0]),
    withScriptedDisks(sides[1]),
    platform,
    [...harmlessReasons, ...findHarmlessScripts(...sides)],
    (change, views) => listChangedValues(change, views, after.resolved !== undefined),
  );
  const applied = await judgeRelease([before, after], comparison, viewChanges);
  const risks =
    worstRank(applied.changes) === "data"
      ? []
      : await risksOfRelease([before, old.value], [after, now.value]);
  const unexplained = applied.unexplained.map(unexplainedChange);
  const ofChart = unseenChartChange([before, old.value], [after, now.value]);
  const offersApply = isBuiltOnBothSides && canApply(now.value);
  const ranked = applied.changes
    .map((change) => (offersApply ? withHintAtApply(change, platform) : change))
    .map((change) => withMissingPause(change, after, comparison.after));
  const withHandovers = withSearchEffects([...risks, ...unexplained, ...ranked, ...ofChart], {
    before: old.value,
    after: now.value,
    graceBefore: patchedGraceIn(before, old.value, platform),
    graceAfter: patchedGraceIn(after, now.value, platform),
    isProgram: after.resolved !== undefined,
  });
  const need = needOfWorkload(before, old.value, after);
  const changes = comparison.isOtherInstallation
    ? withHandovers
    : withRoomEffects(withHandovers, old.value, now.value, need);
  const unread = [
    ...harmlessReasons,
    ...(worstRank(changes) === "data" ? [] : unreadValuesOf(after)),
  ].map((why) => notice("unread-part", { why }));
  const stated = await Promise.all((changes.length > 0 ? [before, after] : []).map(findStatedSize));
  const difference = {
    ...plain,
    rank: worstRank(changes),
    changes: changes.map((change) =>
      withCauseAndAcceptance(change, before, after, [old.value, now.value]),
    ),
    warnings: [
      ...warnings,
      ...(after.resolved ? warnOfOtherRelease(before) : []),
      ...applied.warnings,
      ...uniqueNotices(changes.flatMap(({ caveats }) => caveats ?? [])),
      ...passwordWarnings(old.value, now.value),
      ...unread,
    ],
    unread,
    size: changes.length > 0 ? compareTotals(old.value, now.value, stated) : undefined,
    keptNodes: findKeptNodes(comparison.components, after.resolved, before.resolved),
  };
  const has = (codes: readonly string[]) => changes.some(({ code }) => codes.includes(code));
  const hasDataCheck = !comparison.isOtherInstallation && checksData(now.value);
  const consents = hasDataCheck && has(emptyStoreCodes) ? consentsFor(comparison, platform) : [];
  const hasForeignData = difference.changes.some(
    (change) => change.code === foreignStore.code && isUnaccepted(change),
  );
  const reclaiming = hasForeignData ? reclaimStep(comparison, platform) : undefined;
  if (reclaiming !== undefined) return { ...difference, consents, procedure: reclaiming };
  // A procedure is offered only for emitted files in one output folder, because its commands rely on their names.
  if (!isBuiltOnBothSides || before.baseFolder?.given.folder !== undefined)
    return { ...difference, consents };
  // A move to the older version's default stores is no way to downgrade.
  if (difference.changes.some(isRefusedDowngrade)) return { ...difference, consents };
  if (!has(movedDataCodes))
    return {
      ...difference,
      consents,
      ...pvcProcedure(comparison, difference.changes, rebuild, platform),
    };
  const procedure = procedureFor(comparison, rebuild, platform, await loadPlatform(before.entry));
  // The help of each change points to the procedure, so that the user is not told two ways to move the data.
  const withProcedureHelp = changes.map((one) => {
    const recipe = one.code === "moved-volume" ? " See `milvusc explain disks`." : "";
    const help = `To keep your data, revert this change or ${followSteps}.${recipe}`;
    return copyableCodes.includes(one.code) ||
      (procedure.script !== undefined && one.code === "renamed-cluster")
      ? { ...one, help, acceptance: undefined }
      : one;
  });
  return {
    ...difference,
    changes: withProcedureHelp.map((change) =>
      withCauseAndAcceptance(change, before, after, [comparison.before, comparison.after]),
    ),
    consents,
    procedure,
  };
}

/** The result for a deployment whose files are gone. */
export function asDeleted(difference: Difference): Difference {
  const found = {
    subjects: allData,
    message: "this change deletes the deployment's files",
    causes: [],
  };
  const why =
    "The containers will keep running, with no files to start them on the same data again.";
  const mayBePruned = difference.before === undefined || isKubernetes(difference.target);
  const change = { ...changeOf(deletedDeployment, found), ...(!mayBePruned && { why }) };
  return { ...difference, rank: "data", note: undefined, changes: [change] };
}

/** `apply` does not compare through this file, so its own plans and refusals do not get the hint. */
function withHintAtApply(change: Change, platform: Platform): Change {
  const { code, help, helpForProgram = help } = change;
  if (!stepsOfApply.includes(code) || helpForProgram === undefined) return change;
  // Helm and the operator delete a removed component themselves, so there is no command to run.
  const isRemoval = code === "removed-component" || code === "removed-console";
  if (isRemoval && platform.removalAdvice === undefined) return change;
  return { ...change, helpForProgram: `${helpForProgram} ${hintAtApply}` };
}

export const followSteps = "follow the steps below";

export const copyableCodes: readonly string[] = ["moved-metadata", "moved-objects", "moved-volume"];
const otherStoreCodes = [...copyableCodes, "moved-queue"];
const emptyStoreCodes = [...otherStoreCodes, "recreated-store"];
const movedDataCodes = [...otherStoreCodes, "moved-files", "renamed-cluster"];

function isHandWritten(snapshot: Snapshot): boolean {
  return snapshot.found !== undefined;
}

function withFileReader(snapshot: Snapshot, view: ClusterView): ViewWithFiles {
  const [main] = sourcesOf(snapshot);
  const read = (path: string) => {
    const file = main && recordingLoader(snapshot, snapshot.baseFolder?.given.load)?.(path, main);
    return file && "name" in file ? file.text : undefined;
  };
  // Paths in the view are relative to the output folder, but `read` starts at the main file, perhaps in a subfolder.
  return { view, read: (path) => read(path.replace(`./${view.folder}`, "./")) };
}

function completeHelp(change: Change, after: Snapshot): Pick<Change, "help" | "helpNamesAllow"> {
  if (after.resolved && change.helpForProgram !== undefined) return { help: change.helpForProgram };

  const isUnknownInYaml = change.code === "unknown-data" && isHandWritten(after);
  const lead = isUnknownInYaml ? "If you're sure that no data moves," : change.acceptance;
  if (!lead) return {};
  return {
    help: `${change.help} ${lead} add ${describeAllow(change, after)}.`,
    helpNamesAllow: true,
  };
}

export function withCauseAndAcceptance(
  change: Change,
  before: Snapshot | undefined,
  after: Snapshot,
  views?: OldAndNewViews,
): Change {
  const { resolved } = after;
  const acceptance = acceptanceOf(change, before ?? withoutFiles(after), after, views);
  // Own values are the raw values for Helm or the operator that a program passes on with `values`.
  const ownValueSpans = resolved?.ownPlaces?.get(after.target);
  const ownValueSpan =
    ownValueSpans && views && spanOfCausingOwnValue(change, ownValueSpans, views);
  const cause = resolved && findCause(change.causes, resolved.origins, before?.resolved?.origins);
  const placed: Change = {
    ...change,
    at: resolved === undefined ? change.at : (ownValueSpan ?? cause),
    ...completeHelp(change, after),
    allowed: acceptance?.isUsedUp ? undefined : acceptance?.reason,
  };
  return acceptance?.isUsedUp && placed.help !== undefined ? withUsedUpAllow(placed) : placed;
}

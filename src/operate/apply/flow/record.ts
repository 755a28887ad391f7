/** Reads the record beside the data for each plan, and says when a run writes it. record/README.md explains it. */

import { isSame } from "../../../base/fields.ts";
import { compareVersions } from "../../../catalog/version.ts";
import { versionOf } from "../../../review/changes/kinds/versions.ts";
import { lastChangeOfMeaning } from "../../../review/changes/migrations/releases.ts";
import { currentText } from "../../../view/value.ts";
import { Failure } from "../../cluster/tools.ts";
import {
  type Destruction,
  type Installed,
  nothingInstalled,
  type OwnData,
  type StopCommand,
} from "../installer.ts";
import { type Plan, planOf } from "../plan.ts";
import { openReader } from "../procedures/reader.ts";
import { readImageVersion } from "../procedures/state.ts";
import { addUses, closeUses, mayTakeOver } from "../record/allows.ts";
import type { DataRecord, Holder, Summary } from "../record/format.ts";
import { mayFollowRestore, type NamedVersion } from "../record/history.ts";
import { refuseNamesake, type Survey } from "../record/records.ts";
import { findCommit } from "../record/revision.ts";
import { advanceRecord, joinOwned, keepExisting } from "../record/update.ts";
import { hasUsers, listUserKeys, nameKey } from "../secrets/store.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { summarizeEarlierOutput } from "./guard.ts";
import { listClusterFiles, readCheckout } from "./history.ts";
import { beginRevision, describeRun } from "./revisions.ts";
import { catchFailure, type Session, withLock } from "./session.ts";

/** Returns what is installed, together with what else is known of the data. */
export async function readInstalled(session: Session): Promise<Installed> {
  const { installer, output } = session;
  const [installed, survey] = await Promise.all([installer.read(), installer.records.survey()]);
  output.hideSecretsOf(installed.sources ?? []);

  // The installer has stopped before it compared anything, so no workload can overrule the record.
  const { before, steps, refusals } = installed;
  if (before === undefined && steps.length === 0 && refusals.length > 0) return installed;

  const isForeign = refusals.some(({ code }) => code === "foreign-project");
  const namesake = isForeign || mayTakeOver(session.built, survey) ? [] : refuseNamesake(survey);
  if (namesake.length > 0) return { ...nothingInstalled, refusals: namesake };

  const earlier = await summarizeEarlierOutput(session, survey);
  const isNew = before === undefined && refusals.length === 0;
  return {
    ...installed,
    refusals: isNew && survey.checkout ? survey.checkout.refuseRename() : refusals,
    evidence: { survey, earlier, output: readOutputVersion(session, earlier) },
  };
}

/** The guard does not read earlier output that equals the new files, so `earlier` is then missing. */
function readOutputVersion(
  { planned, built }: Session,
  earlier: Summary | undefined,
): NamedVersion | undefined {
  const [output] = planned.plan.folders.flatMap(({ outputs }) => outputs);
  const { project } = built.view.place;
  const isSameProject = earlier?.place.project === (project && currentText(project));

  const isUnchanged = output?.states[0]?.state === "unchanged";
  const version = earlier ? isSameProject && earlier.milvus : isUnchanged && versionOf(built.view);
  return version && output
    ? { version, source: "output", title: `the previously generated ${output.main}` }
    : undefined;
}

/**
 * Records the program as what runs on the data, and adds the run's revision. Call it before the first step, so that no
 * kill can hide a start.
 */
export async function recordStart(
  session: Session,
  plan: Plan,
  description = describeRun(session, plan),
): Promise<void> {
  const { installer } = session;
  const record = describeStart(session, plan);

  // Afterwards, no workload proves whose the abandoned disks are.
  const mayAbandonDisks =
    plan.removed.length > 0 || plan.difference.changes.some(({ rank }) => rank === "data");
  const data = mayAbandonDisks ? (await installer.readDestruction(record.owned)).data : {};

  const orphanedCopies = (await listOrphanedCopies(session, plan)) ?? record.orphanedCopies;
  const revisions = await beginRevision(session, record.revisions ?? [], description);
  await installer.records.write({
    ...record,
    owned: joinOwned(data, record.owned),
    orphanedCopies,
    applied: revisions.at(-1),
    revisions,
  });
}

/** Returns the times of the upgrades' copies that a first installation finds, if there are any. */
async function listOrphanedCopies(
  session: Session,
  { history }: Plan,
): Promise<string[] | undefined> {
  if (history?.source !== "nothing" || history.existing.length > 0) return undefined;

  const copies = await (await openReader(session)).readCopies();
  const times = copies.flatMap(({ version, time }) => (version && time ? time : []));
  return times.length > 0 ? times : undefined;
}

/** Records that what `recordStart` has announced is ready, with the disks that it has created. */
export async function recordEnd({ installer: { records } }: Session): Promise<void> {
  const survey = await records.survey();
  const { record } = survey;
  if (record === undefined) return;

  const next = markReady(advanceRecord(record, record.cluster, survey));
  if (!isCurrent(record, next)) await records.write(next);
}

/** Updates the record of a cluster that needs no step. Plain commands or an earlier milvusc may have installed it. */
export async function refreshRecord(session: Session, plan: Plan, isReady: boolean): Promise<void> {
  const describe = (current: Plan): DataRecord => {
    const record = withCommittedChanges(session, describeStart(session, current));
    return isReady ? markReady(record) : record;
  };
  if (isCurrent(plan.history?.record, describe(plan))) return;

  const write = async (): Promise<void> => {
    const current = await planOf(session.built, await readInstalled(session));
    if (current.steps.length + current.refusals.length > 0) return;
    await session.installer.records.write(describe(current));
  };
  // Whoever may only read the cluster can still ask whether it matches the program.
  const failure = await catchFailure(withLock(session, write));
  if (failure)
    session.output.error(
      `warning: couldn't update the cluster's saved state: ${failure.message}\n`,
    );
}

/** People often commit or squash a change after they've applied it. A run without steps shows which commit has it. */
function withCommittedChanges(session: Session, record: DataRecord): DataRecord {
  const { applied } = record;
  if (applied?.commit === undefined) return record;

  const [main] = listClusterFiles(session);
  const isKnown =
    !applied.hasUncommittedChanges && findCommit(session.host, main, applied.commit) === "found";
  const checkout = isKnown ? undefined : readCheckout(session);
  const isCommitted = checkout?.commit !== undefined && !checkout.hasUncommittedChanges;
  return isCommitted ? { ...record, applied: { ...checkout, time: applied.time } } : record;
}

/** Returns the plan of `destroy`, with the data that only the record knows, and the record itself. */
export async function readDestruction(
  { installer }: Session,
  command: StopCommand,
): Promise<Destruction> {
  const survey = await installer.records.survey();
  const plan = await installer.readDestruction(keepExisting(survey), command);
  const refusals = plan.refusals.length > 0 ? plan.refusals : refuseNamesake(survey);

  const { holder, isForeign } = survey;
  if (holder === undefined || isForeign || refusals.length > 0) return { ...plan, refusals };
  return {
    ...plan,
    kept: [
      ...plan.kept,
      "milvusc's saved state (which Milvus version and settings last used the data)",
    ],
    dataDeletions: addDeletion(plan.dataDeletions, holder),
  };
}

/** The record goes with the command that deletes the volumes or PVCs, if there is one. */
function addDeletion(steps: readonly Step[], { command, archive }: Holder): readonly Step[] {
  const [first, ...others] = steps;
  const isAlike =
    first?.action === "run" &&
    command.slice(0, -1).every((word, index) => word === first.command[index]);
  if (!isAlike) return [...steps, commandStep([...command, ...archive])];
  return [{ ...first, command: [...first.command, ...command.slice(-1), ...archive] }, ...others];
}

/** Records a stop, and what is installed, which need not be the program. `images` are those of Milvus' workloads. */
export async function recordInstalled(
  session: Session,
  data: OwnData,
  images: readonly string[],
): Promise<void> {
  const { installer, output } = session;
  const survey = await installer.records.survey();
  const history = await tryHistory(session);
  const previous = history ? history.record : survey.record;

  const cluster = history?.source === "workloads" ? history.last : previous?.cluster;
  if (cluster === undefined) {
    if (history === undefined) output.error(unrecordedWarning);
    return;
  }

  // This run deletes the labels, and replaces the record. The output stays, and speaks for itself.
  const newer = history?.doubt?.newer.find(
    ({ source }) => source === "record" || source === "label",
  );
  const milvus =
    newer?.version ??
    (history?.source === "record" ? cluster.milvus : chooseVersion(images, cluster, survey));
  const record = advanceRecord(previous, { ...cluster, milvus }, survey);
  const stop = { action: "stop", summary: "stop Milvus, and keep its data" } as const;
  const revisions = await beginRevision(session, survey.revisions, stop);
  await installer.records.write(
    { ...record, owned: joinOwned(data, record.owned), revisions },
    history?.outdated ?? survey.moved,
  );
}

const unrecordedWarning =
  "warning: milvusc couldn't make a plan from this checkout, so it didn't save which Milvus version last used " +
  "the data. When you start the cluster again, use the cluster file that was last applied.\n";

/** A plan needs the secrets and the chart, and `destroy` works without them. */
async function tryHistory(session: Session): Promise<Plan["history"]> {
  try {
    return (await planOf(session.built, await readInstalled(session))).history;
  } catch (error) {
    if (error instanceof Failure) return undefined;
    throw error;
  }
}

/** The images tell it best: `kubectl set image` changes no values, and one role may be ahead. */
function chooseVersion(
  images: readonly string[],
  cluster: Summary,
  { record }: Survey,
): string | undefined {
  const versions = images.flatMap((image) => readImageVersion(image) ?? []).sort(compareVersions);

  // For an image without a version, `cluster` has that of this checkout's program.
  const isRecorded = images.some((image) =>
    record?.cluster.workloads.some((workload) => workload.image === image),
  );
  return versions.at(-1) ?? (isRecorded ? record?.cluster.milvus : cluster.milvus);
}

function describeStart(session: Session, { history, difference }: Plan): DataRecord {
  if (history === undefined) throw new Error("the plan was made without the record");
  const { built, request } = session;
  const { survey, wanted, last } = history;
  const { deployment } = built.resolved;
  const { allowances, environment } = deployment;

  // A rollback or a move puts the same data into new PVCs.
  const isRefilled = request.procedure === "--rollback" || request.procedure === "--move";
  const record = advanceRecord(isRefilled ? survey.record : history.record, wanted, survey);
  const isUpgrade = last.milvus && wanted.milvus && compareVersions(last.milvus, wanted.milvus) < 0;
  // The former owner's marks go, or it could take the cluster back unasked.
  const isTakenOver = mayTakeOver(session.built, survey) && refuseNamesake(survey).length > 0;
  return {
    ...record,
    ...(survey.isReady && isUpgrade && { ready: last.milvus }),
    ...(isTakenOver && { checkout: survey.checkout?.describe() }),
    ...(hasUsers(deployment, record) && { userSecrets: listUserKeys(deployment).map(nameKey) }),
    release: lastChangeOfMeaning,
    isProduction: environment === "production" || undefined,
    mayHaveDefaultPassword: mayFollowRestore(history) || undefined,
    allows: addUses(record.allows, allowances, difference.changes, wanted),
  };
}

function markReady(record: DataRecord): DataRecord {
  return {
    ...record,
    ready: record.cluster.milvus,
    succeeded: record.applied,
    allows: closeUses(record.allows),
    mayHaveDefaultPassword: undefined,
  };
}

/** A new commit alone is no reason to write. Another path is, because the program may have moved. */
function isCurrent(stored: DataRecord | undefined, next: DataRecord): boolean {
  const [old, now] = [stored, next].map((record) =>
    JSON.parse(
      JSON.stringify({
        ...record,
        writtenBy: undefined,
        checkout: { ...record?.checkout, marks: undefined },
      }),
    ),
  );
  return isSame(old, now);
}

/** Stops `apply` if a new default would change the installed cluster. This also works without the earlier files. */

import { sideOf, sourcesOf } from "../../../review/changes/files/snapshot.ts";
import {
  changedMeaningError,
  pinsFor,
} from "../../../review/changes/migrations/changed-meanings.ts";
import type { EarlierCluster } from "../../../review/changes/migrations/pin.ts";
import {
  hasOlderDefaults,
  lastChangeOfMeaning,
} from "../../../review/changes/migrations/releases.ts";
import type { View } from "../../../view/view.ts";
import { refusalCodeOf } from "../codes/index.ts";
import type { Installed } from "../installer.ts";
import { type Plan, planOf } from "../plan.ts";
import { toView } from "../record/summary.ts";
import { planWithSecrets } from "../secrets/plan.ts";
import { findEarlierOutput } from "./guard.ts";
import { readInstalled } from "./record.ts";
import type { Session } from "./session.ts";

/** The last release that did not write `release` into the saved state. */
const lastUnrecordedRelease = "0.18.0";

/** Returns what is installed, and the plan. If the cluster needs pins, that is the only refusal of both. */
export async function readWholePlan(
  session: Session,
): Promise<{ installed: Installed; plan: Plan }> {
  const { installed, plan } = await planWithSecrets(session, await readInstalled(session));
  // A revision has stored its generated files, so no default applies to it.
  const earlier = session.restored ? undefined : await describeCluster(session, plan);
  const pins = earlier ? pinsFor(earlier, earlier.written) : [];
  if (pins.length === 0) return { installed, plan };

  const error = changedMeaningError(session.built.resolved, pins);
  const remedy = [error.why, error.help].flatMap((text) => text?.split("\n") ?? []);
  const refusals = [{ code: refusalCodeOf(error), reason: error.message, remedy }];
  return { installed: { ...installed, refusals }, plan: { ...plan, refusals } };
}

/** Returns the installed cluster, for `--fix`. Undefined if there is none. */
export async function readEarlierCluster(session: Session): Promise<EarlierCluster | undefined> {
  return await describeCluster(session, await planOf(session.built, await readInstalled(session)));
}

async function describeCluster(
  session: Session,
  { history, installedView }: Plan,
): Promise<EarlierCluster | undefined> {
  if (history?.source !== "workloads" && history?.source !== "record") return undefined;

  const { built, planned, request } = session;
  const { last, wanted, record, source } = history;
  const running = source === "workloads" ? installedView : undefined;

  // The earlier files say more about a stopped cluster than its saved state, and the build has checked them.
  const hasEarlierFiles = planned.plan.folders.some(({ outputs }) =>
    outputs.some(({ states }) => states[0]?.before !== undefined),
  );
  const assumedRelease = !running && hasEarlierFiles ? lastChangeOfMeaning : lastUnrecordedRelease;

  // A rollback is meant to change the version.
  const keepsVersion = last.milvus === wanted.milvus || request.procedure === "--rollback";
  const earlierOutput = findEarlierOutput(session);
  const isOfOldRelease =
    earlierOutput?.stamp !== undefined && hasOlderDefaults(earlierOutput.stamp);
  const cluster = {
    old: running ?? toView(last, built.view),
    release: record?.release ?? assumedRelease,
    milvusVersion: keepsVersion ? undefined : last.milvus,
    isStopped: running === undefined,
    files: isOfOldRelease ? sourcesOf(earlierOutput) : undefined,
    target: await built.snapshot.entry.load(),
    written: built.resolved,
  };

  const isEdit =
    record?.release !== lastChangeOfMeaning && (await isEditOfCurrentFiles(session, cluster));
  return isEdit ? { ...cluster, release: lastChangeOfMeaning } : cluster;
}

/**
 * Returns whether the earlier files have today's defaults, and still have all of the cluster's old behaviour. Then the
 * user has asked for that behaviour, and has now removed the statement. Plain commands save no state that shows this.
 */
async function isEditOfCurrentFiles(session: Session, cluster: EarlierCluster): Promise<boolean> {
  const files = findEarlierOutput(session);
  if (files?.stamp === undefined || hasOlderDefaults(files.stamp)) return false;
  const generated = (await sideOf(files)).value;
  if (generated === undefined) return false;

  const listPins = (old: View): readonly string[] =>
    pinsFor({ ...cluster, old, milvusVersion: undefined }, cluster.written).map(({ path }) =>
      path.flat().join(" "),
    );
  const removed = listPins(generated);
  return listPins(cluster.old).every((statement) => removed.includes(statement));
}

/**
 * Chooses the "procedure" for a change that moves data: the commands or instructions with which the user makes the
 * change and loses nothing. The data is copied if the platform can do that. Otherwise the user is told to split the
 * change in two, or to restore a backup into a new cluster.
 */

import { isKubernetes } from "../../../ir/queries.ts";
import { currentText, isSameResolved } from "../../../view/value.ts";
import type { Store, View } from "../../../view/view.ts";
import { canApply, upgradeCommand } from "../installers.ts";
import { unusedDisks } from "../kinds/data.ts";
import { seriesUpgrade } from "../kinds/versions.ts";
import { type Comparison, checksData, overriddenProjectName } from "../pair.ts";
import type { Platform, ProcedureObstacle } from "../platform.ts";
import type { Rebuild } from "../shell.ts";
import type { Step } from "../step.ts";
import { isResized, shownStore } from "../stores.ts";
import { findOutsideEdit } from "./outside.ts";
import { queueSwitch } from "./queue-switch.ts";

/** One procedure covers all stores, because Milvus must not start until all data has moved. */
export function procedureFor(
  comparison: Comparison,
  rebuild: Rebuild,
  platform: Platform,
  oldPlatform: Platform = platform,
): Step {
  const { before, after, changedStores, isOtherInstallation } = comparison;
  const queue = changedStores.find(({ kind }) => kind === "queue");
  if (queue && seriesUpgrade(comparison)) return keepQueue(queue.before, comparison);
  const switching = queueSwitch(comparison, platform);
  if (switching !== undefined) return switching;
  const move = moveFor(comparison, rebuild, platform, oldPlatform);
  const procedure = isStep(move)
    ? move
    : (mirrorInstructions(comparison) ?? backupInstructions(comparison, move));
  const dataCheckRefuses =
    changedStores.length > 0 && !isOtherInstallation && checksData(before) && checksData(after);
  const accept = dataCheckRefuses ? platform.forget?.(after) : undefined;
  return accept === undefined ? procedure : { ...procedure, accept };
}

/** The step that copies the data, within `platform` or from `oldPlatform` to it, or the reason why none can. */
export function moveFor(
  comparison: Comparison,
  rebuild: Rebuild,
  platform: Platform,
  oldPlatform: Platform = platform,
): Step | ProcedureObstacle {
  const { before, after, unknown } = comparison;
  if (unknown.length > 0) return { reason: "the files don't show where all of it is stored" };
  // A store with `disk off` loses its data when the procedure replaces its containers.
  const diskless = [...before.stores, ...after.stores].find(({ disks }) =>
    disks.some(({ kind }) => kind === "none"),
  );
  if (diskless) return { reason: `${diskless.product} has no volume` };
  const adopt = isKubernetes(before.target) ? undefined : platform.adopt;
  const move = (before.target === after.target ? platform.move : adopt)?.(comparison, rebuild);
  if (move === undefined)
    return { reason: `milvusc has no migration from ${oldPlatform.name} to ${platform.name}` };
  if (!isStep(move)) return move;

  const staysInPlace = before.target === after.target && before.folder === after.folder;
  const worksWithApply = move.script !== undefined && staysInPlace && canApply(after);
  return editsBeforeCopy(comparison) ?? findOutsideEdit(comparison) ?? { ...move, worksWithApply };
}

export function isStep(move: Step | ProcedureObstacle): move is Step {
  return !("reason" in move);
}

/** The new Milvus may have another default queue. */
function keepQueue({ product }: Store, { after }: Comparison): Step {
  return {
    title: "You can't switch message queues during an upgrade. To upgrade with the current one:",
    commands: [
      `# 1. Keep ${product} in the cluster file. If it was the default, add it to \`storage\`.`,
      `# 2. Run ${upgradeCommand(after)}.`,
    ],
  };
}

/** What the user must do first, because the copy would be useless otherwise. Undefined if there is nothing. */
function editsBeforeCopy({ before, after, kept }: Comparison): Step | undefined {
  const overridden = overriddenProjectName(before);
  // In a further checkout, the scripts take the project from the including file.
  const isOtherCheckout = after.hasWrittenProject && overridden === overriddenProjectName(after);
  if (overridden !== undefined && !isOtherCheckout)
    return inSteps(
      after,
      `${before.includer} sets the project name, so the migration would run in the wrong project.`,
      [
        `Revert the change, and build with \`target compose { project "${currentText(before.place.project)}" }\`.`,
        "Make your change again.",
      ],
    );
  if (!isSameResolved(before.milvus, after.milvus))
    return inSteps(
      after,
      "You can't migrate data and upgrade Milvus at once, because each needs its own rollback.",
      [
        `Migrate the data while still on \`milvus ${before.milvus.text}\`.`,
        canApply(after)
          ? `Change the version, and run ${upgradeCommand(after)}.`
          : `Run ${upgradeCommand(after)}.`,
      ],
    );
  const store = kept.find(
    (one) => !isSameResolved(one.before.identity, one.after.identity),
  )?.before;
  return (
    store && {
      title: `${store.product} would reject its existing data under a different cluster name. To avoid that:`,
      commands: [
        `# 1. Keep its original name with \`storage ${store.product}(${store.members}) { cluster-name ` +
          `${before.cluster} }\`.`,
        "# 2. Build again. If data still needs to be migrated, milvusc will print the commands.",
      ],
    }
  );
}

export function inSteps(after: View, why: string, steps: readonly string[]): Step {
  const command = canApply(after)
    ? "run `milvusc apply`, and add `--move` if the step migrates data"
    : "run `milvusc build`, which says how to apply the step";
  return {
    title: `${why} Make this change in two steps. After each edit, ${command}:`,
    commands: steps.map((step, index) => `# ${index + 1}. ${step}`),
  };
}

/**
 * How to copy the objects to another server or bucket, if nothing else moves. The prefix must stay, because Milvus'
 * metadata has it in the path of each object.
 */
function mirrorInstructions({
  changedStores,
  kept,
  unknown,
  isOtherInstallation,
}: Comparison): Step | undefined {
  const [store, ...more] = [...changedStores, ...unknown];
  if (store?.kind !== "objects" || more.length > 0 || isOtherInstallation) return undefined;
  const { before, after } = store;
  const isReachable = after.placement === "external" && before.placement !== "inside";
  const isOnlyChange = unknown.length === 0 && kept.flatMap(unusedDisks).length === 0;
  if (!isReachable || !isOnlyChange || !isSameResolved(before.names.prefix, after.names.prefix))
    return undefined;
  return {
    title:
      "Only the files in the object store need to move. Copy them yourself while Milvus is stopped:",
    commands: [
      "# 1. Stop Milvus, but leave its data stores running.",
      `# 2. Copy everything from ${shownStore(before, after)} to ${shownStore(after, before)}.`,
      "#    `milvusc explain moving-data` shows how, with `mc mirror`.",
      '# 3. Add `allow data-left-behind "REASON"` to the cluster, with a new reason, and build again.',
      "# 4. If the build prints a command for confirming copied data, run it. Then apply the new files.",
    ],
  };
}

/**
 * The commands after which the emitted data check lets Milvus start with other stores than it has recorded. The command
 * that gives up data comes last.
 */
export function consentsFor(
  { after, changedStores }: Comparison,
  platform: Platform,
): readonly Step[] {
  const accept = changedStores.length > 0 ? platform.forget?.(after) : undefined;
  const afresh = platform.allowEmptyStart?.(after);
  const copied =
    "milvusc's startup data check won't let Milvus start with different data stores. If you've copied the data, " +
    "run this so that it checks the new ones:";
  const empty =
    "To start with no data, run this instead. If one data store still has the old data, " +
    "the data check will stop Milvus from starting, and its log will tell you what to do:";
  return [
    ...(accept === undefined ? [] : [{ title: copied, commands: [accept] }]),
    ...(afresh === undefined ? [] : [{ title: empty, commands: [afresh] }]),
  ];
}

function backupInstructions(
  { before, after, changedStores }: Comparison,
  declined: ProcedureObstacle,
): Step {
  const { cluster } = before;
  const resized = changedStores.find((one) =>
    isResized(one.before, one.after, before, after),
  )?.after;
  const why = resized
    ? `There's no safe way to change the number of replicas of an existing ${resized.product} that ` +
      "a Helm chart installed."
    : `This data can't be copied directly, because ${declined.reason}.`;
  const page =
    before.target === after.target && before.mode === after.mode ? "backups" : "moving-data";
  return {
    title: `${why} Instead, use a backup to move the collections into a new cluster:`,
    commands: [
      `# 1. Revert the change. If cluster "${cluster}" doesn't back up to S3 yet, set that up first ` +
        "(see `milvusc explain backups`).",
      "# 2. Stop all writes, and make a backup.",
      `# 3. Create a new cluster with your change, and restore the backup into it (see \`milvusc explain ${page}\`).`,
    ],
  };
}

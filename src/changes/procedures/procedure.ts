/** Chooses how to make a change that moves data: by copying, in two steps, or with a backup. */
import { type Comparison, checksData } from "../pair.ts";
import type { Platform, Procedure } from "../platform.ts";
import type { Rebuild } from "../shell.ts";
import { isSameToday } from "../stores.ts";
import { queueSwitch } from "./queue-switch.ts";

/** One procedure covers all stores, because Milvus must not start until all data has moved. */
export function procedureFor(
  comparison: Comparison,
  rebuild: Rebuild,
  platform: Platform,
): Procedure {
  const { before, after, stores, isElsewhere } = comparison;
  const switching = queueSwitch(comparison, platform);
  if (switching !== undefined) return switching;
  const moving = isCopyable(comparison) ? platform.move?.(comparison, rebuild) : undefined;
  const procedure = moving ? (obstacle(comparison) ?? moving) : withBackup(before.cluster);
  const isRefused = stores.length > 0 && !isElsewhere && checksData(before) && checksData(after);
  const accept = isRefused ? platform.accept?.(after) : undefined;
  return accept === undefined ? procedure : { ...procedure, accept };
}

/** A store with `disk off` loses its data when the procedure replaces its containers. */
function isCopyable({ before, after, unknown }: Comparison): boolean {
  const disks = [...before.stores, ...after.stores].flatMap((store) => store.disks);
  return (
    before.target === after.target &&
    unknown.length === 0 &&
    disks.every(({ kind }) => kind !== "none")
  );
}

/** What would make a copy useless, although all files can be copied. */
function obstacle({ before, after, kept }: Comparison): Procedure | undefined {
  if (!isSameToday(before.milvus, after.milvus))
    return inSteps("An upgrade needs its own way back.", [
      `Move the data with \`milvus ${before.milvus.text}\`.`,
      "Change the version as `milvusc upgrade` says.",
    ]);
  const store = kept.find((one) => !isSameToday(one.before.identity, one.after.identity))?.before;
  return (
    store && {
      title: `${store.product} would refuse its data under another cluster name:`,
      commands: [
        `# 1. Keep its first name: \`storage ${store.product}(${store.members}) { cluster-name ${before.cluster} }\`.`,
        "# 2. Build again. If data must still move, milvusc then prints the commands.",
      ],
    }
  );
}

export function inSteps(why: string, steps: readonly string[]): Procedure {
  return {
    title: `${why} Make this change in two steps, and run the commands that milvusc prints for each:`,
    commands: steps.map((step, index) => `# ${index + 1}. ${step}`),
  };
}

function withBackup(cluster: string): Procedure {
  return {
    title:
      "This data cannot be copied directly. Move the collections into a new cluster with a backup:",
    commands: [
      `# 1. Undo the change. If ${cluster} has no \`backup\`, add one and apply it: \`milvusc explain backup\`.`,
      "# 2. Stop all writes, and make a backup.",
      "# 3. Restore it into a new cluster that has your change. docs/backups.md has the steps.",
    ],
  };
}

/**
 * Finds the changes after which Milvus would not find its data, mostly because it looks in another store, folder or
 * volume. Milvus has three stores: one for metadata (etcd), one for objects (such as MinIO), and a message queue.
 */

import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import type { IrPath } from "../../../ir/origins.ts";
import { changedNames, isDiskOff, isSameDisk } from "../../../view/compare-stores.ts";
import { isSameResolved } from "../../../view/value.ts";
import {
  type Disk,
  type Store,
  unreadClausesOf,
  type View,
  type Workload,
} from "../../../view/view.ts";
import { upgradeCommand } from "../installers.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison, StoreChange } from "../pair.ts";
import { ignoresNewQueue, switchTarget } from "../procedures/queue-switch.ts";
import { quoteObject, quoteSubjects } from "../sentences.ts";
import { contentsOf } from "../stores.ts";
import { allData, dataOf, labelOf, topic } from "../subject.ts";
import { changedVariables } from "../variables.ts";
import { resizingRisk } from "./members.ts";
import { describeMove, onlyInContainer } from "./moves.ts";
import { describeReplacement } from "./outage.ts";
import { explainIgnoredTenant } from "./pulsar-tenant.ts";
import { valuesThatKeepQueue } from "./queue-values.ts";
import { describeValues } from "./restart-values.ts";
import { describeUnusedDisk, hasOtherBacking } from "./unused-disk.ts";
import { seriesUpgrade, versionOf } from "./versions.ts";
import { reboundClaims } from "./volumes.ts";

const keyPrefixesByStore: Readonly<Record<StoreChange["kind"], readonly IrPath[]>> = {
  metadata: [["configuration", "etcd."]],
  objects: [["configuration", "minio."]],
  queue: [
    ["configuration", "msgChannel."],
    ["configuration", "pulsar."],
  ],
};

/** Reports that the `wanted` store is replaced by another. `more` adds to the fields of the result. */
function findMovedStores(
  comparison: Comparison,
  wanted: StoreChange["kind"],
  more: (change: StoreChange) => Partial<FoundChange> = () => ({}),
): readonly FoundChange[] {
  const found = comparison.changedStores.filter(({ kind }) => kind === wanted);
  return found.map((change) => {
    const { kind, before, after } = change;
    const isSameStore = before.product === after.product && before.members === after.members;
    const why = isDiskOff(before) ? onlyInContainer : resizingRisk(change, comparison);
    const [name = ""] = changedNames(before, after);
    return {
      subjects: topic(contentsOf(before)),
      message: describeMove(change, comparison),
      causes: [
        ...(isSameStore
          ? [["externals", after.product, ""] as const, ...keyPrefixesByStore[kind]]
          : []),
        ["dependencies", kind, "members"],
        ["dependencies", kind],
        ["mode"],
      ] as const,
      at: after.names[name]?.at ?? after.at,
      store: after.product,
      ...more(change),
      ...(why !== undefined && { why }),
    };
  });
}

/** The statement that declares a store, such as `storage kafka(3)`. */
function statementOf({ product, members }: Store): string {
  return `storage ${product}${members > 1 ? `(${members})` : ""}`;
}

const movedMetadata = defineChange({
  code: "moved-metadata",
  rank: "data",
  summary: "Milvus switches to a different metadata store",
  why:
    "The new location is empty, so Milvus will show no collections, and later it will delete " +
    "your old collections' files from the object store.",
  help: "Revert the change, or copy the metadata to the new location first.",
  source:
    "measured: milvusc explain verification; milvus-io/milvus internal/datacoord/garbage_collector.go",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; storage etcd(3) >",
  },
  find: (comparison) =>
    findMovedStores(comparison, "metadata", () => {
      // Since Milvus 2.4, the garbage collector scans for orphaned files less often.
      const isWeekly = isAtLeast(versionOf(comparison.after) ?? "2.4.0", "2.4.0");
      return {
        why:
          "The new location is empty, so Milvus will start with no collections, and after " +
          `${isWeekly ? "a week" : "an hour"} it will start deleting your old collections' files ` +
          "from the object store. If you revert before then, you'll get everything back.",
      };
    }),
});

const movedObjects = defineChange({
  code: "moved-objects",
  rank: "data",
  summary: "Milvus switches to a different object store, bucket or prefix",
  why:
    "The files will stay in the old location, so Milvus won't be able to load your collections. " +
    "If you revert before Milvus writes new data, you'll get everything back.",
  help: "Revert the change, or copy the objects to the new location first.",
  source: "measured: milvusc explain verification; milvus-io/milvus#45267",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; storage woodpecker, minio(4) { sync on; heal on } >",
  },
  find: (comparison) => findMovedStores(comparison, "objects"),
});

const movedQueue = defineChange({
  code: "moved-queue",
  rank: "data",
  summary: "Milvus switches to a different message queue",
  why:
    "Milvus won't be able to resume from its position in the old queue, so collections won't load and " +
    "unflushed rows will be missing. Reverting the change brings them back.",
  help: "Keep the old message queue, or copy the collections into a new cluster.",
  source: "measured: milvusc explain verification; milvus-io/milvus#26002, #43181, #45286",
  example: {
    target: "compose",
    before: "standalone < milvus 2.5.27; storage rocksmq >",
    after: "standalone < milvus 2.5.27; storage kafka >",
  },
  find: (comparison) =>
    findMovedStores(comparison, "queue", ({ before, after }) => {
      const tenant = explainIgnoredTenant(comparison, changedNames(before, after));
      if (tenant !== undefined) return tenant;
      if (before.product === "rocksmq" && comparison.after.mode === "distributed")
        return {
          help: "RocksMQ only works with a standalone instance, so copy the collections into a new cluster instead.",
        };
      const otherwise =
        switchTarget(comparison) === undefined
          ? "copy the collections into a new cluster"
          : "tell the running Milvus to switch queues before you make this change (for the steps, " +
            "run `milvusc explain moving-data`)";
      const values = valuesThatKeepQueue(comparison, before, after);
      const help = `${values ?? "Keep the old message queue"}, or ${otherwise}.`;
      const stored = ignoresNewQueue(comparison)
        ? {
            why:
              "This version of Milvus saves its queue type in etcd and ignores the new setting, " +
              `so it will still try to use ${before.product}. Reverting the change brings everything back.`,
            help,
          }
        : values !== undefined && { help };
      if (before.placement === "external" || statementOf(before) === statementOf(after))
        return { ...stored };
      const keep = `Keep the old queue by setting \`${statementOf(before)}\` in the cluster file`;
      // The default queue differs between release series.
      const upgrade = seriesUpgrade(comparison);
      const helpForProgram = upgrade
        ? `${keep}, because the default depends on the Milvus version. Then run ${upgradeCommand(comparison.after)}.`
        : `${keep}, or ${otherwise}.`;
      return { ...stored, helpForProgram };
    }),
});

const reboundVolume = {
  why:
    "Docker can't modify an existing volume. Compose will either keep the old one, " +
    "or offer to delete it along with its data.",
  help: "Declare the new volume under a different key in `volumes`, and copy the data there.",
};

const movedVolume = defineChange({
  code: "moved-volume",
  rank: "data",
  summary: "a data store switches to a different folder or volume",
  why:
    "The data store will start empty. The data will stay in the old folder or volume, " +
    "and reverting the change brings it back.",
  help: "Keep the old location, or copy the data first.",
  acceptance: "Once the new location has your data,",
  source: "docs.docker.com/engine/storage/volumes",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: 'standalone < milvus 2.6.27; target compose { data etcd "./etcd" } >',
  },
  find(comparison) {
    const { before, after, kept, isOtherInstallation } = comparison;
    if (isOtherInstallation) return [];
    const [from, to] = [versionOf(before), versionOf(after)];
    // Another Milvus version can switch a store to a different chart, and so to a new volume.
    const isUpgrade = after.chart !== undefined && from !== to;
    const helpForProgram = `To see what to add so that the volume is kept, run ${upgradeCommand(after)}.`;
    const found = kept.flatMap((store) =>
      unusedDisks(store).map((disk): FoundChange => {
        const { product, disks } = store.after;
        const now = disks.find(({ workload }) => workload === disk.workload) ?? disks[0];
        const isRebound = now !== undefined && hasOtherBacking(disk, now);
        return {
          subjects: dataOf(disk.workload),
          message: describeUnusedDisk(disk, now),
          causes: [
            ...(isRebound ? [["targets", after.target, "volume-options:"] as const] : []),
            ["targets", after.target, `data:${product}`],
            ["targets", after.target, "data:"],
            ["components", product, "volumes"],
            ...(isUpgrade ? [["milvusVersion"] as const] : []),
          ],
          at: now?.source.at ?? store.after.at,
          ...(isUpgrade ? { helpForProgram } : {}),
          ...(isRebound && reboundVolume),
          store: product,
        };
      }),
    );
    // Woodpecker's log moves with the object store, whose own change already reports that.
    const movesObjects = comparison.changedStores.some(({ kind }) => kind === "objects");
    const staying = kept.filter((store) => !movesObjects || store.after.product !== "woodpecker");
    // Several stores embedded in Milvus share its volume, which is reported only once.
    return uniqueBy(
      [...found, ...staying.flatMap(addedDataFolders), ...reboundClaims(comparison)],
      (change) => labelOf(change) + change.message,
    );
  },
});

/** Finds added data folders, such as one for etcd's log. The store no longer looks for that data in the old folder. */
function addedDataFolders(store: StoreChange): readonly FoundChange[] {
  const { kind, before, after } = store;
  if (unusedDisks(store).length > 0) return [];
  return after.disks
    .filter((disk) => !before.disks.some((other) => isSameDisk(disk, other)))
    .map(({ workload, path }) => ({
      subjects: dataOf(workload),
      message: `${quoteObject(workload)} will look for part of its data in a new folder, ${path}`,
      causes: [
        ["components", after.product, "variables", ""],
        ["dependencies", kind],
      ],
      at: after.at,
      store: after.product,
    }));
}

/** The disks with data that the new files do not give to the store. */
export function unusedDisks({ before, after }: StoreChange): readonly Disk[] {
  // Nothing moves data back out of its subfolder.
  const isKept = (disk: Disk): boolean =>
    after.disks.some(
      (other) => isSameDisk(disk, other) && (other.isInSubfolder || !disk.isInSubfolder),
    );
  return before.disks.filter((disk) => disk.kind !== "none" && !isKept(disk));
}

export const recreatedStore = defineChange({
  code: "recreated-store",
  rank: "data",
  summary: "the container of a data store without a volume is recreated",
  why: "The data only exists inside the container. Once the container is replaced, the data can't be recovered.",
  help:
    "Make a backup before you apply this change. To keep data in the future, " +
    "give the data store a persistent volume.",
  source: "measured: milvusc explain verification",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27; storage etcd { disk off } >",
    after: "standalone < milvus 2.6.27; storage etcd { disk off; memory 2Gi } >",
  },
  find: ({ kept, components }) =>
    kept.flatMap(({ kind, before, after }) => {
      const temporary = before.disks.filter((disk) => disk.kind === "none");
      const losesData = ({ name, partOf, mounts }: Workload): boolean =>
        temporary.some(({ workload, path }) =>
          partOf === undefined
            ? workload === name
            : workload === partOf && mounts.some((mount) => path.startsWith(mount.path)),
        );
      const change = components.find(({ replaced }) => replaced.some(losesData));
      if (change === undefined) return [];
      const { subjects, causes, changedLabels } = describeReplacement(change);
      return {
        subjects: topic(contentsOf(before)),
        message:
          `${quoteSubjects(subjects)} has no volume, so it will lose its data when this change ` +
          `recreates it${describeValues(change).details}`,
        changedLabels,
        causes: [...causes, ["dependencies", kind]],
        at: after.at,
        store: after.product,
      };
    }),
});

const changedKey = defineChange({
  code: "changed-key",
  rank: "data",
  summary: "MinIO's encryption key is changed or removed",
  why: "Objects that were encrypted with the old key can't be read without it.",
  help: "Revert this change, so that MinIO keeps its old key.",
  source: "minio/minio, MINIO_KMS_SECRET_KEY",
  example: {
    target: "compose",
    before:
      "standalone < milvus 2.6.27; storage minio { variables { MINIO_KMS_SECRET_KEY env KEY } } >",
    after: "standalone < milvus 2.6.27 >",
  },
  find: (comparison) =>
    comparison.kept.flatMap(({ kind, before, after }) => {
      const name = "MINIO_KMS_SECRET_KEY";
      const keyOf = (store: Store, { workloads }: View) =>
        workloads.find((one) => store.workloads.includes(one.name))?.variables.get(name)?.value;
      const [old, now] = [keyOf(before, comparison.before), keyOf(after, comparison.after)];
      if (kind !== "objects" || old === undefined || isSameResolved(old, now)) return [];
      const causes = [["dependencies", kind]] as const;
      return {
        subjects: topic(kind),
        message: `MinIO's encryption key, ${name}, will ${now === undefined ? "be removed" : "change"}`,
        causes,
        at: now?.at,
        store: after.product,
      };
    }),
});

/**
 * Variables that start or stop deciding where the data is, although their values here lead to the same location.
 * `isUnknown` selects either those that a missing `.env` may set, or the others.
 */
export function findDecidingVariables(
  comparison: Comparison,
  isUnknown: boolean,
): readonly FoundChange[] {
  const { after, changedStores, kept, isOtherInstallation } = comparison;
  if (isOtherInstallation || changedStores.length > 0 || kept.flatMap(unusedDisks).length > 0)
    return [];
  const causes = [
    ["targets", after.target, ""],
    ["configuration", ""],
  ] as const;
  return changedVariables(comparison)
    .filter((one) => one.isUnknown === isUnknown)
    .map(({ name, message }) => ({ subjects: topic(`variable ${name}`), message, causes }));
}

export const unknownData = defineChange({
  code: "unknown-data",
  rank: "data",
  isUnproven: true,
  summary: "milvusc can't tell from the files where the data is",
  why: "milvusc can't rule out that this change leaves data behind.",
  help:
    "Provide the missing file or value and run this command again, " +
    "or check for yourself that Milvus's data stays where it is.",
  source: "milvusc explain changes",
  example: {
    target: "compose",
    before: "services: { milvus: { image: milvusdb/milvus:v2.6.27, env_file: milvus.env } }",
    after: "services: { milvus: { image: milvusdb/milvus:v2.6.27 } }",
  },
  find: (comparison) => [
    ...comparison.unknown.map(
      ({ kind, before, after }): FoundChange => ({
        subjects: topic(contentsOf(before)),
        message:
          `milvusc can't tell where Milvus stores its ${contentsOf(before)}, ` +
          `because ${listed([...new Set([before, after].flatMap(unreadClausesOf))])}`,
        causes: [["dependencies", kind]],
        at: after.unread[0]?.at,
        store: after.product,
      }),
    ),
    ...findDecidingVariables(comparison, true).map((one) => ({
      ...one,
      subjects: allData,
      message: `${one.message}, and the .env file that may set it isn't in this checkout`,
      help: "Keep the environment variable, or run `milvusc diff` on the host that has the .env file.",
    })),
  ],
});

export const dataChanges = [
  movedMetadata,
  movedObjects,
  movedQueue,
  movedVolume,
  recreatedStore,
  changedKey,
  unknownData,
];

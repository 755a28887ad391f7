/**
 * Finds the changes after which Milvus would not find its data, mostly because it looks in another store, folder or
 * volume. Milvus has three stores: one for metadata (etcd), one for objects (such as MinIO), and a message queue.
 */

import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { isAtLeast } from "../../../compiler/catalog/version.ts";
import type { IrPath } from "../../../compiler/model/origins.ts";
import {
  type Disk,
  type Store,
  unreadClausesOf,
  type View,
  type Workload,
} from "../../../compiler/read/view.ts";
import { upgradeCommand } from "../installers.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison, StoreChange } from "../pair.ts";
import { ignoresNewQueue, switchTarget } from "../procedures/queue-switch.ts";
import {
  changedNames,
  contentsOf,
  isSameDisk,
  isSameResolved,
  shownStore,
  shownValue,
  withoutFileValues,
} from "../stores.ts";
import { changedVariables } from "../variables.ts";
import { resizingRisk } from "./members.ts";
import { describeReplacement } from "./outage.ts";
import { explainIgnoredTenant } from "./pulsar-tenant.ts";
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
    const why = resizingRisk(change, comparison);
    const [name = ""] = changedNames(before, after);
    return {
      object: contentsOf(before),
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

function describeMove(change: StoreChange, comparison: Comparison): string {
  const before = withoutFileValues(change.before, comparison.before);
  const after = withoutFileValues(change.after, comparison.after);
  const [old, now] = [shownStore(before, after), shownStore(after, before)];

  const isChangeHidden =
    old === now &&
    shownStore(change.before, change.after) !== shownStore(change.after, change.before);
  return isChangeHidden ? `${old} changes with a value of an env_file` : `${old} becomes ${now}`;
}

/** The statement that declares a store, such as `storage kafka(3)`. */
function statementOf({ product, members }: Store): string {
  return `storage ${product}${members > 1 ? `(${members})` : ""}`;
}

const movedMetadata = defineChange({
  code: "moved-metadata",
  rank: "data",
  summary: "Milvus gets another metadata store",
  why: "The new store is empty: Milvus would show no collections, and later delete the files of the old ones.",
  help: "Copy the metadata first.",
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
          `The new store is empty: Milvus would show no collections, and after ${isWeekly ? "a week" : "an hour"} it ` +
          "would start deleting their files. Until then, undoing the change brings everything back.",
      };
    }),
});

const movedObjects = defineChange({
  code: "moved-objects",
  rank: "data",
  summary: "Milvus gets another object store, bucket or prefix",
  why:
    "The files of the collections stay in the old location, so Milvus cannot load them. Until Milvus has written new " +
    "data, undoing the change brings everything back.",
  help: "Copy the objects first.",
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
  summary: "Milvus gets another message queue",
  why:
    "Milvus cannot resume from its old queue position: collections do not load, and unflushed rows are missing. " +
    "Undoing the change brings them back.",
  help: "Keep the queue, or copy the collections.",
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
          help: "RocksMQ exists only in a standalone. Copy the collections into a new cluster.",
        };
      const otherwise =
        switchTarget(comparison) === undefined
          ? "copy the collections into a new cluster"
          : "first let Milvus switch its queue with `POST /management/wal/alter`";
      const stored = ignoresNewQueue(comparison) && {
        why:
          "This Milvus keeps the kind of its queue in etcd and ignores the new setting, so it would still use " +
          `${before.product}. Undoing the change brings everything back.`,
        help: `Keep the queue, or ${otherwise}.`,
      };
      if (before.placement === "external" || statementOf(before) === statementOf(after))
        return { ...stored };
      const keep = `Keep the old queue with \`${statementOf(before)}\``;
      // The default queue differs between release series.
      const upgrade = seriesUpgrade(comparison);
      const helpForProgram = upgrade
        ? `${keep}. Then run ${upgradeCommand(comparison.after)}.`
        : `${keep}, or ${otherwise}.`;
      return { ...stored, helpForProgram };
    }),
});

const reboundVolume = {
  why: "Docker cannot change a volume. Compose keeps the old one, or offers to delete it with its data.",
  help: "Declare the new volume under another key, and move the data there.",
};

const movedVolume = defineChange({
  code: "moved-volume",
  rank: "data",
  summary: "a store gets another folder or volume",
  why: "The store starts empty. The data stays in the old folder or volume, and undoing the change brings it back.",
  help: "Copy the data first, or keep the old location. If the new one already has your data, accept the change.",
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
    const helpForProgram = `${upgradeCommand(after)} shows the edit that keeps the volume.`;
    const found = kept.flatMap((store) =>
      unusedDisks(store).map((disk): FoundChange => {
        const { product, disks } = store.after;
        const now = disks.find(({ workload }) => workload === disk.workload) ?? disks[0];
        const below = disk.below !== "" && disk.below !== now?.below ? `/${disk.below}` : "";
        const isRebound = now?.source.text === disk.source.text && now.backing !== disk.backing;
        const fate = isRebound ? "gets another driver or device" : "is no longer used";
        return {
          object: `data of ${disk.workload}`,
          message: `the ${disk.kind} ${shownValue(disk.source, now?.source)}${below} ${fate}`,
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
    // Several stores embedded in Milvus share its volume, which is reported only once.
    return uniqueBy(
      [...found, ...kept.flatMap(addedDataFolders), ...reboundClaims(comparison)],
      ({ object, message }) => object + message,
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
      object: `data of ${workload}`,
      message: `a part of it is now expected in ${path}`,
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
  summary: "a store without a disk gets a new container",
  why: "The data is only in the container, and is deleted with it. Undoing the change does not bring it back.",
  help: "Make a backup first, and give the store a disk.",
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
      const { object, message, causes, changedLabels } = describeReplacement(change);
      return {
        object: contentsOf(before),
        message: `${object} has no disk and is recreated (${message})`,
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
  summary: "the key with which MinIO encrypts objects is changed or removed",
  why: "Objects that were encrypted with the old key cannot be read without it.",
  help: "Keep the key.",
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
        object: kind,
        message: `${name} changes`,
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
    .map(({ name, message }) => ({ object: `variable ${name}`, message, causes }));
}

export const unknownData = defineChange({
  code: "unknown-data",
  rank: "data",
  summary: "the files do not tell where the data is",
  why: "The change may leave data behind, and milvusc cannot rule that out.",
  help: "Make the files readable, or check yourself that the data stays where it is.",
  source: "milvusc explain changes",
  example: {
    target: "compose",
    before: "services: { milvus: { image: milvusdb/milvus:v2.6.27, env_file: milvus.env } }",
    after: "services: { milvus: { image: milvusdb/milvus:v2.6.27 } }",
  },
  find: (comparison) => [
    ...comparison.unknown.map(
      ({ kind, before, after }): FoundChange => ({
        object: contentsOf(before),
        message: `the location is unknown, because ${listed([...new Set([before, after].flatMap(unreadClausesOf))])}`,
        causes: [["dependencies", kind]],
        at: after.unread[0]?.at,
        store: after.product,
      }),
    ),
    ...findDecidingVariables(comparison, true).map((one) => ({
      ...one,
      object: "all data",
      message: `${one.object} ${one.message}, and the .env that may set it is not here`,
      help: "Keep the environment variable, or run `diff` on the host that has .env.",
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

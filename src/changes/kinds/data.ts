/** Changes after which Milvus does not find its data. */
import { isAtLeast } from "../../catalog/version.ts";
import type { IrPath } from "../../model/origins.ts";
import {
  type Comparison,
  checksData,
  holdsData,
  type Store,
  type StoreChange,
} from "../comparison.ts";
import { defineChange, type Found } from "../kind.ts";
import { settingsOf } from "./causes.ts";

const keysOf: Readonly<Record<StoreChange["kind"], readonly IrPath[]>> = {
  metadata: [["configuration", "etcd."]],
  objects: [["configuration", "minio."]],
  queue: [
    ["configuration", "msgChannel."],
    ["configuration", "pulsar."],
  ],
};

function findStores(
  { stores, before: old }: Comparison,
  wanted: StoreChange["kind"],
  more: (change: StoreChange) => Partial<Found> = () => ({}),
): readonly Found[] {
  const found = stores.filter(({ kind }) => kind === wanted);
  return found.map((change) => {
    const { kind, before, after } = change;
    const isSameStore = before.product === after.product && before.members === after.members;
    return {
      object: kind === "queue" ? "messages" : kind,
      message: `${before.text} becomes ${after.text}`,
      causes: [
        ...(isSameStore ? [["externals", after.product, ""] as const, ...keysOf[kind]] : []),
        ["dependencies", kind, "members"],
        ["dependencies", kind],
        ["mode"],
      ] as const,
      store: after.product,
      ...(checksData(old)
        ? {
            note: "A safeguard keeps Milvus from starting; after you `allow` the change, `build` shows how to lift it.",
          }
        : {}),
      ...more(change),
    };
  });
}

/** The statement that declares a store, such as `storage kafka(3)`. */
function statementOf({ product, members = 1 }: Store): string {
  return `storage ${product}${members > 1 ? `(${members})` : ""}`;
}

const movedMetadata = defineChange({
  code: "moved-metadata",
  rank: "data",
  summary: "Milvus gets another metadata store",
  why: "The new store is empty: Milvus would show no collections, and later delete the files of the old ones.",
  help: "Copy the metadata first.",
  source: "measured: test/live/README.md; milvus-io/milvus internal/datacoord/garbage_collector.go",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; storage etcd(3) >",
  },
  find: (comparison) =>
    findStores(comparison, "metadata", () => {
      // Since Milvus 2.4, the garbage collector scans for orphaned files less often.
      const isLate = isAtLeast(comparison.after.emitted.milvusVersion || "2.4.0", "2.4.0");
      return {
        why:
          `The new store is empty: Milvus would show no collections, and after ${isLate ? "a week" : "an hour"} it ` +
          "would start deleting their files. Until then, undoing the change brings everything back.",
      };
    }),
});

const movedObjects = defineChange({
  code: "moved-objects",
  rank: "data",
  summary: "Milvus gets another object store, bucket or prefix",
  why:
    "The files of the collections stay in the old place, so Milvus cannot load them. Until Milvus has written new " +
    "data, undoing the change brings everything back.",
  help: "Copy the objects first.",
  source: "measured: test/live/README.md; milvus-io/milvus#45267",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; storage minio(4) >",
  },
  find: (comparison) => findStores(comparison, "objects"),
});

/** Detects a queue change from `MQ_TYPE`, for files from older milvusc releases that have no `Data:` line. */
function queueWithoutLine({ before, after, isElsewhere }: Comparison): readonly Found[] {
  if (isElsewhere || before.emitted.data !== undefined) return [];
  const old = settingsOf(before, /MQ_TYPE/);
  const now = settingsOf(after, /MQ_TYPE/);
  if (old === now) return [];
  const causes = [["dependencies", "queue"], ["mode"]] as const;
  return [{ object: "messages", message: `${old} becomes ${now}`, causes, store: now }];
}

const movedQueue = defineChange({
  code: "moved-queue",
  rank: "data",
  summary: "Milvus gets another message queue",
  why:
    "Milvus cannot resume from its old queue position: collections do not load, and unflushed rows are missing. " +
    "Undoing the change brings them back.",
  help: "Keep the queue, or copy the collections.",
  source: "measured: test/live/README.md; milvus-io/milvus#26002, #43181",
  example: {
    target: "compose",
    before: "standalone < milvus 2.5.27; storage rocksmq >",
    after: "standalone < milvus 2.5.27; storage kafka >",
  },
  find: (comparison) => [
    ...queueWithoutLine(comparison),
    ...findStores(comparison, "queue", ({ before }) => {
      const isCluster = comparison.after.workloads.some(({ component }) => component === "proxy");
      return before.product === "rocksmq" && isCluster
        ? { help: "RocksMQ exists only in a standalone. Copy the collections into a new cluster." }
        : {
            help: `Keep the old queue with \`${statementOf(before)}\`, or copy the collections into a new cluster.`,
          };
    }),
  ],
});

const movedVolume = defineChange({
  code: "moved-volume",
  rank: "data",
  summary: "a store gets another folder or volume",
  why: "The store starts empty. The data stays in the old folder or volume, and undoing the change brings it back.",
  help: "Copy the data first, or keep the old folder or volume.",
  source: "docs.docker.com/engine/storage/volumes",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: 'standalone < milvus 2.6.27; target compose { data etcd "./etcd" } >',
  },
  find({ before, after, stores, isElsewhere }) {
    if (isElsewhere) return [];
    const [from, to] = [before.emitted.milvusVersion, after.emitted.milvusVersion];
    // With Helm, changing the Milvus version can switch a store to a different chart, and so to a new volume.
    const isUpgrade = after.emitted.target === "helm" && from !== to;
    const help = `Write \`milvus ${from}\` again. \`milvusc upgrade FILE --to ${to}\` keeps the volume.`;
    const explained = new Set(stores.map((one) => one.before.product));
    return before.workloads
      .filter(({ isTask }) => isTask !== true)
      .filter(({ component }) => holdsData(component, before) && !explained.has(component))
      .filter(({ component }) => component !== "standalone" || stores.length === 0)
      .flatMap(({ name, component, volumes }) => {
        const now = after.workloads.filter((one) => one.component === component);
        return Object.entries(volumes)
          .filter(
            ([path, volume]) => volume !== "" && !now.some((one) => one.volumes[path] === volume),
          )
          .map(([, volume]) => ({
            object: `data of ${name}`,
            message: `the ${/^[./~]/.test(volume) ? "folder" : "volume"} ${volume} is no longer used`,
            causes: [
              ["targets", "compose", "data:"],
              ["components", component, "volumes"],
              ...(isUpgrade ? [["milvusVersion"] as const] : []),
            ] as const,
            ...(isUpgrade ? { help } : {}),
            store: component,
          }));
      });
  },
});

const renamedCluster = defineChange({
  code: "renamed-cluster",
  rank: "data",
  summary: "the cluster starts under another project, namespace or release",
  why: "The new files start a second, empty cluster under the new name. The old one keeps running, with the data.",
  help: "Keep the old name.",
  source: "measured: test/live/README.md",
  example: {
    target: "compose",
    before: "cluster a standalone < milvus 2.6.27 >",
    after: "cluster b standalone < milvus 2.6.27 >",
  },
  find({ before, after, isElsewhere }) {
    if (!isElsewhere) return [];
    const { target } = after.emitted;
    const word = { compose: "project", k8s: "namespace" }[target] ?? "release";
    const message = `${word} ${before.place} becomes ${after.place}`;
    const help = `Keep the old name with \`target compose { project "${before.place}" }\`.`;
    const causes = [["targets", target, ""], []] as const;
    return [{ object: "all data", message, causes, ...(target === "compose" && { help }) }];
  },
});

export const dataChanges = [movedMetadata, movedObjects, movedQueue, movedVolume, renamedCluster];

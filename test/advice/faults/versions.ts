/** Faults in combinations with the Milvus version. */
import type { Fault } from "./fault.ts";
import {
  added,
  dependencyOf,
  has,
  isDistributed,
  isProduction,
  isVersion,
  isWritten,
  left,
  milvusOf,
  own,
  roleSetting,
  type Subject,
  said,
  stored,
  storeSetting,
} from "./subject.ts";

/** Whether the program names images, which contain the version, too. */
function hasOwnImages(subject: Subject): boolean {
  return milvusOf(subject).some(({ name }) => isWritten(subject, ["components", name, "image"]));
}

/** Additional findings if a store is replaced by another product. */
const replacedStore = {
  "unused-network": "a network whose members are gone does nothing",
  "partly-ephemeral-data": "the data that was not kept either is kept now",
  "unused-queue-key": "the keys of the other product mean nothing",
  "stale-omit": "the other product has no values to hold back",
};

export const versionFaults: readonly Fault[] = [
  {
    name: "the version is not written",
    code: "unpinned-version",
    follows: { "unavailable-config-key": "an earlier patch does not have all keys" },
    inject(subject) {
      const { cluster } = subject;
      const [entry] = own(subject, "milvus");
      if (entry === undefined || cluster.name === undefined) return undefined;
      if (!isVersion(subject, "2.6") || isProduction(subject) || hasOwnImages(subject))
        return undefined;
      return [{ span: cluster.name.span, text: `«${cluster.name.text}»` }, ...left(subject, entry)];
    },
  },
  {
    name: "a patch that nobody knows yet",
    code: "unknown-patch",
    inject: (subject) =>
      isVersion(subject, "2.6") && own(subject, "milvus").length > 0 && !hasOwnImages(subject)
        ? said(subject, "milvus", "2.6.400")
        : undefined,
  },
  {
    name: "an old Milvus with known holes",
    code: "known-vulnerability",
    inject: (subject) =>
      isVersion(subject, "2.5") && !hasOwnImages(subject)
        ? said(subject, "milvus", "2.5.20")
        : undefined,
  },
  {
    name: "a version that cannot carry the log service",
    code: "unsupported-woodpecker-service",
    follows: { "invalid-config": "an earlier line does not have all keys" },
    inject(subject) {
      const [entry] = own(subject, "milvus");
      const queue = dependencyOf(subject, "queue");
      if (entry === undefined || queue?.product !== "woodpecker" || hasOwnImages(subject))
        return undefined;
      if (queue.members === 0) return undefined;
      const { source } = subject;
      const words = `woodpecker(${queue.members})`;
      const at = source.text.indexOf(words);
      return [
        { span: entry.span, text: "milvus 2.6.27" },
        { span: { source, start: at, end: at + words.length }, text: `«${words}»` },
      ];
    },
  },
  {
    name: "streaming nodes before 2.6",
    code: "unsupported-role",
    inject: (subject) =>
      isDistributed(subject) && isVersion(subject, "2.3", "2.4", "2.5")
        ? added(subject, "streamingnode")
        : undefined,
  },
  {
    name: "index nodes from 2.6 on",
    code: "unsupported-role",
    inject: (subject) =>
      isDistributed(subject) && isVersion(subject, "2.6", "3.0")
        ? added(subject, "«indexnode x2»")
        : undefined,
  },
  {
    name: "the queue inside one process for a cluster of many",
    code: "unsupported-queue",
    follows: replacedStore,
    inject: (subject) => (isDistributed(subject) ? stored(subject, "queue", "rocksmq") : undefined),
  },
  {
    name: "woodpecker before 2.6",
    code: "unsupported-queue",
    follows: replacedStore,
    inject: (subject) =>
      isVersion(subject, "2.3", "2.4", "2.5") &&
      dependencyOf(subject, "objects")?.product !== "local"
        ? stored(subject, "queue", "woodpecker")
        : undefined,
  },
  {
    name: "objects on the own disk of a distributed cluster",
    code: "unsupported-object-store",
    follows: replacedStore,
    inject: (subject) => (isDistributed(subject) ? stored(subject, "objects", "local") : undefined),
  },
  {
    name: "etcd inside one process of a distributed cluster",
    code: "unsupported-metadata-store",
    follows: replacedStore,
    inject: (subject) =>
      isDistributed(subject) ? stored(subject, "metadata", "embedded-etcd") : undefined,
  },
  {
    name: "woodpecker on an object store without conditional writes",
    code: "missing-conditional-writes",
    inject(subject) {
      const old = "milvusdb/minio:RELEASE.2024-05-28T17-19-04Z";
      if (dependencyOf(subject, "queue")?.product !== "woodpecker") return undefined;
      if (dependencyOf(subject, "objects")?.product !== "minio") return undefined;
      return storeSetting(subject, "objects", "image", `"${old}"`);
    },
  },
  {
    name: "an etcd older than any that Milvus was made for",
    code: "old-dependency",
    inject: (subject) =>
      has(subject, "etcd")
        ? storeSetting(subject, "metadata", "image", '"quay.io/coreos/etcd:v3.4.27"')
        : undefined,
    follows: {
      "unmirrored-image": "the cluster has a registry",
      "duplicate-statement": "the store has a version already",
      "unsupported-by-helm": "the chart starts etcd by scripts of its own image",
      "unsupported-by-operator": "it installs the same chart",
    },
  },
  {
    name: "an image that cannot be pulled any more",
    code: "unavailable-image",
    // With its own defaults, the operator pulls this image already.
    inject: (subject) =>
      dependencyOf(subject, "objects")?.product === "minio" &&
      !subject.deployment.targets.operator?.some(({ name }) => name === "defaults")
        ? storeSetting(subject, "objects", "image", '"minio/minio:RELEASE.2024-12-18T13-15-44Z"')
        : undefined,
    follows: { "unmirrored-image": "the cluster has a registry" },
  },
  {
    name: "one role in an image of another version",
    code: "image-version-mismatch",
    inject(subject) {
      const [milvus] = milvusOf(subject);
      if (milvus === undefined) return undefined;
      return roleSetting(subject, milvus.name, "image", '"milvusdb/milvus:v2.1.4"');
    },
    follows: {
      "partly-checked": "own values cannot be checked for an unknown Milvus",
      "unmirrored-image": "the cluster has a registry",
    },
  },
  {
    name: "a console that is made for another line",
    code: "attu-version-mismatch",
    inject: (subject) =>
      isVersion(subject, "2.5", "2.6") && has(subject, "attu")
        ? roleSetting(subject, "attu", "image", '"zilliz/attu:v2.3.10"')
        : undefined,
  },
  {
    name: "a graphics processor for the proxy",
    code: "unused-gpu",
    inject: (subject) =>
      isDistributed(subject) && !isVersion(subject, "2.2")
        ? roleSetting(subject, "proxy", "gpu", "1")
        : undefined,
    follows: { "unsupported-by-helm": "the chart has one image for all roles" },
  },
  {
    name: "a chart of an older line",
    code: "chart-version-mismatch",
    inject: (subject) =>
      isVersion(subject, "2.6") && Object.keys(subject.deployment.targets).length === 0
        ? added(subject, "target helm { «chart 4.2.58» }")
        : undefined,
    follows: {
      "known-data-loss": "the chart's etcd only counts where the target is named",
      "open-management-port": "who reaches the port is known where the target is named",
      "short-stop-timeout": "only manifests and Helm need a longer time for the handover",
      "unsupported-by-helm": "its limits are checked where the target is named",
      "unsupported-by-kubernetes": "its limits are checked where the target is named",
    },
  },
];

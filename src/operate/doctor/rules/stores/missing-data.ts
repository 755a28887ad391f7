import { counted, uniqueBy } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { contentsOf as kindOfData } from "../../../../review/changes/stores.ts";
import { milvusOf, type System } from "../../../cluster/system.ts";
import { ago } from "../../evidence/evidence.ts";
import { lifeOfOrphans } from "../../evidence/garbage.ts";
import {
  contentsOf,
  isMetadataLost,
  missingFoldersOf,
  missingVolumeOf,
  newerSegmentOf,
} from "../../evidence/missing.ts";
import { isKubernetes, onEach, type RemedyStep, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

const bringBack =
  "Put the original directory or volume back, or restore etcd, the object store and the message queue from one " +
  "backup. To start over with no data instead, move the data directories of all three to another location.";

/** The operator would scale its Deployments up again. */
function scaleDown(system: System): readonly RemedyStep[] {
  const names = (system.objects?.workloads ?? [])
    .filter(({ milvusRole, wanted }) => milvusRole !== undefined && wanted > 0)
    .map(({ kind, name }) => shellWord(`${kind.toLowerCase()}/${name}`));
  if (names.length === 0 || system.files?.target === "operator") return [];
  return [toolStep(system, `scale ${names.join(" ")} --replicas=0`)];
}

export const missingData = defineSystemRule({
  code: "missing-data",
  severity: "error",
  effect: "none",
  summary: "one data store has lost its data, but the others still have theirs",
  symptoms: ["the collections are gone after a directory was moved or a volume was removed"],
  why:
    "Milvus starts with an empty etcd without reporting an error, and later deletes every file in the object " +
    "store that etcd doesn't list.",
  help: `Stop Milvus, and don't start it again yet. ${bringBack}`,
  source: "milvus-io/milvus internal/datacoord/garbage_collector.go",
  messages: {
    folder: message`the directory that stores the ${"contents"} is ${"state"}`,
    volume: message`the volume that stores etcd's metadata is missing`,
    metadata: message`etcd has no metadata for any of the collections in the object store`,
    older: message`etcd's data is older than the object store's`,
    orphans: message`the object store has files for ${"collections"} that etcd has no metadata for`,
  },
  check(system, report, earlier) {
    const running = milvusOf(system).filter(
      ({ state }) => state === "running" || state === "restarting",
    );
    const folders = uniqueBy(missingFoldersOf(system), ({ path }) => path);
    const [first] = folders;
    const stop = {
      help: `${running.length > 0 ? "Stop Milvus now." : "Don't start the cluster."} ${bringBack}`,
      commands: isKubernetes(system) ? scaleDown(system) : onEach(system, "stop", running),
    };
    if (first !== undefined) {
      const workload = system.file?.workloads.find(({ name }) => name === first.disk.workload);
      report("folder", {
        ...stop,
        at: first.disk.source.at?.source.text ? first.disk.source.at : workload?.at,
        seen: folders.map(
          ({ disk, path, isGone }) =>
            `"${disk.workload}" stores its data in ${path}, which ${isGone ? "doesn't exist" : "is empty"}`,
        ),
        why:
          first.store.kind === "metadata"
            ? undefined
            : "Docker or Podman would create an empty directory, and Milvus would start without this data.",
        params: { contents: kindOfData(first.store), state: first.isGone ? "missing" : "empty" },
      });
      return;
    }
    const volume = missingVolumeOf(system);
    if (volume !== undefined) {
      report("volume", {
        ...stop,
        at: volume.source.at,
        seen: [`volume "${volume.source.text}" doesn't exist, but the object store's volume does`],
      });
      return;
    }
    // The data check has kept Milvus from starting, and names the cause itself.
    if (earlier.some(({ code }) => code === "refused-start")) return;
    const at = serviceSpanOf(
      system.members.find(({ role }) => role === "metadata"),
      "volumes",
    );
    const newer = newerSegmentOf(system);
    if (newer !== undefined) {
      report("older", {
        ...stop,
        at,
        seen: [
          `Milvus last used this etcd ${ago(newer.usedAt, system)}`,
          `the segment in insert_log/${newer.path} was written after that, ${ago(newer.writtenAt, system)}`,
          "etcd has no metadata for that segment",
        ],
        why:
          "Milvus would start without reporting an error, and later delete every file in the object store that " +
          "etcd doesn't list.",
        help:
          "Don't start Milvus. Bring back etcd's most recent data, or restore all the data stores from the " +
          "same backup. If you can't do either, make a copy of the object store before you start Milvus, " +
          "because Milvus will delete every file that's newer than etcd's data. See `milvusc explain data-check`.",
      });
      return;
    }
    const { unknown = [] } = contentsOf(system) ?? {};
    if (unknown.length === 0) return;
    const collections = counted(unknown.length, "collection");
    const finding = {
      at,
      seen: [
        `the object store has files for ${collections}, such as insert_log/${unknown[0]}`,
        "etcd doesn't list any of their segments",
        ...lifeOfOrphans(system),
      ],
    };
    if (isMetadataLost(system)) report("metadata", { ...finding, ...stop });
    else
      report("orphans", {
        ...finding,
        severity: "warning",
        why:
          "Milvus deletes files that etcd doesn't list. They may be left over from a failed write, but they " +
          "also appear when etcd is empty or out of date.",
        help:
          "If one of your collections is missing, stop Milvus now (or keep it stopped), and restore etcd's " +
          "original data.",
        params: { collections },
      });
  },
});

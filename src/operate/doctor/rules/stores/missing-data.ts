import { counted, uniqueBy } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { contentsOf as kindOfData } from "../../../../review/changes/stores.ts";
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
import { milvusOf, type System } from "../../system.ts";

const bringBack =
  "Bring back the folder or volume that the store had, or restore a backup of all stores. To start empty, " +
  "move the data of all stores aside.";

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
  summary: "a store has lost its data, while the others still have theirs",
  symptoms: ["the collections are gone after a folder was moved or a volume was removed"],
  why: "Milvus starts on an empty etcd without an error, and then deletes the objects that etcd does not name.",
  help: `Stop Milvus, and do not start it. ${bringBack}`,
  source: "milvus-io/milvus internal/datacoord/garbage_collector.go",
  messages: {
    folder: message`the folder with the ${"contents"} is ${"state"}`,
    volume: message`the volume with the metadata is gone`,
    metadata: message`etcd knows none of the collections in the object store`,
    older: message`etcd is older than the object store`,
    orphans: message`the object store has files of ${"collections"} that etcd does not know`,
  },
  check(system, report, earlier) {
    const running = milvusOf(system).filter(
      ({ state }) => state === "running" || state === "restarting",
    );
    const folders = uniqueBy(missingFoldersOf(system), ({ path }) => path);
    const [first] = folders;
    const stop = {
      help: `${running.length > 0 ? "Stop Milvus now." : "Do not start the cluster."} ${bringBack}`,
      commands: isKubernetes(system) ? scaleDown(system) : onEach(system, "stop", running),
    };
    if (first !== undefined) {
      const workload = system.file?.workloads.find(({ name }) => name === first.disk.workload);
      report("folder", {
        ...stop,
        at: first.disk.source.at?.source.text ? first.disk.source.at : workload?.at,
        seen: folders.map(
          ({ disk, path, isGone }) =>
            `${disk.workload} keeps its data in ${path}, which ${isGone ? "does not exist" : "has no files"}`,
        ),
        why:
          first.store.kind === "metadata"
            ? undefined
            : "The engine would create an empty folder, and Milvus would start without this data.",
        params: { contents: kindOfData(first.store), state: first.isGone ? "gone" : "empty" },
      });
      return;
    }
    const volume = missingVolumeOf(system);
    if (volume !== undefined) {
      report("volume", {
        ...stop,
        at: volume.source.at,
        seen: [
          `the volume ${volume.source.text} does not exist, but that of the object store does`,
        ],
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
          `insert_log/${newer.path} was written after that, ${ago(newer.writtenAt, system)}`,
          "etcd does not know that segment",
        ],
        why: "Milvus would start without an error, and then delete the objects that etcd does not name.",
        help:
          "Do not start Milvus. Bring back the newest data of etcd, or restore all stores from one backup. " +
          "If you have neither, copy the object store before you start: Milvus deletes what is newer " +
          "than etcd. See `milvusc explain data-check`.",
      });
      return;
    }
    const { unknown = [] } = contentsOf(system) ?? {};
    if (unknown.length === 0) return;
    const collections = counted(unknown.length, "collection");
    const finding = {
      at,
      seen: [
        `the object store has files of ${collections}, such as insert_log/${unknown[0]}`,
        "etcd has no segment of them",
        ...lifeOfOrphans(system),
      ],
    };
    if (isMetadataLost(system)) report("metadata", { ...finding, ...stop });
    else
      report("orphans", {
        ...finding,
        severity: "warning",
        why: "Milvus deletes such files. A failed write leaves some behind, and so does an empty or older etcd.",
        help: "If you miss a collection, keep Milvus stopped or stop it now, and bring back the data that etcd had.",
        params: { collections },
      });
  },
});

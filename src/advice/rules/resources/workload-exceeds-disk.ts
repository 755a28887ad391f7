import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { diskOfNode, roomForCopy } from "../../../catalog/sizing/copies.ts";
import { diskFor } from "../../../catalog/sizing/derive.ts";
import { type DiskNeed, diskNeedsOf } from "../../../catalog/sizing/disks.ts";
import { storeFootprintOf } from "../../../catalog/sizing/footprint.ts";
import { isOnDisk } from "../../../catalog/sizing/indexes.ts";
import { loaderLimits } from "../../../catalog/sizing/load.ts";
import {
  formatAmount,
  inGroup,
  isKubernetes,
  isMilvus,
  listed,
} from "../../../compiler/passes/queries.ts";
import { type DeploymentContext, defineRule, message } from "../../../compiler/passes/rule.ts";
import { workloadsOf } from "../../../ir/queries.ts";
import type { Component } from "../../../ir/schema.ts";
import { diskFixes } from "./shared-size.ts";
import { type Needs, needsOf, roomParams, sizingOf, totalOf } from "./workload-exceeds-memory.ts";

const messages = {
  small: message`${"store"} has ${"total"} of usable disk space in total, but the workload needs ${"needed"}`,
  disk: message`${"role"} has ${"total"} of disk space ${"scope"}, but the index needs ${"needed"}`,
  mapped: message`${"role"} has ${"total"} of disk space ${"scope"}, but the memory-mapped data needs ${"needed"}`,
};

type Context = DeploymentContext<typeof messages>;

export const workloadExceedsDisk = defineRule({
  code: "workload-exceeds-disk",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "a data store or a query node has too little disk space for the workload",
  why: "When a data store is full, it rejects every write, so inserts and index builds stop.",
  help:
    "Increase `disk`, which is the size for each replica. " +
    "To resize the disks of a running cluster, see `milvusc explain disks`.",
  source:
    "milvus-io/milvus.io src/utils/sizingTool.ts; minio/minio docs/erasure (parity by drives)",
  messages,
  examples: {
    wrong:
      "distributed < workload { vectors 10M; dim 768 }; storage pulsar(3), minio(4) { disk 20Gi } >",
    right:
      "distributed < workload { vectors 10M; dim 768 }; storage pulsar(3), minio(4) { disk 100Gi } >",
  },
  check(context) {
    const { deployment, targets, written, report } = context;
    const sizing = sizingOf(deployment);
    if (sizing === undefined) return;

    const { scale } = sizing;
    const workloads = workloadsOf(deployment);
    const footprint = storeFootprintOf(workloads, deployment.milvusVersion);
    // On Compose, a volume can fill its whole disk, so only a size that the user wrote means something.
    const hasClaims = targets.length === 0 || targets.some(isKubernetes);
    // `workload-exceeds-standalone` asks for another cluster.
    const isWrongMode = deployment.mode === "standalone" && scale.standalone === "is-too-small";

    const needs = needsOf(deployment);
    if (needs && !isWrongMode) checkNodeDisk(context, needs);

    for (const need of diskNeedsOf(deployment, workloads)) {
      const { store, component, usableBytes, neededBytes } = need;
      const at = ["components", component.group, "volumes"] as const;
      const lacksRoomAtRest =
        store === "objects" &&
        !isMilvus(component) &&
        usableBytes < footprint.rawBytes + footprint.loadingBytes;
      const hasLimit = usableBytes > 0 && (hasClaims || written(at) !== undefined);
      const lacksRoomAtPeak = hasLimit && !isWrongMode && usableBytes < neededBytes;
      if (!lacksRoomAtRest && !lacksRoomAtPeak) continue;

      report("small", {
        at,
        component: component.name,
        ...(!lacksRoomAtRest && { severity: "warning" }),
        params: {
          store: component.group,
          total: formatAmount(usableBytes),
          needed: formatAmount(neededBytes),
        },
        see: written(at) ? [{ at: ["workload"], message: "for this workload" }] : [],
        why: explainNeed(need),
        fixes: diskFixes(context, component, neededBytes / need.dataDisks),
      });
    }
  },
  yaml: {
    via: "never",
    reason: "It needs a `workload` statement, and YAML files don't say how many vectors you have.",
  },
});

function explainNeed({ store, component: { count }, dataDisks, parts }: DiskNeed): string {
  const amounts = Object.entries(parts)
    .filter(([, bytes]) => bytes > 0)
    .map(([purpose, bytes]) => `${formatAmount(bytes)} for ${purpose}`);
  const sum = `When a data store is full, it rejects every write. This one needs ${listed(amounts)}.`;

  if (store === "queue")
    return `${sum} The message queue keeps every write for a week, even after Milvus has flushed it.`;
  if (dataDisks === count) return sum;
  return `${sum} Parity data takes up ${count - dataDisks} of the ${count} disks.`;
}

function checkNodeDisk(context: Context, needs: Needs): void {
  const { deployment, report } = context;
  const { footprint, load } = needs;
  const room = roomForCopy(deployment, (component) => limitOfFiles(context, component));
  const neededBytes = load.diskBytes / loaderLimits.disk;
  if (room === undefined || room.bytes >= neededBytes) return;

  const { component } = room;
  const larger = diskFor((load.diskBytes - room.otherBytes * loaderLimits.disk) / room.nodes);
  const setting = inGroup(
    component.resourceGroup,
    `${component.role} { disk ${larger / 2 ** 30}Gi }`,
  );
  const isRefusedByTool =
    totalOf(deployment, diskOfNode) < Math.min(footprint.diskBytes, neededBytes);
  const hasDiskIndex = workloadsOf(deployment).some(isOnDisk);

  report(hasDiskIndex ? "disk" : "mapped", {
    at: ["components", component.group, "volumes"],
    component: component.name,
    params: { ...roomParams(room, needs), needed: formatAmount(neededBytes) },
    see: [{ at: ["workload"], message: "for this workload" }],
    fixes: diskFixes(context, component, larger),
    ...(!isRefusedByTool && { severity: "warning" }),
    why: hasDiskIndex
      ? "Milvus downloads the index to this disk, and can't load a collection that doesn't fit."
      : "Milvus keeps memory-mapped files, such as raw vectors, on this disk. Loads and searches " +
        "fail when it's full.",
    ...(component.role === "standalone"
      ? advising`Set ${toWrite(setting)}. For a running cluster, see \`milvusc explain disks\`.`
      : advising`Set ${toWrite(setting)}, which is the size for each replica, or add replicas.`),
  });
}

/** The manifests limit the folder of a node without a disk. On Compose, a standalone's volume has no limit. */
function limitOfFiles({ targets, written }: Context, component: Component): number {
  const { role, group, volumes, confinement } = component;
  const folder = confinement.writable?.find(({ sizeVariable }) => sizeVariable !== undefined);
  if (folder && volumes.length === 0 && targets.includes("k8s")) return folder.sizeBytes;

  const hasClaims = targets.length === 0 || targets.some(isKubernetes);
  const isUnlimited =
    role === "standalone" && !hasClaims && !written(["components", group, "volumes"]);
  return isUnlimited ? Number.POSITIVE_INFINITY : diskOfNode(component);
}

import { counted } from "../../../../base/text/lists.ts";
import { milvusOf, type System } from "../../../cluster/system.ts";
import { listIncomplete } from "../../evidence/loaded-copies.ts";
import { readsOf } from "../../evidence/requests.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const strandedReplica = defineSystemRule({
  code: "stranded-replica",
  severity: "error",
  effect: "replaces",
  summary: "a collection is loaded with more in-memory replicas than there are nodes",
  symptoms: ["after scaling down, a query node doesn't stop, or a replica never finishes loading"],
  why:
    "Each in-memory replica needs its own query node, and in Milvus 2.6 and later its own streaming node. " +
    "A replica without one can't be loaded, and waiting doesn't help.",
  help: "Add a node for each replica, or release the collection and load it with a lower `replica_number`.",
  source: "the test requests of `milvusc doctor`",
  messages: {
    stranded: message`a collection has ${"replicas"} in-memory replicas, but ${"role"} has only ${"nodes"}`,
  },
  check(system, report) {
    const replicas = readsOf(system)?.copies?.most ?? 0;
    const incomplete = listIncomplete(system);
    const stopping = system.objects?.stopping ?? [];
    // If every replica is complete, the other nodes run somewhere that the doctor can't see.
    if (incomplete.length + stopping.length === 0) return;

    for (const role of ["querynode", "streamingnode"]) {
      const nodes = countNodes(system, role);
      if (nodes === 0 || nodes >= replicas) continue;

      report("stranded", {
        at: serviceSpanOf(milvusOf(system).find(({ component }) => component === role)),
        seen: [
          ...incomplete.slice(0, 3).map(({ name, why }) => `${name}: ${why}`),
          ...stopping.slice(0, 3).map((pod) => `pod ${pod} is stopping`),
        ],
        params: { replicas, role, nodes: counted(nodes, "node") },
      });
    }
  },
});

/** On Kubernetes, a pod that is being replaced will come back, so the wanted number counts. */
function countNodes(system: System, role: string): number {
  const workloads = system.objects?.workloads.filter(({ milvusRole }) => milvusRole === role);
  return workloads
    ? workloads.reduce((sum, { wanted }) => sum + wanted, 0)
    : milvusOf(system).filter(({ component }) => component === role).length;
}

/** The refusals of changes that would take a working Milvus down and then fail. `--allow CODE` overrides them. */

export const outageRefusals = {
  "unschedulable-pod": {
    summary: "a running pod would be replaced by one that no node can run",
    why: "The old pod stops first, and the new one stays pending until a suitable node is added.",
    help:
      "Correct the node labels, tolerations or resource requests. A pod with a volume can only move to " +
      "nodes that can reach that volume. If an autoscaler will add a suitable node, " +
      "run `milvusc apply --allow unschedulable-pod`.",
  },
  "changed-store-secret": {
    summary:
      "a data store's Secret changed after the data store started, and the plan restarts pods",
    why:
      "Pods only read a Secret at startup, so after the restart the data store will reject the " +
      "credentials that Milvus sends.",
    help:
      "Restore the old value, or restart the data store and Milvus together with the commands in " +
      "the error message. If you know that the credentials are the same, run `milvusc apply " +
      "--allow changed-store-secret`.",
  },
  "failed-change": {
    summary: "the plan repeats a change that failed and was reverted",
    why: "The change would take Milvus down again, also next to an unrelated edit.",
    help:
      "Remove the change from the cluster file or the overlay. If you've fixed its cause in another way, run " +
      "`milvusc apply --allow failed-change`.",
  },
  "stranded-replica": {
    summary: "there would be fewer query or streaming nodes than loaded in-memory replicas",
    why: "A replica without a node can't be loaded, and searches that are sent to it can fail.",
    help:
      "Keep one node for each replica, or first release the collection and load it with fewer replicas. " +
      "To scale down anyway, run `milvusc apply --allow stranded-replica`.",
  },
} as const;

/** The refusals that protect the data of a cluster. */

export const dataRefusals = {
  "data-left-behind": {
    summary: "Milvus would look for its data in another place",
    why: "The cluster would start healthy, but without its collections.",
    help:
      "Undo the edit, or copy the data with `milvusc apply --move`. To use one data folder from several checkouts, " +
      "write its absolute path. If the data is already in its new place, or you give it up, write " +
      '`allow data-left-behind "REASON"` into the cluster. If no cluster ever ran from the earlier output, ' +
      "delete that, and run `milvusc build --new-cluster`.",
  },
  "outdated-data": {
    summary: "the program names a volume or folder that the data was moved away from",
    why: "Milvus would start healthy, but without the rows that were written since the move.",
    help: 'Pull the commit that has the move. To give those rows up, write `allow data-left-behind "REASON"`.',
  },
  "dropped-protection": {
    summary:
      "the program turns off authentication, TLS or the protection of port 9091 in a production cluster",
    why: "A run from an old commit would open the cluster to everybody who reaches it.",
    help:
      "Pull the newest commit. For port 9091, write the key of the new release series. " +
      'If you mean it, write `allow dropped-protection "REASON"`, which counts once.',
  },
  "data-in-use": {
    summary: "a Milvus or a store outside the Compose project mounts the same folder or volume",
    why: "Two clusters on the same files damage the data.",
    help: "Give this cluster its own `data`. If it replaces the other cluster, destroy that one first.",
  },
  "second-milvus": {
    summary: "the Compose project has a Milvus that is not in its files",
    why: "Two Milvus on the same stores damage the data.",
    help: "If the program replaces that Milvus, stop it with the printed command.",
  },
  "shared-bucket": {
    summary: "another Milvus uses the same bucket and prefix",
    why: "Each would delete the other's objects.",
    help: "Give this cluster another `bucket` or `root-path`. If you have changed its name or namespace, undo that.",
  },
  "shared-root-path": {
    summary: "another Milvus uses the same prefix in etcd",
    why: "Each would overwrite the other's metadata.",
    help: "Give this cluster's etcd another `root-path`. If you have changed its name or namespace, undo that.",
  },
  "unkept-data": {
    summary: "a container has data that is on no volume",
    why: "`destroy` removes the container, and the data would go with it.",
    help: "Move the data to a disk first. To give it up, remove the container yourself.",
  },
  "data-in-pod": {
    summary: "a store has no PVC",
    why: "`destroy` removes its pods, and the data would go with them.",
    help: "Restore a backup into a cluster with disks. To give the data up, delete the cluster by hand.",
  },
  "deleted-claim": {
    summary: "a PVC would be deleted together with its owner",
    why: "Kubernetes, Helm or the operator is set to delete that PVC when its workload or release goes.",
    help: "Change the setting that the refusal names, so that the PVC is kept.",
  },
  "unstartable-store": {
    summary: "the operator would install an object store that cannot start",
    why: "From 1.3.11, a new store gets Silo's chart. That runs `silo server`, which MinIO's image lacks.",
    help: "Give `storage minio` the `image` of Silo that the refusal names, or use `external s3`.",
  },
  "dissolved-etcd": {
    summary: "etcd's members leave their cluster when they stop",
    why: "After `destroy`, they would not start on their data again.",
    help: "Write `set etcd.removeMemberOnContainerTermination false` in `target helm`, and run `milvusc apply` first.",
  },
  "protected-role": {
    summary: "an old role must stop, but `apply` may not remove it",
    why: "It must not run beside its successors. But its PVCs would go with it, or GitOps owns it.",
    help: "Remove the role in a way that keeps its PVCs, and apply again.",
  },
} as const;

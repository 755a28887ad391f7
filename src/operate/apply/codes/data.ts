/** The refusals that protect the data of a cluster. */

export const dataRefusals = {
  "data-left-behind": {
    summary: "Milvus would look for its data in a different location",
    why: "The cluster would start and look healthy, but it would have none of its collections.",
    help:
      "Revert the change, or migrate the data with `milvusc apply --move`. To use one data folder from " +
      "several checkouts, give its absolute path. If the data is already in the new location, or you don't " +
      'need it, add `allow data-left-behind "REASON"` to the cluster file. If you never started a cluster ' +
      "from the previously generated files, delete them and run `milvusc build --new-cluster`.",
  },
  "outdated-data": {
    summary: "the cluster file points to a volume or folder that the data was migrated away from",
    why: "Milvus would start and look healthy, but the rows written since the migration would be missing.",
    help:
      "Pull the commit that has the new location. If you don't need those rows, add `allow " +
      'data-left-behind "REASON"` to the cluster file.',
  },
  "dropped-protection": {
    summary:
      "the cluster file turns off authentication, TLS or the protection of port 9091 in a production or GitOps cluster",
    why: "Applying an old commit by mistake would open the cluster to anyone who can reach it.",
    help:
      "Pull the latest commit. For port 9091, use the setting that the new minor version expects. If the " +
      'change is intended, add `allow dropped-protection "REASON"` to the cluster file. It only applies once.',
  },
  "data-in-use": {
    summary:
      "a Milvus instance or data store outside the Compose project mounts the same folder or volume",
    why: "Two clusters that write to the same files will corrupt the data.",
    help:
      "Give this cluster its own location with the `data` statement. If it replaces the other " +
      "cluster, destroy that cluster first.",
  },
  "second-milvus": {
    summary: "the Compose project has a Milvus container that isn't in its Compose files",
    why: "Two Milvus instances that use the same data stores will corrupt the data.",
    help: "If this cluster replaces that container, stop the container with the command in the error message.",
  },
  "shared-bucket": {
    summary: "another Milvus instance uses the same bucket and prefix",
    why: "Each instance would delete the other's files.",
    help:
      "Give this cluster a different `bucket` or `root-path`. If you changed the cluster's name or " +
      "namespace, revert that change.",
  },
  "shared-root-path": {
    summary: "another Milvus instance uses the same key prefix in etcd",
    why: "Each instance would overwrite the other's metadata.",
    help:
      "Set a different `root-path` for this cluster's etcd. If you changed the cluster's name or " +
      "namespace, revert that change.",
  },
  "unkept-data": {
    summary: "a container stores data without a volume",
    why: "`milvusc destroy` removes the container, which would delete its data.",
    help: "Migrate the data to a volume first. If you don't need the data, remove the container yourself.",
  },
  "data-in-pod": {
    summary: "a data store has no PVC",
    why: "`milvusc destroy` removes the data store's pods, which would delete its data.",
    help:
      "Back up the data and restore it into a cluster that has disks. If you don't need the data, " +
      "delete the cluster manually.",
  },
  "deleted-claim": {
    summary: "a PVC would be deleted along with the object that owns it",
    why: "Kubernetes, Helm or the operator is configured to delete the PVC when its workload or release is removed.",
    help: "To keep the PVC, change the setting named in the error message.",
  },
  "unstartable-store": {
    summary: "the operator would install an object store that can't start",
    why:
      "Milvus Operator 1.3.10 and later install new object stores with the Silo chart. That chart " +
      "runs `silo server`, which isn't in the MinIO image.",
    help: "Set `image` in `storage minio` to the Silo image named in the error message, or use `external s3`.",
  },
  "dissolved-etcd": {
    summary: "the etcd members are configured to leave the etcd cluster when they stop",
    why: "After `milvusc destroy`, they wouldn't be able to start again with their data.",
    help: "Add `set etcd.removeMemberOnContainerTermination false` to `target helm`, and run `milvusc apply` first.",
  },
  "protected-role": {
    summary: "an old Milvus role has to stop, but `milvusc apply` can't safely remove it",
    why:
      "The role must not run at the same time as the roles that replace it. But either removing it " +
      "would delete its PVCs, or a GitOps tool manages it.",
    help: "Remove the role in a way that keeps its PVCs, then run `milvusc apply` again.",
  },
} as const;

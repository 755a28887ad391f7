/** The refusals that concern versions, upgrades, rollbacks and moves. */

export const procedureRefusals = {
  "older-milvus": {
    summary: "the cluster file has an older Milvus version than the one that last used the data",
    why: "An older version may not be able to read data written by a newer one.",
    help: "Set the newer version in the cluster file, or pull the commit that has that version.",
  },
  "other-milvus-line": {
    summary: "the cluster file has a different minor version of Milvus than the cluster",
    why: "The new version changes the data, and the old version can't read it afterwards.",
    help:
      "Run `milvusc apply --upgrade copy`, which copies the data so you can roll back. `--upgrade " +
      "in-place` skips the copy. On Kubernetes, `--upgrade rolling` replaces the roles one at a " +
      "time. See `milvusc explain upgrades`.",
  },
  "skipped-version": {
    summary: "the upgrade has to go through an intermediate Milvus version",
    why: "Each minor version is only tested with data from late releases of the previous minor version.",
    help: "Upgrade to the version named in the error message first, then continue from there.",
  },
  "skipped-merge": {
    summary: "the coordinators must be merged before this upgrade",
    why: "The new minor version only has the combined coordinator, `mixcoord`.",
    help: "Replace the separate coordinators with `mixcoord`, apply that with the old version, and then upgrade.",
  },
  "unsupported-upgrade": {
    summary: "milvusc doesn't know an upgrade path between these two minor versions",
    why: "The new version may not be able to read the old data.",
    help: "Back up the data and restore it into a new cluster.",
  },
  "not-installed": {
    summary:
      "an upgrade, rollback, migration or `--delete-copy` needs an installed cluster, but none was found",
    why: "These operations inspect the containers to find the data and to see whether Milvus is running.",
    help:
      "Check that you're using the right context. To start the cluster, run `milvusc apply` with the " +
      "cluster file that was last applied.",
  },
  "unknown-version": {
    summary: "the tag of the installed image isn't a Milvus version",
    why: "The upgrade steps depend on the installed version.",
    help: "Revert the change, then follow the plan from `milvusc upgrade --to X.Y.Z`.",
  },
  "diskless-store": {
    summary: "`--upgrade copy` can't be used, because a data store has `disk off`",
    why: "That data store would lose its data when it's stopped for the copy.",
    help: "If you can recreate the data, use `--upgrade in-place`.",
  },
  "no-rolling-upgrade": {
    summary: "a rolling upgrade isn't possible for this cluster or these versions",
    why: "A rolling upgrade needs the old and new roles to run at the same time.",
    help: "Use `--upgrade copy`, which stops Milvus during the upgrade.",
  },
  "unattended-step": {
    summary: "a step needs you to copy or back up a data store yourself, but there is no terminal",
    why: "milvusc waits for your confirmation at that step, and `--yes` doesn't skip it.",
    help: "Run the command in a terminal.",
  },
  "unfinished-upgrade": {
    summary: "an upgrade is unfinished, but the cluster file has another version",
    why: "`--upgrade` reads the new version from the cluster file.",
    help: "To continue the upgrade, set the new version again. To undo it, run `milvusc apply --rollback`.",
  },
  "edit-not-undone": {
    summary: "the rollback copy doesn't match the version or disks in the cluster file",
    why: "A rollback restores the copy and starts the Milvus version from the cluster file on it.",
    help: "Set the version, disk size or storage class named in the error message.",
  },
  "missing-copy": {
    summary: "`--rollback` found no rollback copy that it can restore",
    why: "Only `--upgrade copy` creates a rollback copy, and each copy can be restored once.",
    help: "Keep the newer version, or restore a backup into a new cluster.",
  },
  "existing-copy": {
    summary: "a copy of the data from an earlier upgrade or migration still exists",
    why: "A new upgrade or migration would replace that copy, or make it impossible to restore.",
    help: "When you no longer need to roll back, run `milvusc apply --delete-copy`.",
  },
  "needless-procedure": {
    summary:
      "the upgrade, rollback or migration you asked for isn't needed, but the cluster file has other changes",
    why: "Those changes would be applied without the protection that you asked for.",
    help: "Run `milvusc apply` without that option.",
  },
  "unscripted-move": {
    summary: "`--move` can't migrate the data for this change",
    why: "The new data store can't use the old files, or milvusc can't reach it.",
    help: "Back up the collections and restore them instead.",
  },
  "renamed-service": {
    summary: "an upgrade or rollback would also rename a Compose service",
    why: "milvusc finds the containers and their data by the service names in the cluster file.",
    help: "Change the version first, then change `service-name` in a second `milvusc apply`.",
  },
  "missing-output": {
    summary:
      "a migration on Compose needs the compose.yaml that the cluster was started from, but it's missing",
    why: "The migration uses that file to stop and inspect the old containers.",
    help:
      "Revert the change and run `milvusc apply` to regenerate the file. Then make the change again " +
      "and run `milvusc apply --move`.",
  },
  "unsupported-engine": {
    summary: "the project runs with the `podman` command",
    why: "Upgrades and migrations need `docker compose`.",
    help: "Set DOCKER_HOST to the Podman socket, and add `--engine docker`.",
  },
} as const;
